using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>A MongoDB replica set.</summary>
internal static class MongoDb
{
    private const string Witnesses = "primary-backup.witnesses";

    /// <summary>The server adds up to 15% to the election timeout (electionTimeoutOffsetLimitFraction).</summary>
    private static readonly Ratio ElectionOffset = new(150_000);

    public static ProductModel Model { get; } =
        new(
            "mongodb",
            "MongoDB",
            "A majority of the replica set elects a new primary after electionTimeoutMillis. A primary steps down "
                + "when it sees no majority, and hands over before it stops. By default, reads are local, so they can "
                + "return writes that are later rolled back."
        )
        {
            Version = "8.0",
            Engines = ["MongoDB"],
            Source =
                "MongoDB Manual, \"Replica Set Elections\", \"Self-Managed Replica Set Configuration\" and "
                + "\"Default MongoDB Read Concerns/Write Concerns\"",
            Kinds = ["kv-store", "database"],
            HasReplicaSets = true,
            Cpu = TypicalCpu.Mongo,
            Order = CommitOrders.MongoDb,
            KeyRules = StoreKeyRules.MongoDb,
            Promotion = new("rs.reconfig(cfg, {force: true})", PromotionProcedure.Takeover),
            Features = StoreFeatures.MongoDb,
            Transactions = StoreTransactions.MongoDb,
            Example = "w: majority",
            MainSettings = ["w", "readPreference", "electionTimeoutMillis"],
            Settings = Settings,
            Refused = Refused,
            Assumptions =
            [
                Approximation("A handover takes 0.1 to 1 s."),
                Approximation(
                    "If the old primary is silent, every secondary waits for it. Writes that need a secondary stop for "
                        + "12 s, and are slow until 30 s, after half of electionTimeoutMillis."
                ),
                Approximation(
                    "A candidate copies the most advanced log before the election, and a member that hears the primary "
                        + "refuses its vote. MongoDB catches up after the election, and can grant that vote."
                ),
                Approximation("A write that waits for other members is always journaled, as with j: true."),
                Conditional(
                    "After add-shard, the balancer moves ranges until the shards' preloaded data differs by less "
                        + "than 384 MiB. If it would move nothing, the shards are evened out instead.",
                    ShardingGaps.MongoThreshold
                ),
                ShardingGaps.SerialCopies,
                Approximation(
                    "With 'shards', the shard key is hashed, and each shard has three members unless "
                        + "'replication.factor' is set."
                ),
            ],
            LeftOut =
            [
                DiskGaps.StalledLeader,
                MongoReadGaps.CommittedReads,
                RoutingGaps.MongoChaining,
                LimitGaps.MongoFlowControl,
                Approximation(
                    "The driver's own retry of a write; a workload's retry is applied once, like a retryable write. "
                        + "The snapshot read concern of single reads."
                ),
                Unreachable("Balancing as the data grows. Ranges move only when a fault changes the shards."),
                Conditional(
                    "Fractional priorities, and the limit of 7 voters if 'replication.factor' is not set.",
                    LimitGaps.MongoVoters
                ),
                Approximation(
                    "'protocol: raft' and transactions across shards have the published election time only. They "
                        + "leave out the catch-up phase and the secondaries' calls to the old primary, which "
                        + "can triple the outage if the old primary's machine or network is down."
                ),
            ],
            Offer = _ => Offer,
            Validate = Validate,
            DefaultSettingsOn = DefaultWriteConcernOn,
            Expand = Expand,
        };

    /// <summary>The level session is a causally consistent session with the read concern majority.</summary>
    private static ConsistencyOffer Offer =>
        PrimaryBackupOffer.StandbyReads with
        {
            ReadLevels = ["local", "majority", "session", "linearizable"],
            WriteLevels = ["majority", ConsistencyOffer.AnyCount],
            HasMaxStaleness = true,
            Check = requested =>
                requested.MaxStaleness < 90.Seconds
                    ? (
                        "reads.max-staleness",
                        "MongoDB requires maxStalenessSeconds to be at least 90: raise it"
                    )
                    : null,
        };

    private static ModelSetting[] Settings =>
        [
            Choice(
                "w",
                "majority",
                "The write concern. With arbiterOnly, the default is 1 unless the voting data members outnumber "
                    + "a majority of all voters.",
                "majority",
                "1",
                "2",
                "3"
            ),
            Choice(
                "readPreference",
                "primary",
                "The members that serve reads. A preference falls back on the others while it has none.",
                "primary",
                "primaryPreferred",
                "secondary",
                "secondaryPreferred",
                "nearest"
            ),
            Duration(
                "electionTimeoutMillis",
                "10000",
                "ms",
                "How long members wait for an unresponsive primary, and a primary for a majority."
            ) with
            {
                Min = 100,
            },
            Duration("heartbeatIntervalMillis", "2000", "ms", "The time between two heartbeats.") with
            {
                Min = 10,
            },
            Duration(
                "heartbeatTimeoutSecs",
                "10",
                "s",
                "How long a heartbeat waits for its reply. A new primary accepts writes only when each "
                    + "member has replied, refused or timed out."
            ) with
            {
                Min = 1,
            },
            Choice(
                "catchUpTimeoutMillis",
                "-1",
                "With 0, a new primary skips the catch-up phase, and more writes may be rolled back.",
                "-1",
                "0"
            ),
            Flag(
                "j",
                "false",
                "Whether a write with w: 1 waits for the journal, which is otherwise synced every 100 ms."
            ),
            Places("arbiterOnly", "The members that vote but hold no data."),
            CountsByPlace(
                "priority",
                "1",
                "The member with the highest priority becomes the primary, and one with 0 never does."
            ) with
            {
                Max = 1000,
            },
            CountsByPlace("votes", "1", "Whether a member votes (1) or not (0).") with
            {
                Max = 1,
            },
            Places("hidden", "The members that serve no reads."),
        ];

