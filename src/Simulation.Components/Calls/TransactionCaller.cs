using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The database client that a simulated process uses to run transactions. It tries the nearest coordinator first, and
/// waits for its reply until the call's timeout. The owning process must pass replies and refusals to it.
/// </summary>
/// <param name="context">The owning process.</param>
/// <param name="coordinators">The coordinators, nearest first; at least one.</param>
/// <param name="onEnded">Receives the result of each call that is not withdrawn.</param>
internal sealed class TransactionCaller(
    CallContext context,
    ProcessRef[] coordinators,
    Action<TransactionCallResult> onEnded
) : PooledCaller<TransactionCall>(context, new(context, context.Address.Index, coordinators, Route.ToAny))
{
    private readonly HashSet<int> _writingTransactions = [];

    /// <summary>Records the transactions that write for the audit, or null if they are not audited.</summary>
    public WriteRecorder? Writes { get; init; }

    /// <summary>Starts or continues a transaction.</summary>
    /// <param name="request">The request. Its operation must not already be open.</param>
    /// <param name="timeout">The timeout for all attempts together. Nothing is sent unless it is positive.</param>
    /// <param name="state">A value to return with the call's result.</param>
    /// <param name="coordinator">
    /// The transaction's coordinator or the one to try first. Null means the nearest.
    /// </param>
    public void Begin(
        TransactionRequest request,
        SimDuration timeout,
        object? state,
        ProcessRef? coordinator = null
    )
    {
        RecordSent(request);
        TransactionCall call = Open(request.Operation, timeout, request.Waits);
        call.Request = request.End == TransactionEnd.None ? request with { ContinuesAtOnce = true } : request;
        (call.State, call.NeedsLeader) = (state, false);
        if (timeout <= SimDuration.Zero)
        {
            call.Timer.Set(timeout);
        }
        else
        {
            SendAttempt(call, coordinator ?? PickFirst(call));
        }
    }

    /// <summary>Abandons a call. Returns its coordinator, or null if the call is not open.</summary>
    public ProcessRef? Withdraw(int operation) =>
        Find(operation) is { } call ? End(call, TransactionStatus.Unknown, [], null).Coordinator : null;

    /// <summary>Returns the next coordinator to try.</summary>
    public ProcessRef NextCoordinator(ProcessRef coordinator) =>
        coordinators[(Array.IndexOf(coordinators, coordinator) + 1) % coordinators.Length];

    /// <summary>Handles a reply. Returns false if it is not for an open call.</summary>
    public bool TryHandle(ProcessRef source, TransactionReply reply)
    {
        if (Find(reply.Operation) is not { } call)
        {
            return false;
        }

        if (call.Request.FirstStep == reply.FirstStep && call.IsAwaiting(source))
        {
            Handle(call, source, reply);
        }

        return true;
    }

    /// <summary>Tries another coordinator after a refused connection, unless the transaction has started.</summary>
    protected override bool TryHandleRefusal(ProcessRef target, object message) =>
        message is TransactionRequest request
        && TryHandle(
            target,
            new TransactionReply(
                request.Operation,
                request.FirstStep,
                request.FirstStep == 0 ? TransactionStatus.Redirect : TransactionStatus.Aborted,
                [],
                null,
                AbortReason.SessionLost
            )
            {
                Hint = RedirectHint.Unreachable,
            }
        );

    protected override TransactionCall Create(ProcessTimer timer) => new(timer);

    protected override object MessageFor(TransactionCall call) => call.Request;

    protected override void GiveUp(TransactionCall call)
    {
        call.LastTarget?.CurrentProcess?.OnMessageLost(
            Context.Address,
            call.LastTarget,
            new AbandonedTransaction(call.Request)
        );
        TransactionStatus status = call.MayCommit ? TransactionStatus.Unknown : TransactionStatus.Aborted;
        onEnded(
            End(
                call,
                status,
                [],
                call.LastTarget is null ? "its time was over" : "the database is silent"
            ) with
            {
                IsUnanswered = true,
            }
        );
    }

    private void Handle(TransactionCall call, ProcessRef source, TransactionReply reply)
    {
        if (reply.Status == TransactionStatus.Done)
        {
            Selector.OnServed(call, source);
            onEnded(
                End(call, TransactionStatus.Done, reply.Results, null) with
                {
                    Position = reply.Position,
                    LastSource = reply.LastSource,
                }
            );
        }
        else if (reply.Status == TransactionStatus.Redirect && call.Request.FirstStep == 0)
        {
            FollowRedirect(call, source, reply.Target, reply.Hint, "no primary is known");
        }
        else
        {
            call.RecordReply();
            bool isAborted = reply.Status == TransactionStatus.Aborted && !call.MayCommit;
            onEnded(
                End(call, isAborted ? TransactionStatus.Aborted : TransactionStatus.Unknown, [], reply.Reason)
            );
        }
    }

    private void RecordSent(TransactionRequest request)
    {
        if (
            Writes is not null
            && request.Steps.Any(step => step.LeadsToWrite)
            && _writingTransactions.Add(request.Operation)
        )
        {
            Writes.Sent(request.Operation, request.Parent ?? request.Operation);
        }
    }

    private void RecordCompleted(TransactionRequest request, TransactionStatus status)
    {
        bool isOpen = status == TransactionStatus.Done && request.End == TransactionEnd.None;
        if (Writes is not null && !isOpen && _writingTransactions.Remove(request.Operation))
        {
            Writes.Completed(
                request.Operation,
                status == TransactionStatus.Aborted || request.End != TransactionEnd.Commit ? Outcome.Refused
                    : status == TransactionStatus.Done ? Outcome.Succeeded
                    : Outcome.Lost
            );
        }
    }

    private TransactionCallResult End(
        TransactionCall call,
        TransactionStatus status,
        IReadOnlyList<Value> results,
        string? reason
    )
    {
        bool isAsRequested =
            status == TransactionStatus.Done
            || (call.Request.End == TransactionEnd.Abort && reason == AbortReason.Requested);
        Close(call.Request.Operation, isAsRequested ? null : reason ?? OpenWait.NoReply);
        RecordCompleted(call.Request, status);
        TransactionCallResult end = new(
            status,
            results,
            call.LastTarget ?? coordinators[0],
            reason,
            call.State
        );
        call.State = null;
        return end;
    }
}

