using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>What a client does after a refused connection.</summary>
internal enum RefusalRule
{
    /// <summary>It backs off and tries again until its timeout, as the drivers and pools of stores do.</summary>
    Wait,

    /// <summary>It tries each other replica once, as an HTTP client tries the addresses of a name.</summary>
    TryOthers,

    /// <summary>The attempt fails.</summary>
    Fail,
}

/// <summary>
/// The loop of every client of one component. It holds calls until the route resolves, sends their attempts, follows
/// redirects and backs off. It learns only from replies and timers. A retry policy stays above it.
/// </summary>
/// <typeparam name="TCall">The state of a call. Its timer must call <see cref="OnDue"/>.</typeparam>
internal abstract class Caller<TCall>
    where TCall : RoutedCall
{
    /// <summary>The error of a call whose connection was refused.</summary>
    public const string ConnectionRefused = "refused on the way";

    private readonly Queue<TCall> _unresolved = new();

    protected Caller(CallContext context, ReplicaSelector selector)
    {
        (Context, Selector) = (context, selector);
        Route.WhenLookupFails(SendUnresolved);
    }

    public ReplicaSelector Selector { get; }

    /// <summary>The client's service discovery.</summary>
    public Route Route => Selector.Route;

    protected CallContext Context { get; }

    protected SimTime Now => Context.Monotonic;

    /// <summary>Sends the first attempt of a call that has begun, as soon as the replicas are known.</summary>
    public void Dispatch(TCall call)
    {
        call.Route = Route;
        if (Route.IsFresh)
        {
            SendAttempt(call, PickFirst(call));
            return;
        }

        call.Timer.Set(call.TimeRemaining(Now));
        _unresolved.Enqueue(call);
        Route.Resolve();
    }

    /// <summary>Handles a routing update. Returns false if it is not for this caller.</summary>
    public bool TryHandle(ProcessRef source, IRoutingUpdate directions)
    {
        if (!Route.TryHandle(source, directions))
        {
            return false;
        }

        OnRouteChanged();
        SendUnresolved();
        return true;
    }

    /// <summary>Sends an attempt to a replica, unless the route or the driver has none to offer.</summary>
    public void SendAttempt(TCall call, ProcessRef replica)
    {
        if (Selector.FindRefusal(call) is { } refusal)
        {
            Reject(call, replica, refusal);
        }
        else
        {
            Transmit(call, replica);
        }
    }

    /// <summary>Follows a redirect from a replica at which the attempt had no effect.</summary>
    /// <param name="target">The replica that the redirect names, or null.</param>
    /// <param name="hint">The cause, or null if the call needs the leader.</param>
    /// <param name="reason">The error to report if no other replica serves the call.</param>
    public void FollowRedirect(
        TCall call,
        ProcessRef source,
        ProcessRef? target,
        RedirectHint? hint,
        string reason
    )
    {
        bool isRefusal = hint?.Cause == RedirectCause.Unreachable;
        RefusalRule rule = RuleFor(call, isRefusal);
        call.RecordRefusal(reason);
        target = Selector.Redirect(call, source, target, hint);
        switch (call.Redirect(source, target, Selector.Replicas.Length))
        {
            case CallStep.Wait:
                break;
            case CallStep.AskNamed:

            // A member that joined later is reachable only through a redirect, so this is no loop.
            case CallStep.Pause
                when target is not null
                    && !Selector.Replicas.Contains(target)
                    && Selector.Replicas.Contains(source):
                SendAttempt(call, target!);
                break;
            case CallStep.Pause when rule == RefusalRule.Wait:
                call.Timer.Set(call.BackOff(Now, Context.Hosts.Options.Backoff, !Context.Hosts.AreAllUp));
                break;
            case CallStep.Pause
                when rule == RefusalRule.TryOthers
                    && call.RedirectCount % Selector.ReplicasFor(call).Count != 0:
                call.Timer.Set(call.Pause(Now, SimDuration.Zero));
                break;
            default:
                Fail(call, reason);
                break;
        }
    }

    /// <summary>Handles a refused connection. This copy of the request had no effect.</summary>
    public void OnConnectionRefused(TCall call, ProcessRef target) =>
        FollowRedirect(call, target, null, RedirectHint.Unreachable, ConnectionRefused);

    /// <summary>Moves a call away from a replica that is shutting down.</summary>
    public void OnDraining(TCall call, ProcessRef source)
    {
        call.RecordRefusal(KvReply.Draining);
        if (call.IsAwaiting(source))
        {
            Selector.OnDraining(source);
            call.Timer.Set(call.Pause(Now, Context.Hosts.Options.Backoff));
        }
    }

    /// <summary>Handles the end of an attempt's timeout, of a backoff or of the call's timeout.</summary>
    public virtual void OnDue(TCall call)
    {
        CallStep step = call.Expire(Now);
        if (call.IsWaiting)
        {
            OnNoReply(call);
        }

        if (step == CallStep.AskAgain)
        {
            SendAttempt(call, call.LastTarget is null ? PickFirst(call) : PickNext(call));
        }
        else if (step == CallStep.GiveUp || !TryContinue(call))
        {
            GiveUp(call);
        }
    }

    protected virtual ProcessRef PickFirst(TCall call) => Selector.PickFirst(call);

    /// <summary>Returns the replica to try after one that could not serve a call.</summary>
    protected virtual ProcessRef PickNext(TCall call) => Selector.PickNext(call);

    /// <summary>Starts an attempt, sends its request and sets the call's timer.</summary>
    protected abstract void Transmit(TCall call, ProcessRef replica);

    /// <summary>Returns what to do after a replica has named no other one that could serve a call.</summary>
    /// <param name="isRefusal">Whether the connection was refused, as opposed to the request.</param>
    protected virtual RefusalRule RuleFor(TCall call, bool isRefusal) => RefusalRule.Wait;

    /// <summary>Ends an attempt that no replica accepted.</summary>
    protected virtual void Fail(TCall call, string reason) => GiveUp(call);

    /// <summary>Ends an attempt without sending it.</summary>
    protected virtual void Reject(TCall call, ProcessRef replica, string reason) =>
        call.Timer.Set(call.Reject(replica, reason, Now, Context.Hosts.Options.Backoff));

    /// <summary>Learns that the latest attempt of a call has timed out.</summary>
    protected virtual void OnNoReply(TCall call) => Selector.OnTimeout(call);

    /// <summary>Returns whether a call goes on after an attempt has timed out before the call's deadline.</summary>
    protected virtual bool TryContinue(TCall call) => false;

    /// <summary>Ends a call without a reply. It may have taken effect if <see cref="OpenCall{T}.IsInDoubt"/>.</summary>
    protected abstract void GiveUp(TCall call);

    protected virtual void OnRouteChanged() { }

    private void SendUnresolved()
    {
        while (Route.DiscoveredReplicas is not { Count: 0 } && _unresolved.TryDequeue(out TCall? call))
        {
            // A call that has ended may have been reused since, even for another component.
            if (call is { LastTarget: null, Timer.IsSet: true } && ReferenceEquals(call.Route, Route))
            {
                SendAttempt(call, PickFirst(call));
            }
        }
    }
}
