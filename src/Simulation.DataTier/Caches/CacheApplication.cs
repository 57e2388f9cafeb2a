using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>
/// The application process that serves clients. With cache-aside patterns it accesses both the cache and the
/// store. With read-through patterns it forwards requests to the key's cache node, and uses the store
/// directly only if that node does not respond.
/// </summary>
internal sealed class CacheApplication(CacheLayout layout) : Process
{
    /// <summary>The interval at which a reader polls for another reader's fill, until <c>lease-time</c> ends.</summary>
    private static readonly SimDuration LeaseRetryDelay = 10.Milliseconds;

    private readonly CacheOptions _options = layout.Options;
    private readonly Dictionary<int, PendingCacheRequest> _pendingByCallId = [];
    private readonly Dictionary<int, PendingCacheRequest> _pendingByOperation = [];
    private TimerPool<PendingCacheRequest> _timers = null!;
    private CallContext _callContext = null!;
    private ComponentCaller _storeCaller = null!;
    private StoreLoads _storeLoads = null!;
    private CacheNodeSelector _nodeSelector = null!;
    private CacheCoherence _coherence = null!;
    private DirectCacheCalls _directCalls = null!;
    private StepUpdates _stepUpdates = null!;
    private NearCache? _nearCache;
    private InvalidationSender? _invalidations;
    private ProcessTimer? _resendTimer;
    private int _lastCallId;

    private CacheAssumptions Assumptions => field ??= new(layout, Address);

    /// <inheritdoc/>
    public override string Describe() => $"{_pendingByCallId.Count + _pendingByOperation.Count} waiting";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("application");
        _callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _timers = new TimerPool<PendingCacheRequest>(_callContext, "cache", OnRequestTimer);
        _storeCaller = layout.NewStoreCaller(_callContext, Random, OnStoreCallEnded);
        _storeLoads = new StoreLoads(
            _storeCaller,
            Address,
            layout.Metrics,
            _options,
            Address.Node.Clock,
            CallIdAllocator.Of(World),
            key => Announce(Cache.Stampede, key)
        );
        _nodeSelector = new CacheNodeSelector(layout, Address.Node, _callContext.Hosts);
        if (layout.NearCacheMetrics is not null)
        {
            _nearCache = _options.Near is null ? null : new NearCache(_options, Random.Split("near"));
            _resendTimer = CreateTimer("invalidate", () => _invalidations!.Resend());
            _invalidations = new InvalidationSender(layout, Address, _callContext, _resendTimer, World);
        }

