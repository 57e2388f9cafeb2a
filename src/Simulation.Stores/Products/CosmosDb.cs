using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>One physical partition of an Azure Cosmos DB account with a single write region.</summary>
internal static class CosmosDb
{
    private const string Level = "defaultConsistencyLevel";
    private const string PerPartition = "enablePerPartitionAutomaticFailover";
    private const int LastPriority = 1000;

    /// <summary>The assumed lag of the other regions.</summary>
    public static Distribution RegionLag => Timing.Between(5.Milliseconds, 50.Milliseconds);

    public static ProductModel Model { get; } =
        new(
            "cosmos-db",
            "Azure Cosmos DB",
            "Every region serves reads, and one accepts writes. A write waits for a majority of that region, and with "
                + "strong consistency for the other regions too. The provider promotes the next region by priority."
        )
        {
            Version = "the documentation of 2024",
            Provider = CloudProvider.Microsoft,
            Source =
                "Azure documentation, \"Consistency levels in Azure Cosmos DB\" and \"High availability (Reliability) "
                + "in Azure Cosmos DB for NoSQL\"; the announcement of Per Partition Automatic Failover",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.RequestUnits,
            IsOneGroup = true,

            // Azure Cosmos DB documentation on partitioning, for a physical partition.
            PartitionLimit = "10,000 request units per second",
            KeyRules = StoreKeyRules.CosmosDb,
            Promotion = new("az cosmosdb offline-region"),
            Features = StoreFeatures.CosmosDb,
            Example = $"{Level}: Session",
            MainSettings = ["defaultConsistencyLevel", "enablePerPartitionAutomaticFailover"],
            Settings = Settings,
            Refused =
            [
                new("enableMultipleWriteLocations", "use 'protocol: multi-leader' for several write regions")
                {
                    Default = "false",
                },
                new("locations", "list the regions under 'runs-on', and order them with failoverPriority"),
                new(
                    "consistencyPolicy",
                    $"write {Level}, maxIntervalInSeconds and maxStalenessPrefix directly"
                ),
                new("isZoneRedundant", "give the region three zones in the topology") { Default = "true" },
            ],
            Assumptions =
            [
                Approximation(
                    "Each node has a replica. Two of three in a region model the service's three of four."
                ),
                Conditional(
                    "A region replaces its own primary in 1 to 2 s. Other regions lag by 5 to 50 ms plus the "
                        + "network.",
                    VisibilityGaps.CosmosLag
                ),
                Approximation(
                    "A service-managed failover takes 5 to 14 minutes. Earlier documentation gave under 15 "
                        + "minutes, and a partial outage can take an hour or more. Set "
                        + "'primary-backup.regions.decision' to change it."
                ),
                Approximation(
                    "A per-partition failover takes 1 to 2.5 minutes, which gives the published 3 minutes at p99."
                ),
                Conditional(
                    "With 'partition.automatic', each partition has the whole 'capacity', as if you raised the "
                        + "provisioned throughput with each split. Otherwise, real partitions share it evenly. "
                        + "A partition splits at most every 2 minutes unless 'check-every' is set.",
                    LimitGaps.CosmosSplit
                ),
                Approximation(
                    "An Eventual or ConsistentPrefix read, query or scan goes to a random replica of the region. "
                        + ReplayDelay.Description
                ),
                Approximation("Strong writes continue without a minority of the regions after 5 s."),
                Approximation(
                    "The provider fences a replaced write region. A session that saw a write which the "
                        + "failover lost gets one error and starts again."
                ),
            ],
            LeftOut =
            [
                Unreachable(
                    "Transactional batches. Without them, ConsistentPrefix is the same as Eventual, as the "
                        + "vendor documents. It does not meet simlab's consistent-prefix model, which includes "
                        + "monotonic reads."
                ),
                Approximation(
                    "Request units, including those of replicated writes, optional burst capacity, separate "
                        + "failovers, the conflict feed, and the automatic fail-back of a partition."
                ),
                Approximation(
                    "Forwarding within a region. Each remote replica gets its own copy, which overstates the "
                        + "traffic."
                ),
                Approximation(
                    "The default limit of 8,000 km between the regions of an account with strong consistency."
                ),
            ],
            Offer = values =>
                new()
                {
                    Sources = [ReadFrom.Primary, ReadFrom.Nearest],
                    ReadLevels = PrimaryBackupOffer.LevelsUpTo(LevelOf(values)),
                },
            Validate = values =>
                values.Flag(PerPartition) && LevelOf(values) == RegionConsistency.BoundedStaleness
                    ?
                    [
                        (
                            PerPartition,
                            "Cosmos DB has no per-partition failover with BoundedStaleness: remove one"
                        ),
                    ]
                    : [],
            Expand = values =>
                Expand(values) with
                {
                    Keys = StoreKeys.ManagedPartitions(values),
                    HasWrittenQueue = values.IsSet("queue"),
                },
        };

