using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;

namespace Simulation.Services.Routing.Gateways;

/// <summary>
/// Authenticates and rate-limits requests before they are routed. Signing keys are fetched on demand and
/// cached.
/// </summary>
internal sealed class GatewayChecks
{
    private readonly ReplicaContext _context;
    private readonly GatewayOptions _options;
    private readonly GatewayMeters _meters;
    private readonly CallIdAllocator _callIds;
    private readonly Action<GatewayRequest> _onPassed;
    private readonly Action<Job, string, FailureKind> _onRefused;
    private readonly TokenCheck? _tokenCheck;
    private readonly RequestLimit? _rateLimit;
    private readonly KvCaller? _keyStoreCaller;
    private readonly KvCaller? _counterStoreCaller;
    private readonly List<GatewayRequest> _requestsAwaitingKeys = [];
    private readonly Stack<StoreSession> _idleSessions = new();
    private SimTime? _keysCachedUntil;

    /// <summary>Creates the checks for one incarnation of a replica.</summary>
    /// <param name="context">The replica's context.</param>
    /// <param name="options">The gateway's options.</param>
    /// <param name="find">Returns a component by name.</param>
    /// <param name="meters">The gateway's metrics.</param>
    /// <param name="onPassed">Called for each accepted request.</param>
    /// <param name="onRefused">Called with each rejected request and the reason.</param>
    public GatewayChecks(
        ReplicaContext context,
        GatewayOptions options,
        Func<string, Component> find,
        GatewayMeters meters,
        Action<GatewayRequest> onPassed,
        Action<Job, string, FailureKind> onRefused
    )
    {
        _context = context;
        _options = options;
        _meters = meters;
        _callIds = CallIdAllocator.Of(context.World);
        _onPassed = onPassed;
        _onRefused = onRefused;
        if (options.Auth is { } auth)
        {
            _tokenCheck = new TokenCheck(auth, context.World.Loop);
            _keyStoreCaller = CreateCaller(find(auth.KeysFrom), OnKeysFetched);
        }

        if (options.Limit is { } limit)
        {
            _rateLimit = new RequestLimit(limit, context.World.Loop);
            _counterStoreCaller = limit.Shared is { } store
                ? CreateCaller(find(store), OnCounterReply)
                : null;
        }
    }

    private NodeClock Clock => _context.Line.Clock;

    /// <summary>Starts checking a request.</summary>
    public void Begin(GatewayRequest routed)
    {
        if (_tokenCheck is null)
        {
            ApplyRateLimit(routed);
        }
        else if (Clock.Monotonic < _keysCachedUntil)
        {
            Authenticate(routed);
        }
        else
        {
            _requestsAwaitingKeys.Add(routed);
            routed.Job.Request.Waits.Begin(_context.Self, "token signing keys");
            if (_requestsAwaitingKeys.Count == 1)
            {
                _meters.KeyFetches.Add();
                _keyStoreCaller!.Begin(
                    CreateRequest(new StoreSession(_callIds.Next()), KvFunction.Read, "keys"),
                    _options.Auth!.Timeout,
                    null
                );
            }
        }
    }

    /// <summary>Handles a reply. Returns false if it is not for a key fetch or counter call.</summary>
    public bool TryHandle(ProcessRef source, KvReply reply)
    {
        if (_keyStoreCaller?.IsOpen(reply.Operation) == true)
        {
            _keyStoreCaller.TryHandle(source, reply);

            return true;
        }

        if (_counterStoreCaller?.IsOpen(reply.Operation) != true)
        {
            return false;
        }

        _counterStoreCaller.TryHandle(source, reply);

        return true;
    }

    /// <summary>Handles a routing update. Returns false if it is not for these calls.</summary>
    public bool TryHandle(ProcessRef source, IRoutingUpdate directions) =>
        _keyStoreCaller?.TryHandle(source, directions) == true
        || _counterStoreCaller?.TryHandle(source, directions) == true;

    private KvCaller CreateCaller(Component component, Action<KvCallResult> onEnded) =>
        KvCaller.For(_context.Line, component, _context.Random, onEnded);

    private KvRequest CreateRequest(StoreSession session, KvFunction function, string key) =>
        new(_callIds.Next(), session.Client, ++session.Sequence, function, key, Value.Nil, Value.Nil);

    private void OnKeysFetched(KvCallResult end)
    {
        bool isFetched = end.Reply is { Status: KvStatus.Done };
        _keysCachedUntil = isFetched ? Clock.Monotonic + _options.Auth!.Cached : null;
        GatewayRequest[] waiting = [.. _requestsAwaitingKeys];
        _requestsAwaitingKeys.Clear();
        foreach (GatewayRequest routed in waiting)
        {
            if (isFetched)
            {
                Authenticate(routed);
            }
            else
            {
                _meters.Unauthorized.Add();
                _onRefused(routed.Job, "the keys for tokens cannot be fetched", FailureKind.Unauthorized);
            }
        }
    }

    private void Authenticate(GatewayRequest routed)
    {
        if (_tokenCheck!.RejectionReason(routed.Job.Request.Client, Clock.Now) is { } rejection)
        {
            _meters.Unauthorized.Add();
            _onRefused(routed.Job, rejection, FailureKind.Unauthorized);
            return;
        }

        ApplyRateLimit(routed);
    }

    private void ApplyRateLimit(GatewayRequest routed)
    {
        if (_options.Limit is not { } limit)
        {
            _onPassed(routed);
            return;
        }

        string bucketKey = RequestLimit.BucketKeyOf(limit, routed.Job.Source, routed.Job.Request);
        if (_counterStoreCaller is null)
        {
            AdmitOrRefuse(routed, _rateLimit!.TryAdmit(bucketKey));
            return;
        }

        long window = Clock.Now.Nanoseconds / limit.Rate.Per.Nanoseconds;
        StoreSession session = _idleSessions.TryPop(out StoreSession? idle)
            ? idle
            : new StoreSession(_callIds.Next());
        KvRequest request = CreateRequest(session, KvFunction.GenerateId, $"limit/{bucketKey}/{window}");
        request = request with { Waits = routed.Job.Request.Waits };
        _counterStoreCaller.Begin(request, _options.Limit!.Timeout, (routed, session));
    }

    private void OnCounterReply(KvCallResult end)
    {
        GatewayLimit limit = _options.Limit!;
        (GatewayRequest routed, StoreSession session) = ((GatewayRequest, StoreSession))end.State!;
        _idleSessions.Push(session);
        AdmitOrRefuse(
            routed,
            end.Reply is { Status: KvStatus.Done } reply
                ? reply.Result.AsNumber <= limit.Rate.Events
                : limit.Without == WithoutCount.Allow
        );
    }

    private void AdmitOrRefuse(GatewayRequest routed, bool isAdmitted)
    {
        if (isAdmitted)
        {
            _onPassed(routed);
            return;
        }

        _meters.Limited.Add();
        _onRefused(routed.Job, "the rate limit is reached", FailureKind.RateLimited);
    }

    /// <summary>
    /// A reusable client ID with one request in flight at a time. Stores keep the last reply for each client,
    /// so a new ID per request would grow their state without limit.
    /// </summary>
    private sealed class StoreSession(int client)
    {
        public int Client => client;

        public long Sequence { get; set; }
    }
}
