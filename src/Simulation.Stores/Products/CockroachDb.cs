using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Time;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>CockroachDB.</summary>
internal static class CockroachDb
{
    private const string ClosedLag = "kv.closed_timestamp.target_duration";
    private const string Support = "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION";

    /// <summary>The Raft election timeout, which is 4 ticks of 500 ms.</summary>
    private static readonly SimDuration ElectionTimeout = 2.Seconds;

    public static ProductModel Model { get; } =
        new(
            "cockroachdb",
            "CockroachDB",
            "Raft, with a leaseholder in the primary region that serves reads without a round trip."
                + " Any replica serves reads with a max-staleness above about 3.5s. With 'kind: "
                + "database', it runs serializable transactions."
        )
        {
            Version = "with leader leases",
            Engines = ["PostgreSQL"],
            Source =
                "CockroachDB documentation, \"When to Use ZONE vs. REGION Survival Goals\" and \"Follower "
                + "Reads\"; its source code for the timers (pkg/base/config.go), the closed timestamp "
                + "settings and the replica counts",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.Unmeasured,
            KeyRules = StoreKeyRules.CockroachDb,
            Promotion = new("cockroach debug recover"),
            Features = StoreFeatures.CockroachDb,
            Transactions = StoreTransactions.CockroachDb,
            MainSettings = ["survive"],
            Settings =
            [
                Places("primary_region", "The region of the leaseholder. By default, the first region."),
                Places(
                    "secondary_region",
                    "With 'survive: region', the region that has two voters and takes over the lease if the"
                        + " primary region fails."
                ),
                Choice(
                    "survive",
                    "zone",
                    "The survival goal. zone keeps 3 voters in the primary region. region keeps 2 of 5 "
                        + "there, and needs 3 regions. Each remaining region gets a non-voting replica. Without this "
                        + "setting and 'primary_region', 3 voters spread over regions if the first is too small.",
                    "zone",
                    "region"
                ),
                Duration(ClosedLag, "3", "s", "How far follower reads trail the present.") with
                {
                    Min = 1,
                    Max = 3600,
                },
                Duration(
                    Support,
                    "3",
                    "s",
                    "How long a lease outlasts its holder. An election follows within 2s."
                ) with
                {
                    Min = 1,
                    Max = 3600,
                },
            ],
            Refused =
            [
                new("num_replicas", "set 'survive', or write 'raft.layout'"),
                new("num_voters", "set 'survive', or write 'raft.layout'"),
                new("lease_preferences", "set 'primary_region' and 'secondary_region'"),
                new("global_reads", "every table is regional, with its home in the primary region")
                {
                    Default = "false",
                },
                new(
                    "default_transaction_use_follower_reads",
                    "write 'reads: {max-staleness: 5s}' on the workload"
                )
                {
                    Default = "off",
                },
                new(
                    "max-offset",
                    "the offset is 500 ms, and a node keeps running however wrong its clock is"
                ),
                new("server.time_until_store_dead", "the replicas of a dead node are not replaced"),
            ],
            Assumptions =
            [
                Approximation(
                    "The voters outside the primary region are placed in the order of the topology."
                ),
                Approximation(
                    "Reads do not wait for open writers, every writer validates its reads, and the server retries "
                        + "nothing, so more transactions abort than in reality."
                ),
                Approximation(
                    "A leader does not renew its lease or commit during a sync of 1 s or more. A real node also exits "
                        + "after a stall of 20 s, and is assumed to restart as soon as its disk works."
                ),
                ShardingGaps.FixedRanges,
                ShardingGaps.SerialCopies,
                Conditional(
                    "A move briefly blocks writes, which models the transfer of a lease.",
                    ShardingGaps.RangeFence
                ),
                Conditional("A node keeps running however wrong its clock is.", StoreGaps.CockroachClock),
                Approximation("A deadlock is found after 100 ms, or after 200 ms if it spans shards."),
                Approximation(
                    "Transactions take a round trip to the leaseholder for each statement, and "
                        + "another to commit. Use the default kind for the latency of single statements."
                ),
            ],
            LeftOut =
            [
                Conditional(
                    "GLOBAL and REGIONAL BY ROW tables, parallel commits, and the "
                        + "replacement of lost replicas.",
                    StoreGaps.CockroachReplacement
                ),
                RoutingGaps.CockroachProxy,
            ],
            Offer = _ => new ConsistencyOffer
            {
                Sources = [ReadFrom.Primary, ReadFrom.Nearest],
                ReadLevels = ["strong"],
                HasMaxStaleness = true,
                Check = requested =>
                    requested is { From: ReadFrom.Nearest, MaxStaleness: null }
                        ? ("reads.from", "only the leaseholder serves current reads: add 'max-staleness: 5s'")
                        : null,
            },
            Validate = Validate,
            Expand = Expand,
        };

