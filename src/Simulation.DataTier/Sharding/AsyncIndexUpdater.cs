using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Waits;
using Simulation.DataTier.Sharding.Indexing;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// Updates an asynchronous global index. Each shard's log retains changes until they are indexed. The server
/// on the leader's node reads them, updates the index terms and then trims them. Changes carry versions, so
/// they may be applied repeatedly and in any order.
/// </summary>
/// <remarks>
/// Source: "Amazon DynamoDB Developer Guide", global secondary indexes, which are updated asynchronously. The
/// queue in the log is a transactional outbox.
/// </remarks>
internal sealed class AsyncIndexUpdater
{
    private static readonly string[] StaleQueries = ["query-misses", "query-shows-gone"];

    /// <summary>The client id of index updates, which belong to no client session.</summary>
    private const int IndexClientId = -2;

    private static readonly SimDuration PollInterval = 100.Milliseconds;
    private static readonly SimDuration EarlyTrimTimeout = 20.Milliseconds;

    private readonly IProcessContext _context;
    private readonly ShardedStore _store;
    private readonly MapView _mapView;
    private readonly RequestForwarder _forwarder;
    private readonly CallIdAllocator _callIds;
    private readonly bool _trimsEarly;
    private readonly SortedDictionary<int, Outbox> _outboxes = [];
    private readonly Dictionary<int, Outbox> _outboxByOperation = [];
    private readonly ProcessTimer _pollTimer;

    /// <summary>Starts polling for changes.</summary>
    /// <param name="context">The server.</param>
    /// <param name="store">The sharded store.</param>
    /// <param name="view">The server's copy of the shard map.</param>
    /// <param name="forwarder">Sends index updates to other shards.</param>
    public AsyncIndexUpdater(
        IProcessContext context,
        ShardedStore store,
        MapView view,
        RequestForwarder forwarder
    )
    {
        _context = context;
        _store = store;
        _mapView = view;
        _forwarder = forwarder;
        _callIds = CallIdAllocator.Of(context.World);
        _trimsEarly = store.Plan.PlantedBug == PlantedDatabaseBug.ForgetChanges;
        _pollTimer = context.CreateTimer("follow", PollAll);
        _pollTimer.Set(PollInterval);
    }

    /// <summary>Starts indexing the pending changes of a local shard.</summary>
    public void ProcessChanges(int shard)
    {
        if (!_outboxes.TryGetValue(shard, out Outbox? outbox))
        {
            outbox = new Outbox(this, shard);
            _outboxes.Add(shard, outbox);
        }

        if (outbox.IsBusy)
        {
            // The previous round may be stuck, because a leader without a majority never replies.
            outbox.HasMore = true;
            if (
                outbox.PendingPutCount > 0
                || _context.Monotonic - outbox.BusySince <= _store.Plan.FailoverWait * 2
            )
            {
                return;
            }

            outbox = new Outbox(this, shard);
            _outboxes[shard] = outbox;
        }

        outbox.Begin();
        SendToReplica(outbox, IndexFunctions.ReadChanges, Value.Nil);
    }

    /// <summary>
    /// Handles a local replica's reply to a read or trim of changes. Returns false if the reply is for
    /// another request.
    /// </summary>
    public bool TryHandle(KvReply reply)
    {
        if (!_outboxByOperation.Remove(reply.Operation, out Outbox? outbox))
        {
            return false;
        }

        if (reply.Operation == outbox.PendingOperation)
        {
            OnChangesReply(outbox, reply);
        }

        return true;
    }

    /// <summary>
    /// Polls all local shards for unindexed changes, which can remain after a leader change.
    /// </summary>
    private void PollAll()
    {
        for (int shard = 0; shard < _store.Groups.Count; shard++)
        {
            if (_mapView.Map is not null && _mapView.IsLocal(shard))
            {
                ProcessChanges(shard);
            }
        }

        _pollTimer.Set(PollInterval);
    }

    private void SendToReplica(Outbox outbox, StateFunction function, Value argument)
    {
        int operation = _callIds.Next();
        outbox.PendingOperation = operation;
        outbox.BusySince = _context.Monotonic;
        _outboxByOperation.Add(operation, outbox);
        _context.Send(
            _store.Groups[outbox.Shard].ReplicaOn(_context.Address.Node)!,
            function.CreateRequest(operation, IndexClientId, sequence: 0, key: "", argument)
        );
    }

