using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;
using Simulation.Stores.Quorum;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>Apache Cassandra with NetworkTopologyStrategy.</summary>
internal static class Cassandra
{
    private const string Factor = "replication_factor";
    private const string Datacenters = "datacenters";
    private const string Level = "consistency_level";
    private const string ReadLevel = "read_consistency_level";
    private const string WriteLevel = "write_consistency_level";
    private const string SerialLevel = "serial_consistency_level";
    private const string FlushPeriod = "hints_flush_period";
    private const string SuspectFor = "quorum.suspect-for";
    private const string Phi = "phi_convict_threshold";
    private const string DcFailover = "dc-failover";

    /// <summary>Gossiper.waitToSettle waits 5 s, and then for three polls that are 1 s apart.</summary>
    private static readonly SimDuration GossipSettleTime = 8.Seconds;

    public static ProductModel Model { get; } =
        new(
            "cassandra",
            "Cassandra",
            "Any node coordinates a request and waits for the replicas of its consistency level. The latest "
                + "timestamp wins. Only hints, read repair and the 'repair' fault correct stale replicas."
        )
        {
            Version = "5.0",
            Engines = ["Cassandra"],
            Source =
                "Cassandra documentation, \"Dynamo\", \"Hints\", \"Read repair\", \"Repair\", \"Tombstones\" and "
                + "\"Data Definition\"; cassandra.yaml; ConsistencyLevel, ReplicaPlans, StorageProxy and Hint.java",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.Unmeasured,
            IsOneGroup = true,
            KeyRules = StoreKeyRules.Cassandra,
            Features = StoreFeatures.Cassandra,
            Example = "consistency_level: QUORUM",
            MainSettings = ["replication_factor", "consistency_level"],
            Settings = Settings,
            Refused = Refused,
            Assumptions =
            [
                Approximation("A region is a datacenter, and a zone is a rack."),
                Approximation(
                    "The initial nodes own equal shares as far as their racks allow, which the token allocator only "
                        + "approaches. An added node gets random tokens, so its share is less even than in Cassandra."
                ),
                ReportedByComponent(
                    "Clients have the Java driver's defaults, unless the scenario sets their routing. A workload's "
                        + "users move to another datacenter if a fault spares them and takes their region."
                ),
                Approximation(
                    "A client reconnects as soon as a node accepts connections, without the driver's backoff. A "
                        + "timed-out lightweight transaction does not close its connection."
                ),
                Approximation($"Quorums that need not overlap have late writes. {ReplayDelay.Description}"),
                Conditional(
                    "Gossip sends no messages. It marks a node down after a fixed silence, and up at once.",
                    CassandraGaps.ShortHintWindow
                ),
                Conditional(
                    "A slow read asks one more replica even at EACH_QUORUM. Cassandra does not, so more of its "
                        + "reads at that level time out until gossip detects a failure.",
                    StoreGaps.CassandraEachQuorum
                ),
                Approximation(
                    "A tombstone is purged as soon as it expires. Cassandra's reads skip it from then on, but it "
                        + "shadows the replica's own data until a compaction."
                ),
                Conditional(
                    "A repair skips the replicas that are down, like 'nodetool repair --force'.",
                    VisibilityGaps.CassandraRepair
                ),
                Conditional(
                    "Clients assign the timestamps of plain writes, as drivers do by default.",
                    CassandraGaps.ServerClocks
                ),
                Approximation(
                    "A compare-and-set or lock is a lightweight transaction with Paxos v1. So are the other writes of "
                        + "a workload that uses compare-and-set, because plain writes are not linearizable with them."
                ),
                Approximation(
                    "A lightweight transaction is not repeated after an unknown outcome. If it gives up before "
                        + "proposing a change, it is refused, whereas Cassandra reports a timeout."
                ),
                Approximation(
                    "A bootstrap or decommission streams after ring_delay_ms, but all nodes learn of it at once. "
                        + "It is cancelled if a streaming node goes down, and waits during a partition."
                ),
                Approximation(
                    "A node whose bootstrap has failed stays a pending replica until it has been silent for "
                        + "that time or "
                        + "another move begins. A failed decommission leaves no pending replica."
                ),
                Approximation(
                    "Paxos state is streamed with its rows instead of being repaired first. A pending replica adds "
                        + "one vote to the Paxos quorum, which Cassandra does only for an odd number of replicas."
                ),
                Approximation("Paxos state is as durable as the commit log, and never expires."),
                Approximation(
                    "A retried increment counts again. An increment returns no value, and is refused on a key that "
                        + "has been written or deleted."
                ),
                Approximation(
                    "'storage' is a leveled LSM tree, with 16GiB of 'memory' on each node by default."
                ),
            ],
            LeftOut =
            [
                Approximation("Incremental repair, the counter cache, and the cost of reading tombstones."),
                VisibilityGaps.CassandraHintThrottle,
                LimitGaps.CassandraSyncLag,
                Unreachable("The level ANY, and 'commitlog_sync: group'."),
                Unreachable("Batches, collections and Paxos v2."),
            ],
            Offer = _ => new ConsistencyOffer { ReadLevels = Levels, WriteLevels = Levels },
            Validate = Validate,
            Expand = Expand,
        };