    private static RefusedSetting[] Refused =>
        [
            new("writeConcern", "write 'w: majority' or 'w: 1'"),
            new("wtimeout", "a write waits for as long as its client does") { Default = "0" },
            new(
                "writeConcernMajorityJournalDefault",
                "a majority write is journaled before it is acknowledged"
            )
            {
                Default = "true",
            },
            new("readConcern", "write 'reads: {level: majority}' on a workload or step")
            {
                Default = "local",
            },
            new(
                "maxStalenessSeconds",
                "write 'reads: {from: nearest, max-staleness: 90s}' on a workload or step"
            ),
            new(
                "secondaryDelaySecs",
                "write 'w: 1' and 'replication: {lag: DURATION}', which delays every secondary"
            )
            {
                Default = "0",
            },
            new("chainingAllowed", "every secondary replicates from the primary")
            {
                Default = "false",
                IsKept = true,
            },
            new("catchUpTakeoverDelayMillis", "a candidate copies the most advanced log before the election"),
            new("getLastErrorModes", "write 'w: 2' and 'replication: {ack-across: region}' to span regions"),
            new("enableElectionHandoff", "a primary that steps down always nominates its successor")
            {
                Default = "true",
            },
            new("getLastErrorDefaults", "write 'w: majority' or 'w: 1'"),
            new("defaultWriteConcern", "write 'w: majority' or 'w: 1'"),
            new("protocolVersion", "there is one election protocol") { Default = "1" },
            new("shutdownTimeoutMillisForSignaledShutdown", "a member stops as soon as it has handed over"),
            new("tags", "members are chosen by their location"),
            new("retryWrites", "write 'retry' on the workload"),
            new("enableFlowControl", "the primary never throttles writes")
            {
                Default = "false",
                IsKept = true,
            },
        ];

    private static IEnumerable<(string Key, string Message)> Validate(ProductValues values)
    {
        var priorities = values
            .CountsByPlace("priority")
            .ToDictionary(one => one.Place, one => one.Value, StringComparer.Ordinal);
        IEnumerable<(string Key, string Place, string Kind)> restricted = NonVoters(values)
            .Select(place => ("votes", place, "non-voting"))
            .Concat(values.Places("hidden").Select(place => ("hidden", place, "hidden")));
        foreach (
            (string key, string place, string kind) in restricted.Where(one =>
                priorities.GetValueOrDefault(one.Place, 1) > 0
            )
        )
        {
            yield return (
                key,
                $"MongoDB requires priority 0 for a {kind} member: add 'priority: {{{place}: 0}}'"
            );
        }

        if (!values.IsSet("votes") && values.WrittenCount("replication.factor") > 7)
        {
            yield return (
                "replication.factor",
                "MongoDB allows at most 7 voting members: set 'votes' to 0 for the others"
            );
        }

        foreach (string place in values.Places("arbiterOnly").Intersect(NonVoters(values)))
        {
            yield return (
                "votes",
                $"MongoDB requires an arbiter to vote: remove '{place}' from votes or arbiterOnly"
            );
        }
    }

    private static ProductExpansion Expand(ProductValues values)
    {
        SimDuration timeout = values.Duration("electionTimeoutMillis");
        SimDuration heartbeat = Timing.Fraction(timeout, 2, max: values.Duration("heartbeatIntervalMillis"));
        if (RunsOnRaft(values))
        {
            return new("raft", RaftOptionsOf(heartbeat, timeout));
        }

        bool catchesUp = values.Choice("catchUpTimeoutMillis") == "-1";
        MemberOptions[] members = MembersOf(values);
        string concern = WriteConcernOf(values);
        var options = new PrimaryBackupOptions
        {
            Mode = values.WrittenMode()
                ?? concern switch
                {
                    "majority" => ReplicationMode.Majority,
                    "1" => ReplicationMode.Async,
                    _ => ReplicationMode.SemiSync,
                },
            SyncBackups = concern == "3" ? 2 : 1,
            HeartbeatInterval = heartbeat,
            ElectionTimeout = timeout,
            ElectionSpread = ElectionOffset,
            StepDownAfter = timeout,
            Witnesses = values.Places("arbiterOnly"),
            Members = members,
            Promotion = new PromotionOptions
            {
                CatchUp = catchesUp,
                WaitsForMembers = catchesUp ? values.Duration("heartbeatTimeoutSecs") : null,
            },
            // A member with a higher priority calls an election after one election timeout (priority takeover).
            FailBack = members.Any(member => member.Priority > 1)
                ? new FailBackOptions { After = timeout }
                : null,
            Handover = new HandoverOptions
            {
                OnStop = StopAction.Transfer,
                Takes = Timing.Between(100.Milliseconds, 1.Seconds),
            },
        };
        return new(
            PrimaryBackupStore.Name,
            values.Choice("readPreference") is "primary" or "primaryPreferred"
                ? options
                : options with
                {
                    Reads = ReadSource.Any,
                }
        )
        {
            Keys = values.DirectRoutingKey(),
            ProtocolRules = RulesOf(values),
        };
    }

