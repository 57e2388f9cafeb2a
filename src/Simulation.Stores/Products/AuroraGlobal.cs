using Simulation.Components.Products;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Stores.Products;

/// <summary>Amazon Aurora Global Database: an Aurora cluster in each region, of which one has the writer.</summary>
internal static class AuroraGlobal
{
    private const string Rpo = "rds.global_db_rpo";

    /// <summary>The assumed lag of the other regions.</summary>
    public static Distribution RegionLag => Timing.Between(100.Milliseconds, 700.Milliseconds);

    public static ProductModel Model { get; } =
        new(
            "aurora-global",
            "Amazon Aurora Global Database",
            "An Aurora cluster in each region. A commit waits only for the storage of the primary region. An operator "
                + "promotes another region, which loses its lag, and a planned switchover loses nothing."
        )
        {
            Version = AmazonDatabases.Aurora.Version,
            Provider = CloudProvider.Amazon,
            HasBestEffortFencing = true,
            PrimaryRegionKey = "primary-backup.primary",
            ReaderRestart = 5.Seconds,
            Engines = ["PostgreSQL", "MySQL"],
            Source =
                "Amazon Aurora User Guide, \"Using Amazon Aurora global databases\" and \"Using failover in an Amazon "
                + "Aurora global database\"",
            Kinds = StoreKeys.SqlKinds,
            Cpu = TypicalCpu.Unmeasured with { HasRowContention = true },
            KeyRules = StoreKeyRules.Sql with
            {
                Endpoints = new("An Aurora reader endpoint serves only one region.", AreOnlyForReaders: true),
            },
            Promotion = new("aws rds failover-global-cluster --allow-data-loss"),
            Features = StoreFeatures.Postgres,
            Transactions = StoreTransactions.Amazon,
            Settings =
            [
                .. AmazonDatabases.Aurora.Settings,
                StoreKeyRules.DcFailover,
                ModelSetting.Duration(
                    Rpo,
                    "-1",
                    "s",
                    "Commits pause while every secondary region lags by more than this. -1 turns it off."
                ) with
                {
                    Min = -1,
                    Suggested = ["20"],
                },
            ],
            Refused =
            [
                new("EnableGlobalWriteForwarding", "clients send their writes to the primary region")
                {
                    Default = "false",
                },
                new("AllowDataLoss", "inject move-leaders with 'to' for a switchover, or lose the region"),
                .. AmazonDatabases.Aurora.Refused.Where(setting => setting.Name != "GlobalClusterIdentifier"),
            ],
            Assumptions =
            [
                Approximation(
                    "Each node has an instance. The first region is the primary one, unless 'primary' names another."
                ),
                Approximation(
                    "Within a region, the storage, the readers' lag and the failover time are those of "
                        + "'product: aurora'. A writer that restarts takes as long as a failover."
                ),
                Conditional(
                    "Other regions lag by up to 0.1 to 0.7 s plus the network. The guide says typically under "
                        + "a second.",
                    VisibilityGaps.AuroraRegionLag
                ),
                Approximation(
                    "The operator takes 1 to 4 minutes to choose the region with the "
                        + "least lag. Set 'primary-backup.regions.decision' to your own time, or to off."
                ),
                Approximation(
                    "Write fencing is best-effort. Here it fails for as long as the old writer is cut off from the "
                        + "promoted region, and the writes that it accepts meanwhile are lost. "
                        + "With an RPO, it always works."
                ),
                Approximation("The readers in other regions restart with each new writer, which takes 5 s."),
                Approximation(
                    "Promoting a region takes 20 to 50 s, which gives the published time of under a minute."
                ),
                ReportedByComponent(
                    "A workload's readers that outlive their region are users who are redirected to another."
                ),
                Approximation(AmazonDatabases.Engine),
            ],
            LeftOut =
            [
                RoutingGaps.Endpoint,
                StoreGaps.PredicateLocks,
                Conditional(
                    "The time to rebuild the other regions after a failover, and the limit on their number.",
                    RoutingGaps.AuroraRebuild
                ),
                Approximation(
                    "The replication servers. The writer sends each remote node its own copy, which overstates the "
                        + "traffic, and other regions get nothing while there is no writer."
                ),
            ],
            Offer = AmazonDatabases.Aurora.Offer,
            Validate = values =>
                values.Duration(Rpo) < 20.Seconds && values.Duration(Rpo) != (-1).Seconds
                    ? [(Rpo, $"Aurora requires {Rpo} to be at least 20 s: raise it, or remove it")]
                    : [],
            Expand = ExpandGlobal,
        };

    private static ProductExpansion ExpandGlobal(ProductValues values)
    {
        var local = (PrimaryBackupOptions)AmazonDatabases.ExpandAurora(values).Options;
        PrimaryBackupOptions options = local with
        {
            Arbiter = new ArbiterOptions(),
            ResumesAfter = null,
            Promotion = local.Promotion with { RankBy = PromotionRank.Log },
            Regions = new RegionTierOptions
            {
                Lag = RegionLag,
                MaxLag = values.Duration(Rpo) > SimDuration.Zero ? values.Duration(Rpo) : null,
                Decision = Timing.Between(60.Seconds, 240.Seconds),
                Takes = Timing.Between(20.Seconds, 50.Seconds),
            },
        };
        return AmazonDatabases.Expand(values, AmazonDatabases.PageCacheKeys(values), options) with
        {
            ClientsFailOver = values.Flag(StoreKeyRules.DcFailover.Name),
        };
    }
}
