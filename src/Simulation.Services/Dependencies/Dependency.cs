using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>
/// A service replica's client for one component. It balances attempts over the component's replicas and
/// follows redirects. An operation may have several open attempts.
/// </summary>
/// <param name="callContext">The caller's send and timer functions.</param>
/// <param name="balancer">Counts the open requests and the failures of each replica.</param>
/// <param name="routing">Chooses the replica for each attempt.</param>
/// <param name="attemptTimeout">The attempt timeout, including redirects.</param>
/// <param name="failureThreshold">The wait after which an abandoned attempt counts as a failure of its
/// replica.</param>
/// <param name="attempts">Counts attempts.</param>
/// <param name="onTimedOut">Receives an attempt that ended without a reply, and must free it.</param>
internal sealed class Dependency(
    CallContext callContext,
    LoadBalancer balancer,
    DependencyRouting routing,
    SimDuration attemptTimeout,
    SimDuration failureThreshold,
    CountSeries attempts,
    Action<Attempt> onTimedOut
) : Caller<Attempt>(callContext, routing.Selector), IDependency
{
    /// <summary>HAProxy's turn-around time.</summary>
    private static readonly SimDuration RedialDelay = 1.Seconds;

    private readonly Reconnection _reconnection = new(callContext, balancer);

    private AttemptTracker Tracker => field ??= new(Context, OnDue, balancer.ReplicaAt(0), Route);

    /// <summary>Whether requests carry the time left until their deadline.</summary>
    public bool PropagatesDeadline { get; init; }

    /// <inheritdoc cref="Component.RepliesFromAnyReplica"/>
    public bool RepliesFromAnyReplica { get; init; }

    /// <summary>
    /// The source of IDs for cancelling attempts, or null if the replicas ignore cancellation.
    /// </summary>
    public CallIdAllocator? CallIds { get; init; }

    /// <summary>The active health checks, or null if there are none.</summary>
    public ActiveChecks? HealthChecks { get; init; }

    /// <summary>The mesh's timeouts and retries for these calls, or null outside a mesh.</summary>
    public MeshTries? Mesh { get; init; }

    /// <summary>Whether a replica that refuses connections is skipped until it accepts them, as in Linkerd.</summary>
    public bool SkipsUnconnected { get; init; }

    /// <inheritdoc cref="BalancerOptions.Retries"/>
    public int ConnectRetries { get; init; }

    /// <summary>The number of replicas.</summary>
    public int ReplicaCount => balancer.Count;

    /// <summary>
    /// Returns the index of the first addressable replica, or -1 if none has been discovered.
    /// </summary>
    public int FirstAddressable()
    {
        routing.Refresh();
        int index = 0;
        while (index < balancer.Count && !IsAddressable(index))
        {
            index++;
        }

        return index < balancer.Count ? index : -1;
    }

    /// <summary>Returns whether a replica can be addressed by its index.</summary>
    public bool IsAddressable(int index) =>
        Route.DiscoveredReplicas is not { Count: 0 } && balancer.IsDiscovered(index);

    /// <summary>Sends a request to a replica.</summary>
    public Attempt Begin(Call call)
    {
        Attempt attempt = Tracker.Open(call, Now + (call.Timeout ?? attemptTimeout));
        attempt.Request = routing.IsOfStore ? Selector.Renew(call.Request.ForStore()) : call.Request;
        attempts.Add();
        if ((Mesh?.BeginCall() ?? FindRefusal(call)) is { } refusal)
        {
            attempt.Refuse(refusal);
        }
        else
        {
            Dispatch(attempt);
        }

        return attempt;
    }

    private string? FindRefusal(Call call)
    {
        if (Route.HasNoEndpoints)
        {
            return Route.NoEndpoints;
        }

        // Discovery may know other replicas by now.
        routing.Refresh();
        bool isCurrent = call.ReplicaIndex is null && Route.IsFresh;
        return isCurrent && HealthChecks?.HasEjectedAll() == true ? "no replica is healthy" : null;
    }

    /// <summary>
    /// Handles a health reply. Returns false if it is not from one of this dependency's replicas.
    /// </summary>
    public bool TryHandle(ProcessRef source, HealthAnswer answer)
    {
        int index = balancer.IndexOf(source);
        if (index >= 0 && HealthChecks is not null)
        {
            HealthChecks.OnReply(index, answer);
        }
        else if (index >= 0)
        {
            _reconnection.OnHealthReply(index, answer);
        }

        return index >= 0;
    }

    /// <summary>
    /// Handles a reply. Returns the attempt that it ended, which the caller must free, or null.
    /// </summary>
    public Attempt? HandleReply(ProcessRef source, KvReply reply)
    {
        if (!Tracker.IsOpen(reply.Operation))
        {
            _ = HealthChecks?.TryHandleReply(balancer.IndexOf(source), reply);
            return null;
        }

        Attempt? attempt = Tracker.Find(source, reply);
        if (
            RepliesFromAnyReplica
            && reply is { Status: KvStatus.Done or KvStatus.Mismatch } or { Reason: KvReply.NotAnInteger }
            && balancer.IndexOf(source) >= 0
        )
        {
            attempt ??= Tracker.Find(source: null, reply);
        }

        if (attempt is null)
        {
            return null;
        }

        attempt.CloseSpan(reply);
        reply = routing.Selector.OnReply(attempt, source, reply);
        if (routing.IsRedirect(attempt, reply))
        {
            balancer.EndRequest(attempt.ReplicaIndex);
            FollowRedirect(attempt, attempt.LastTarget!, reply.Target, reply.Hint, reply.RedirectError);
            return null;
        }

        if (reply.IsDraining)
        {
            return TryMoveToOtherReplica(attempt) ? null : attempt;
        }

        if (SkipsUnconnected && reply.Failure == FailureKind.ConnectFailure && TryMoveToOtherReplica(attempt))
        {
            return null;
        }

        if (reply.Failure == FailureKind.ConnectFailure && TryRedial(attempt, source, reply))
        {
            return null;
        }

        balancer.RecordLatency(attempt.ReplicaIndex, Now - attempt.SentAt);
        if (Mesh is not null)
        {
            if (!Mesh.OnReply(attempt, reply))
            {
                return attempt;
            }

            SendPending();
            return null;
        }

        RecordOutcome(attempt, reply);
        return attempt;
    }

    /// <summary>Returns an open attempt for a request, or null if there is none.</summary>
    public Attempt? AttemptFor(Job job) => Tracker.FindByJob(job);

    public override void OnDue(Attempt call)
    {
        if (call.IsDenied)
        {
            onTimedOut(call);
        }
        else if (call is { IsWaiting: true, TimerFailure: not null })
        {
            bool goesOn = Mesh!.OnTimeout(call);
            SendPending();
            if (!goesOn)
            {
                onTimedOut(call);
            }
        }
        else
        {
            base.OnDue(call);
        }
    }

    /// <summary>Abandons an unanswered attempt, so that the next one goes to another replica.</summary>
    public void Abandon(Attempt attempt)
    {
        OnNoReply(attempt);
        if (attempt.IsWaiting && attempt.AttemptId is { } number)
        {
            Context.Send(attempt.LastTarget!, new Cancel(number));
        }

        Free(attempt);
    }

    /// <summary>Releases an attempt. A late reply is ignored.</summary>
    public void Free(Attempt attempt)
    {
        if (attempt.IsWaiting)
        {
            balancer.EndRequest(attempt.ReplicaIndex);
        }

        Mesh?.EndCall(attempt);
        Tracker.Close(attempt);
        SendPending();
    }

    /// <summary>Sends the tries that waited for a connection of the mesh and can now have one.</summary>
    private void SendPending()
    {
        while (Mesh?.FindUnblocked() is { } attempt)
        {
            SendAttempt(attempt, balancer.ReplicaAt(attempt.ReplicaIndex));
        }
    }

    private void RecordOutcome(Attempt attempt, KvReply reply)
    {
        if (reply.Status == KvStatus.Unknown)
        {
            return;
        }

        if (reply.Status == KvStatus.Refused)
        {
            balancer.RecordFailure(attempt.ReplicaIndex);
        }
        else
        {
            balancer.RecordSuccess(attempt.ReplicaIndex);
        }

        routing.OnServed(attempt, reply);
    }

    /// <summary>
    /// Counts an unanswered attempt as a failure of its replica, unless it only lost to a faster attempt.
    /// </summary>
    protected override void OnNoReply(Attempt call)
    {
        if (!call.IsWaiting)
        {
            return;
        }

        routing.OnNoReply(call);
        balancer.RecordLatency(call.ReplicaIndex, Now - call.SentAt);
        if (Now - call.SentAt >= (call.Call!.Timeout ?? failureThreshold))
        {
            balancer.RecordFailure(call.ReplicaIndex);
        }
    }

    protected override ProcessRef PickFirst(Attempt call) => routing.PickFirstReplica(call);

    protected override ProcessRef PickNext(Attempt call) =>
        call.Redials > 0 ? call.LastTarget! : routing.PickNextReplica(call);

    protected override void OnRouteChanged() => routing.Refresh();

    protected override RefusalRule RuleFor(Attempt call, bool isRefusal) =>
        call.Call!.FailsFast ? RefusalRule.TryOthers : RefusalRule.Wait;

    protected override void Fail(Attempt call, string reason) =>
        Reject(call, call.LastTarget!, "no replica accepts the request");

    protected override void Reject(Attempt call, ProcessRef replica, string reason)
    {
        if (call.IsWaiting)
        {
            _ = call.Pause(Now, SimDuration.Zero);
        }

        call.Refuse(reason);
    }

    protected override void GiveUp(Attempt call) => onTimedOut(call);

    /// <summary>
    /// Moves an attempt from a draining or unconnected replica to another one. Returns false if there is none.
    /// </summary>
    private bool TryMoveToOtherReplica(Attempt attempt)
    {
        balancer.Exclude(attempt.ReplicaIndex);
        if (HealthChecks is null)
        {
            _reconnection.Begin();
        }

        if (attempt.Call!.ReplicaIndex is not null || !balancer.HasHealthyReplica())
        {
            return false;
        }

        balancer.EndRequest(attempt.ReplicaIndex);
        attempt.RecordReply();
        SendAttempt(attempt, routing.PickHealthy(attempt));
        SendPending();
        return true;
    }

    protected override void Transmit(Attempt call, ProcessRef replica)
    {
        // A replica that joined its store later is counted under the previously contacted replica's index.
        int index = balancer.IndexOf(replica) is >= 0 and var known ? known : call.ReplicaIndex;
        call.SentAt = Now;
        call.ReplicaIndex = index;
        if (Mesh?.TryConnect(call, replica) == false)
        {
            return;
        }

        balancer.BeginRequest(index);
        SimDuration wait = call.StartAttempt(
            replica,
            Now,
            Mesh?.BeginTry(call, replica) ?? call.TimeRemaining(Now)
        );
        KvRequest sent = routing.Selector.OnSending(replica, call.Request!);
        if (PropagatesDeadline)
        {
            call.AttemptId = CallIds?.Next();
            sent = sent with
            {
                TimeLeft = sent.LimitTimeout(wait, Now),
                Attempt = call.AttemptId,
                Deadline = null,
            };
        }

        if (call.Call!.Job.Span is { } span)
        {
            sent = sent with { };
            call.Span = span.StartClientSpan(replica.Name, sent);
        }

        if (call.TimerFailure != FailureKind.ConnectFailure)
        {
            Context.SendRequest(replica, sent, wait);
        }

        call.Timer.Set(wait);
    }

    /// <summary>Records a refused connection. Returns whether the proxy connects again, as HAProxy does.</summary>
    private bool TryRedial(Attempt attempt, ProcessRef source, KvReply reply)
    {
        attempt.Call!.RefusedBy = source;
        if (attempt.Redials >= ConnectRetries || RedialDelay >= attempt.TimeRemaining(Now))
        {
            return false;
        }

        attempt.Redials++;
        balancer.EndRequest(attempt.ReplicaIndex);
        attempt.RecordRefusal(reply.Reason!);
        attempt.Timer.Set(attempt.Pause(Now, RedialDelay));
        return true;
    }
}
