using Simulation.Components.Products;
using Simulation.Stores.Quorum;
using static Simulation.Components.Products.GapCondition;

namespace Simulation.Stores.Products;

/// <summary>The warnings about Cassandra's timestamps, failure detection and connections.</summary>
internal static class CassandraGaps
{
    /// <summary>The generic key that replaces gossip with suspicion after a timeout.</summary>
    public const string SuspectForKey = "quorum.suspect-for";

    public static GapCondition ServerClocks { get; } =
        Warning(
            "Cassandra's drivers stamp plain writes, so the wrong clock of a node affected only lightweight "
                + "transactions, counters and expiry.",
            "To test last-write-wins, change the clocks of the clients or services that write",
            run =>
                run.Workloads.Any(one => one.HasWrites)
                && run.ClockFaults.Any(one => one.OwnNodes > 0)
                && !run.ClockFaults.Any(one => one.HitsCallers)
        );

    public static GapCondition SuspectFor { get; } =
        Warning(
            $"With '{SuspectForKey}', a replica is suspected after one timeout. Cassandra has no such setting, and "
                + "its requests keep timing out until gossip marks the replica down.",
            "Remove the key, or set 'phi_convict_threshold'",
            run => run.Product!.IsSet(SuspectForKey)
        );

    /// <summary>Cassandra does the same, but only a scenario with a scaled-down window notices it.</summary>
    public static GapCondition ShortHintWindow { get; } =
        Warning(
            "The hint window begins only when gossip marks a node down, which takes longer than max_hint_window. "
                + "Hints therefore covered more of the outage than that setting suggests.",
            "To miss the window, write later in the outage",
            run =>
                run.Product!.Duration("max_hint_window") < Cassandra.GossipSilenceOf(run.Product)
                && run.FirstEvent(QuorumStore.HintDelivered) is not null
        );
}