        _coherence = new CacheCoherence(layout, _nearCache, _storeLoads, _invalidations, _callContext, World);
        _directCalls = new DirectCacheCalls(layout, _callContext, _nodeSelector, _nearCache, _coherence);
        _stepUpdates = new StepUpdates(layout, _callContext, _nodeSelector, _coherence);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        Assumptions.OnMessage(source, message);
        switch (message)
        {
            case KvRequest { CacheAccess: CacheAccess.Fill or CacheAccess.Invalidate } request:
                _stepUpdates.Begin(source, request);
                break;
            case CacheMessage.Updated updated:
                _stepUpdates.OnUpdated(source, updated.Operation);
                break;
            case KvRequest { CacheAccess: CacheAccess.Direct } request:
                _directCalls.Begin(source, request.Received(Monotonic));
                break;
            case KvReply reply when _directCalls.TryHandle(source, reply):
                break;
            case KvRequest request:
                Serve(source, request.Received(Monotonic));
                break;
            case CacheMessage.Got got:
                OnGetReply(got);
                break;
            case CacheMessage.Invalidate invalidate:
                _coherence.OnInvalidate(source, invalidate);
                break;
            case CacheMessage.Invalidated invalidated:
                _invalidations!.Acknowledge(source, invalidated.Number);
                break;
            case KvReply reply
                when _pendingByOperation.TryGetValue(reply.Operation, out PendingCacheRequest? pending)
                    && pending.Request.Accepts(reply.TryId):
                _pendingByOperation.Remove(reply.Operation);
                _timers.Stop(pending.Timer!);
                pending.Wait.End(reply.AttemptError);
                _nodeSelector.RecordReply(source);
                EndLookup(pending, reply.Lookup);
                reply = pending.ToClientReply(reply, Address);
                _coherence.OnForwardedReply(pending, reply);
                Send(pending.Client, reply);
                break;
            case KvReply or TransactionReply or IRoutingUpdate:
                // The call to the store has already ended.
                break;
            default:
                throw new InvariantViolation($"an application cannot handle {message.GetType().Name}");
        }
    }

    /// <summary>
    /// Treats a request that was rejected in transit as not executed, so it can go to the store or its next replica.
    /// </summary>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (
            message is KvRequest request
            && _pendingByOperation.Remove(request.Operation, out PendingCacheRequest? forwarded)
        )
        {
            _timers.Stop(forwarded.Timer!);
            forwarded.Wait.End(KvReply.ConnectionRefused(request).Reason);
            Bypass(forwarded);
        }
        else if (message is KvRequest direct)
        {
            _directCalls.OnRefused(target, direct);
        }
        else if (
            message is CacheMessage.Get get
            && _pendingByCallId.TryGetValue(get.Call, out PendingCacheRequest? pending)
            && !pending.Request.CacheStep.OutwaitsRefusals
        )
        {
            pending.Wait.End(Caller<KvCall>.ConnectionRefused);
            pending.Timer!.Set(SimDuration.Zero);
        }
        else if (
            ((message as CacheMessage.Set)?.Receipt ?? (message as CacheMessage.Delete)?.Receipt) is
            { } receipt
        )
        {
            _stepUpdates.OnRefused(target, receipt);
        }
    }

    private void Serve(ProcessRef client, KvRequest request)
    {
        if (_storeCaller.IsOpen(request.Operation) || _pendingByOperation.ContainsKey(request.Operation))
        {
            Address.Postpone(client, request);
            return;
        }

        var pending = new PendingCacheRequest(client, request);
        if (_nearCache is not null && request.Function == KvFunction.Read && TryServeFromNearCache(pending))
        {
            return;
        }

        if (_options.CacheAccessesStore)
        {
            ForwardToCacheNode(pending);
        }
        else if (request.Function == KvFunction.Read)
        {
            pending.Deadline = Monotonic + _options.Timeout;
            SendGet(pending);
        }
        else
        {
            Write(pending);
        }
    }

    /// <summary>
    /// Returns true if the near cache has the key. The read is then answered or revalidated against the
    /// store.
    /// </summary>
    private bool TryServeFromNearCache(PendingCacheRequest pending)
    {
        pending.NearCacheGeneration = _nearCache!.Generation;
        layout.NearCacheMetrics!.Gets.Add();
        if (_nearCache.Find(pending.Request.Key, Now) is not { } entry)
        {
            return false;
        }

        layout.NearCacheMetrics.Hits.Add();
        if (_options.NeedsRevalidation(Now - entry.ValidFrom))
        {
            Revalidate(pending, entry.Value);
        }
        else
        {
            entry.ServedAt = World.Loop.Now;
            layout.Mechanisms.RecordNearHit(Address, entry);
            ReplyToClient(pending, entry.Value);
        }

        return true;
    }

    /// <summary>Handles a hit on a cache node.</summary>
    private void OnHit(PendingCacheRequest pending, CacheMessage.Got got)
    {
        EndLookup(pending, LookupOutcome.Hit);
        var age = new SimDuration(got.AgeNanoseconds);
        if (_options.NeedsRevalidation(age))
        {
            Revalidate(pending, got.Value);
            return;
        }

        _nearCache?.Store(pending.Request.Key, got.Value, pending.NearCacheGeneration, Now, Now - age);
        ReplyToClient(pending, got.Value);
    }

    /// <summary>
    /// Revalidates a cached value against the store. The client receives the store's value.
    /// </summary>
    /// <remarks>Source: RFC 9111, "HTTP Caching", section 4.3. The value acts as its own validator.</remarks>
    private void Revalidate(PendingCacheRequest pending, Value held)
    {
        pending.CachedValue = held;
        _storeLoads.Begin(pending.Request, pending, lease: 0);
    }

    /// <summary>
    /// Forwards a request to the key's cache node, or to the store while that node is unresponsive.
    /// </summary>
    private void ForwardToCacheNode(PendingCacheRequest pending)
    {
        ProcessRef owner = layout.OwnerOf(pending.Request.Key);
        if (_nodeSelector.IsUnresponsive(owner))
        {
            Bypass(pending);
            return;
        }

        _pendingByOperation.Add(pending.Request.Operation, pending);
        pending.Target = owner;
        pending.ForwardedAt = World.Loop.Now;
        pending.Timer = _timers.Start(pending, _options.NodeTimeoutFor(pending.Request));
        pending.Wait = pending.Request.Waits.BeginAttempt(Address, owner);
        _callContext.SendRequest(
            owner,
            pending.Request.Sent(Monotonic),
            _options.NodeTimeoutFor(pending.Request)
        );
    }

    private void Bypass(PendingCacheRequest pending)
    {
        EndLookup(pending, LookupOutcome.Error);
        layout.Metrics.Bypasses.Add();
        Assumptions.OnBypass(pending);
        Write(pending);
    }

    /// <summary>Counts a read's lookup, unless its caller loads keys itself and therefore counts it.</summary>
    private void EndLookup(PendingCacheRequest pending, LookupOutcome outcome)
    {
        pending.Outcome = outcome;
        if (pending.Request is { Function: KvFunction.Read, CacheAccess: CacheAccess.None })
        {
            layout.Metrics.CountLookup(outcome);
        }
    }

    private void SendGet(PendingCacheRequest pending)
    {
        pending.CallId = ++_lastCallId;
        _pendingByCallId.Add(pending.CallId, pending);
        pending.Timer = _timers.Start(pending, _options.LookupTimeoutFor(pending.Request));
        pending.Target = _nodeSelector.SelectNode(pending.Request.Key);
        RequestWaits waits = pending.Request.Waits;
        pending.Wait =
            pending.Wait == default
                ? waits.BeginAttempt(Address, pending.Target)
                : pending.Wait.SentTo(pending.Target);
        _callContext.SendRequest(
            pending.Target,
            new CacheMessage.Get(pending.CallId, pending.Request.Key) { Waits = waits },
            _options.LookupTimeoutFor(pending.Request)
        );
    }

    private void Write(PendingCacheRequest pending)
    {
        layout.Metrics.StoreWrites.Add();
        _storeCaller.Forward(pending.Request, _options.StoreTimeoutFor(pending.Request), pending);
    }

    private void OnGetReply(CacheMessage.Got got)
    {
        if (!_pendingByCallId.Remove(got.Call, out PendingCacheRequest? pending))
        {
            return;
        }

        _timers.Stop(pending.Timer!);
        pending.EndCall();
        if (pending.Request.IsExpired(Monotonic))
        {
            EndLookup(pending, LookupOutcome.Error);
            return;
        }

        pending.RecordLeaseWait(got.LookupResult, Address);
        switch (got.LookupResult)
        {
            case LookupResult.Hit:
                OnHit(pending, got);
                break;
            case LookupResult.HitToRefresh:
                OnHit(pending, got);
                _storeLoads.Begin(pending.Request, waiter: null, got.Lease);
                break;
            case LookupResult.Miss:
                OnMiss(pending, LookupOutcome.Miss, got.Lease);
                break;
            case LookupResult.Wait:
                pending.Timer = _timers.Start(pending, LeaseRetryDelay);
                break;
            default:
                throw new InvariantViolation("unhandled lookup result");
        }
    }

    /// <summary>Loads a key that the cache could not provide, unless the caller does that itself.</summary>
    private void OnMiss(PendingCacheRequest pending, LookupOutcome outcome, long lease)
    {
        EndLookup(pending, outcome);
        if (pending.Request.CacheAccess == CacheAccess.Lookup)
        {
            Send(
                pending.Client,
                KvReply.Mismatch(pending.Request.Operation) with
                {
                    Result = Value.Of(lease),
                    TryId = pending.Request.TryId,
                    Lookup = outcome,
                }
            );
        }
        else
        {
            _storeLoads.Begin(pending.Request, pending, lease);
        }
    }

    /// <summary>Handles a cache node timeout, or the end of a wait for another reader's lease.</summary>
    private void OnRequestTimer(PendingCacheRequest pending)
    {
        pending.Wait.End(OpenWait.NoReply);
        if (pending.Request.IsExpired(Monotonic))
        {
            if (pending.CallId != 0 && _options.LookupTimeoutFor(pending.Request) > _options.Timeout)
            {
                // The lookup has used its caller's whole timeout, so only later ones can try another copy.
                _ = _nodeSelector.TryFailOver(pending.Target!, pending.Request.Key);
            }

            EndLookup(pending, LookupOutcome.Error);
            _pendingByCallId.Remove(pending.CallId);
            _pendingByOperation.Remove(pending.Request.Operation);
        }
        else if (_pendingByOperation.Remove(pending.Request.Operation))
        {
            pending.IsUnanswered = true;
            _nodeSelector.RecordTimeout(pending.Target!, _options.NodeTimeoutFor(pending.Request));
            Bypass(pending);
        }
        else if (pending.CallId == 0 && Monotonic < pending.Deadline + _options.LeaseTime)
        {
            SendGet(pending);
        }
        else if (pending.CallId != 0 && _nodeSelector.TryFailOver(pending.Target!, pending.Request.Key))
        {
            _pendingByCallId.Remove(pending.CallId);
            SendGet(pending);
        }
        else
        {
            layout.Metrics.Bypasses.Add();
            Assumptions.OnWaitEnded(pending);
            _pendingByCallId.Remove(pending.CallId);
            OnMiss(pending, pending.CallId == 0 ? LookupOutcome.Miss : LookupOutcome.Error, lease: 0);
        }
    }

    private void OnStoreCallEnded(CallResult end)
    {
        if (end.State is PendingCacheRequest pending)
        {
            EndWrite(pending, end.DefiniteReply);
            return;
        }

        var load = (StoreLoads.Load)end.State!;
        bool isLoaded = end.Reply.Status == KvStatus.Done;
        _storeLoads.End(load, isLoaded);
        if (isLoaded && !load.IsOutdated)
        {
            _nearCache?.Store(load.Key, end.Reply.Result, _nearCache.Generation, Now, load.StartedAt);
            long took = (Monotonic - load.SentAt).Nanoseconds;
            _coherence.SendToReplicas(
                load.Key,
                new CacheMessage.Set(load.Key, end.Reply.Result, took, load.Lease) { Write = end.Reply.Write }
            );
        }

        foreach (PendingCacheRequest waiting in load.Waiters)
        {
            if (isLoaded)
            {
                _coherence.RecordValidation(waiting, end.Reply.Result);
                ReplyToClient(waiting, end.Reply.Result);
            }
            else if (_options.Planted == PlantedCacheBug.StaleIfError && waiting.CachedValue is { } cached)
            {
                ReplyToClient(waiting, cached);
            }
            else
            {
                string reason = end.DefiniteReply?.Reason ?? "the store is silent";
                Send(
                    waiting.Client,
                    KvReply.Refused(waiting.Request.Operation, reason).Answering(waiting.Request)
                );
            }
        }
    }

    private void EndWrite(PendingCacheRequest pending, KvReply? reply)
    {
        bool isRead = pending.Request.Function == KvFunction.Read;
        if (!isRead && reply?.Status is null or KvStatus.Done)
        {
            _coherence.OnWritten(pending.Request.Key, pending.Request, isAcknowledged: reply is not null);
        }

        reply ??= KvReply.Unknown(pending.Request.Operation, "the store is silent");
        Send(pending.Client, pending.ToClientReply(reply, Address));
    }

    private void ReplyToClient(PendingCacheRequest pending, Value value) =>
        Send(
            pending.Client,
            KvReply.Done(pending.Request.Operation, value, pending.Outcome).Answering(pending.Request)
        );
}
