using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>How a Raft replica answers a read.</summary>
internal enum RaftReads
{
    /// <summary>
    /// The leader confirms its leadership with a majority before each read. Linearizable regardless of clocks.
    /// </summary>
    ReadIndex,

    /// <summary>
    /// The leader replies immediately if a majority has confirmed it within an election timeout. Linearizable if
    /// the nodes' clocks run at nearly the same rate.
    /// </summary>
    Lease,

    /// <summary>Any replica replies from its applied state. Reads may be stale.</summary>
    Local,

    /// <summary>
    /// Any replica replies once it has applied everything that the client has read or written. Sequentially
    /// consistent.
    /// </summary>
    Session,

    /// <summary>
    /// Any replica replies once it has applied everything that the client has read. A client sees a growing prefix
    /// of the log, but may miss its own writes.
    /// </summary>
    Prefix,

    /// <summary>
    /// Like <see cref="ReadIndex"/>, but a follower serves reads too. It requests one read index from the leader for
    /// each batch of reads.
    /// </summary>
    FollowerReadIndex,

    /// <summary>
    /// Like <see cref="Lease"/>, but a follower serves reads too. It requests a read index for each read.
    /// </summary>
    FollowerLease,
}

/// <summary>A deliberate bug in Raft, used to show that a checker detects it.</summary>
internal enum PlantedRaftBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>
    /// A leader serves reads without confirming its leadership, so a deposed leader returns stale data.
    /// </summary>
    AnswerReadsWithoutReadIndex,

    /// <summary>A replica acknowledges entries before syncing them, so a crash can lose them.</summary>
    AcknowledgeBeforeSync,

    /// <summary>A replica does not verify checksums when it reads its log.</summary>
    TrustTheDisk,

    /// <summary>
    /// A replica does not persist its term and vote. It restarts in the term of its last entry, and can vote twice.
    /// </summary>
    ForgetVote,

    /// <summary>
    /// A leader appends no no-op entry, and commits an entry of an earlier term once a majority has it.
    /// </summary>
    CommitEarlierTerms,

    /// <summary>
    /// A leader treats a membership change as complete once it is appended, so the next one can start before it is
    /// committed.
    /// </summary>
    OverlapMembershipChanges,
}

/// <summary>The options of a Raft group. The defaults suit replicas that are a few milliseconds apart.</summary>
internal sealed record RaftOptions : IValidatedOptions
{
    [Option(
        "The minimum time without contact from a leader before a replica starts an election.",
        Min = "1ms"
    )]
    [Decision]
    public SimDuration ElectionTimeoutMin { get; init; } = 150.Milliseconds;

    [Option(
        "The maximum time without contact from a leader before a replica starts an election. Each timeout is "
            + "drawn uniformly between the minimum and the maximum.",
        Min = "2ms"
    )]
    [Decision]
    public SimDuration ElectionTimeoutMax { get; init; } = 300.Milliseconds;

    [Option(
        "A candidate that has not won tries again after one to two times this long. Set it if the election "
            + "timeout models a long lease. It must exceed the round trip between voters.",
        Min = "1ms",
        Default = "another election timeout"
    )]
    public SimDuration? ElectionRetry { get; init; }

    [Option("The interval between a leader's heartbeats.", Min = "1ms")]
    [AlsoWritten("heartbeat")]
    [Decision]
    public SimDuration HeartbeatInterval { get; init; } = 50.Milliseconds;

    [Option(
        "Whether a replica checks that it could win an election before it increments its term. If this and "
            + "check-quorum are off, a replica that cannot reach the leader can depose it."
    )]
    [Decision]
    [SwarmValues("false")]
    public bool PreVote { get; init; } = true;

    [Option("Whether a leader steps down if it has not heard from a majority for an election timeout.")]
    [Decision]
    [SwarmValues("false")]
    public bool CheckQuorum { get; init; } = true;

    [Option(
        "Whether followers forward requests to the leader, as etcd does, instead of redirecting clients. "
            + "Requests are queued while there is no leader, and those in flight to a crashed leader are lost."
    )]
    public bool Forward { get; init; }

    [Option(
        "Whether a leader that is stopped gracefully first transfers its leadership to the most advanced "
            + "follower."
    )]
    [Decision]
    public bool HandOverOnStop { get; init; }

    [Option(
        "The default read mode. With read-index or lease, the leader serves linearizable reads. With "
            + "follower-read-index (etcd) or follower-lease (Spanner), followers serve them too, after a round "
            + "trip to the leader. With local, session or prefix, any replica serves reads that may be stale."
    )]
    [Decision]
    public RaftReads Reads { get; init; } = RaftReads.ReadIndex;

