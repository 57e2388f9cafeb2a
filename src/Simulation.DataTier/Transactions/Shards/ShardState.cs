using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// A shard's replicated state machine: key versions, prepared transactions, and the decisions for which it is
/// the home shard.
/// </summary>
/// <remarks>
/// Source: Gray, "Notes on Data Base Operating Systems", 1978, section 5.8.3 for prepared participants; Gray
/// and Lamport, "Consensus on Transaction Commit", TODS 2006, for replicating them.
/// </remarks>
internal sealed class ShardState : IChangeSource
{
    /// <summary>
    /// The number of decisions retained. It far exceeds the number of transactions in the period in which
    /// inquiries can arrive.
    /// </summary>
    private const int DecisionsMax = 20_000;

    private readonly Dictionary<TransactionId, Decision> _decisions = [];
    private readonly Dictionary<(int Operation, int Run), Decision> _commitsBySubmission = [];
    private readonly Queue<Decision> _decisionOrder = new();
    private readonly List<PreparedTransaction> _preparedTransactions = [];

    /// <summary>The latest commits of each former owner of this shard's keys.</summary>
    private IReadOnlyList<MovedCommits> _movedCommits = [];

    /// <summary>The committed values.</summary>
    public VersionedKeys Keys { get; init; } = new();

    /// <summary>The prepared transactions, oldest first.</summary>
    public IReadOnlyList<PreparedTransaction> Prepared => _preparedTransactions;

    /// <summary>The highest timestamp at which snapshots may have been served.</summary>
    public long MaxSnapshotTimestamp { get; private set; }

    /// <summary>The highest timestamp assigned.</summary>
    public long LastTimestamp { get; private set; }

    /// <summary>
    /// The votes on transactions that are no longer prepared, or null without Paxos Commit.
    /// </summary>
    public VoteHistory? Votes { get; init; }

    /// <summary>
    /// Whether a snapshot is a prefix of this shard's log, as in PostgreSQL and MySQL. The timestamps of different
    /// shards are then unrelated.
    /// </summary>
    public bool IsOrderedByLog { get; init; }

    /// <summary>
    /// Whether a write is dropped if its key already has a later version. Only the planted forget-locks bug
    /// lets a transaction overtake a prepared one.
    /// </summary>
    public bool DropsOvertakenWrites { get; init; }

    /// <summary>The latest closed timestamp, or null if none was applied since the state was replaced.</summary>
    public ShardCommand.Close? Closed { get; private set; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, Value Value, int Operation)> Rows =>
        from key in Keys.Keys
        let version = Keys.LatestVersion(key)
        select (key, version.Value, version.Operation);

    /// <inheritdoc/>
    public ChangeLog? Changes { get; init; }

    /// <inheritdoc/>
    public ShardFences Fences { get; private set; } = ShardFences.None;

    /// <summary>The keys whose rows the last step of resharding has replaced.</summary>
    public IReadOnlyList<string> LastMovedKeys { get; private set; } = [];

    /// <summary>Called for each write that becomes visible.</summary>
    public Action<string, KeyVersion>? OnVisible { get; set; }

    /// <summary>
    /// Returns the commit of any attempt of the operation, or else this attempt's abort. Returns null if
    /// undecided.
    /// </summary>
    public Decision? DecisionOn(TransactionId id) =>
        _commitsBySubmission.TryGetValue(id.Submission, out Decision? commit)
            ? commit
            : _decisions.GetValueOrDefault(id);

    /// <summary>Returns a transaction's prepare record, or null if it is not prepared.</summary>
    public PreparedTransaction? FindPrepared(TransactionId id) =>
        _preparedTransactions.Find(prepared => prepared.Start.Id == id);

    /// <summary>
    /// Returns this shard's vote on an attempt. Returns null if it has not voted or Paxos Commit is not used.
    /// </summary>
    public CastVote? VoteOn(TransactionId id) =>
        Votes is null ? null
        : FindPrepared(id) is { } prepared ? new CastVote(id, true, prepared.Timestamp)
        : Votes.Find(id);

    /// <summary>
    /// Returns whether the home shard may prepare an attempt: its operation is undecided and no other attempt
    /// is prepared.
    /// </summary>
    public bool MayPrepare(TransactionId id) =>
        DecisionOn(id) is null
        && !_preparedTransactions.Exists(prepared =>
            prepared.Start.Id.Submission == id.Submission && prepared.Start.Id != id
        );

