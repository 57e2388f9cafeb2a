using Simulation.Components.Products;
using Simulation.Stores.Quorum;
using static Simulation.Components.Products.GapCondition;

namespace Simulation.Stores.Products;

/// <summary>The warnings about Cassandra's timestamps and hints.</summary>
internal static class CassandraGaps
{
    public static GapCondition ServerClocks { get; } =
        Statement(
            "server-clocks",
            "Cassandra's drivers stamp plain writes, so the wrong clock of a node affected only lightweight "
                + "transactions, counters and expiry.",
            "To test last-write-wins, change the clocks of the clients or services that write",
            run =>
                run.Workloads.Any(one => one.HasWrites)
                && run.ClockFaults.Any(one => one.OwnNodes > 0)
                && !run.ClockFaults.Any(one => one.HitsCallers)
        );

    /// <summary>Cassandra does the same, but only a scenario with a scaled-down window notices it.</summary>
    public static GapCondition ShortHintWindow { get; } =
        Statement(
            "hint-window",
            "The hint window begins only when gossip marks a node down, which takes longer than max_hint_window. "
                + "Hints therefore covered more of the outage than that setting suggests.",
            "To miss the window, write later in the outage",
            run =>
                run.Product!.Duration("max_hint_window") < Cassandra.GossipSilenceOf(run.Product)
                && run.FirstEvent(QuorumStore.HintDelivered) is not null
        );
}
