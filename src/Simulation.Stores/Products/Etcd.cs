using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Time;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>etcd.</summary>
internal static class Etcd
{
    public static ProductModel Model { get; } =
        new(
            "etcd",
            "etcd",
            "Raft. The members elect a new leader after the old one has been unresponsive for election-timeout, "
                + "and a leader that is stopped hands over first."
        )
        {
            Version = "3.6",
            Engines = ["etcd"],
            Source = "etcd documentation, \"Tuning\", \"Failure modes\" and \"Configuration options\"",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.Etcd,
            Order = CommitOrders.Etcd,
            KeyRules = StoreKeyRules.Etcd,
            Promotion = new("etcd --force-new-cluster"),
            Features = StoreFeatures.Etcd,
            MainSettings = ["election-timeout", "serializable"],
            Settings =
            [
                Duration(
                    "heartbeat-interval",
                    "100",
                    "ms",
                    "The time between two heartbeats of the leader."
                ) with
                {
                    Min = 1,
                },
                Duration(
                    "election-timeout",
                    "1000",
                    "ms",
                    "A follower starts an election after one to two times this long without a heartbeat."
                ) with
                {
                    Min = 5,
                    Max = 50_000,
                },
                Flag(
                    "pre-vote",
                    "true",
                    "Whether a member first asks if it could win, so that it cannot disrupt a healthy leader."
                ),
                Count(
                    "snapshot-count",
                    "10000",
                    "The number of committed entries between two snapshots."
                ) with
                {
                    Min = 1,
                    Max = 10_000_000,
                },
                Flag(
                    "serializable",
                    "false",
                    "Whether any member serves reads from its own state, which may be stale."
                ),
            ],
            Refused =
            [
                new("initial-election-tick-advance", "a restarted member waits for a whole election timeout")
                {
                    Default = "false",
                },
                new("snapshot-catchup-entries", "write 'raft: {snapshot-keep: N}'") { Default = "5000" },
                new("unsafe-no-fsync", "every entry is synced before it is acknowledged")
                {
                    Default = "false",
                },
                new("force-new-cluster", "use the forced-split-brain fault"),
                new("strict-reconfig-check", "the members do not change"),
                new("corrupt-check-time", "members do not compare their data"),
                new("max-learners", "write 'non-voters' in 'raft.layout'"),
                new("quota-backend-bytes", "the database has no size limit"),
                new("auto-compaction-retention", "only the latest revision of a key is kept"),
            ],
            LeftOut =
            [
                DiskGaps.StalledEtcdFollower,
                Conditional(
                    "The backend's commit every 100 ms, and the wait of committed entries for the next batch's sync. "
                        + "Concurrent writes take three syncs in etcd, and can take two in the model.",
                    SlowDisk
                ),
                Conditional(
                    "Lease checkpoints, multi-key transactions, learners and the storage quota.",
                    LimitGaps.EtcdQuota
                ),
            ],
            Offer = _ => new ConsistencyOffer
            {
                Sources = [ReadFrom.Primary, ReadFrom.Replica, ReadFrom.Nearest],
                ReadLevels = ["serializable", "linearizable"],
            },
            Validate = Validate,
            Expand = Expand,
        };

    /// <summary>Measured in results/validation/commit-order.md.</summary>
    private static GapCondition SlowDisk =>
        new(
            "etcd applies no writes while it syncs its backend or its next batch. With a busy disk whose syncs take "
                + "10 ms or more, its writes take up to three times as long as in the model.",
            "Use a faster disk, or write less often",
            GapClaims.GoodService,
            run => run.FirstTimeOf(Circumstance.BoundBySyncs)
        )
        {
            EndsAt = run => run.TimesOf(Circumstance.BoundBySyncs)?.Last,
        };

    private static IEnumerable<(string Key, string Message)> Validate(ProductValues values)
    {
        (SimDuration heartbeat, SimDuration timeout) = (
            values.Duration("heartbeat-interval"),
            values.Duration("election-timeout")
        );
        if (heartbeat * 5 > timeout)
        {
            yield return (
                values.IsSet("election-timeout") ? "election-timeout" : "heartbeat-interval",
                $"etcd requires an election-timeout of at least 5 times heartbeat-interval, "
                    + $"but {timeout} < 5 * {heartbeat}: "
                    + "raise the first, or lower the second"
            );
        }
    }

    private static ProductExpansion Expand(ProductValues values) =>
        new(
            "raft",
            new RaftOptions
            {
                HeartbeatInterval = values.Duration("heartbeat-interval"),
                ElectionTimeoutMin = values.Duration("election-timeout"),
                ElectionTimeoutMax = values.Duration("election-timeout") * 2,
                SnapshotKeep = 5_000,
                PreVote = values.Flag("pre-vote"),
                SnapshotAfter = values.Count("snapshot-count"),
                Reads = values.Flag("serializable") ? RaftReads.Local : RaftReads.FollowerReadIndex,
                Forward = true,
                HandOverOnStop = true,
            }
        )
        {
            // One loop in etcdserver/raft.go ticks, sends and syncs. The wait for a faster sync is left out.
            ProtocolRules = new RaftRules(new DiskDependence(BlockingSync: 10.Milliseconds))
            {
                // See ConnReadTimeout and PeerDialTimeout.
                Link = new(GiveUp: 5.Seconds, Redial: 1.Seconds + values.Duration("election-timeout"))
                {
                    IdleMax = values.Duration("heartbeat-interval"),
                },
            },
        };
}