    /// <summary>Applies a committed command.</summary>
    /// <param name="self">This shard.</param>
    public void Apply(ShardCommand command, int self)
    {
        switch (command)
        {
            case ShardCommand.CommitAlone commit:
                if (MayPrepare(commit.Id))
                {
                    StoreDecision(new Decision(commit.Id, true, commit.Timestamp, commit.Results));
                    Install(commit);
                }

                break;
            case ShardCommand.Prepare { PrepareRecord: { } prepared }:
                if (
                    FindPrepared(prepared.Start.Id) is null
                    && VoteOn(prepared.Start.Id) is null
                    && (prepared.HomeShard != self || MayPrepare(prepared.Start.Id))
                )
                {
                    _preparedTransactions.Add(prepared);
                    LastTimestamp = Math.Max(LastTimestamp, prepared.Timestamp);
                }

                break;
            case ShardCommand.Decide decide:
                if (DecisionOn(decide.Id) is null)
                {
                    StoreDecision(new Decision(decide.Id, decide.IsCommit, decide.Timestamp, decide.Results));
                    if (!decide.IsInCommitWait)
                    {
                        ResolvePrepared(decide.Id, decide.IsCommit, decide.Timestamp);
                    }
                }

                break;
            case ShardCommand.Finish finish:
                ResolvePrepared(finish.Id, finish.IsCommit, finish.Timestamp);
                break;
            case ShardCommand.Refuse refuse:
                if (FindPrepared(refuse.Id) is null)
                {
                    Votes!.Add(new CastVote(refuse.Id, false, 0));
                }

                break;
            case ShardCommand.RaiseCeiling raise:
                MaxSnapshotTimestamp = Math.Max(MaxSnapshotTimestamp, raise.Timestamp);
                break;
            case ShardCommand.Move move:
                Apply(move.Step);
                break;
            case ShardCommand.Close close:
                Closed = close;
                MaxSnapshotTimestamp = Math.Max(MaxSnapshotTimestamp, close.Timestamp);
                break;
            default:
                throw new InvariantViolation("unhandled command");
        }
    }

    /// <summary>Copies the whole state.</summary>
    public ShardSnapshot ToSnapshot() =>
        new(
            Keys.ToArray(),
            _decisionOrder.ToArray(),
            _preparedTransactions.ToArray(),
            MaxSnapshotTimestamp,
            LastTimestamp
        )
        {
            Changes = Changes?.ToImage() ?? default,
            Votes = Votes?.ToArray(),
            Fences = Fences,
            MovedCommits = _movedCommits,
        };

    /// <summary>Replaces the whole state.</summary>
    /// <param name="state">A result of <see cref="ToSnapshot"/>, or null for the empty state.</param>
    public void Restore(ISized? state)
    {
        Closed = null;
        Fences = (state as ShardSnapshot)?.Fences ?? ShardFences.None;
        _movedCommits = (state as ShardSnapshot)?.MovedCommits ?? [];
        _decisions.Clear();
        _commitsBySubmission.Clear();
        _decisionOrder.Clear();
        _preparedTransactions.Clear();
        if (state is not ShardSnapshot shard)
        {
            Keys.Restore([]);
            (MaxSnapshotTimestamp, LastTimestamp) = (0, 0);
            Changes?.Restore(default);
            Votes?.Restore([]);
            return;
        }

        Keys.Restore(shard.Keys.Span);
        Changes?.Restore(shard.Changes);
        Votes?.Restore(shard.Votes.Span);
        foreach (Decision decision in shard.Decisions.Span)
        {
            StoreDecision(decision);
        }

        _preparedTransactions.AddRange(shard.Prepared.Span);
        (MaxSnapshotTimestamp, LastTimestamp) = (shard.Ceiling, shard.LastTimestamp);
    }

    /// <summary>Returns an operation's commit on a former owner of this shard's keys, or null.</summary>
    public Decision? FindMovedCommit(TransactionId id)
    {
        Decision? commit = null;
        for (int index = 0; commit is null && index < _movedCommits.Count; index++)
        {
            commit = _movedCommits[index].BySubmission.GetValueOrDefault(id.Submission);
        }

        return commit;
    }

