using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The key-value client that a simulated process uses to call another component. It sends a request again only if it
/// is known to have had no effect, and otherwise waits for the reply until the call's timeout.
/// </summary>
/// <param name="replicas">The replicas, nearest first; at least one.</param>
/// <param name="onEnded">Receives the result of each call that is not withdrawn.</param>
/// <param name="route">The service discovery, or null if any replica may be called.</param>
internal class KvCaller(
    CallContext context,
    ProcessRef[] replicas,
    Action<KvCallResult> onEnded,
    Route? route = null
) : PooledCaller<KvCall>(context, new(context, context.Address.Index, replicas, route ?? Route.ToAny))
{
    /// <summary>Creates the client of a component, which treats a refused connection as its real client does.</summary>
    /// <param name="context">The calling process.</param>
    /// <param name="target">The component.</param>
    /// <param name="random">The stream for service discovery.</param>
    /// <param name="onEnded">Receives the result of each call that is not withdrawn.</param>
    public static KvCaller For(
        CallContext context,
        Component target,
        RandomStream random,
        Action<KvCallResult> onEnded
    )
    {
        ProcessRef self = context.Address;
        Route route = target.RouteFor(self, self.Index, context, random);
        return new(
            context,
            CandidateOrder.SortByProximity(self.Node.Place, self.Index, target.Replicas),
            onEnded,
            route
        )
        {
            AfterRefusal = target.RefusalRuleFor(route),
        };
    }

    /// <summary>Records the writes for the audit, or null if they are not audited.</summary>
    public WriteRecorder? Writes { get; init; }

    private RefusalRule AfterRefusal { get; init; }

    /// <summary>Starts a call.</summary>
    /// <param name="request">The request. Its operation must not already be open.</param>
    /// <param name="timeout">The timeout for all attempts together. The request's own deadline can shorten it.</param>
    /// <param name="state">A value to return with the call's result.</param>
    public void Begin(KvRequest request, SimDuration timeout, object? state)
    {
        Writes?.Sent(request);
        timeout = request.LimitTimeout(timeout, Now);
        KvCall call = Open(request.Operation, timeout, request.Waits);
        (call.Request, call.State) = (request, state);
        OnBegun(call);
        if (timeout > SimDuration.Zero)
        {
            Dispatch(call);
        }
        else
        {
            call.Timer.Set(timeout);
        }
    }

    /// <summary>Ends a call without a result. Returns its request, or null if it is not open.</summary>
    public KvRequest? Withdraw(int operation) => Find(operation) is { } call ? End(call, null).Request : null;

    /// <summary>Handles a reply. Returns false if it is not for an open call.</summary>
    public virtual bool TryHandle(ProcessRef source, KvReply reply)
    {
        if (Find(reply.Operation) is not { } call)
        {
            return false;
        }

        if (call.Request.Accepts(reply.TryId))
        {
            Handle(call, source, Selector.OnReply(call, source, reply));
        }

        return true;
    }

    /// <summary>Handles a reply or a routing update. Returns false if it is not for this caller.</summary>
    public bool TryHandleMessage(ProcessRef source, object message) =>
        message is IRoutingUpdate update
            ? TryHandle(source, update)
            : message is KvReply reply && TryHandle(source, reply);

    protected override bool TryHandleRefusal(ProcessRef target, object message) =>
        message is KvRequest request
        && Find(request.Operation)?.IsAwaiting(target) == true
        && TryHandle(target, KvReply.Unreachable(request));

    protected virtual void OnBegun(KvCall call) { }

    protected override KvCall Create(ProcessTimer timer) => new(timer);

    protected override object MessageFor(KvCall call) =>
        Selector.OnSending(call.LastTarget!, Selector.Renew(call.Request).Sent(Now));

    protected override RefusalRule RuleFor(KvCall call, bool isRefusal) =>
        isRefusal ? AfterRefusal : RefusalRule.Wait;

    protected override void GiveUp(KvCall call) =>
        onEnded(
            End(
                call,
                call.IsInDoubt
                    ? null
                    : KvReply.Refused(call.Request.Operation, call.Reason ?? "nobody took it")
            )
        );

    private void Handle(KvCall call, ProcessRef source, KvReply reply)
    {
        if (reply.IsDraining)
        {
            OnDraining(call, source);
        }
        else if (reply.Status == KvStatus.Redirect)
        {
            FollowRedirect(call, source, reply.Target, reply.Hint, reply.RedirectError);
        }
        else if (reply.Status != KvStatus.Unknown)
        {
            Selector.OnServed(call, source);
            Selector.OnRefused(call, reply);
            call.RecordReply();
            onEnded(
                End(
                    call,
                    reply.Status == KvStatus.Refused && call is { IsRead: false, IsInDoubt: true }
                        ? null
                        : reply
                )
            );
        }
        else if (call.IsAwaiting(source))
        {
            // The replica's own call has failed. This does not count against its health.
            call.Wait.End(reply.AttemptError);
            onEnded(End(call, null));
        }
    }

    private KvCallResult End(KvCall call, KvReply? reply)
    {
        Close(call.Request.Operation, reply is null ? OpenWait.NoReply : reply.AttemptError);
        Writes?.Completed(call.Request, reply);
        KvCallResult end = new(call.Request, reply, call.State);
        call.State = null;
        return end;
    }
}

/// <summary>A key-value call in flight.</summary>
internal class KvCall(ProcessTimer timer) : RoutedCall(timer)
{
    public override KvRequest? KeyRequest => Request;

    public KvRequest Request { get; set; } = null!;

    public object? State { get; set; }
}

/// <summary>The result of a key-value call.</summary>
/// <param name="Reply">The reply, which is never a redirect. Null if the outcome is indeterminate.</param>
/// <param name="State">The value that was passed when the call started.</param>
internal readonly record struct KvCallResult(KvRequest Request, KvReply? Reply, object? State);