    private static string[] Levels =>
        ["ONE", "TWO", "THREE", "QUORUM", "ALL", "LOCAL_ONE", "LOCAL_QUORUM", "EACH_QUORUM"];

    private static string[] SerialLevels => ["SERIAL", "LOCAL_SERIAL"];

    private static ModelSetting[] Settings =>
        [
            Count(Factor, "3", "The number of replicas of each key in every datacenter.") with
            {
                Min = 1,
            },
            CountsByPlace(
                Datacenters,
                "{}",
                "The number of replicas in each named region, such as {us: 3, eu: 3}. Other regions have none, "
                    + $"unless {Factor} is set too."
            ) with
            {
                Max = 10_000,
            },
            Choice(
                Level,
                "LOCAL_ONE",
                "The replicas that a read or a write waits for. The default is that of the drivers.",
                Levels
            ) with
            {
                Suggested = ["QUORUM", "LOCAL_QUORUM"],
            },
            Choice(
                ReadLevel,
                "LOCAL_ONE",
                $"The level of reads, if it differs from {Level}. A serial read runs through Paxos.",
                [.. Levels, .. SerialLevels]
            ) with
            {
                DefaultsTo = Level,
            },
            Choice(
                SerialLevel,
                "SERIAL",
                "Whether a lightweight transaction needs a majority of all replicas, or only of the local "
                    + "datacenter. Its commit waits for the level of writes.",
                SerialLevels
            ),
            Choice(WriteLevel, "LOCAL_ONE", $"The level of writes, if it differs from {Level}.", Levels) with
            {
                DefaultsTo = Level,
            },
            Choice(
                "read_repair",
                "BLOCKING",
                "Whether a read waits until the stale replicas of its level have the result.",
                "BLOCKING",
                "NONE"
            ),
            Flag(
                "hinted_handoff_enabled",
                "true",
                "Whether a coordinator stores the writes that a replica misses."
            ),
            Duration(
                "max_hint_window",
                "3h",
                "ms",
                "How long a replica may be down before no more hints are stored for it."
            ) with
            {
                Min = 1,
            },
            Duration(
                "ring_delay_ms",
                "30000",
                "ms",
                "How long a joining or leaving node waits before it streams, and how long a silent joining "
                    + "node stays pending."
            ),
            Flag(
                "hint_window_persistent_enabled",
                "true",
                "Whether max_hint_window also counts from the oldest undelivered hint, so that restarts do "
                    + "not renew it."
            ),
            Duration(
                FlushPeriod,
                "10000",
                "ms",
                "How often a node writes its new hints to disk. It sends none before that, and a crash loses them."
            ) with
            {
                Min = 1,
            },
            Count(Phi, "8", "A node is down after this many times 2.3 s without gossip from it.") with
            {
                Min = 5,
                Max = 16,
            },
            Flag(
                DcFailover,
                "false",
                "Whether a client whose local nodes are all down uses the nearest other datacenter, even at a local "
                    + "level. Models the Java driver's advanced.load-balancing-policy.dc-failover."
            ),
            Duration("gc_grace_seconds", "864000", "s", "How long tombstones and hints are kept."),
            Choice(
                "commitlog_sync",
                "periodic",
                "Whether a replica acknowledges a write before its next sync (periodic) or after it (batch).",
                "periodic",
                "batch"
            ),
            Duration(
                "commitlog_sync_period",
                "10000",
                "ms",
                "The time between two syncs in periodic mode."
            ) with
            {
                Min = 1,
            },
            Timeout("write_request_timeout", "2000", "How long a write or a Paxos phase waits for replicas."),
            Timeout("read_request_timeout", "5000", "How long a read waits for replicas."),
            Timeout("counter_write_request_timeout", "5000", "How long an increment waits for replicas."),
            Timeout(
                "cas_contention_timeout",
                "1000",
                "How long a lightweight transaction keeps retrying while it competes with others for a key."
            ),
        ];

