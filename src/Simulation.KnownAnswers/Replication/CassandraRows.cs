using static Simulation.KnownAnswers.Replication.ConformanceCell;
using static Simulation.KnownAnswers.Replication.ConformanceFault;

namespace Simulation.KnownAnswers.Replication;

/// <summary>Cassandra's rows of <see cref="ProductConformance"/>. The first node represents the primary.</summary>
internal static class CassandraRows
{
    private const string Dynamo = "\"Dynamo\"";
    private const string Levels = "ConsistencyLevel.java";
    private const string ThreeDatacenters = "product: cassandra, datacenters: {us: 3, eu: 3, asia: 3}";

    public static IReadOnlyList<ConformanceRow> All { get; } =
    [
        new(
            "cassandra",
            "product: cassandra, consistency_level: LOCAL_QUORUM",
            3,
            new(PrimaryCrash, 0, 1, Dynamo) { LosesNothing = true },
            new(StandbyCrash, 0, 1, Dynamo),
            new(IsolatedPrimary, 0, 1, Dynamo)
        ),
        new(
            "cassandra LOCAL_QUORUM in 3 datacenters",
            $"{ThreeDatacenters}, consistency_level: LOCAL_QUORUM",
            9,
            new(None, 0, 0.01, Levels),
            new(RegionLoss, 0, 1, Levels) { LosesNothing = true },
            new(IsolatedPrimary, 20, WholeFault, Levels)
        )
        {
            IsMultiRegion = true,
        },
        // Five of the nine replicas include two in the nearest other datacenter.
        new(
            "cassandra QUORUM in 3 datacenters",
            $"{ThreeDatacenters}, consistency_level: QUORUM",
            9,
            new(None, 0.07, 0.08, Levels),
            new(RegionLoss, 0, 1, Levels) { LosesNothing = true },
            new(StandbyCrash, 0, 1, Levels),
            new(IsolatedPrimary, 0, 1, Levels)
        )
        {
            IsMultiRegion = true,
        },
    ];
}
