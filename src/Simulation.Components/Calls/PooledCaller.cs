using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>A caller that keeps its own calls, at most one for each id. The process must pass it the replies.</summary>
/// <typeparam name="TCall">The state of a call, which is reused.</typeparam>
internal abstract class PooledCaller<TCall> : Caller<TCall>
    where TCall : RoutedCall
{
    private readonly Dictionary<int, TCall> _callsById = [];
    private readonly Stack<TCall> _idleCalls = new();

    protected PooledCaller(CallContext context, ReplicaSelector selector)
        : base(context, selector) =>
        ProcessClients.Of(context.Address.CurrentProcess!).WatchRefusals(TryHandleRefusal);

    /// <summary>Whether a call with this id is open.</summary>
    public bool IsOpen(int id) => _callsById.ContainsKey(id);

    protected TCall? Find(int id) => _callsById.GetValueOrDefault(id);

    protected abstract TCall Create(ProcessTimer timer);

    /// <summary>Handles the refusal of a sent message. Returns false if no open call waits for its target.</summary>
    protected abstract bool TryHandleRefusal(ProcessRef target, object message);

    /// <summary>Returns the message of an attempt that has started.</summary>
    protected abstract object MessageFor(TCall call);

    protected override void Transmit(TCall call, ProcessRef replica)
    {
        SimDuration wait = call.StartAttempt(replica, Now, call.TimeRemaining(Now));
        call.Timer.Set(wait);
        Context.SendRequest(replica, MessageFor(call), wait);
    }

    /// <summary>Begins a call whose id is not open, without sending it.</summary>
    protected TCall Open(int id, SimDuration timeout, RequestWaits waits)
    {
        TCall call = _idleCalls.TryPop(out TCall? idle) ? idle : CreateWithTimer();
        call.Begin(Now + timeout);
        call.WatchDuplicates(Context.Address);
        call.Wait = waits.BeginCall(Context.Address, Route.AwaitedServer ?? Selector.Replicas[0]);
        _callsById.Add(id, call);
        return call;
    }

    /// <summary>Ends a call. A late reply is ignored.</summary>
    /// <param name="error">The error of its last attempt, or null.</param>
    protected void Close(int id, string? error)
    {
        _callsById.Remove(id, out TCall? call);
        call!.Timer.Cancel();
        call.Wait.End(error);
        _idleCalls.Push(call);
    }

    private TCall CreateWithTimer()
    {
        TCall call = null!;
        return call = Create(Context.CreateTimer("call", () => OnDue(call)));
    }
}