    private static ServerRules RulesOf(ProductValues values) =>
        new()
        {
            WaitsForOldSource = true,
            VotesAfterRestart = true,
            UsesWallClock = true,
            JournalInterval = values.Flag("j") ? null : 100.Milliseconds,
            // Fitted to two recordings.
            RestartDelay = 500.Milliseconds,
            PreferredSource = values.Choice("readPreference") is "secondary" or "secondaryPreferred"
                ? ReadFrom.Replica
                : null,
            ReadsFallBack = values.Choice("readPreference") is "primaryPreferred" or "secondaryPreferred",
        };

    private static RaftOptions RaftOptionsOf(SimDuration heartbeat, SimDuration timeout) =>
        new()
        {
            HeartbeatInterval = heartbeat,
            ElectionTimeoutMin = timeout,
            ElectionTimeoutMax = timeout + new SimDuration(timeout.Nanoseconds / 100 * 15),
            HandOverOnStop = true,
        };

    /// <summary>Tests for majority writes on Raft, which transactions across shards need.</summary>
    private static bool RunsOnRaft(ProductValues values) =>
        (NamesRaft(values) || (IsSharded(values) && values.IsSet("isolation")))
        && values.WrittenMode() is null
        && (!values.IsSet(Witnesses) || NamesRaft(values))
        && !values.IsSet("primary")
        && !Array.Exists(["arbiterOnly", "priority", "votes", "hidden", "readPreference"], values.IsSet)
        && values.Choice("w") == "majority";

    private static bool NamesRaft(ProductValues values) =>
        (values.Written("protocol") ?? values.Written("replication.protocol")) == "raft"
        || (values.Written("consistency") ?? values.Written("replication.consistency")) == "linearizable"
        || values.IsSet("raft");

    private static bool IsSharded(ProductValues values) =>
        (values.Written("shards") ?? "1") != "1"
        || (values.IsSet("isolation") && values.PartitionsTransactions());

    /// <summary>
    /// Returns <c>w: majority</c> for a set with arbiters that can still meet it without one data member.
    /// </summary>
    /// <remarks>Source: MongoDB Manual, "Implicit Default Write Concern".</remarks>
    private static KeyValuePair<string, string>[] DefaultWriteConcernOn(
        ProductValues values,
        IEnumerable<NodeSite> nodes
    )
    {
        if (values.IsSet("w") || values.WrittenMode() is not null || WriteConcernOf(values) != "1")
        {
            return [];
        }

        IReadOnlyList<string> own = values.WrittenList("runs-on");
        ILookup<bool, NodeSite> byArbiter = nodes
            .Where(node => (own.Count == 0 || own.Any(node.IsIn)) && !NonVoters(values).Any(node.IsIn))
            .ToLookup(node => values.Places("arbiterOnly").Any(node.IsIn));
        int members = Math.Min(
            byArbiter[false].Count(),
            values.WrittenCount("replication.factor") ?? int.MaxValue
        );
        int majority = ((members + byArbiter[true].Count()) / 2) + 1;
        return members > majority ? [new("w", "majority")] : [];
    }

    /// <summary>
    /// Returns the write concern. With arbiters, it is 1 unless <see cref="DefaultWriteConcernOn"/> sets it.
    /// </summary>
    private static string WriteConcernOf(ProductValues values) =>
        values.IsSet("w") || IsSharded(values) || values.Places("arbiterOnly").Count == 0
            ? values.Choice("w")
            : "1";

    private static IEnumerable<string> NonVoters(ProductValues values) =>
        values.CountsByPlace("votes").Where(one => one.Value == 0).Select(one => one.Place);

    private static MemberOptions[] MembersOf(ProductValues values) =>
        [
            .. values
                .CountsByPlace("priority")
                .OrderBy(one => one.Value > 0)
                .Select(one => new MemberOptions
                {
                    At = one.Place,
                    Priority = one.Value,
                    Votes = !NonVoters(values).Contains(one.Place),
                    Reads = !values.Places("hidden").Contains(one.Place),
                }),
        ];
}