    [Option("The margin by which a leader shortens its read lease to allow for clock drift.", Min = "0ms")]
    public SimDuration ClockErrorMax { get; init; } = 10.Milliseconds;

    [Option(
        "How far the state that a read with 'max-staleness' returns trails the replica's latest state. A read "
            + "with a lower bound needs the leader. Models CockroachDB's kv.closed_timestamp.target_duration.",
        Min = "0s",
        Max = "1h"
    )]
    public SimDuration ClosedTimestampLag { get; init; }

    [Option(
        "The voters, witnesses and non-voting replicas in each region, and the regions that should have the "
            + "leader. These members never change.",
        Default = "all replicas vote"
    )]
    public RaftLayoutOptions? Layout { get; init; }

    [Option("The maximum number of log entries in one message.", Min = "1", Max = "65536")]
    [SwarmValues("16")]
    public int BatchEntriesMax { get; init; } = 256;

    [Option(
        "The maximum number of unacknowledged messages with entries per follower. With 1, entries that arrive "
            + "during a round trip share the next message.",
        Min = "1",
        Max = "1024"
    )]
    public int InFlightMax { get; init; } = 4;

    // Source: Ongaro 2014 (thesis), sections 6.4 and 10.2.2.
    [Option(
        "Whether the leader batches writes and reads until a majority has acknowledged its previous message. "
            + "This reduces messages and syncs but increases latency."
    )]
    [Decision]
    public bool Batching { get; init; }

    [Option("The number of applied entries between snapshots.", Min = "1")]
    [SwarmValues("20", "200")]
    public int SnapshotAfter { get; init; } = 10_000;

    [Option("The number of entries before a snapshot that stay in the log for slow followers.", Min = "0")]
    [SwarmValues("0", "10")]
    public int SnapshotKeep { get; init; } = 1_000;

    [Option(
        "A deliberate bug for testing the checkers. One of none, answer-reads-without-read-index, "
            + "acknowledge-before-sync, trust-the-disk, forget-vote, commit-earlier-terms or "
            + "overlap-membership-changes."
    )]
    public PlantedRaftBug Planted { get; init; } = PlantedRaftBug.None;

    /// <summary>The product's rules, or null for plain Raft.</summary>
    internal RaftRules? Rules { get; init; }

    /// <summary>Whether a read is confirmed at once, and not after the syncs of the writes before it.</summary>
    internal bool ReadsPassWrites { get; init; }

    /// <summary>
    /// The number of heartbeats without progress after which a leader sends entries again, or null for those of an
    /// election timeout.
    /// </summary>
    internal int? HeartbeatsUntilResend { get; init; }

    /// <summary>The product that these options are based on, or null.</summary>
    internal string? ProductName { get; init; }

    /// <summary>Whether followers that serve local reads learn of a commit at once, as in etcd.</summary>
    internal bool AnnouncesCommits { get; init; }

    /// <summary>Whether those followers show some committed writes a moment late.</summary>
    internal bool HasReplayDelay { get; init; }

    /// <summary>
    /// Whether the real product has a request router in front of its replicas, as DynamoDB does. A member that passes
    /// on a reply then need not have applied the write.
    /// </summary>
    internal bool HasRouter { get; private init; }

    /// <summary>Returns the options of a group whose weak reads a router sends to any replica.</summary>
    internal RaftOptions BehindRouter() =>
        this with
        {
            AnnouncesCommits = true,
            HasReplayDelay = true,
            HasRouter = true,
        };

    /// <summary>
    /// Whether replicas ignore vote requests while they have a live leader. Lease reads depend on this.
    /// </summary>
    internal bool HasLeaderStickiness => PreVote || CheckQuorum || UsesLease;

    /// <summary>Whether the leader confirms reads by its lease.</summary>
    internal bool UsesLease => Reads is RaftReads.Lease or RaftReads.FollowerLease;

    /// <summary>Whether the leader and one other voter know that they form a majority.</summary>
    internal bool FollowersCommit => Layout is { FollowerCommit: true };

    /// <summary>How long a follower holds a request that needs the leader. This is etcd's request timeout.</summary>
    internal SimDuration RequestTimeout => 5.Seconds + ElectionTimeoutMin * 2;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (ElectionTimeoutMax <= ElectionTimeoutMin)
        {
            yield return (
                "election-timeout-max",
                "must be longer than election-timeout-min, or split votes can repeat forever"
            );
        }

        if (HeartbeatInterval * 2 > ElectionTimeoutMin)
        {
            yield return ("heartbeat-interval", "must be at most half of election-timeout-min");
        }

        if (ClockErrorMax >= ElectionTimeoutMin)
        {
            yield return ("clock-error-max", "must be shorter than election-timeout-min");
        }
    }
}