    private void OnChangesReply(Outbox outbox, KvReply reply)
    {
        if (reply.Status != KvStatus.Done || reply.Result.Items.Length == 0)
        {
            bool isTrimmed = reply.Status == KvStatus.Done && outbox.Changes.Count > 0;
            EndRound(outbox, isTrimmed);
            return;
        }

        foreach (Value packed in reply.Result.AsList!)
        {
            outbox.Changes.Add(Change.Unpack(packed));
        }

        foreach (Change change in outbox.Changes)
        {
            PutIntoIndex(outbox, change);
        }

        if (_trimsEarly)
        {
            Trim(outbox);
        }
        else
        {
            TrimWhenDone(outbox);
        }
    }

    private void PutIntoIndex(Outbox outbox, Change change)
    {
        long? before = Records.AttributeOf(change.Before);
        long? after = Records.AttributeOf(change.Value);
        if (before is { } left && left != after)
        {
            Put(outbox, left, IndexEntries.CreateChange(change.Key, Value.Nil, change.Version));
        }

        if (after is { } joined)
        {
            Put(outbox, joined, IndexEntries.CreateChange(change.Key, change.Value, change.Version));
        }
    }

    private void Put(Outbox outbox, long attribute, Value change)
    {
        string term = Records.TermOf(attribute);
        KvRequest put = IndexFunctions.Put.CreateRequest(
            _callIds.Next(),
            IndexClientId,
            sequence: 0,
            term,
            change
        );
        outbox.PendingPutCount++;
        _forwarder.Send(
            outbox,
            put,
            _mapView.Map!.OwnerOf(term),
            _trimsEarly ? EarlyTrimTimeout : _store.Plan.QueryTimeout
        );
    }

    private void OnPutReply(Outbox outbox, KvReply? reply)
    {
        outbox.PendingPutCount--;
        outbox.HasFailed |= reply is not { Status: KvStatus.Done };
        TrimWhenDone(outbox);
    }

    private void TrimWhenDone(Outbox outbox)
    {
        if (outbox.PendingPutCount > 0 || outbox.Changes.Count == 0 || _trimsEarly)
        {
            return;
        }

        if (outbox.HasFailed)
        {
            // The next poll retries the whole batch. Index updates are idempotent.
            EndRound(outbox, isTrimmed: false);
            return;
        }

        foreach (Change change in outbox.Changes)
        {
            if (_store.QueryMetrics.RecordIndexed(change.Operation, _context.World.Loop.Now) is { } lag)
            {
                MechanismLog
                    .Record(
                        _context.Address,
                        "index-lag",
                        new Explained(Symptoms.Metrics, WrongData: StaleQueries),
                        lag.Nanoseconds
                    )
                    ?.Text =
                        $"the asynchronous index got a write {Phrases.Format(lag)} after its acknowledgement, "
                        + "and had the old entry until then";
            }
        }

        Trim(outbox);
    }

    private void Trim(Outbox outbox) =>
        SendToReplica(outbox, IndexFunctions.TrimChanges, Value.Of(outbox.Changes[^1].Number + 1));

    private void EndRound(Outbox outbox, bool isTrimmed)
    {
        bool continues = isTrimmed && outbox.HasMore;
        outbox.End();
        if (continues)
        {
            ProcessChanges(outbox.Shard);
        }
    }

    /// <summary>A shard's batch of changes that is being indexed.</summary>
    private sealed class Outbox(AsyncIndexUpdater owner, int shard) : IShardRequester
    {
        public int Shard => shard;

        public List<Change> Changes { get; } = [];

        public bool IsBusy { get; private set; }

        /// <summary>The time of the latest request to the local replica.</summary>
        public SimTime BusySince { get; set; }

        public int PendingOperation { get; set; }

        public int PendingPutCount { get; set; }

        public bool HasFailed { get; set; }

        public bool HasMore { get; set; }

        public void Begin()
        {
            End();
            IsBusy = true;
        }

        public void End()
        {
            Changes.Clear();
            IsBusy = false;
            HasFailed = false;
            HasMore = false;
            PendingPutCount = 0;
            PendingOperation = 0;
        }

        public void OnReply(KvReply? reply) => owner.OnPutReply(this, reply);

        public bool OnMoved(KvRequest request) => false;
    }
}