    /// <summary>Returns a step's version chains, the commits that identify retries, and the leader's clock.</summary>
    public MovedRows Export(MoveStep step, int self, long clock)
    {
        VersionedKey[] rows = Keys.ToArray(step.Keys);
        return new(
            [
                .. from row in rows
                let last = row.Versions.Span[^1]
                select (row.Key, last.Operation, Payload.Of(row.Key, last.Value)),
            ],
            new ShardSnapshot(rows, default, default, 0, clock)
        )
        {
            Sessions =
                step.Action == MoveAction.Fence
                    ? _movedCommits
                        .Append(new(self, step.Epoch, _commitsBySubmission.ToDictionary()))
                        .ToArray()
                    : null,
            Changes = Changes?.Tail,
        };
    }

    private void Apply(MoveStep step)
    {
        LastMovedKeys = [];
        if (!Fences.IsNew(step))
        {
            return;
        }

        var moved = (ShardSnapshot?)step.Rows?.State;
        Fences = Fences.After(step);
        Changes?.Apply(step);
        LastMovedKeys = step.ReplacesRows ? Keys.Replace(step.Keys, moved?.Keys.ToArray() ?? []) : [];
        LastTimestamp = Math.Max(LastTimestamp, moved?.LastTimestamp ?? 0);
        if (step.Rows?.Sessions is MovedCommits[] commits)
        {
            _movedCommits =
            [
                .. commits
                    .Concat(_movedCommits)
                    .OrderByDescending(one => one.Epoch)
                    .DistinctBy(one => one.Shard),
            ];
        }
    }

    private void StoreDecision(Decision decision)
    {
        _decisions.Add(decision.Id, decision);
        if (decision.IsCommit)
        {
            _commitsBySubmission.Add(decision.Id.Submission, decision);
        }

        _decisionOrder.Enqueue(decision);
        if (_decisionOrder.Count > DecisionsMax)
        {
            Decision oldest = _decisionOrder.Dequeue();
            _decisions.Remove(oldest.Id);
            if (oldest.IsCommit)
            {
                _commitsBySubmission.Remove(oldest.Id.Submission);
            }
        }
    }

    /// <summary>Commits or aborts a prepared transaction. Does nothing if it is not prepared.</summary>
    private void ResolvePrepared(TransactionId id, bool isCommit, long stamp)
    {
        int index = _preparedTransactions.FindIndex(prepared => prepared.Start.Id == id);
        if (index < 0)
        {
            return;
        }

        PreparedTransaction prepared = _preparedTransactions[index];
        _preparedTransactions.RemoveAt(index);
        Votes?.Add(new CastVote(id, true, prepared.Timestamp));
        if (isCommit)
        {
            Invariant.That(stamp >= prepared.Timestamp);
            Install(id, stamp, prepared.Writes);
        }
    }

    /// <summary>Applies a one-phase commit's writes, or holds them until commit wait ends.</summary>
    private void Install(ShardCommand.CommitAlone commit)
    {
        if (commit.PrepareRecord is { } prepared)
        {
            _preparedTransactions.Add(prepared);
            LastTimestamp = Math.Max(LastTimestamp, prepared.Timestamp);
        }
        else
        {
            Install(commit.Id, commit.Timestamp, commit.Writes);
        }
    }

    private void Install(TransactionId id, long stamp, IReadOnlyList<KeyWrite> writes)
    {
        stamp = IsOrderedByLog ? Math.Max(stamp, LastTimestamp + 1) : stamp;
        LastTimestamp = Math.Max(LastTimestamp, stamp);
        foreach (KeyWrite write in writes)
        {
            if (DropsOvertakenWrites && Keys.LatestVersion(write.Key).Timestamp >= stamp)
            {
                continue;
            }

            var version = new KeyVersion(stamp, write.Value, id.Operation);
            if (Changes is not null)
            {
                KeyVersion old = Keys.LatestVersion(write.Key);
                Changes.Add(write.Key, write.Value, id.Operation, (old.Value, old.Operation));
            }

            Keys.Add(write.Key, version);
            OnVisible?.Invoke(write.Key, version);
        }
    }
}
