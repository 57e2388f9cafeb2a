using Simulation.Components.Calls;
using Simulation.Components.Services;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>
/// A cache server. It holds entries in memory and loses them in a crash. With read-through patterns it also
/// accesses the backing store.
/// </summary>
internal sealed class CacheNode(CacheLayout layout) : Process, IExecutesOperations
{
    private readonly CacheOptions _options = layout.Options;
    private readonly CacheMetrics _metrics = layout.Metrics;
    private readonly Leases _leases = new(layout.Options.LeaseTime);
    private CacheTable _table = null!;
    private RefreshPolicy _refreshPolicy = null!;
    private ComponentCaller _storeCaller = null!;
    private StoreLoads _storeLoads = null!;
    private WriteBack _writeBack = null!;
    private WorkStation<(ProcessRef Source, object Message)>? _requestQueue;
    private BacklogTracker? _backlog;
    private DirectEntries? _directEntries;
    private long _reportedEvictions;

    public CacheTable Table => _table;

    private DirectEntries DirectEntries =>
        _directEntries ??= new(layout, _table, _leases, Address, (target, message) => Send(target, message));

    /// <inheritdoc/>
    public override string Describe() => $"{_table.Count} entries, {_writeBack.DirtyCount} dirty";

    private WriteBuffer DescribeBuffer()
    {
        (ProcessRef self, int incarnation) = (Address, Address.Incarnation);
        return new WriteBuffer(self.Node.Index, World.Loop.Now, _writeBack.UnflushedKeys, () =>
            self.IsAlive && self.Incarnation == incarnation
        )
        {
            Component = layout.Name,
        };
    }

    /// <inheritdoc/>
    protected override void OnStart()
    {
        if (layout.Resharder?.IsActive(Address.Node) != false)
        {
            TakeRole("cache");
        }

        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _table = new CacheTable(_options, Random.Split("table"));
        layout.WarmEntries?.Fill(Address, _table, Now);
        _refreshPolicy = new RefreshPolicy(_options, Random.Split("refresh"));
        _storeCaller = layout.NewStoreCaller(callContext, Random, OnStoreCallEnded);
        CallIdAllocator numbers = CallIdAllocator.Of(World);
        _storeLoads = new StoreLoads(
            _storeCaller,
            Address,
            _metrics,
            _options,
            Address.Node.Clock,
            numbers,
            key => Announce(Cache.Stampede, key)
        );
        var toStore = new PerKeyWriteQueue(_storeCaller, _options, _metrics);
        _writeBack = new WriteBack(toStore, callContext, _options, numbers);
        if (_options.Pattern == CachePattern.WriteBehind)
        {
            layout.Store.Truth.AddBuffer(DescribeBuffer());
        }

        if ((_options.ServiceTime ?? _options.Latency) is { } serviceTime)
        {
            _requestQueue = new WorkStation<(ProcessRef Source, object Message)>(
                Address.Node,
                CreateTimer,
                new StationOptions
                {
                    ServiceTime = serviceTime,
                    Workers = _options.Latency is null ? 1 : int.MaxValue,
                },
                Random.Split("service"),
                (job, _) => Handle(job.Source, job.Message)
            );
            if (_options.Latency is null)
            {
                World.Resources?.Add(
                    new Resource("CPU", "service-time", _requestQueue.Read)
                    {
                        Process = Address,
                        Shard = () => Address.Node.Name,
                    }
                );
            }
        }

        layout.OnStarted(this, Address.Node);
        int lost = layout.TakeDirtyCount(Address.Node);
        if (lost > 0)
        {
            _metrics.LostDirtyWrites.Add(lost);
            Announce(Cache.DirtyLost, $"{lost}");
        }

        UpdateMetrics();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is KvRequest request)
        {
            message = request.Received(Monotonic);
        }

