using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Reads and writes a store, retrying until each request succeeds. Each key maps to one session with one
/// request in flight, which keeps the key's writes in order.
/// </summary>
internal sealed class StoreClient
{
    private const int SequenceBits = 40;

    /// <summary>The timeout of a request's first try. It doubles with each retry, up to the checkpoint's.</summary>
    private static readonly SimDuration FirstTimeout = 5.Seconds;

    private static readonly SimDuration RetryDelay = 100.Milliseconds;

    private readonly KvCaller _caller;
    private readonly SimDuration _timeout;
    private readonly CallIdAllocator _callIds;
    private readonly Session[] _sessions;
    private readonly ProcessTimer _retryTimer;
    private readonly Queue<Call> _callsToRetry = new();
    private long _sequence;

    /// <summary>Creates a client that allows up to <c>sessions</c> concurrent requests.</summary>
    public StoreClient(
        StreamLayout layout,
        Component store,
        ProcessRef self,
        CallContext callContext,
        int sessions = 1
    )
    {
        World world = layout.World;
        _callIds = CallIdAllocator.Of(world);
        _sessions = [.. layout.SessionsOf(self, sessions).Select(client => new Session(client))];
        // The store then drops an earlier incarnation's write that arrives after one from this incarnation.
        _sequence = (long)(self.Incarnation - 1) << SequenceBits;
        _timeout = layout.Setting.Checkpoint.Timeout;
        _retryTimer = callContext.CreateTimer("store-again", RetryCalls);
        _caller = KvCaller.For(callContext, store, world.Random.Split($"snapshots/{self.Name}"), OnCallEnded);
    }

    /// <summary>Writes a value. Nil deletes it.</summary>
    public void Save(string key, Value value, Action? done = null) =>
        Enqueue(new Call(KvFunction.Write, key, value, _ => done?.Invoke()));

    /// <summary>Reads a value.</summary>
    public void Load(string key, Action<Value> done) =>
        Enqueue(new Call(KvFunction.Read, key, Value.Nil, done));

    /// <summary>Handles a message. Returns false if it is not for this client.</summary>
    public bool TryHandle(ProcessRef source, object message)
    {
        if (message is IRoutingUpdate directions)
        {
            return _caller.TryHandle(source, directions);
        }

        if (message is not KvReply reply)
        {
            return false;
        }

        _caller.TryHandle(source, reply);

        return true;
    }

    private void RetryCalls()
    {
        for (int count = _callsToRetry.Count; count > 0; count--)
        {
            BeginCall(_callsToRetry.Dequeue());
        }
    }

    private Session SessionOf(Call call) => _sessions[KeyHash.Of(call.Key) % (ulong)_sessions.Length];

    private void Enqueue(Call call)
    {
        Queue<Call> calls = SessionOf(call).Calls;
        calls.Enqueue(call);
        if (calls.Count == 1)
        {
            BeginCall(call);
        }
    }

    private void BeginCall(Call call) =>
        _caller.Begin(
            new KvRequest(
                _callIds.Next(),
                SessionOf(call).Client,
                ++_sequence,
                call.Function,
                call.Key,
                call.Value,
                Value.Nil
            ),
            call.Timeout < _timeout ? call.Timeout : _timeout,
            call
        );

    private void OnCallEnded(KvCallResult end)
    {
        var call = (Call)end.State!;
        if (end.Reply?.Status == KvStatus.Done)
        {
            Queue<Call> calls = SessionOf(call).Calls;
            calls.Dequeue();
            if (calls.TryPeek(out Call? next))
            {
                BeginCall(next);
            }

            call.Done(end.Reply.Result);
        }
        else
        {
            call.Timeout *= end.Reply is null && call.Timeout < _timeout ? 2 : 1;
            _callsToRetry.Enqueue(call);
            _retryTimer.Set(RetryDelay);
        }
    }

    private sealed record Session(int Client)
    {
        public Queue<Call> Calls { get; } = new();
    }

    private sealed record Call(KvFunction Function, string Key, Value Value, Action<Value> Done)
    {
        public SimDuration Timeout { get; set; } = FirstTimeout;
    }
}
