using System.Globalization;
using Simulation.Kernel;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>The current role of a Raft replica.</summary>
internal enum RaftRole
{
    /// <summary>Receives entries from a leader, or waits for one.</summary>
    Follower,

    /// <summary>Collects pre-votes.</summary>
    PreCandidate,

    /// <summary>Collects votes.</summary>
    Candidate,

    /// <summary>Replicates the log to followers.</summary>
    Leader,
}

/// <summary>The term and vote, which must be durable before the replica acts on them.</summary>
/// <param name="Term">The latest term seen.</param>
/// <param name="VotedFor">The candidate that this replica voted for in that term, or <see cref="None"/>.</param>
internal readonly record struct HardState(long Term, int VotedFor)
{
    /// <summary>The replica index that means no replica.</summary>
    public const int None = -1;

    /// <summary>The state of a new replica.</summary>
    public static HardState Initial => new(0, None);
}

/// <summary>
/// The state that all parts of one replica's protocol share, as in Figure 2 of the Raft paper. It includes the
/// term, vote, log, commit index and outgoing messages.
/// </summary>
/// <remarks>
/// Invariants, if no disk loses synced data and no bug is planted:
/// <list type="bullet">
/// <item><see cref="Term"/> decreases only if a crash loses it before it is synced. The replica grants its vote to at
/// most one candidate in each term, because a vote is synced before it is sent.</item>
/// <item><see cref="Leader"/> is <see cref="Self"/> if and only if the role is leader.</item>
/// <item><see cref="CommitIndex"/> lies between the log's base and its last index. It decreases only in a restart, to
/// the snapshot's index.</item>
/// <item>A leader advances the commit index only to an entry of its own term that a majority has synced.</item>
/// <item>A committed entry is never overwritten.</item>
/// </list>
/// Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC 2014.
/// </remarks>
internal sealed class RaftState(int self, int initialReplicas, RaftOptions options, RandomStream random)
{
    private readonly RandomStream _random = random;

    /// <summary>Whether anything but the log has changed since it was last handed to the disk.</summary>
    private bool _isChanged = true;

    /// <summary>This replica's zero-based index in the group.</summary>
    public int Self { get; } = self;

    public RaftOptions Options { get; } = options;

    /// <summary>How many times the replica has been started.</summary>
    public int Incarnation { get; private set; }

    /// <summary>The replicated log.</summary>
    public RaftLog Log { get; } = new(RaftMembers.Initial(options.Layout?.VotingCount ?? initialReplicas));

    /// <summary>The indexes of the permanent non-voting replicas.</summary>
    public int[] NonVoters { get; } =
        options.Layout is { } layout
            ? [.. Enumerable.Range(0, initialReplicas).Skip(layout.VotingCount)]
            : [];

    /// <summary>Whether this replica votes but serves no clients.</summary>
    public bool IsWitness { get; } = options.Layout?.IsWitness(self) == true;

    /// <summary>The voters, according to the latest membership entry in the log.</summary>
    public RaftMembers Members => Log.Members.Latest;

    /// <summary>Whether this replica is a voter.</summary>
    public bool IsMember => Members.IsVoter(Self);

    /// <summary>Returns whether earlier messages to a replica are still queued for sending.</summary>
    public Func<int, bool> IsCongested { get; set; } = static _ => false;

    /// <summary>The outgoing messages.</summary>
    public Outbox Outbox { get; } = new();

    public RaftRole Role { get; private set; }

    /// <summary>The latest term seen and the vote in it.</summary>
    public HardState Hard
    {
        get;
        private set
        {
            field = value;
            _isChanged = true;
        }
    } = HardState.Initial;

    /// <summary>The latest term seen.</summary>
    public long Term => Hard.Term;

    /// <summary>The known leader of the current term, or <see cref="HardState.None"/>.</summary>
    public int Leader { get; private set; } = HardState.None;

    /// <summary>The highest index known to be committed.</summary>
    public long CommitIndex { get; private set; }

    /// <summary>The latest snapshot of the applied state.</summary>
    public RaftSnapshot Snapshot
    {
        get;
        set
        {
            field = value;
            _isChanged = true;
        }
    } = RaftSnapshot.Empty;

    /// <summary>The time of the current step, on the node's clock.</summary>
    public SimTime Now { get; set; }

    /// <summary>
    /// The time of the last contact from a leader, on the node's clock. A restart counts as contact, because there
    /// may have been one just before it.
    /// </summary>
    public SimTime LastLeaderContact { get; private set; }

    /// <summary>Whether a leader made contact within the minimum election timeout.</summary>
    /// <remarks>
    /// Source: Ongaro 2014 (thesis), section 4.2.3. False for a follower whose clock has jumped back.
    /// </remarks>
    public bool IsLeaderFresh =>
        Role == RaftRole.Leader
        || (Now >= LastLeaderContact && Now - LastLeaderContact < Options.ElectionTimeoutMin);