        if (_requestQueue is null || message is KvReply or TransactionReply or IRoutingUpdate)
        {
            Handle(source, message);
        }
        else
        {
            int queued = _requestQueue.QueuedCount;
            _requestQueue.TryEnter((source, message));
            RequestWaits waits = (message as KvRequest)?.Waits
                ?? (message as CacheMessage.Get)?.Waits
                ?? default;
            _backlog ??= new BacklogTracker(Address, workers: 0);
            waits.BeginQueue(Address, _backlog.OnArrival(queued, isServed: _requestQueue.QueuedCount == 0));
        }
    }

    private void Handle(ProcessRef source, object message)
    {
        if (message is CacheMessage.Get or KvRequest)
        {
            layout.CountRequest(Address);
        }

        switch (message)
        {
            case CacheMessage.Get get:
                Send(source, OnGet(get));
                break;
            case CacheMessage.Set set:
                OnSet(set);
                Confirm(source, set.Receipt);
                break;
            case CacheMessage.Delete delete:
                _table.Remove(delete.Key);
                _leases.Revoke(delete.Key);
                Confirm(source, delete.Receipt);
                break;
            case CacheMessage.Invalidate invalidate:
                OnInvalidate(source, invalidate);
                break;
            case KvRequest request when request.IsExpired(Monotonic):
                break;
            case KvRequest { CacheAccess: CacheAccess.Direct } request:
                DirectEntries.Serve(source, request);
                break;
            case CacheMessage.Copy copy:
                DirectEntries.Apply(copy);
                break;
            case KvRequest request:
                Serve(source, request);
                break;
            case KvReply or TransactionReply or IRoutingUpdate:
                // The call to the store has already ended.
                break;
            default:
                throw new InvariantViolation($"a cache node cannot handle {message.GetType().Name}");
        }

        UpdateMetrics();
    }

    /// <summary>
    /// Treats a request that was rejected in transit as not executed, so another replica can be tried.
    /// </summary>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (message is KvRequest request)
        {
            OnMessage(target, KvReply.Unreachable(request));
        }
    }

    /// <inheritdoc/>
    protected override void OnTimer(ProcessTimer timer)
    {
        base.OnTimer(timer);
        UpdateMetrics();
    }

    private void Confirm(ProcessRef application, UpdateReceipt? receipt)
    {
        if (receipt is { IsAwaited: true } awaited)
        {
            Send(application, new CacheMessage.Updated(awaited.Operation));
        }
        else if (receipt is { } unawaited)
        {
            layout.UnawaitedUpdates.OnEnded(World, unawaited.Operation);
        }
    }

    private void OnInvalidate(ProcessRef source, CacheMessage.Invalidate invalidate)
    {
        layout.RecordDelivery(invalidate.Number, World.Loop.Now);
        if (invalidate.Key is { } key)
        {
            _table.Remove(key);
            _leases.Revoke(key);
        }
        else
        {
            _table.Clear();
            _leases.RevokeAll();
        }

        Send(source, new CacheMessage.Invalidated(invalidate.Number));
    }

    private CacheMessage.Got OnGet(CacheMessage.Get get)
    {
        Value value = Value.Nil;
        LookupResult result = Find(get.Key, ref value, out long age);
        long lease = 0;
        if (result == LookupResult.Miss && _options.Defence == CacheDefence.Leases)
        {
            lease = _leases.Grant(get.Key, Now);
            result = lease == 0 ? LookupResult.Wait : LookupResult.Miss;
        }

        return new CacheMessage.Got(get.Call, result, value, lease, age);
    }

    private LookupResult Find(string key, ref Value value, out long ageNanoseconds)
    {
        ageNanoseconds = 0;
        CacheEntry? entry = _table.Find(key);
        Freshness freshness = entry is null ? Freshness.Gone : _refreshPolicy.Evaluate(entry, Now);
        if (freshness == Freshness.Gone)
        {
            return LookupResult.Miss;
        }

        value = entry!.Value;
        layout.Mechanisms.RecordHit(Address, entry);
        ageNanoseconds = (Now - entry.ValidFrom).Nanoseconds;
        if (freshness is Freshness.Stale or Freshness.StaleToRefresh)
        {
            _metrics.StaleServes.Add();
        }

        return freshness is Freshness.ToRefresh or Freshness.StaleToRefresh
            ? LookupResult.HitToRefresh
            : LookupResult.Hit;
    }

    private void OnSet(CacheMessage.Set set)
    {
        if (_options.Defence == CacheDefence.Leases && !_leases.TryConsume(set.Key, set.Lease))
        {
            Announce(Cache.StaleSetRefused, set.Key);
            MechanismLog
                .Record(Address, "refused-fill", Symptoms.Difference)
                ?.Text = "a late fill was refused, because its lease had been revoked or had expired";
            return;
        }

        _table.Set(set.Key, set.Value, Now, set.LoadNanoseconds, set.Write);
    }

    private void Serve(ProcessRef source, KvRequest request)
    {
        if (request.Function == KvFunction.Read)
        {
            Read(source, request);
        }
        else if (_options.Pattern != CachePattern.WriteBehind)
        {
            _writeBack.WriteThrough(source, request);
        }
        else if (request.Function == KvFunction.Write)
        {
            if (_writeBack.TryWriteBehind(request))
            {
                _table.Set(request.Key, request.Argument, Now, 0, request.Operation);
                _storeLoads.MarkStale(request.Key);
            }

            Send(source, KvReply.Done(request.Operation));
        }
        else
        {
            Send(source, KvReply.Refused(request.Operation, "write-behind takes plain writes only"));
        }
    }

    private void Read(ProcessRef source, KvRequest request)
    {
        Value value = Value.Nil;
        LookupResult result = Find(request.Key, ref value, out _);
        if (result == LookupResult.Miss && _writeBack.FindDirtyValue(request.Key) is { } dirty)
        {
            (result, value) = (LookupResult.Hit, dirty);
        }

        if (result != LookupResult.Miss)
        {
            Send(source, KvReply.Done(request.Operation, value, LookupOutcome.Hit));
        }

        if (result != LookupResult.Hit)
        {
            Waiter? waiter = result == LookupResult.Miss ? new Waiter(source, request) : null;
            _storeLoads.Begin(request, waiter, lease: 0);
        }
    }

    private void OnStoreCallEnded(CallResult end)
    {
        if (end.State is StoreLoads.Load load)
        {
            EndLoad(load, end.DefiniteReply);
        }
        else
        {
            EndWrite((PendingWrite)end.State!, end.DefiniteReply);
        }

        UpdateMetrics();
    }

    private void EndLoad(StoreLoads.Load load, KvReply? reply)
    {
        bool isLoaded = reply?.Status == KvStatus.Done;
        _storeLoads.End(load, isLoaded);
        if (isLoaded && !load.IsOutdated)
        {
            _table.Set(load.Key, reply!.Result, Now, (Monotonic - load.SentAt).Nanoseconds, reply.Write);
        }
        else if (isLoaded)
        {
            MechanismLog
                .Record(Address, "discarded-fill", Symptoms.Difference)
                ?.Text =
                    "a late fill was discarded, because the key's node makes its loads and its writes, unlike "
                    + "an application that sets the entry itself";
        }

        foreach (Waiter waiter in load.Waiters)
        {
            KvReply answer = isLoaded
                ? KvReply.Done(waiter.Request.Operation, reply!.Result)
                : KvReply.Refused(waiter.Request.Operation, reply?.Reason ?? "the store is silent");
            Send(waiter.Source, answer with { Lookup = LookupOutcome.Miss, TryId = waiter.Request.TryId });
        }
    }

    private void EndWrite(PendingWrite write, KvReply? reply)
    {
        _storeLoads.MarkStale(write.Request.Key);
        bool isDone = reply?.Status == KvStatus.Done;
        if (write.Client is null)
        {
            _writeBack.EndWriteBehind(write, isDone);
            return;
        }

        _writeBack.EndWriteThrough(write);
        bool keeps =
            _options.Pattern == CachePattern.WriteThrough && write.Request.Function == KvFunction.Write;
        if (isDone && keeps)
        {
            _table.Set(write.Request.Key, write.Request.Argument, Now, 0, write.Request.Operation);
        }
        else if (reply?.Status != KvStatus.Refused)
        {
            _table.Remove(write.Request.Key);
        }

        Send(write.Client, reply ?? KvReply.Unknown(write.Request.Operation, "the store is silent"));
    }

    private void UpdateMetrics()
    {
        layout.UpdateGauges(Address.Node, _table.Count, _writeBack.DirtyCount);
        _metrics.Evictions.Add(_table.EvictedCount - _reportedEvictions);
        _reportedEvictions = _table.EvictedCount;
    }

    /// <summary>A request that is waiting for a load.</summary>
    private sealed record Waiter(ProcessRef Source, KvRequest Request);
}
