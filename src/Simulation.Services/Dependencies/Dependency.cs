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
/// <param name="route">The caller's service discovery.</param>
internal sealed class Dependency(
    CallContext callContext,
    LoadBalancer balancer,
    DependencyRouting routing,
    SimDuration attemptTimeout,
    SimDuration failureThreshold,
    CountSeries attempts,
    Route route
) : IDependency
{
    private readonly AttemptTracker _tracker = new(callContext, balancer.ReplicaAt(0), route);
    private readonly Queue<Attempt> _unresolvedAttempts = new();
    private readonly Reconnection _reconnection = new(callContext, balancer);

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

    /// <summary>Called when a refused connection fails an attempt. May be null.</summary>
    public Action? OnConnectFailure { get; init; }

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
        route.DiscoveredReplicas is not { Count: 0 } && balancer.IsDiscovered(index);

    /// <summary>Sends a request to a replica.</summary>
    public Attempt Begin(Call call)
    {
        Attempt attempt = _tracker.Open(call, callContext.Monotonic + (call.Timeout ?? attemptTimeout));
        attempt.Request = routing.IsDriver ? call.Request.ForStore() : call.Request;
        attempts.Add();
        if ((Mesh?.BeginCall() ?? (route.HasNoEndpoints ? Route.NoEndpoints : null)) is { } refusal)
        {
            attempt.Refuse(refusal);
        }
        else if (route.IsFresh)
        {
            SendAttempt(attempt, routing.PickFirstReplica(attempt));
        }
        else
        {
            attempt.Timer.Set(call.Timeout ?? attemptTimeout);
            _unresolvedAttempts.Enqueue(attempt);
            route.Resolve();
        }

        return attempt;
    }

    /// <summary>Handles a routing update. Returns false if it is not for this dependency.</summary>
    public bool TryHandle(ProcessRef source, IRoutingUpdate directions)
    {
        if (!route.TryHandle(source, directions))
        {
            return false;
        }

        routing.Refresh();
        SendUnresolved();
        return true;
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
        if (!_tracker.IsOpen(reply.Operation))
        {
            _ = HealthChecks?.TryHandleReply(balancer.IndexOf(source), reply);
            return null;
        }

        Attempt? attempt = _tracker.Find(source, reply);
        if (
            RepliesFromAnyReplica
            && reply is { Status: KvStatus.Done or KvStatus.Mismatch } or { Reason: KvReply.NotAnInteger }
            && balancer.IndexOf(source) >= 0
        )
        {
            attempt ??= _tracker.Find(source: null, reply);
        }

        if (attempt is null)
        {
            return null;
        }

        attempt.CloseSpan(reply);
        reply = routing.Selector.OnReply(attempt, source, reply);
        if (routing.IsRedirect(attempt, reply))
        {
            FollowRedirect(attempt, routing.PickRedirectTarget(attempt, reply));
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

        if (reply.Failure == FailureKind.ConnectFailure)
        {
            attempt.Call!.RefusedBy = source;
            OnConnectFailure?.Invoke();
        }

        balancer.RecordLatency(attempt.ReplicaIndex, callContext.Monotonic - attempt.SentAt);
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
    public Attempt? AttemptFor(Job job) => _tracker.FindByJob(job);

    /// <summary>Handles a timer. Returns false if this instance does not own it.</summary>
    /// <param name="ended">The attempt that ended, which the caller must free, or null.</param>
    public bool TryExpire(ProcessTimer timer, out Attempt? ended)
    {
        ended = null;
        if (route.Owns(timer))
        {
            if (route.OnLookupTimeout())
            {
                SendUnresolved();
            }

            return true;
        }

        if (HealthChecks?.TryExpire(timer) == true || _reconnection.TryExpire(timer))
        {
            return true;
        }

        if (!_tracker.TryFind(timer, out Attempt? attempt) || attempt!.Request is null)
        {
            return attempt is not null;
        }

        if (attempt.IsDenied)
        {
            ended = attempt;
        }
        else if (attempt is { IsWaiting: true, TimerFailure: not null })
        {
            ended = Mesh!.OnTimeout(attempt) ? null : attempt;
            SendPending();
        }
        else if (attempt.Expire(callContext.Monotonic) != CallStep.AskAgain)
        {
            // This also applies if the clock jumped backwards. The attempt has used its full timeout and may
            // still take effect.
            RecordNoReply(attempt);
            ended = attempt;
        }
        else
        {
            SendAttempt(attempt, routing.PickNextReplica(attempt));
        }

        return true;
    }

    /// <summary>Abandons an unanswered attempt, so that the next one goes to another replica.</summary>
    public void Abandon(Attempt attempt)
    {
        RecordNoReply(attempt);
        if (attempt.IsWaiting && attempt.AttemptId is { } number)
        {
            callContext.Send(attempt.LastTarget!, new Cancel(number));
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
        _tracker.Close(attempt);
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
    private void RecordNoReply(Attempt attempt)
    {
        if (!attempt.IsWaiting)
        {
            return;
        }

        routing.OnNoReply(attempt);
        balancer.RecordLatency(attempt.ReplicaIndex, callContext.Monotonic - attempt.SentAt);
        if (callContext.Monotonic - attempt.SentAt >= (attempt.Call!.Timeout ?? failureThreshold))
        {
            balancer.RecordFailure(attempt.ReplicaIndex);
        }
    }

    private void SendUnresolved()
    {
        while (_unresolvedAttempts.TryDequeue(out Attempt? attempt))
        {
            // An abandoned attempt may have been reused for another call and queued again.
            if (attempt.IsUnresolved)
            {
                SendAttempt(attempt, routing.PickFirstReplica(attempt));
            }
        }
    }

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
        routing.Refresh();
        SendAttempt(attempt, balancer.ReplicaAt(balancer.Pick(attempt.Request!.Key)));
        SendPending();
        return true;
    }

    private void SendAttempt(Attempt attempt, ProcessRef replica)
    {
        if (attempt.Plan is { IsEmpty: true })
        {
            attempt.Refuse(TokenAwarePolicy.NoNode);
            return;
        }

        // A replica that joined its store later is counted under the previously contacted replica's index.
        int index = balancer.IndexOf(replica) is >= 0 and var known ? known : attempt.ReplicaIndex;
        attempt.SentAt = callContext.Monotonic;
        attempt.ReplicaIndex = index;
        if (Mesh?.TryConnect(attempt, replica) == false)
        {
            return;
        }

        balancer.BeginRequest(index);
        HealthChecks?.OnRequest(index);
        SimDuration wait = attempt.StartAttempt(
            replica,
            callContext.Monotonic,
            Mesh?.BeginTry(attempt, replica) ?? attempt.TimeRemaining(callContext.Monotonic)
        );
        KvRequest sent = routing.Selector.OnSending(replica, attempt.Request!);
        if (PropagatesDeadline)
        {
            attempt.AttemptId = CallIds?.Next();
            sent = sent with
            {
                TimeLeft = sent.LimitTimeout(wait, callContext.Monotonic),
                Attempt = attempt.AttemptId,
                Deadline = null,
            };
        }

        if (attempt.Call!.Job.Span is { } span)
        {
            sent = sent with { };
            attempt.Span = span.StartClientSpan(replica.Name, sent);
        }

        if (attempt.TimerFailure != FailureKind.ConnectFailure)
        {
            callContext.Send(replica, sent);
        }

        attempt.Timer.Set(wait);
    }

    private void FollowRedirect(Attempt attempt, ProcessRef? target)
    {
        balancer.EndRequest(attempt.ReplicaIndex);
        attempt.RecordReply();
        if (attempt.Redirect(attempt.LastTarget!, target, balancer.Count) == CallStep.AskNamed)
        {
            SendAttempt(attempt, target!);
            return;
        }

        SimDuration backoff = attempt.Call!.FailsFast ? SimDuration.Zero : callContext.Hosts.Options.Backoff;
        attempt.Timer.Set(attempt.BackOff(callContext.Monotonic, backoff, !callContext.Hosts.AreAllUp));
        if (attempt.Call.FailsFast && attempt.RedirectCount >= balancer.Count)
        {
            attempt.Refuse("no replica accepts the request");
        }
    }
}
