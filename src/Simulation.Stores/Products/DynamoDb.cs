using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Time;
using Simulation.Stores.MultiLeader;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>Amazon DynamoDB global tables.</summary>
internal static class DynamoDb
{
    public const string Mode = "MultiRegionConsistency";
    private const string Witnesses = "GlobalTableWitnesses";

    /// <summary>The assumed time after which a write leaves for the other regions.</summary>
    public static SimDuration RegionLag => 500.Milliseconds;

    public static ProductModel Model { get; } =
        new(
            "dynamodb-global-tables",
            "DynamoDB global tables",
            "Every region accepts writes, commits them in two of three zones and replicates them "
                + "within about a second. The last writer wins. In the strong mode, a write waits for a "
                + "second region instead."
        )
        {
            Version = "2019.11.21",
            Provider = CloudProvider.Amazon,
            Source =
                "AWS Prescriptive Guidance, \"Overview of global tables\"; DynamoDB Developer Guide, "
                + "\"Multi-Region strong consistency\"; Elhemali et al., \"Amazon DynamoDB\", USENIX ATC 2022",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.RequestUnits,
            IsOneGroup = true,

            // DynamoDB Developer Guide, warm-throughput-scenarios.html, on uneven access patterns.
            PartitionLimit = "3,000 read units and 1,000 write units per second",
            KeyRules = StoreKeyRules.DynamoDb,
            Features = StoreFeatures.DynamoDb,
            MainSettings = ["MultiRegionConsistency", "ConsistentRead"],
            Settings =
            [
                Choice(
                    Mode,
                    "EVENTUAL",
                    "EVENTUAL replicates to all of the component's regions in the background. STRONG needs "
                        + "exactly three regions, and loses no acknowledged write.",
                    "EVENTUAL",
                    "STRONG"
                ),
                Flag(
                    "ConsistentRead",
                    "false",
                    "Whether reads are strongly consistent by default. In the EVENTUAL mode, such a read "
                        + "can still miss the writes of other regions."
                ),
                Places(Witnesses, "The region that has a witness instead of a replica, in the STRONG mode."),
                StoreKeyRules.DcFailover,
            ],
            Refused =
            [
                new("Replicas", "select the regions with 'runs-on'"),
                new("BillingMode", "set 'capacity' to throttle requests") { Default = "PAY_PER_REQUEST" },
                new("TimeToLiveSpecification", "items do not expire"),
            ],
            Assumptions =
            [
                Conditional(
                    "A write leaves for the other regions after 500 ms, with the next batch. Change this "
                        + "with 'multi-leader: {regional: {lag: 2s}}'.",
                    VisibilityGaps.DynamoLag
                ),
                Conditional(
                    "Timestamps come from a hybrid clock, so a write always beats those that its region has seen. "
                        + "With plain wall clocks, a skewed clock would destroy more writes.",
                    VisibilityGaps.DynamoClock
                ),
                Approximation(
                    "The table is one partition, so the loss of its leader's zone stops all of a region's "
                        + "writes for 2 to 3 s. The paper gives a couple of seconds for each partition."
                ),
                Approximation(
                    "With 'partition.automatic', a partition keeps 1 s of unused 'capacity'. It splits at most every "
                        + "2 minutes unless 'check-every' is set. The paper says only that a split takes minutes."
                ),
                Conditional(
                    "Requests above 'capacity' are throttled, and reads and writes each have the whole 'capacity'. "
                        + "A write uses that of every region. With 'queue', they share one queue at each replica "
                        + "instead.",
                    ShardingGaps.DynamoSharedQueue
                ),
                Approximation(
                    "An eventually consistent read, query or scan goes to a random replica of the region. "
                        + ReplayDelay.Description
                ),
                ReportedByComponent(
                    "A workload's clients that outlive their region are users who are redirected to another."
                ),
                Conditional(
                    "The STRONG mode is a Raft group with one member in each region, which gives the "
                        + "documented latencies. The loss of the most central member stops writes for about 3 s. "
                        + "The loss of a member's zone stops its region.",
                    AmazonGaps.StrongMember
                ),
            ],
            LeftOut =
            [
                DiskGaps.StalledLeader,
                Conditional(
                    "Burst capacity from before the run, and any with 'queue' or 'partition.automatic'.",
                    LimitGaps.DynamoBurst,
                    LimitGaps.DynamoLongBurst,
                    LimitGaps.DynamoEarlyBurst
                ),
                Conditional(
                    "Transactions, capacity units, request processing time, ReplicatedWriteConflictException, "
                        + "and the restriction of the STRONG mode to certain sets of regions.",
                    LimitGaps.DynamoConflict
                ),
            ],
            Offer = _ => new ConsistencyOffer { ReadLevels = ["eventual", "strong"] },
            Validate = values =>
                values.Region(Witnesses) is not null && values.Choice(Mode) != "STRONG"
                    ? [(Witnesses, $"only a strongly consistent table has a witness: set '{Mode}: STRONG'")]
                    : values.CheckRegions((Witnesses, 1)),
            Expand = values =>
                Expand(values) with
                {
                    Keys = StoreKeys.ManagedPartitions(values),
                    HasWrittenQueue = values.IsSet("queue"),
                    ClientsFailOver = values.Flag(StoreKeyRules.DcFailover.Name),
                },
        };

    private static ProductExpansion Expand(ProductValues values)
    {
        var regional = new RegionalOptions { Lag = RegionLag, LeaderReads = values.Flag("ConsistentRead") };
        if (values.Choice(Mode) == "EVENTUAL")
        {
            return new("multi-leader", new MultiLeaderOptions { Regional = regional });
        }

        var replica = new RaftRegionOptions { Voters = 1 };
        RaftRegionOptions third = values.Region(Witnesses) is { } witness
            ? new() { At = witness, Witnesses = 1 }
            : replica;
        var layout = new RaftLayoutOptions
        {
            Regions = [replica, replica, third],
            OtherRegions = OtherRegionRule.Refused,
            FollowerCommit = true,
        };
        return new("raft", RegionalStore.RaftOf(regional) with { Layout = layout });
    }
}
