using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Time;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>Google Cloud Spanner.</summary>
internal static class Spanner
{
    public static ProductModel Model { get; } =
        new(
            "spanner",
            "Spanner",
            "Paxos with a 10 s leader lease, modelled as Raft. The nearest replica serves a strong "
                + "read after a round trip to the leader, and a stale read alone. With 'kind: database', "
                + "it runs strictly serializable transactions with commit wait."
        )
        {
            Version = "regional and multi-region configurations",
            Provider = CloudProvider.Google,
            Source =
                "Spanner documentation, \"Replication\", \"Region types\" and \"Regional and multi-region "
                + "configurations\"; Corbett et al., \"Spanner\", OSDI 2012",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.Unmeasured,
            KeyRules = StoreKeyRules.Spanner,
            Features = StoreFeatures.Spanner,
            Transactions = StoreTransactions.Spanner,
            MainSettings = ["config"],
            Settings =
            [
                Choice(
                    "config",
                    "regional",
                    "The instance configuration. regional has 3 read-write replicas in one region. "
                        + "multi-region has 2 in each of two regions, and a witness in a third.",
                    "regional",
                    "multi-region"
                ),
                Places(
                    "default_leader",
                    "The region of the leader. By default, the first region without another role."
                ),
                Places(
                    "witness_region",
                    "The region of a multi-region configuration's witness. By default, the one after the "
                        + "read-write regions."
                ),
                Places(
                    "read_only_regions",
                    "Further regions, each with a read-only replica that does not vote."
                ),
            ],
            Refused =
            [
                new("processing_units", "write 'kind: database' with 'shards' and 'capacity'"),
                new("exact_staleness", "write 'reads: {max-staleness: 15s}' on the workload"),
                new("read_lease_regions", "a follower contacts the leader for every strong read"),
            ],
            Assumptions =
            [
                ShardingGaps.FixedRanges,
                Approximation(
                    "The leader renews its lease every 500 ms, and an election starts within 1 s after the "
                        + "lease expires."
                ),
                Conditional(
                    "Followers learn their safe time with each renewal, so reads with a max-staleness of 1s"
                        + " are local. The vendor recommends at least 10s.",
                    RoutingGaps.SpannerStaleness
                ),
                Approximation(
                    "A transaction takes a round trip to the leader for each read, one for its writes and "
                        + "one to commit. Use the default kind for the latency of single reads and writes."
                ),
            ],
            LeftOut =
            [
                DiskGaps.StalledLeader,
                Approximation(
                    "Dual-region configurations, leader-aware routing, and the commit wait of a few "
                        + "milliseconds outside transactions."
                ),
            ],
            Offer = _ => new ConsistencyOffer
            {
                Sources = [ReadFrom.Primary, ReadFrom.Nearest],
                ReadLevels = ["strong"],
                HasMaxStaleness = true,
            },
            Validate = values =>
                [
                    .. values.CheckRegions(
                        ("default_leader", 1),
                        ("witness_region", 1),
                        ("read_only_regions", int.MaxValue)
                    ),
                    .. values.CheckIsolation(StoreTransactions.Spanner),
                ],
            Expand = Expand,
        };

    private static ProductExpansion Expand(ProductValues values)
    {
        var leader = new RaftRegionOptions
        {
            At = values.Region("default_leader"),
            Voters = 2,
            Priority = 1,
        };
        RaftRegionOptions[] voting =
            values.Choice("config") == "regional"
                ? [leader with { Voters = 3 }]
                :
                [
                    leader,
                    new() { Voters = 2 },
                    new() { At = values.Region("witness_region"), Witnesses = 1 },
                ];
        IEnumerable<RaftRegionOptions> readOnly = values
            .Places("read_only_regions")
            .Select(region => new RaftRegionOptions { At = region, NonVoters = 1 });
        return new(
            "raft",
            new RaftOptions
            {
                HeartbeatInterval = 500.Milliseconds,
                ElectionTimeoutMin = 10.Seconds,
                ElectionTimeoutMax = 11.Seconds,
                ElectionRetry = 500.Milliseconds,
                Reads = values.RunsTransactions() ? RaftReads.ReadIndex : RaftReads.FollowerLease,
                InFlightMax = 128,
                HandOverOnStop = true,
                Layout = new RaftLayoutOptions { Regions = [.. voting, .. readOnly] },
            }
        )
        {
            Keys = values.RunsTransactions()
                ? [("isolation", "strict-serializable"), ("protocol", "spanner")]
                : [],
        };
    }
}