    private static IEnumerable<(string Key, string Message)> Validate(ProductValues values) =>
        [
            .. values.CheckRegions(("primary_region", 1), ("secondary_region", 1)),
            .. values.CheckIsolation(StoreTransactions.CockroachDb),
        ];

    private static ProductExpansion Expand(ProductValues values)
    {
        RaftLayoutOptions layout = IsSpread(values)
            ? new() { Regions = [new() { Voters = 1 }], ExtraVoters = 2 }
            : LayoutOf(values) with
            {
                OtherRegions = OtherRegionRule.NonVoter,
            };
        return new(
            "raft",
            new RaftOptions
            {
                HeartbeatInterval = 200.Milliseconds,
                // The real lease is renewed once a second, and so is up to 0.8 s older than the last heartbeat.
                ElectionTimeoutMin = SimDuration.Max(
                    values.Duration(Support) - 800.Milliseconds,
                    values.Duration(Support) / 2
                ),
                ElectionTimeoutMax = values.Duration(Support) + ElectionTimeout,
                ElectionRetry = ElectionTimeout,
                Reads = values.RunsTransactions() ? RaftReads.ReadIndex : RaftReads.Lease,
                ClosedTimestampLag = values.Duration(ClosedLag),
                InFlightMax = 128,
                Forward = !values.RunsTransactions(),
                HandOverOnStop = true,
                Layout = layout,
            }
        )
        {
            // The loop that sends a store's heartbeats once a second also syncs (storeliveness/support_manager.go).
            ProtocolRules = new RaftRules(
                new DiskDependence(BlockingSync: 1.Seconds) { SyncsHeartbeats = true }
            )
            {
                OnlyRelays = true,
            },
            Keys = values.RunsTransactions() ? [("isolation", "serializable"), .. DeadlockKeys(values)] : [],
        };
    }

    private static (string, string)[] DeadlockKeys(ProductValues values) =>
        values.Written("deadlock") is null or "detect"
            ? [("deadlock", "detect"), ("deadlock-timeout", "100ms")]
            : [];

    /// <summary>
    /// Returns whether the three replicas go to different regions, as those of a database without a primary region do.
    /// The model assumes that only if the first region cannot hold them.
    /// </summary>
    private static bool IsSpread(ProductValues values)
    {
        if (Array.Exists(["survive", "primary_region", "raft.layout"], values.IsSet))
        {
            return false;
        }

        IReadOnlyList<string> places = values.WrittenList("runs-on");
        NodeSite[] nodes = [.. values.Nodes.Where(node => places is [] || places.Any(node.IsIn))];
        return nodes.Length >= 3 && nodes.Count(node => node.Place.Region == nodes[0].Place.Region) < 3;
    }

    private static RaftLayoutOptions LayoutOf(ProductValues values)
    {
        var home = new RaftRegionOptions
        {
            At = values.Region("primary_region"),
            Voters = 2,
            Priority = 2,
        };
        var other = new RaftRegionOptions { Voters = 1 };
        return (values.Choice("survive"), values.Region("secondary_region")) switch
        {
            ("zone", _) => new() { Regions = [home with { Voters = 3 }] },
            (_, null) => new() { Regions = [home, other, other], ExtraVoters = 1 },
            (_, string secondary) => new()
            {
                Regions = [home, home with { At = secondary, Priority = 1 }, other],
            },
        };
    }
}
