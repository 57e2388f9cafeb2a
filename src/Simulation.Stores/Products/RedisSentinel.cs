using Simulation.Components.Products;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>Redis with Sentinel.</summary>
internal static class RedisSentinel
{
    public static ProductModel Model { get; } =
        new(
            "redis-sentinel",
            "Redis Sentinel",
            "A master with asynchronous replicas. A quorum of Sentinels finds the master down, and a majority "
                + "authorizes the promotion of a replica. An isolated master keeps accepting writes."
        )
        {
            Version = "7.0",
            Engines = ["Redis"],
            Source =
                "Redis documentation, \"High availability with Redis Sentinel\", sentinel.conf and redis.conf",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.Redis,
            Order = CommitOrders.Redis,
            KeyRules = StoreKeyRules.Redis,
            Promotion = new("REPLICAOF NO ONE"),
            Features = StoreFeatures.Redis with
            {
                ReshardingRefusal = StoreMoves.NotSharded("Redis Sentinel", "redis-cluster"),
            },
            Example = "down-after-milliseconds: 5000",
            MainSettings = ["down-after-milliseconds", "min-replicas-to-write"],
            Settings =
            [
                Duration(
                    "down-after-milliseconds",
                    "30000",
                    "ms",
                    "How long the master may be unresponsive before a Sentinel finds it down."
                ) with
                {
                    Min = 10,
                },
                Duration(
                    "failover-timeout",
                    "180000",
                    "ms",
                    "If a failover finds no replica or wins no majority, the Sentinels wait twice this long before "
                        + "they try again."
                ) with
                {
                    Min = 1,
                },
                Count(
                    "quorum",
                    "2",
                    "The number of Sentinels that must find the master down. If it is not set, a majority must."
                ) with
                {
                    Min = 1,
                },
                CountsByPlace(
                    "replica-priority",
                    "100",
                    "The replica with the lowest priority is promoted, and one with 0 never."
                ),
                .. RedisServer.Settings,
            ],
            Refused =
            [
                new("parallel-syncs", "all replicas follow the new master at once"),
                new("master-reboot-down-after-period", "a restarted master needs no time to load its data")
                {
                    Default = "0",
                },
                .. RedisServer.Refused,
            ],
            Assumptions =
            [
                Approximation(
                    "Three to five Sentinels run on the data nodes, with added nodes if there are fewer than "
                        + "three. Set 'primary-backup.arbiter.runs-on' to place them."
                ),
                Approximation(
                    "A Sentinel that was paused for more than 2 s, or whose clock jumped, is in TILT mode for 30 s. "
                        + "The Sentinels never split their votes."
                ),
                Conditional(RedisServer.Restarts, StoreGaps.RedisLoading),
                Approximation(RedisServer.LockTokens),
                Conditional(
                    "move-leaders waits for the replica to catch up. SENTINEL FAILOVER does not, and can lose "
                        + "writes.",
                    StoreGaps.SentinelFailover
                ),
            ],
            LeftOut = [Approximation("Scripts, and data types other than single values.")],
            Offer = _ => RedisServer.Offer,
            Expand = Expand,
        };

    private static ProductExpansion Expand(ProductValues values)
    {
        SimDuration downAfter = values.Duration("down-after-milliseconds");
        return new(
            PrimaryBackupStore.Name,
            RedisServer.Options(values, downAfter) with
            {
                Arbiter = new ArbiterOptions
                {
                    By = ArbiterKind.Monitors,
                    Interval = Timing.Fraction(downAfter, 1, max: 1.Seconds),
                    Quorum = values.IsSet("quorum") ? values.Count("quorum") : null,
                },
                Members = StoreKeys.LowestFirst(
                    values
                        .CountsByPlace("replica-priority")
                        .Select(one => (one.Place, one.Value == 0 ? null : (int?)one.Value)),
                    usual: 100
                ),
                Promotion = new PromotionOptions
                {
                    // Sentinels start their elections up to a second apart (SENTINEL_MAX_DESYNC).
                    Decision = Timing.Between(200.Milliseconds, 1_200.Milliseconds),
                    MaxDisconnected = downAfter * 10,
                    RankBy = PromotionRank.Priority,
                },
                // A restarted master resumes its configured role, and the Sentinels do not intervene.
                ResumesAfter = Distribution.Constant(0),
                // After a failover, the old master is demoted once it has reported the master role for 8 s
                // (four SENTINEL_PUBLISH_PERIODs). Sentinels poll the role every 10 s (SENTINEL_INFO_PERIOD).
                DemotedAfter = 10.Seconds,
            }
        )
        {
            Keys = values.DirectRoutingKey(),
            ProtocolRules = RedisServer.Rules with
            {
                FailoverTimeout = values.Duration("failover-timeout"),
                // See sentinelCheckSubjectivelyDown and SENTINEL_MIN_LINK_RECONNECT_PERIOD.
                MonitorLink = new(GiveUp: downAfter / 2, Redial: 15.Seconds)
                {
                    IdleMax = Timing.Fraction(downAfter, 1, max: 1.Seconds),
                },
            },
        };
    }
}
