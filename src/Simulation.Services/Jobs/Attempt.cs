using Polly;
using Simulation.Components.Calls;
using Simulation.Components.Spans;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Rpc;

namespace Simulation.Services.Jobs;

/// <summary>One request from a service replica to a replica of a dependency. Instances are pooled.</summary>
/// <param name="timer">The timer for timeouts and back-off.</param>
internal sealed class Attempt(ProcessTimer timer) : RoutedCall(timer), IRpcCall
{
    /// <summary>The request, or null while the attempt is in the pool.</summary>
    public KvRequest? Request { get; set; }

    /// <inheritdoc/>
    public override KvRequest? KeyRequest => Request;

    /// <summary>The call that the attempt belongs to.</summary>
    public Call? Call { get; set; }

    /// <summary>The attempt's span, or null if the request is not traced.</summary>
    public Span? Span { get; set; }

    /// <summary>The task that a policy awaits, or null if there is no policy.</summary>
    public TaskCompletionSource<Outcome<KvReply?>>? Completion { get; set; }

    /// <summary>The index of the target replica.</summary>
    public int ReplicaIndex { get; set; }

    /// <summary>The ID by which the replica knows the attempt. See <see cref="KvRequest.Attempt"/>.</summary>
    public int? AttemptId { get; set; }

    /// <inheritdoc/>
    public RpcLink? Link { get; set; }

    /// <inheritdoc/>
    public long Ticket { get; set; }

    /// <summary>The time at which the request was sent.</summary>
    public SimTime SentAt { get; set; }

    /// <summary>Whether the attempt is waiting for service discovery.</summary>
    public bool IsUnresolved => Request is not null && LastTarget is null;

    /// <summary>The number of retries made by the mesh.</summary>
    public int Retries { get; private set; }

    /// <summary>The indexes of the replicas at which the mesh's earlier tries failed, or null for none.</summary>
    public List<int>? TriedReplicas { get; private set; }

    /// <summary>Whether an earlier try of a write ended without a definite outcome.</summary>
    public bool MayHaveTakenEffect { get; private set; }

    /// <summary>How the current try fails when the timer expires, or null if it waits until the deadline.</summary>
    public FailureKind? TimerFailure { get; set; }

    /// <summary>The attempt's entry in a mesh's queue for a connection, or null if it does not wait for one.</summary>
    public LinkedListNode<Attempt>? PoolEntry { get; set; }

    /// <summary>Returns the attempt's connection to the caller's pool, or null if it took none.</summary>
    public Action? ReleaseConnection { get; set; }

    /// <summary>Whether the attempt failed without being sent.</summary>
    public bool IsDenied { get; private set; }

    /// <summary>
    /// Why the attempt could not be sent, or null if it is only waiting for service discovery.
    /// </summary>
    public string? BlockedReason { get; set; }

    /// <summary>Why the attempt definitely had no effect, or null if it may have taken effect.</summary>
    public string? DefiniteFailureReason =>
        IsWaiting || MayHaveTakenEffect ? null
        : BlockedReason is not null ? BlockedReason
        : IsUnresolved ? "no name server answered"
        : "no primary is known";

    /// <summary>Resets the attempt for a new call.</summary>
    public void Begin(Call call, SimTime deadline)
    {
        Request = call.Request;
        Call = call;
        BlockedReason = null;
        Retries = Redials = 0;
        TriedReplicas = null;
        MayHaveTakenEffect = false;
        TimerFailure = null;
        IsDenied = false;
        Begin(deadline);
    }

    /// <summary>How often a refused connection has been tried again.</summary>
    public int Redials { get; set; }

    /// <summary>Fails the attempt without sending it.</summary>
    public void Refuse(string reason)
    {
        BlockedReason = reason;
        IsDenied = true;
        Timer.Set(SimDuration.Zero);
    }

    /// <summary>
    /// Marks a refused write as indeterminate if messages were recently duplicated. Another copy of the write
    /// may take effect, or the refusal may belong to an earlier attempt.
    /// </summary>
    public void MarkIfDuplicated(KvReply? reply, SimDuration? sinceDuplicate, SimDuration defaultTimeout)
    {
        if (
            sinceDuplicate <= (Call!.Timeout ?? defaultTimeout) * 2
            && reply?.Status == KvStatus.Refused
            && LastTarget is not null
            && !KvFunctions.IsRead(Request!.Function)
        )
        {
            Call.Job.MayHaveTakenEffect = true;
        }
    }

    /// <summary>Records that a write without a reply may have taken effect.</summary>
    public void MarkUnanswered() =>
        Call!.Job.MayHaveTakenEffect |= MayHaveTakenEffect || (IsWaiting && !IsRead);

