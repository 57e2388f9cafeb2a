using static Simulation.KnownAnswers.Replication.ConformanceCell;
using static Simulation.KnownAnswers.Replication.ConformanceFault;

namespace Simulation.KnownAnswers.Replication;

/// <summary>
/// The conformance rows of CockroachDB, Spanner and DynamoDB. The round trip to the nearest region takes 70 ms. The
/// upper bound of a failover includes 1 s for the client to find the new leader.
/// </summary>
internal static class ConsensusRows
{
    private const string Assumed = "assumed where the vendor gives no figure";
    private const string Survival = "\"When to Use ZONE vs. REGION Survival Goals\"";
    private const string LeaseTimers = "pkg/base/config.go";
    private const string Replication = "\"Replication\"";
    private const string SpannerPaper = "Corbett et al. 2012 for the lease";
    private const string DynamoPaper = "Elhemali et al. 2022";
    private const string GlobalTables = "\"Overview of global tables\"";

    public static IReadOnlyList<ConformanceRow> All { get; } =
    [
        new(
            "cockroachdb",
            "product: cockroachdb",
            3,
            new(PrimaryCrash, 2.04, 7.7, LeaseTimers) { LosesNothing = true },
            new(StandbyCrash, 0, 1, Survival),
            new(IsolatedPrimary, 0, 1, Survival),
            new(GracefulStop, 0, 1, Assumed) { LosesNothing = true }
        ),
        new(
            "cockroachdb survive: zone",
            "product: cockroachdb",
            9,
            new(None, 0, 0.02, Survival),
            new(IsolatedPrimary, 20, WholeFault, Survival)
        )
        {
            IsMultiRegion = true,
        },
        new(
            "cockroachdb survive: region",
            "product: cockroachdb, survive: region",
            9,
            new(None, 0.07, 0.08, Survival),
            // The vendor's 6.7 s cover one election. A split vote among the three survivors adds up to 4 s.
            new(RegionLoss, 2.04, 11.7, LeaseTimers) { LosesNothing = true, MedianSeconds = 6.7 },
            new(IsolatedPrimary, 0, 1, Survival)
        )
        {
            IsMultiRegion = true,
        },
        new(
            "spanner",
            "product: spanner",
            3,
            new(PrimaryCrash, 0, 13, SpannerPaper) { LosesNothing = true },
            new(StandbyCrash, 0, 1, Replication),
            new(IsolatedPrimary, 0, 1, Replication),
            new(GracefulStop, 0, 1, Assumed) { LosesNothing = true }
        ),
        new(
            "spanner multi-region",
            "product: spanner, config: multi-region",
            9,
            new(None, 0.07, 0.08, Replication),
            new(RegionLoss, 0, 14, Assumed) { LosesNothing = true },
            new(IsolatedPrimary, 0, 1, Replication)
        )
        {
            IsMultiRegion = true,
        },
        new(
            "dynamodb-global-tables",
            "product: dynamodb-global-tables",
            9,
            new(None, 0, 0.02, GlobalTables),
            new(PrimaryCrash, 0, 4, DynamoPaper) { LosesNothing = true },
            new(RegionLoss, 0, 1, GlobalTables),
            new(IsolatedPrimary, 20, WholeFault, GlobalTables)
        )
        {
            IsMultiRegion = true,
        },
        new(
            "dynamodb-global-tables strong",
            "product: dynamodb-global-tables, MultiRegionConsistency: STRONG",
            9,
            new(None, 0.07, 0.08, GlobalTables),
            new(RegionLoss, 0, 6, Assumed) { LosesNothing = true },
            new(IsolatedPrimary, 0, 1, GlobalTables)
        )
        {
            IsMultiRegion = true,
        },
    ];
}
