using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing.KeyRouting;

/// <summary>
/// Passes each call to the client of its key's store. A key-value store still gets the caller's session, so it
/// deduplicates retries and keeps its session guarantees.
/// </summary>
internal sealed class KeyRouterClient : IComponentClient
{
    private readonly IKeyRoutes _routes;
    private readonly ClientContext _context;
    private readonly Dictionary<string, StoreClient> _stores = new(StringComparer.Ordinal);
    private readonly Dictionary<int, OpenCall> _callsByOperation = [];
    private readonly TimerPool<OpenCall> _refusalTimers;

    public KeyRouterClient(
        string name,
        IKeyRoutes routes,
        IReadOnlyList<Component> stores,
        ClientContext context
    )
    {
        _routes = routes;
        _context = context;
        _refusalTimers = new TimerPool<OpenCall>(context.Calls, "unrouted", Refuse);
        context.KeepsSessions = true;
        foreach (Component store in stores)
        {
            var own = new ClientContext(context.Address, OnCompleted)
            {
                Caller = name,
                Hosts = context.Calls.Hosts,
            };
            var meters = new StoreMeters(context.World.Metrics, name, store.Name);
            _stores[store.Name] = new StoreClient(_stores.Count, store, store.CreateClient(own), own, meters);
        }
    }

    public void Begin(KvRequest request, SimDuration timeout, object? state = null)
    {
        StoreClient? store = _stores.GetValueOrDefault(_routes.StoreOf(request.Key) ?? "");
        var call = new OpenCall(request, state, store, _context.World.Loop.Now);
        _callsByOperation.Add(request.Operation, call);
        if (store is null)
        {
            _refusalTimers.Start(call, SimDuration.Zero);
            return;
        }

        KvRequest sent = store.Component.IsKeyValue
            ? request.ForStore() with
            {
                Token = (request.Token as StoreTokens)?.Tokens[store.Index],
            }
            : request with
            {
                Client = request.Operation,
                Sequence = 1,
                Token = null,
            };
        store.Meters.Requests.Add();
        store.Client.Begin(sent, timeout);
    }

    public void Cancel(int operation)
    {
        if (_callsByOperation.Remove(operation, out OpenCall? call) && call.Store is { } store)
        {
            store.Meters.Failures.Add();
            store.Client.Cancel(operation);
        }
    }

    private void Refuse(OpenCall call)
    {
        if (_callsByOperation.Remove(call.Request.Operation))
        {
            var refusal = KvReply.Refused(call.Request.Operation, "no route matches the key");
            _context.Complete(new CallResult(call.Request, refusal, call.State));
        }
    }

    private void OnCompleted(CallResult result)
    {
        _callsByOperation.Remove(result.Request.Operation, out OpenCall? call);
        StoreClient store = call!.Store!;
        KvReply reply = result.Reply;
        if (reply.Status is KvStatus.Refused or KvStatus.Unknown)
        {
            store.Meters.Failures.Add();
            reply = reply with { FailedIn = reply.FailedIn ?? store.Component.Name };
        }
        else
        {
            store.Meters.Latency.Record(_context.World.Loop.Now - call.StartedAt);
        }

        if (reply.Token is { } token)
        {
            SessionToken?[] tokens =
            [
                .. (call.Request.Token as StoreTokens)?.Tokens ?? new SessionToken?[_stores.Count],
            ];
            tokens[store.Index] = token;
            reply = reply with { Token = new StoreTokens(tokens) };
        }

        _context.Complete(new CallResult(call.Request, reply, call.State));
    }

    private sealed record StoreClient(
        int Index,
        Component Component,
        IComponentClient Client,
        ClientContext Context,
        StoreMeters Meters
    );

    /// <summary>A call in flight. It has no store if no route matches its key.</summary>
    private sealed record OpenCall(KvRequest Request, object? State, StoreClient? Store, SimTime StartedAt);
}