    /// <summary>Returns and forgets the action that releases the pooled connection, or null if there is none.</summary>
    public Action? TakeConnection()
    {
        Action? release = ReleaseConnection;
        ReleaseConnection = null;
        return release;
    }

    /// <summary>Schedules a retry after a failed try.</summary>
    public void ScheduleRetry(SimDuration pause, SimTime now, string? reason, bool isIndeterminate)
    {
        Retries++;
        (TriedReplicas ??= []).Add(ReplicaIndex);
        MayHaveTakenEffect |= isIndeterminate && !IsRead;
        BlockedReason = reason;
        Timer.Set(Pause(now, pause));
    }

    /// <summary>
    /// Returns the call's result, given the reply to its last try. Null means an unknown outcome, which includes a
    /// refusal after a try that may have taken effect.
    /// </summary>
    public KvReply? ResultOf(KvReply? reply)
    {
        if (
            reply is null or { Status: KvStatus.Unknown }
            || (reply.Status == KvStatus.Refused && MayHaveTakenEffect)
        )
        {
            return null;
        }

        return Request!.Client == Call!.Request.Client ? reply : reply with { Client = Call.Request.Client };
    }

    /// <summary>Closes the attempt's span and its wait with the outcome of a reply.</summary>
    public void CloseSpan(KvReply reply)
    {
        Wait.End(reply.AttemptError);
        Span?.Close(
            reply.Status switch
            {
                KvStatus.Redirect => "redirected",
                KvStatus.Refused => $"refused: {reply.Reason}",
                KvStatus.Unknown => $"unknown: {reply.Reason}",
                _ => "ok",
            }
        );
    }
}

/// <summary>
/// A call to a dependency on behalf of a request. A policy may make several attempts for it.
/// </summary>
/// <param name="job">The incoming request.</param>
/// <param name="dependency">The dependency's index.</param>
/// <param name="request">The outgoing request.</param>
/// <param name="replicaIndex">The target replica's index, or null to let the load balancer choose.</param>
/// <param name="providesResponse">Whether the reply becomes the service's response.</param>
internal sealed class Call(
    Job job,
    int dependency,
    KvRequest request,
    int? replicaIndex,
    bool providesResponse
)
{
    private ProcessRef? _refusedBy;

    public Job Job => job;

    public int Dependency => dependency;

    public KvRequest Request { get; private set; } = request;

    public int? ReplicaIndex => replicaIndex;

    public bool ProvidesResponse => providesResponse;

    /// <summary>The timeout of one attempt, or null to use the service's call timeout.</summary>
    public SimDuration? Timeout { get; init; }

    /// <summary>The source of an operation ID for each attempt, or null if all attempts share the request's.</summary>
    public CallIdAllocator? AttemptIds { get; init; }

    /// <summary>Creates the request of each later attempt, or null unless the caller numbers its writes.</summary>
    public Func<KvRequest>? CreateRetry { get; init; }

    /// <summary>Whether a policy may make more than one attempt.</summary>
    public bool CanRetry { get; init; } = true;

    /// <summary>Whether a policy has made an attempt.</summary>
    public bool WasAttempted { get; private set; }

    /// <summary>Whether a circuit breaker, a bulkhead or a rate limit has refused the last attempt.</summary>
    public bool IsRejected { get; set; }

    /// <summary>The replica that last refused a connection for any attempt of this call, or null.</summary>
    public ProcessRef? RefusedBy
    {
        get => (Original ?? this)._refusedBy;
        set => (Original ?? this)._refusedBy = value;
    }

    /// <summary>Whether a retry avoids <see cref="RefusedBy"/>, or null if the service's policy decides.</summary>
    public bool? Redispatches { get; set; }

    /// <summary>Whether the audit takes a success for the acknowledgement of a write.</summary>
    public bool IsAudited { get; init; } = true;

    /// <summary>Whether an enclosing step holds the connection that the call uses.</summary>
    public bool HasConnection { get; init; }

    /// <summary>Whether an attempt fails instead of waiting for a new primary.</summary>
    public bool FailsFast { get; init; }

    /// <summary>The work that follows each successful attempt, or null.</summary>
    public StoreWork? Work { get; init; }

    /// <summary>The call for whose attempt this one was made, or null.</summary>
    private Call? Original { get; init; }

    /// <summary>Returns the error of a forwarded call if a script, which compares messages, will receive it.</summary>
    public string? ReasonForScript(KvReply? reply) =>
        Request.Endpoint is { IsFromScript: true } ? (reply ?? job.UnknownReply)?.Reason : null;

    /// <summary>Returns how the latest attempt failed, given its refusal or null for an unknown outcome.</summary>
    public FailureKind FailureOf(KvReply? refusal) =>
        (refusal ?? job.UnknownReply)?.Failure ?? FailureKind.Timeout;

    /// <summary>Gives the next attempt the current token of a session. With null, it keeps the caller's.</summary>
    public void Join(DriverSession? session) => Request = session?.Attach(Request) ?? Request;

    /// <summary>Gives the next attempt a new id, so that no reply to an earlier one can end it.</summary>
    /// <param name="tryId">The id.</param>
    /// <param name="isHedge">Whether an earlier attempt is still open.</param>
    public void BeginRetry(int tryId, bool isHedge) =>
        Request = Request with { TryId = tryId, ReplacesEarlierTries = !isHedge };

    /// <summary>Returns the call for another attempt of a policy.</summary>
    public Call ForAttempt(Network network, bool isHedge)
    {
        if (WasAttempted)
        {
            BeginRetry(network.NextTryId(), isHedge);
        }

        KvRequest? next =
            AttemptIds is not null ? Request with { Operation = AttemptIds.Next() }
            : WasAttempted && CreateRetry is not null ? CreateRetry() with { Token = Request.Token }
            : null;
        WasAttempted = true;
        return next is null
            ? this
            : new Call(job, dependency, next, replicaIndex, providesResponse)
            {
                Timeout = Timeout,
                FailsFast = FailsFast,
                Work = Work,
                CreateRetry = CreateRetry,
                IsAudited = IsAudited,
                Redispatches = Redispatches,
                Original = this,
            };
    }
}