    private static RefusedSetting[] Refused =>
        [
            new("speculative_retry", "a read contacts another replica if one is slower than usual")
            {
                Default = "99p",
            },
            new("commitlog_sync_group_window", "use 'commitlog_sync: batch'"),
            new("hinted_handoff_disabled_datacenters", "hinted_handoff_enabled applies to all"),
            new("hinted_handoff_throttle", "hints are delivered as fast as the network allows"),
            new("max_hints_size_per_host", "hints have no size limit"),
            new("periodic_commitlog_sync_lag_block", "a slow sync never blocks writes"),
            new("paxos_variant", "a lightweight transaction takes four round trips") { Default = "v1" },
            new("commit_failure_policy", "inject a crash for a node whose disk fails"),
            new("disk_failure_policy", "inject a crash for a node whose disk fails"),
            new("only_purge_repaired_tombstones", "every tombstone is purged after gc_grace_seconds")
            {
                Default = "false",
            },
            new("durable_writes", "every write goes to the commit log") { Default = "true" },
        ];

    /// <summary>FailureDetector divides the silence by the gossip interval of 1 s, and by ln 10.</summary>
    public static SimDuration GossipSilenceOf(ProductValues values) => 2_303.Milliseconds * values.Count(Phi);

    private static ModelSetting Timeout(string name, string milliseconds, string summary) =>
        Duration(name, milliseconds, "ms", summary) with
        {
            Min = 10,
        };

    private static IEnumerable<(string Key, string Message)> Validate(ProductValues values)
    {
        if (values.Choice("commitlog_sync") == "batch" && values.IsSet("commitlog_sync_period"))
        {
            yield return (
                "commitlog_sync_period",
                "Cassandra rejects commitlog_sync_period in batch mode: remove it"
            );
        }

        if (values.IsSet(SuspectFor))
        {
            yield return (
                SuspectFor,
                $"Cassandra suspects a replica by gossip and not after a timeout: set '{Phi}' instead"
            );
        }

        if (IsSameWord(values.Written("storage.engine") ?? "lsm", "btree"))
        {
            yield return (
                "storage.engine",
                "Cassandra has no B-tree storage engine: use 'engine: lsm', or remove 'engine'"
            );
        }
    }

