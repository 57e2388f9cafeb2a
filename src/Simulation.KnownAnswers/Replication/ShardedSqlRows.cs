using static Simulation.KnownAnswers.Replication.ConformanceCell;
using static Simulation.KnownAnswers.Replication.ConformanceFault;

namespace Simulation.KnownAnswers.Replication;

/// <summary>The conformance rows of Vitess and Citus. The first node is the primary of one of two shards.</summary>
internal static class ShardedSqlRows
{
    private const string Assumed = "assumed where the vendor gives no figure";
    private const string Replication = "\"Replication\"";
    private const string Reparenting = "\"Reparenting\"";
    private const string PatroniTimers = "Patroni, \"Dynamic Configuration Settings\"";

    public static IReadOnlyList<ConformanceRow> All { get; } =
    [
        new(
            "vitess",
            "product: vitess",
            6,
            new(PrimaryCrash, 5, 30, Assumed),
            new(IsolatedPrimary, 60, WholeFault, Replication),
            new(Handover, 0, 10, Assumed) { LosesNothing = true }
        ),
        new(
            "vitess semi_sync",
            "product: vitess, durability-policy: semi_sync",
            6,
            new(PrimaryCrash, 5, 30, Assumed) { LosesNothing = true },
            new(StandbyCrash, 0, 1, Replication),
            new(IsolatedPrimary, 0, 1, Replication),
            new(LostArbiter, 60, WholeFault, Reparenting)
        )
        {
            HostsArbiter = true,
        },
        new(
            "citus",
            "product: citus",
            6,
            new(PrimaryCrash, 20, 40, PatroniTimers) { LosesNothing = true },
            new(Handover, 0, 10, "Patroni, \"Citus support\"") { LosesNothing = true },
            new(LostArbiter, 10, 21, PatroniTimers)
        )
        {
            HostsArbiter = true,
        },
    ];
}
