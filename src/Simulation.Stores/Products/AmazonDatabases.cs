using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Stores.Products;

/// <summary>Amazon RDS and Aurora.</summary>
/// <remarks>Amazon publishes only the total failover time. Its phases are chosen to add up to that range.</remarks>
internal static class AmazonDatabases
{
    private const string ProviderArbiter =
        "The provider's monitors are three added nodes in different zones. If they fail, the primary keeps serving.";

    private const string Restart = "A primary that restarts before it is replaced resumes at once.";

    public const string Engine =
        "Transactions have PostgreSQL's levels and timeouts. For MySQL's, use 'product: mysql-orchestrator'.";

    /// <summary>The assumed lag of an Aurora reader.</summary>
    public static Distribution ReaderLag => Timing.Between(5.Milliseconds, 20.Milliseconds);

    public static ProductModel MultiAz { get; } =
        new(
            "rds-multi-az",
            "Amazon RDS Multi-AZ",
            "A primary with one synchronous standby in another zone, which serves no reads. The provider promotes "
                + "the standby, and a requested failover takes as long as an unplanned one."
        )
        {
            Version = "the user guide of 2023",
            Provider = CloudProvider.Amazon,
            Engines = ["PostgreSQL", "MySQL"],
            Source =
                "Amazon RDS User Guide, \"Multi-AZ DB instance deployments\" and \"Rebooting a DB instance\"",
            Kinds = StoreKeys.SqlKinds,
            Cpu = TypicalCpu.Postgres,
            KeyRules = StoreKeyRules.Sql,
            RegionalSize = 2,
            Promotion = new("aws rds reboot-db-instance --force-failover"),
            Features = StoreFeatures.Postgres,
            Transactions = StoreTransactions.Amazon,
            Refused =
            [
                new("MultiAZ", "for a Single-AZ instance, remove 'product' and use one node")
                {
                    Default = "true",
                },
                new("synchronous_commit", "every commit waits for both volumes") { Default = "on" },
                new("ForceFailover", "inject the move-leaders fault"),
            ],
            Assumptions =
            [
                Approximation(
                    "Detection takes 10 to 16 s and promotion 52 to 90 s, which gives the published 60 to 120 s."
                ),
                Approximation(
                    "Commits wait 3 s for an unresponsive standby. The primary then continues alone if the provider "
                        + "records that, so an isolated primary acknowledges nothing."
                ),
                Approximation(ProviderArbiter),
                Approximation(Restart),
                Approximation(Engine),
            ],
            LeftOut =
            [
                RoutingGaps.Endpoint,
                StoreGaps.PredicateLocks,
                Conditional(
                    "Read replicas in the same region, RDS Proxy, and the replacement of a lost instance.",
                    AmazonGaps.Replacement
                ),
            ],
            Validate = values =>
                values
                    .CheckReplicas(
                        2,
                        2,
                        "a Multi-AZ DB instance has exactly one standby: use 'product: rds-multi-az-cluster' for two"
                    )
                    .Concat(
                        values.Written("primary-backup.reads") == "any"
                            ?
                            [
                                (
                                    "primary-backup.reads",
                                    "the standby serves no reads: use 'product: rds-multi-az-cluster'"
                                ),
                            ]
                            : []
                    ),
            Offer = _ => new() { Sources = [ReadFrom.Primary] },
            Expand = values =>
                Expand(
                    values,
                    values.FactorKey(2),
                    Managed(
                        detection: 10.Seconds,
                        (52.Seconds, 90.Seconds),
                        handover: (60.Seconds, 100.Seconds)
                    ) with
                    {
                        Mode = ReplicationMode.Sync,
                        ViewTimeout = 3.Seconds,
                    }
                ),
        };

    public static ProductModel MultiAzCluster { get; } =
        new(
            "rds-multi-az-cluster",
            "Amazon RDS Multi-AZ cluster",
            "A writer with two readable standbys in three zones. A commit waits for one of them, and the provider "
                + "promotes the one with the most recent changes."
        )
        {
            Version = "the user guide of 2023",
            Provider = CloudProvider.Amazon,
            Engines = ["PostgreSQL", "MySQL"],
            Source = "Amazon RDS User Guide, \"Multi-AZ DB cluster deployments\"",
            Kinds = StoreKeys.SqlKinds,
            Cpu = TypicalCpu.Postgres,
            Order = CommitOrders.Postgres,
            RegionalSize = 3,
            KeyRules = StoreKeyRules.Sql,
            Promotion = new("aws rds failover-db-cluster"),
            Features = StoreFeatures.Postgres,
            Transactions = StoreTransactions.Amazon,
            Refused =
            [
                new(
                    "rpl_semi_sync_master_target_apply_lag",
                    "standbys apply writes right after a sync, so there is no flow control"
                ),
                new(
                    "flow_control.target_standby_apply_lag",
                    "standbys apply writes right after a sync, so there is no flow control"
                ),
            ],
            Assumptions =
            [
                Approximation(
                    "Detection takes 5 to 9 s and promotion 5 to 17 s, which gives the published time of under "
                        + "35 s. A requested failover takes 10 to 25 s."
                ),
                Approximation("Commits wait indefinitely while both standbys are unreachable."),
                Approximation(ProviderArbiter),
                Approximation(Restart),
                Approximation(Engine),
            ],
            LeftOut =
            [
                RoutingGaps.Endpoint,
                StoreGaps.PredicateLocks,
                LimitGaps.RdsFlowControl,
                Conditional(
                    "The time that standbys need to apply a backlog, and the replacement of a lost instance.",
                    AmazonGaps.Replacement
                ),
            ],
            Validate = values =>
                values.CheckReplicas(
                    3,
                    3,
                    "a Multi-AZ DB cluster has exactly two standbys: use 'product: rds-multi-az' for one"
                ),
            Offer = _ => PrimaryBackupOffer.StandbyReads,
            Expand = ExpandCluster,
        };

