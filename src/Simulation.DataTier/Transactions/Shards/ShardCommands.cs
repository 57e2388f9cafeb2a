using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>An entry in a shard's replicated log.</summary>
internal closed record ShardCommand : ISized
{
    /// <inheritdoc/>
    public virtual long PayloadBytes => Payload.Mark;

    /// <summary>Commits a single-shard transaction in one phase.</summary>
    /// <param name="Timestamp">The commit timestamp.</param>
    /// <param name="Writes">The transaction's writes.</param>
    /// <param name="Results">The results of its steps.</param>
    public sealed record CommitAlone(
        TransactionId Id,
        long Timestamp,
        IReadOnlyList<KeyWrite> Writes,
        IReadOnlyList<Value> Results
    ) : ShardCommand, ICarriesOperations
    {
        /// <summary>
        /// The locks and writes to hold during commit wait, or null if the writes become visible immediately.
        /// </summary>
        public PreparedTransaction? PrepareRecord { get; init; }

        public override long PayloadBytes => Payload.Mark + SizeOf(Writes);

        void ICarriesOperations.Count(OperationCounter counter) => counter.AddWrites(Writes.Count);
    }

    /// <summary>Prepares a transaction.</summary>
    /// <param name="PrepareRecord">The prepare record.</param>
    public sealed record Prepare(PreparedTransaction PrepareRecord) : ShardCommand, ICarriesOperations
    {
        public override long PayloadBytes => Payload.Mark + SizeOf(PrepareRecord.Writes);

        void ICarriesOperations.Count(OperationCounter counter) =>
            counter.AddWrites(PrepareRecord.Writes.Count + 1);
    }

    /// <summary>Votes to abort a transaction, unless the shard has already voted.</summary>
    public sealed record Refuse(TransactionId Id) : ShardCommand;

    /// <summary>Stores a decision on the transaction's home shard, unless one already exists.</summary>
    /// <param name="IsCommit">True to commit, false to abort.</param>
    /// <param name="Timestamp">The commit timestamp.</param>
    /// <param name="Results">The results of its steps.</param>
    public sealed record Decide(TransactionId Id, bool IsCommit, long Timestamp, IReadOnlyList<Value> Results)
        : ShardCommand
    {
        /// <summary>
        /// Whether the writes stay invisible until a <see cref="Finish"/> ends commit wait.
        /// </summary>
        public bool IsInCommitWait { get; init; }
    }

    /// <summary>Applies the decision for a transaction that is prepared on this shard.</summary>
    /// <param name="IsCommit">True to commit, false to abort.</param>
    /// <param name="Timestamp">The commit timestamp.</param>
    public sealed record Finish(TransactionId Id, bool IsCommit, long Timestamp) : ShardCommand;

    /// <summary>
    /// Allows the leader to serve snapshots up to a timestamp. Later leaders assign higher timestamps to
    /// their writes.
    /// </summary>
    /// <param name="Timestamp">The new ceiling.</param>
    public sealed record RaiseCeiling(long Timestamp) : ShardCommand;

    /// <summary>Guarantees that all later commit and prepare records have a higher timestamp.</summary>
    /// <param name="Time">The time on the leader's clock, which the timestamp may be ahead of.</param>
    public sealed record Close(long Timestamp, SimTime Time) : ShardCommand;

    /// <summary>A step of resharding.</summary>
    public sealed record Move(MoveStep Step) : ShardCommand;

    private static long SizeOf(IReadOnlyList<KeyWrite> writes) =>
        Payload.Sum(writes, write => Payload.Of(write.Key, write.Value));
}

/// <summary>The prepare record of a transaction, which binds the shard to follow the decision.</summary>
/// <param name="Start">The transaction's id and start timestamps.</param>
/// <param name="HomeShard">The home shard, which stores the decision.</param>
/// <param name="Timestamp">The lowest possible commit timestamp.</param>
/// <param name="Writes">The writes on this shard.</param>
/// <param name="SharedKeys">The keys locked in shared mode.</param>
/// <param name="Ranges">The ranges locked in shared mode.</param>
internal sealed record PreparedTransaction(
    TransactionStart Start,
    int HomeShard,
    long Timestamp,
    IReadOnlyList<KeyWrite> Writes,
    IReadOnlyList<string> SharedKeys,
    IReadOnlyList<KeyRange> Ranges
)
{
    /// <summary>The voting shards with Paxos Commit, and empty otherwise.</summary>
    public IReadOnlyList<int> Voters { get; init; } = [];

    /// <summary>The results of the steps with Paxos Commit, and empty otherwise.</summary>
    public IReadOnlyList<Value> Results { get; init; } = [];
}

/// <summary>The outcome of a transaction.</summary>
/// <param name="Id">The attempt.</param>
/// <param name="IsCommit">Whether it committed.</param>
/// <param name="Timestamp">The commit timestamp.</param>
/// <param name="Results">The results of its steps, if it committed.</param>
internal sealed record Decision(
    TransactionId Id,
    bool IsCommit,
    long Timestamp,
    IReadOnlyList<Value> Results
);

/// <summary>The commits by operation that a shard knew when it gave up keys in an epoch.</summary>
internal sealed record MovedCommits(
    int Shard,
    long Epoch,
    IReadOnlyDictionary<(int Operation, int Run), Decision> BySubmission
);

/// <summary>An immutable snapshot of a shard's replicated state.</summary>
/// <param name="Keys">All keys with their versions, in order.</param>
/// <param name="Decisions">The transaction outcomes, oldest first.</param>
/// <param name="Prepared">The prepared transactions, oldest first.</param>
/// <param name="Ceiling">The highest timestamp at which snapshots may have been served.</param>
/// <param name="LastTimestamp">The highest timestamp assigned.</param>
internal sealed record ShardSnapshot(
    ReadOnlyMemory<VersionedKey> Keys,
    ReadOnlyMemory<Decision> Decisions,
    ReadOnlyMemory<PreparedTransaction> Prepared,
    long Ceiling,
    long LastTimestamp
) : ISized
{
    /// <summary>The change log, if change data capture is enabled.</summary>
    public ChangeLogImage Changes { get; init; }

    /// <summary>The Paxos Commit votes on transactions that are no longer prepared, oldest first.</summary>
    public ReadOnlyMemory<CastVote> Votes { get; init; }

    internal ShardFences Fences { get; init; } = ShardFences.None;

    internal IReadOnlyList<MovedCommits> MovedCommits { get; init; } = [];

    /// <inheritdoc/>
    public long PayloadBytes
    {
        get
        {
            long size = Payload.Mark * (Decisions.Length + Votes.Length);
            foreach (PreparedTransaction promise in Prepared.Span)
            {
                size += Payload.Mark + Payload.Sum(promise.Writes, write => Payload.Beyond(write.Value));
            }

            foreach (Change change in Changes.Changes.Span)
            {
                size += Payload.Mark + Payload.Beyond(change.Value);
            }

            foreach (VersionedKey key in Keys.Span)
            {
                size += key.Key.Length;
                foreach (KeyVersion version in key.Versions.Span)
                {
                    size += Payload.Mark + Payload.Of(version.Value);
                }
            }

            return size;
        }
    }
}