    /// <summary>Restores the state that was recovered from disk.</summary>
    public void Recover(
        HardState hard,
        RaftSnapshot snapshot,
        LogPosition logBase,
        ReadOnlySpan<LogEntry> entries,
        long recoverTo,
        int incarnation
    )
    {
        Incarnation = incarnation;
        RecoverTo = recoverTo;
        Hard = hard;
        Snapshot = snapshot;
        CommitIndex = snapshot.Last.Index;
        LastLeaderContact = Now;
        Log.Load(logBase, entries, snapshot.Members);
        if (Options.Planted == PlantedRaftBug.ForgetVote)
        {
            Hard = new HardState(Log.Last.Term, HardState.None);
        }

        RestartElectionTimer();
    }

    /// <summary>The state that a sync would make durable if it started after all pending writes.</summary>
    public SyncedState StateToSync => new(Hard, Log.LastIndex, Log.TruncationCount);

    /// <summary>Returns the state to persist, or the default value if it is unchanged since the last call.</summary>
    public PersistentState TakePersistent()
    {
        if (!_isChanged && !Log.IsChanged)
        {
            return default;
        }

        _isChanged = false;
        long changedFrom = Log.UnwrittenFrom;
        Log.MarkWritten();
        return new PersistentState
        {
            IsChanged = true,
            StateToSync = StateToSync,
            Snapshot = Snapshot,
            LogBase = Log.Base,
            ChangedFrom = changedFrom,
            ChangedEntries = Log.EntriesBetween(changedFrom, Log.LastIndex),
            DurableIndex = Log.DurableIndex,
            RecoverTo = RecoverTo,
        };
    }

    /// <summary>Advances to a later term, and clears the leader and the vote.</summary>
    public void EnterTerm(long term)
    {
        Invariant.That(term > Term);
        Hard = new HardState(term, HardState.None);
        Leader = HardState.None;
    }

    /// <summary>Casts this term's vote, which cannot be changed.</summary>
    public void VoteFor(int candidate)
    {
        Invariant.That(Hard.VotedFor == HardState.None || Hard.VotedFor == candidate);
        Hard = Hard with { VotedFor = candidate };
    }

    /// <summary>Changes the role without changing the term.</summary>
    public void Become(RaftRole role)
    {
        if (Role == RaftRole.Leader && role != RaftRole.Leader)
        {
            RestartElectionTimer();
        }

        Role = role;
        if (role == RaftRole.Leader)
        {
            Leader = Self;
        }
        else if (Leader == Self || role != RaftRole.Follower)
        {
            Leader = HardState.None;
        }
    }

    /// <summary>Records contact from the current leader.</summary>
    public void OnLeaderContact(int leader)
    {
        Leader = leader;
        LastLeaderContact = Now;
        RestartElectionTimer();
    }

    /// <summary>Stops naming a leader that has been silent for an election timeout.</summary>
    public void ForgetLeader() => Leader = HardState.None;

    /// <summary>Restarts the election timer with a new random timeout.</summary>
    /// <remarks>
    /// Reusing timeouts would bias them upward, because replicas with short ones become leaders, and leaders are
    /// the ones that fail. Source: Ongaro 2014 (thesis), chapter 9.
    /// </remarks>
    public void RestartElectionTimer()
    {
        (SimDuration min, SimDuration spread) =
            Options.ElectionRetry is { } retry && Role is RaftRole.PreCandidate or RaftRole.Candidate
                ? (retry, retry)
                : (Options.ElectionTimeoutMin, Options.ElectionTimeoutMax - Options.ElectionTimeoutMin);

        // A witness campaigns last. It must still campaign, because it may have the only complete log that is left.
        Outbox.ElectionTimeout =
            (IsWitness ? min + spread : min) + new SimDuration(_random.NextBelow(spread.Nanoseconds));
    }

    /// <summary>
    /// Lowers the commit index because a leader overwrites committed entries. Only faulty disks and planted bugs
    /// cause this. Applied entries stay applied.
    /// </summary>
    public void RollBackCommit(long from) => CommitIndex = Math.Min(CommitIndex, from - 1);

    /// <summary>
    /// The index up to which this replica may have acknowledged entries that its disk has lost, or 0. The replica
    /// neither votes nor campaigns until it has those entries again, because its short log could elect a leader
    /// that lacks committed entries.
    /// </summary>
    /// <remarks>
    /// Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018, section 3.4.
    /// </remarks>
    public long RecoverTo
    {
        get;
        private set
        {
            _isChanged |= value != field;
            field = value;
        }
    }

    /// <summary>Whether the replica must stay out of elections until its log is repaired.</summary>
    public bool IsRecovering => RecoverTo > 0;

    /// <summary>Records that the log matches the leader's up to an index, which may complete the recovery.</summary>
    public void OnLogMatched(long index)
    {
        if (index >= RecoverTo)
        {
            RecoverTo = 0;
        }
    }

    /// <summary>Raises the commit index. A lower index is ignored.</summary>
    public void AdvanceCommit(long index)
    {
        Invariant.That(index <= Log.LastIndex);
        CommitIndex = Math.Max(CommitIndex, index);
    }

    /// <summary>Describes the state for traces, given the last applied index and the leader's node.</summary>
    public string Describe(long applied, string? leader) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Role} term {Term} commit {CommitIndex} applied {applied} "
                + $"log {Log.Base.Index + 1}..{Log.LastIndex} durable {Log.DurableIndex} "
                + $"leader {leader ?? "unknown"}"
        );
}