/// <summary>A request that a service replica is handling.</summary>
/// <param name="source">The caller.</param>
/// <param name="arrivedAt">The arrival time.</param>
internal sealed class Job(ProcessRef source, KvRequest request, SimTime arrivedAt)
{
    /// <summary>The connection on which the request arrived, or null if there is none.</summary>
    public Connection? Connection { get; init; }

    /// <summary>The caller's deadline, or null if it has none.</summary>
    public SimTime? CallerDeadline { get; init; }

    public ProcessRef Source => source;

    public KvRequest Request => request;

    public SimTime ArrivedAt => arrivedAt;

    /// <summary>Optional state that the handling process attaches.</summary>
    public object? Owner { get; set; }

    /// <summary>The request's span, or null if it is not traced.</summary>
    public Span? Span { get; init; }

    /// <summary>The record of the request's time in the queue.</summary>
    public OpenWait QueueWait { get; set; }

    /// <summary>The ID by which the caller can cancel the request, or null if it cannot.</summary>
    public int? AttemptId { get; init; }

    /// <summary>The timer for the caller's deadline, or null if there is none.</summary>
    public DeadlineWatch? Deadline { get; set; }

    /// <summary>Whether the caller has abandoned the request, so that no new calls start.</summary>
    public bool IsAbandoned { get; set; }

    /// <summary>Whether the request was processed although its caller had abandoned it.</summary>
    public bool IsWasted { get; set; }

    /// <summary>Cancels the request's policy pipelines, or null if there are none to cancel.</summary>
    public CancellationTokenSource? Cancellation { get; set; }

    /// <summary>The timer of the worker held during downstream calls, or null if none is held.</summary>
    public ProcessTimer? WorkerTimer { get; set; }

    /// <summary>The number of calls in flight.</summary>
    public int PendingCallCount { get; set; }

    /// <summary>The index of the next dependency to call in sequential order.</summary>
    public int NextDependency { get; set; }

    /// <summary>The service's response, once it is known.</summary>
    public KvReply? Reply { get; set; }

    /// <summary>The reply to the latest attempt, if it reported an unknown outcome.</summary>
    public KvReply? UnknownReply { get; set; }

    /// <summary>The reason why a call failed, or null if none did.</summary>
    public string? FailureReason { get; set; }

    /// <summary>The dependency in which the job failed, or null if it has not failed in one.</summary>
    public string? FailedIn { get; set; }

    /// <summary>How the failure appears to the caller's proxy.</summary>
    public FailureKind Failure { get; set; }

    /// <summary>Whether an unanswered write may have taken effect.</summary>
    public bool MayHaveTakenEffect { get; set; }

    /// <summary>
    /// Returns the response after all calls have ended. A failure has an unknown outcome if a write may have
    /// taken effect.
    /// </summary>
    public KvReply BuildReply()
    {
        if (FailureReason is null)
        {
            return (Reply!.TryId ?? 0) == request.TryId ? Reply : Reply.Answering(request);
        }

        bool hasChanged = Reply is not null && !KvFunctions.IsRead(request.Function);
        return KvReply.To(
            request,
            MayHaveTakenEffect || hasChanged ? KvStatus.Unknown : KvStatus.Refused,
            FailureReason,
            Failure
        ) with
        {
            FailedIn = FailedIn,
        };
    }
}