/// <summary>A request of a transaction in flight.</summary>
internal sealed class TransactionCall(ProcessTimer timer) : RoutedCall(timer)
{
    public override KvRequest? KeyRequest => null;

    public override RequestConsistency? ReadConsistency => Request.ReplicaConsistency;

    public TransactionRequest Request { get; set; } = null!;

    public object? State { get; set; }

    /// <summary>Whether an unanswered attempt may still commit the transaction.</summary>
    public bool MayCommit => Request.End == TransactionEnd.Commit && IsInDoubt;
}

/// <summary>The result of a transaction call.</summary>
/// <param name="Status">Done, definitely aborted, or unknown.</param>
/// <param name="Results">The result of each step, if the call succeeded.</param>
/// <param name="Coordinator">The coordinator that replied or was tried last.</param>
/// <param name="Reason">The reason for the failure, or null if there is none or it is unknown.</param>
/// <param name="State">The value that was passed when the call started.</param>
internal readonly record struct TransactionCallResult(
    TransactionStatus Status,
    IReadOnlyList<Value> Results,
    ProcessRef Coordinator,
    string? Reason,
    object? State
)
{
    /// <summary>Whether the call has timed out.</summary>
    public bool IsUnanswered { get; init; }

    /// <inheritdoc cref="TransactionReply.Position"/>
    public long? Position { get; init; }

    /// <inheritdoc cref="TransactionReply.LastSource"/>
    public int? LastSource { get; init; }
}

/// <summary>A report that a client has timed out and closed the connection of a request.</summary>
internal sealed record AbandonedTransaction(TransactionRequest Request);