    private static ProductExpansion Expand(ProductValues values) =>
        new(
            "quorum",
            new QuorumOptions
            {
                Regions =
                [
                    .. values
                        .CountsByPlace(Datacenters)
                        .Select(one => KeyValuePair.Create(one.Place, one.Value)),
                ],
                CopiesPerRegion =
                    values.IsSet(Factor) || !values.CountsByPlace(Datacenters).Any()
                        ? values.Count(Factor)
                        : null,
                ReadLevel = LevelOf(values, ReadLevel),
                WriteLevel = LevelOf(values, WriteLevel),
                Asks = QuorumReach.Nearest,
                Versions = VersionOrder.LastWriterWins,
                ReadRepair = values.Choice("read_repair") == "BLOCKING",
                ReadRepairWaits = values.Choice("read_repair") == "BLOCKING",
                HintedHandoff = values.Flag("hinted_handoff_enabled"),
                HintWindow = values.Flag("hinted_handoff_enabled")
                    ? values.Duration("max_hint_window")
                    : null,
                // The hints service looks for replicas that are up again every 10 s.
                HandoffInterval = values.Flag("hinted_handoff_enabled")
                    ? 10.Seconds
                    : new QuorumOptions().HandoffInterval,
                AntiEntropyInterval = null,
                TombstonesFor = values.Duration("gc_grace_seconds"),
                SyncInterval =
                    values.Choice("commitlog_sync") == "periodic"
                        ? values.Duration("commitlog_sync_period")
                        : null,
                RequestTimeout = values.Duration("write_request_timeout"),
            }
        )
        {
            Nodes = Math.Max(3, values.Count(Factor)),
            Keys =
            [
                .. values.IsSet("storage.data") ? LsmKeys : [],
                .. values.IsSet("cpu.read")
                    ? [("cpu.max-wait", Timing.Text(values.Duration("write_request_timeout"), 1))]
                    : Array.Empty<(string, string)>(),
            ],
            ProtocolRules = RulesOf(values),
        };

    private static (string, string)[] LsmKeys => [("storage.engine", "lsm"), ("storage.memory", "16GiB")];

    private static QuorumRules RulesOf(ProductValues values) =>
        new()
        {
            Keys = StoreKeyRules.Cassandra,
            AbandonsMoves = true,
            HidesHints = true,
            RanksByLatency = true,
            RingDelay = values.Duration("ring_delay_ms"),
            BalancesTokens = true,
            DropsExpired = true,
            Driver = new(values.Flag(DcFailover), GossipSettleTime),
            HintFlushPeriod = values.Flag("hinted_handoff_enabled") ? values.Duration(FlushPeriod) : null,
            GossipSilenceMax = GossipSilenceOf(values),
            // StorageService.onDead interrupts the connections to a peer.
            Link = GossipSilenceOf(values) is { } silence ? new(GiveUp: silence, Redial: 2.Seconds) : null,
            ReadTimeout = values.Duration("read_request_timeout"),
            CounterTimeout = values.Duration("counter_write_request_timeout"),
            SerialLevel = SerialLevelOf(values, SerialLevel),
            SerialReadLevel = SerialLevelOf(values, ReadLevel),
            ContentionTimeout = values.Duration("cas_contention_timeout"),
            HasPersistentHintWindow =
                values.Flag("hinted_handoff_enabled") && values.Flag("hint_window_persistent_enabled"),
        };

    private static OperationLevel? SerialLevelOf(ProductValues values, string key) =>
        values.Choice(key) switch
        {
            "SERIAL" => new OperationLevel(LevelKind.Majority),
            "LOCAL_SERIAL" => new OperationLevel(LevelKind.LocalMajority),
            _ => null,
        };

    /// <summary>Returns the level of reads or writes.</summary>
    private static QuorumLevel LevelOf(ProductValues values, string key) =>
        values.Choice(key) switch
        {
            "ONE" => QuorumLevel.One,
            "TWO" => QuorumLevel.Two,
            "THREE" => QuorumLevel.Three,
            "LOCAL_ONE" => QuorumLevel.LocalOne,
            "LOCAL_QUORUM" or "LOCAL_SERIAL" => QuorumLevel.LocalMajority,
            "QUORUM" or "SERIAL" => QuorumLevel.Majority,
            "EACH_QUORUM" => QuorumLevel.EachMajority,
            _ => QuorumLevel.All,
        };
}