    public static ProductModel Aurora { get; } =
        new(
            "aurora",
            "Amazon Aurora",
            "A writer and readers that share storage in three zones. A commit waits for the storage and for no "
                + "reader, and the provider promotes any reader without losing writes."
        )
        {
            Version = "the user guide of 2023",
            Provider = CloudProvider.Amazon,
            Engines = ["PostgreSQL", "MySQL"],
            Source =
                "Amazon Aurora User Guide, \"High availability for Amazon Aurora\" and "
                + "\"Replication with Amazon Aurora\"",
            Kinds = StoreKeys.SqlKinds,
            Cpu = TypicalCpu.Unmeasured with { HasRowContention = true },
            KeyRules = StoreKeyRules.Sql,
            Promotion = new("aws rds failover-db-cluster"),
            Features = StoreFeatures.Postgres,
            Transactions = StoreTransactions.Amazon,
            Settings =
            [
                ModelSetting.CountsByPlace(
                    "PromotionTier",
                    "1",
                    "The reader in the lowest tier is promoted."
                ) with
                {
                    Max = 15,
                },
            ],
            Refused =
            [
                new("GlobalClusterIdentifier", "write 'product: aurora-global'"),
                new("DBInstanceClass", "readers in the same tier are not ranked by size"),
                new("synchronous_commit", "every commit waits for the storage") { Default = "on" },
            ],
            Assumptions =
            [
                Approximation(
                    "Detection takes 5 to 9 s and promotion 5 to 26 s, which gives the published time of under "
                        + "60 s, and often under 30 s. A requested failover takes 5 to 26 s."
                ),
                Approximation(
                    "Two of three added storage nodes model four of six copies, and they fence a replaced writer."
                ),
                Conditional(
                    "Readers lag by 5 to 20 ms. The guide says that it is usually much less than 100 ms.",
                    VisibilityGaps.AuroraReaderLag
                ),
                Approximation(ProviderArbiter),
                Approximation(Restart),
                Approximation(Engine),
            ],
            LeftOut =
            [
                RoutingGaps.Endpoint,
                StoreGaps.PredicateLocks,
                Conditional(
                    "Aurora recreates a writer that has no reader, typically within 10 minutes. "
                        + "Set the crash's 'for' to that time.",
                    AmazonGaps.Replacement
                ),
            ],
            Validate = values => values.CheckReplicas(1, 16, "an Aurora cluster has at most 15 readers"),
            Offer = _ => PrimaryBackupOffer.StandbyReads,
            Expand = ExpandAurora,
        };

    private static ProductExpansion ExpandCluster(ProductValues values)
    {
        PrimaryBackupOptions options = Managed(
            detection: 5.Seconds,
            (5.Seconds, 17.Seconds),
            handover: (10.Seconds, 25.Seconds)
        );
        options = options with
        {
            Mode = ReplicationMode.SemiSync,
            ViewTimeout = 3.Seconds,
            Promotion = options.Promotion with { From = PromotionSource.Quorum },
        };
        return Expand(values, values.FactorKey(3), options) with { Nodes = 3 };
    }

    public static ProductExpansion ExpandAurora(ProductValues values)
    {
        // A scenario that makes commits wait for readers describes log shipping instead.
        bool sharesStorage = values.WrittenMode() is null or ReplicationMode.Async;
        PrimaryBackupOptions options = Managed(
            detection: 5.Seconds,
            (5.Seconds, 26.Seconds),
            handover: (5.Seconds, 26.Seconds)
        );
        options = options with
        {
            SharedStorage = sharesStorage,
            Lag = sharesStorage ? ReaderLag : null,
            Members = StoreKeys.LowestFirst(
                values.CountsByPlace("PromotionTier").Select(one => (one.Place, (int?)one.Value)),
                usual: 1
            ),
            Promotion = options.Promotion with { RankBy = PromotionRank.Priority },
        };
        return Expand(values, PageCacheKeys(values), options);
    }

    /// <summary>Aurora's page cache is another process, which survives a restart of the database.</summary>
    public static (string, string)[] PageCacheKeys(ProductValues values) =>
        values.IsSet("storage") && values.Written("storage") is null ? [("storage.prewarm", "true")] : [];

    public static ProductExpansion Expand(
        ProductValues values,
        (string, string)[] keys,
        PrimaryBackupOptions options
    ) => new(PrimaryBackupStore.Name, options) { Nodes = 2, Keys = [.. keys, .. values.PostgresKeys()] };

    private static PrimaryBackupOptions Managed(
        SimDuration detection,
        (SimDuration Min, SimDuration Max) promotion,
        (SimDuration Min, SimDuration Max) handover
    ) =>
        new()
        {
            Arbiter = new ArbiterOptions { By = ArbiterKind.Monitors, Location = ArbiterLocation.Provider },
            HeartbeatInterval = 1.Seconds,
            ElectionTimeout = detection,
            ElectionSpread = Timing.Spread(detection, detection * 2),
            Promotion = new PromotionOptions { Takes = Timing.Between(promotion.Min, promotion.Max) },
            ResumesAfter = Distribution.Constant(0),
            Handover = new HandoverOptions { Takes = Timing.Between(handover.Min, handover.Max) },
        };
}
