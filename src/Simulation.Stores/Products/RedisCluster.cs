using Simulation.Components.Products;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>Redis Cluster.</summary>
internal static class RedisCluster
{
    private const int MastersMin = 3;

    public static ProductModel Model { get; } =
        new(
            "redis-cluster",
            "Redis Cluster",
            "Three or more masters ('shards'), each with one asynchronous replica by default. A majority of the "
                + "masters promotes a replica, and a master in a minority refuses all requests."
        )
        {
            Version = "7.0",
            Engines = ["Redis"],
            Source = "Redis documentation, \"Redis cluster specification\", and redis.conf",
            Kinds = ["database"],
            Cpu = TypicalCpu.Redis,
            Order = CommitOrders.Redis,
            KeyRules = StoreKeyRules.Redis,
            Promotion = new("CLUSTER FAILOVER TAKEOVER") { NeedsRecentContact = true },
            Features = StoreFeatures.Redis with { Moves = new() { MovesKeyByKey = true } },
            Example = "cluster-node-timeout: 5000",
            MainSettings = ["cluster-node-timeout", "min-replicas-to-write"],
            Settings =
            [
                Duration(
                    "cluster-node-timeout",
                    "15000",
                    "ms",
                    "How long a master may be unreachable before it is replaced or stops serving."
                ) with
                {
                    Min = 10,
                },
                Flag(
                    "cluster-require-full-coverage",
                    "yes",
                    "Whether all keys fail while one shard has no master."
                ),
                Count(
                    "cluster-replica-validity-factor",
                    "10",
                    "A replica is not promoted if it was disconnected for more than this many node timeouts and 10 s, "
                        + "or has not reached its master since it restarted. 0 turns the check off."
                ),
                Places("cluster-replica-no-failover", "The replicas that are never promoted."),
                .. RedisServer.Settings,
            ],
            Refused =
            [
                new("cluster-allow-reads-when-down", "reads fail too while the cluster is down")
                {
                    Default = "no",
                },
                new("cluster-allow-replica-migration", "a replica stays with its master") { Default = "no" },
                new("cluster-migration-barrier", "a replica stays with its master"),
                new("cluster-replicas", "write 'replication: {factor: N}', which also counts the master"),
                .. RedisServer.Refused,
            ],
            Assumptions =
            [
                Approximation(
                    "The gossip that turns a suspicion into a failure takes a quarter of the node timeout, up "
                        + "to 1.5 s."
                ),
                Conditional(RedisServer.Restarts, StoreGaps.RedisLoading),
                Conditional(
                    "A wiped node rejoins the cluster without an operator.",
                    StoreGaps.RedisClusterWipe
                ),
                Conditional("A client turns to another node after CLUSTERDOWN.", RoutingGaps.StaleSlotMap),
                Approximation(RedisServer.LockTokens),
                Approximation(
                    "Resharding is one run of 'redis-cli --cluster reshard', which stops if any master fails. "
                        + "An open slot is never repaired, and its unreachable writes count as lost. A scan can "
                        + "miss the keys of a moving slot."
                ),
                Conditional(
                    "A move takes redis-cli's round trips for each slot and for every ten keys, at the mean latency "
                        + "between the masters, unless 'move.rate' is slower. It blocks its source for one round trip "
                        + "every 250 ms.",
                    ShardingGaps.SlowedCommands
                ),
                ShardingGaps.MapKeepers,
            ],
            LeftOut =
            [
                Conditional(
                    "Replica migration, which Redis does by default if a master has a spare replica.",
                    StoreGaps.RedisReplicaMigration
                ),
                Unreachable("Hash tags, multi-key commands and data types other than single values."),
                RoutingGaps.ResumedClusterMaster,
            ],
            Validate = values =>
                values.WrittenCount("shards") < MastersMin
                    ?
                    [
                        (
                            "shards",
                            "Redis Cluster requires at least 3 masters: raise 'shards', "
                                + "or use 'product: redis-sentinel'"
                        ),
                    ]
                    : [],
            Offer = _ => RedisServer.Offer,
            Expand = Expand,
        };

    private static ProductExpansion Expand(ProductValues values)
    {
        SimDuration timeout = values.Duration("cluster-node-timeout");
        SimDuration gossip = Timing.Fraction(timeout, 4, max: 1_500.Milliseconds);
        int validity = values.Count("cluster-replica-validity-factor");
        int shards = values.WrittenCount("shards") ?? MastersMin;
        int replicas = values.WrittenCount("replication.factor") ?? 2;
        PrimaryBackupOptions options = RedisServer.Options(values, timeout) with
        {
            Arbiter = new ArbiterOptions
            {
                By = ArbiterKind.Monitors,
                Location = ArbiterLocation.Primaries,
                // A node pings one peer a second, and any peer that it has not heard for half the timeout.
                Interval = Timing.Fraction(timeout, 2, max: 3.Seconds),
                FullCoverage = values.Flag("cluster-require-full-coverage"),
            },
            Members =
            [
                .. values
                    .Places("cluster-replica-no-failover")
                    .Select(place => new MemberOptions { At = place, Priority = 0 }),
            ],
            StepDownAfter = timeout,
            Promotion = new PromotionOptions
            {
                // A replica waits 0.5 to 1 s before it requests votes.
                Decision = Timing.Between(gossip + 500.Milliseconds, gossip + 1.Seconds),
                MaxDisconnected = validity == 0 ? null : timeout * validity + 10.Seconds,
            },
            // A restarted master refuses requests for 2 s (CLUSTER_WRITABLE_DELAY).
            ResumesAfter = Distribution.Constant(2.Seconds.Nanoseconds),
        };
        return new(PrimaryBackupStore.Name, options)
        {
            Nodes = shards * replicas,
            // See clusterCron and clusterHandleSlaveFailover.
            ProtocolRules = RedisServer.Rules with
            {
                ElectionRetry = timeout * 4,
                MonitorLink = new(GiveUp: timeout / 2, Redial: timeout) { IdleMax = timeout / 2 },
            },
            Keys = [("shards", $"{shards}"), ("routing", "client"), .. values.FactorKey(replicas)],
        };
    }
}
