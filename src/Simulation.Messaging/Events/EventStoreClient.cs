using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Events;

/// <summary>
/// An application's client for the event store. It tries the last known leader, follows redirects, and waits for a
/// reply
/// until the call's timeout.
/// </summary>
/// <param name="context">The calling process.</param>
/// <param name="replicas">The replicas, nearest first. Must not be empty.</param>
/// <param name="onEnded">Receives the result of each call.</param>
internal sealed class EventStoreClient(
    CallContext context,
    ProcessRef[] replicas,
    Action<StoreCallResult> onEnded
) : PooledCaller<EventCall>(context, new(context, context.Address.Index, replicas, Route.ToAny))
{
    /// <summary>Starts a call.</summary>
    /// <param name="request">The request, with a unique call number.</param>
    /// <param name="limit">The overall timeout, including redirects.</param>
    /// <param name="state">Returned with the result of the call.</param>
    /// <param name="waits">Records where the client's request waits.</param>
    public void Begin(EventRequest request, SimDuration limit, object? state, RequestWaits waits = default)
    {
        EventCall call = Open(request.Call, limit, waits);
        (call.Request, call.State) = (request, state);
        Dispatch(call);
    }

    /// <summary>Handles a reply.</summary>
    public void OnReply(ProcessRef source, EventReply reply)
    {
        if (Find(reply.Call) is not { } call)
        {
            return;
        }

        if (reply is EventReply.NotLeading elsewhere)
        {
            FollowRedirect(call, source, elsewhere.Leader, hint: null, "no primary is known");
        }
        else
        {
            Selector.OnServed(call, source);
            End(call, reply);
        }
    }

    protected override bool TryHandleRefusal(ProcessRef target, object message)
    {
        if (message is not EventRequest request || Find(request.Call) is not { } call)
        {
            return false;
        }

        OnConnectionRefused(call, target);
        return true;
    }

    protected override EventCall Create(ProcessTimer timer) => new(timer);

    protected override object MessageFor(EventCall call) => call.Request;

    protected override void GiveUp(EventCall call) => End(call, null);

    private void End(EventCall call, EventReply? reply)
    {
        Close(call.Request.Call, reply is null ? OpenWait.NoReply : null);
        onEnded(new StoreCallResult(reply, call.IsInDoubt, call.State));
    }
}

/// <summary>A call to the event store in flight.</summary>
internal sealed class EventCall(ProcessTimer timer) : RoutedCall(timer)
{
    public override KvRequest? KeyRequest => null;

    public override bool IsRead => Request is ReadStream { IsAnywhere: true };

    public EventRequest Request { get; set; } = null!;

    public object? State { get; set; }
}

/// <summary>The result of a call.</summary>
/// <param name="Reply">The reply, or null after a timeout.</param>
/// <param name="IsIndeterminate">After a timeout, whether the append may have taken effect or still can.</param>
/// <param name="State">The state that the caller passed in.</param>
internal readonly record struct StoreCallResult(EventReply? Reply, bool IsIndeterminate, object? State);
