using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// Runs multi-key queries by scatter-gather. Each partition is covered by exactly one reply, from the shard
/// that owned it at the time of the read. Partitions that move during the query are requested again.
/// </summary>
internal sealed class ScatterGather
{
    private static readonly SimDuration RetryDelay = 20.Milliseconds;

    private readonly IProcessContext _context;
    private readonly ShardedStore _store;
    private readonly MapView _mapView;
    private readonly RequestForwarder _forwarder;
    private readonly CallIdAllocator _callIds;
    private readonly Dictionary<int, PendingQuery> _queries = [];
    private readonly List<(PendingQuery Gathering, PartitionSet Parts)> _pendingRetries = [];
    private readonly ProcessTimer _retryTimer;

    public ScatterGather(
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
        _retryTimer = context.CreateTimer("ask-again", RetryMoved);
    }

    /// <summary>Whether queries carry session tokens. With Raft, the leader serves them all.</summary>
    private bool KeepsSessions => _store.Plan.Protocol.Name == PrimaryBackupStore.Name;

    /// <summary>Returns whether a query is in progress.</summary>
    public bool IsInFlight(int operation) => _queries.ContainsKey(operation);

    /// <summary>Sends the query to every shard that owns one of the partitions.</summary>
    public void Begin(ProcessRef client, KvRequest request, PartitionSet parts)
    {
        var query = new PendingQuery(this, client, request);
        _queries.Add(request.Operation, query);
        if (parts.IsEmpty)
        {
            End(query, KvReply.Done(request.Operation, Value.Of([])));
        }
        else
        {
            Scatter(query, parts);
        }
    }

    private void Scatter(PendingQuery query, PartitionSet parts)
    {
        foreach ((int shard, PartitionSet part) in parts.GroupByShard(_mapView.Map!))
        {
            KvRequest subquery = query.Request with
            {
                Operation = _callIds.Next(),
                Token = KeepsSessions ? query.Request.Token : null,
                OfState = new PartitionQuery(part),
            };
            _store.QueryMetrics.ShardRequests.Add();
            query.PendingShardCount++;
            _forwarder.Send(query, subquery, shard, _store.Plan.QueryTimeout);
        }
    }

    /// <summary>Handles a shard's partial result. A null reply means that the request timed out.</summary>
    private void OnPartialResult(PendingQuery query, KvReply? reply)
    {
        query.PendingShardCount--;
        int operation = query.Request.Operation;
        if (!IsInFlight(operation))
        {
            return;
        }

        if (reply is { Status: KvStatus.Done })
        {
            query.Results.AddRange(reply.Result.AsList!);
            if (KeepsSessions && reply.Token is { } token)
            {
                query.Token = query.Token?.Merge(token) ?? token;
            }

            EndWhenCovered(query);
        }
        else
        {
            End(query, KvReply.Refused(operation, reply?.Reason ?? "a shard is silent"));
        }
    }

    private void EndWhenCovered(PendingQuery query)
    {
        bool isOpen =
            query.PendingShardCount > 0 || _pendingRetries.Exists(entry => entry.Gathering == query);
        if (!isOpen)
        {
            IEnumerable<Value> sorted = query
                .Results.OrderBy(found => found.Items[0].AsText, StringComparer.Ordinal)
                .Take(query.Request.Scan?.Limit ?? int.MaxValue);
            _store.QueryMetrics.Queries.Add();
            End(query, KvReply.Done(query.Request.Operation, Value.Of([.. sorted]), query.Token));
        }
    }

    private void End(PendingQuery query, KvReply reply)
    {
        _queries.Remove(query.Request.Operation);
        _pendingRetries.RemoveAll(entry => entry.Gathering == query);
        _context.Send(query.Client, reply);
    }

    /// <summary>Schedules a retry for partitions that have moved or are moving.</summary>
    private void ScheduleRetry(PendingQuery query, PartitionSet parts)
    {
        query.PendingShardCount--;
        if (IsInFlight(query.Request.Operation))
        {
            query.Deadline ??= _context.Monotonic + _store.Plan.FailoverWait;
            _pendingRetries.Add((query, parts));
            _retryTimer.Set(RetryDelay);
        }
    }

    private void RetryMoved()
    {
        (PendingQuery Gathering, PartitionSet Parts)[] unplaced = [.. _pendingRetries];
        _pendingRetries.Clear();
        foreach ((PendingQuery query, PartitionSet parts) in unplaced)
        {
            if (!IsInFlight(query.Request.Operation))
            {
                continue;
            }

            if (_context.Monotonic >= query.Deadline)
            {
                End(query, KvReply.Refused(query.Request.Operation, "shards keep moving"));
            }
            else
            {
                Scatter(query, parts);
            }
        }
    }

    /// <summary>A query that is collecting partial results.</summary>
    private sealed class PendingQuery(ScatterGather owner, ProcessRef client, KvRequest request)
        : IShardRequester
    {
        public ProcessRef Client => client;

        public KvRequest Request => request;

        /// <summary>When the query stops following moving partitions, or null if none has moved.</summary>
        public SimTime? Deadline { get; set; }

        /// <summary>The session token that covers the partial results so far.</summary>
        public SessionToken? Token { get; set; }

        public List<Value> Results { get; } = [];

        public int PendingShardCount { get; set; }

        public void OnReply(KvReply? reply) => owner.OnPartialResult(this, reply);

        public bool OnMoved(KvRequest request)
        {
            owner.ScheduleRetry(this, PartitionQuery.PartsOf(request)!);
            return true;
        }
    }
}
