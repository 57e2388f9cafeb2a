using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>The phase of a transaction on a shard.</summary>
internal enum TransactionPhase
{
    /// <summary>The transaction can execute steps and can be aborted at any time.</summary>
    Open,

    /// <summary>Its commit or prepare record is being replicated.</summary>
    Logging,

    /// <summary>It is waiting for the decision and cannot be aborted unilaterally.</summary>
    Prepared,
}

/// <summary>A transaction's write to a key.</summary>
internal readonly record struct KeyWrite(string Key, Value Value);

/// <summary>A version that a transaction read, which must still be current at commit.</summary>
internal readonly record struct KeyRead(string Key, long Timestamp);

/// <summary>A transaction's in-memory state on a shard leader. It is lost when the leader changes.</summary>
/// <param name="start">The transaction's id and start timestamps.</param>
/// <param name="coordinator">The transaction's coordinator.</param>
internal sealed class ActiveTransaction(TransactionStart start, ProcessRef coordinator)
{
    private readonly List<KeyWrite> _writes = [];
    private readonly List<ActiveTransaction> _waitsFor = [];
    private List<string>? _reinsertedKeys;
    private WaitQueue? _waitQueue;
    private long _appliedSkip;

    public TransactionStart Start { get; } = start;

    /// <summary>The id of this attempt.</summary>
    public TransactionId Id => Start.Id;

    public ProcessRef Coordinator { get; } = coordinator;

    public TransactionPhase Phase { get; set; }

    /// <summary>The number of steps that this shard has executed.</summary>
    public int StepCount { get; set; }

    /// <summary>The reply to the latest step, cached for retries.</summary>
    public ShardReply.Executed? LastReply { get; set; }

    /// <summary>The writes on this shard, one per key, in order of first write.</summary>
    public IReadOnlyList<KeyWrite> Writes => _writes;

    /// <summary>
    /// The keys of its steps, with null for a range. Null if unknown, or if the database never reshards.
    /// </summary>
    public List<string?>? UsedKeys { get; set; }

    /// <summary>The epoch of the shard map that routed the first step.</summary>
    public long FirstEpoch { get; set; }

    /// <summary>The keys locked in shared mode.</summary>
    public List<string> SharedKeys { get; } = [];

    /// <summary>The keys locked in exclusive mode.</summary>
    public List<string> ExclusiveKeys { get; } = [];

    /// <summary>The ranges locked in shared mode.</summary>
    public List<KeyRange> LockedRanges { get; } = [];

    /// <summary>
    /// The holders of the locks that this transaction waits for. Used only for deadlock detection.
    /// </summary>
    public List<ActiveTransaction> WaitsFor
    {
        get
        {
            ApplySkippedRetry();
            return _waitsFor;
        }
    }

    /// <summary>The progress of a blocked scan that continues at the awaited row, or null.</summary>
    public ScanCursor? Cursor { get; set; }

    /// <summary>Whether the transaction has a blocked step.</summary>
    public bool IsWaiting => _waitQueue is not null;

    /// <summary>The read set, if the isolation level validates reads.</summary>
    public List<KeyRead> Reads { get; } = [];

    /// <summary>
    /// The ranges read under optimistic concurrency control, each with the versions found and the
    /// <see cref="LiveKeyIndex.DeletionCount"/> at the time.
    /// </summary>
    public List<(KeyRange Range, IReadOnlyList<KeyRead> Found, int DeletionCount)> RangeReads { get; } = [];

    /// <summary>The keys and ranges read from the snapshot, if the level checks or refreshes them.</summary>
    public List<KeyRange> SnapshotReads => field ??= [];

    /// <summary>The versions that reads must not miss, or null if the snapshot never moves.</summary>
    public UncertaintyInterval? Uncertainty { get; set; }

    /// <summary>Whether a plain read has fixed the snapshot, if the level takes it that late.</summary>
    public bool HasReadView { get; set; }

    /// <summary>The time of the first step on this shard, on the node's clock.</summary>
    public SimTime StartedAt { get; set; }

    /// <summary>The snapshot timestamp for reads.</summary>
    public long SnapshotTimestamp { get; set; } = start.Snapshot;

    /// <summary>The lowest possible commit timestamp. It is set when the commit starts.</summary>
    public long Timestamp { get; set; }

    /// <summary>The home shard, which stores the decision. It is set on prepare.</summary>
    public int HomeShard { get; set; }

    /// <summary>The time of the latest step or of the prepare, on the node's clock.</summary>
    public SimTime LastActivityAt { get; set; }

    /// <summary>The time of the latest inquiry or probe, on the node's clock.</summary>
    public SimTime LastInquiryAt { get; set; }

    /// <summary>Whether another transaction has run into this one's locks since its commit started.</summary>
    public bool HasBlockedOthers { get; set; }

    /// <summary>Whether the transaction has committed and is only in commit wait.</summary>
    public bool IsDecided { get; set; }

    /// <summary>Whether the transaction is prepared and its decision is not known here.</summary>
    public bool IsInDoubt => Phase == TransactionPhase.Prepared && !IsDecided;

    /// <summary>Whether the decision is being replicated.</summary>
    public bool IsFinishing { get; set; }

    /// <summary>Returns the value that this transaction wrote to a key, or null for none.</summary>
    public Value? FindWrite(string key)
    {
        foreach (KeyWrite write in _writes)
        {
            if (string.Equals(write.Key, key, StringComparison.Ordinal))
            {
                return write.Value;
            }
        }

        return null;
    }

    /// <summary>Returns whether this transaction deleted a key's row and then inserted another.</summary>
    public bool HasReinserted(string key) => _reinsertedKeys?.Contains(key) == true;

    /// <summary>Buffers a write, replacing any earlier write to the key.</summary>
    public void Write(string key, Value value)
    {
        int index = _writes.FindIndex(write => string.Equals(write.Key, key, StringComparison.Ordinal));
        if (index >= 0)
        {
            if (_writes[index].Value.IsNil)
            {
                (_reinsertedKeys ??= []).Add(key);
            }

            _writes[index] = new KeyWrite(key, value);
        }
        else
        {
            _writes.Add(new KeyWrite(key, value));
        }
    }

    /// <summary>Records the queue in which the transaction's step waits, or null if it no longer waits.</summary>
    public void MoveTo(WaitQueue? queue)
    {
        ApplySkippedRetry();
        (_waitQueue, _appliedSkip) = (queue, queue?.LastSkip?.Pass ?? 0);
    }

    private void ApplySkippedRetry()
    {
        if (_waitQueue?.LastSkip is var (pass, holder) && pass > _appliedSkip)
        {
            _appliedSkip = pass;
            _waitsFor.Clear();
            _waitsFor.Add(holder);
        }
    }
}