    private static ModelSetting[] Settings =>
        [
            Choice(
                Level,
                "Session",
                "The account's consistency level. A workload or step can relax it with 'reads.level'.",
                "Strong",
                "BoundedStaleness",
                "Session",
                "ConsistentPrefix",
                "Eventual"
            ),
            Duration(
                "maxIntervalInSeconds",
                "300",
                "s",
                "With BoundedStaleness, how long a region may lag before writes are throttled. The minimum is that "
                    + "of an account with several regions."
            ) with
            {
                Min = 300,
                Max = 86_400,
            },
            Count(
                "maxStalenessPrefix",
                "100000",
                "With BoundedStaleness, how many writes a region may lack before writes are throttled."
            ) with
            {
                Min = 100_000,
                Max = int.MaxValue,
            },
            CountsByPlace(
                "failoverPriority",
                $"{LastPriority}",
                "The region with the lowest number accepts writes, and the next one replaces it. Regions that are "
                    + "not listed follow in the order of the topology."
            ) with
            {
                Max = LastPriority,
            },
            Flag(
                "enableAutomaticFailover",
                "true",
                "Whether the provider gives up a failed region. A real account has to enable this."
            ),
            Flag(PerPartition, "false", "Whether a partition fails over by itself, within 3 minutes."),
        ];

    private static RegionConsistency LevelOf(ProductValues values) =>
        Enum.TryParse(values.Choice(Level), out RegionConsistency level) ? level : RegionConsistency.Eventual;

    private static ProductExpansion Expand(ProductValues values)
    {
        RegionConsistency level = LevelOf(values);
        var regions = new RegionTierOptions
        {
            Consistency = level,
            Decision =
                values.Flag(PerPartition) ? Timing.Between(60.Seconds, 150.Seconds)
                : values.Flag("enableAutomaticFailover") ? Timing.Between(300.Seconds, 840.Seconds)
                : null,
            Lag = level == RegionConsistency.Strong ? PromotionOptions.ZeroDuration : RegionLag,
            MaxLag =
                level == RegionConsistency.BoundedStaleness ? values.Duration("maxIntervalInSeconds") : null,
            MaxLagWrites =
                level == RegionConsistency.BoundedStaleness ? values.Count("maxStalenessPrefix") : null,
        };
        (string Place, int? Rank)[] order =
        [
            .. values.CountsByPlace("failoverPriority").OrderBy(one => one.Value),
        ];
        var options = new PrimaryBackupOptions
        {
            Regions = regions,
            Reads = ReadSource.Any,
            Primary = order.Select(one => one.Place).FirstOrDefault(),
            Members = StoreKeys.LowestFirst(order, usual: LastPriority),
            HeartbeatInterval = 250.Milliseconds,
            ElectionSpread = Timing.Spread(500.Milliseconds, 1.Seconds),
            Promotion = new PromotionOptions { RankBy = PromotionRank.Priority },
            Handover = new HandoverOptions { OnStop = StopAction.Transfer, Timeout = 5.Seconds },
        };
        return new(
            PrimaryBackupStore.Name,
            level < RegionConsistency.BoundedStaleness ? options : options with { ViewTimeout = 5.Seconds }
        );
    }
}
