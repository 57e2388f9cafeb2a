using static Simulation.KnownAnswers.Replication.ConformanceCell;
using static Simulation.KnownAnswers.Replication.ConformanceFault;

namespace Simulation.KnownAnswers.Replication;

/// <summary>The conformance rows of the products that replicate in two tiers.</summary>
internal static class TwoTierRows
{
    private const string Assumed = "assumed where the vendor gives no figure";
    private const string UserGuide = "the user guide";
    private const string Levels = "\"Consistency levels in Azure Cosmos DB\"";
    private const string Reliability = "\"High availability (Reliability) in Azure Cosmos DB for NoSQL\"";
    private const string PerPartition = "the announcement of Per Partition Automatic Failover";

    public static IReadOnlyList<ConformanceRow> All { get; } =
    [
        new(
            "aurora-global",
            "product: aurora-global",
            9,
            new(None, 0, 0.07, UserGuide),
            new(PrimaryCrash, 0, 60, UserGuide) { LosesNothing = true },
            new(StandbyCrash, 0, 1, UserGuide),
            new(RegionLoss, 60, 310, Assumed)
        )
        {
            IsMultiRegion = true,
        },
        new(
            "aurora-global without an operator's delay",
            "product: aurora-global, primary-backup: {regions: {decision: 0s}}",
            9,
            // Detection adds 15 s to the promotion. A lag of under a second is at most 5 writes.
            new ConformanceCell(RegionLoss, 0, 75, UserGuide) { LostWritesBelow = 6 }
        )
        {
            IsMultiRegion = true,
        },
        new(
            "aurora-global with an RPO",
            "product: aurora-global, rds.global_db_rpo: 20",
            9,
            new ConformanceCell(IsolatedPrimary, 19, 21, UserGuide)
        )
        {
            IsMultiRegion = true,
        },
        new(
            "cosmos-db",
            "product: cosmos-db",
            9,
            new(None, 0, 0.01, Levels),
            new(PrimaryCrash, 0, 4, Assumed) { LosesNothing = true },
            new(StandbyCrash, 0, 1, Reliability),
            new(IsolatedPrimary, 60, WholeFault, Levels),
            new(GracefulStop, 0, 1, Assumed) { LosesNothing = true },
            new(RegionLoss, 0, 900, Levels)
        )
        {
            IsMultiRegion = true,
        },
        new(
            "cosmos-db strong",
            "product: cosmos-db, defaultConsistencyLevel: Strong, enablePerPartitionAutomaticFailover: true",
            9,
            // Two round trips to the farthest region. The scenario cosmos-db-levels has the upper bound.
            new(None, 0.3, WholeFault, Levels),
            new(StandbyCrash, 0, 8, Assumed),
            new(IsolatedPrimary, 0, 1, Levels),
            new(RegionLoss, 0, 180, PerPartition) { LosesNothing = true }
        )
        {
            IsMultiRegion = true,
        },
    ];
}
