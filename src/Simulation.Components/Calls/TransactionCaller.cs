using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The database client that a simulated process uses to run transactions. It tries the nearest coordinator first
/// and waits for a slow one. It tries another if the request or the coordinator is lost before any step has been
/// answered. The owning process must pass replies and timers to it.
/// </summary>
/// <param name="context">The owning process.</param>
/// <param name="coordinators">The coordinators, nearest first; at least one.</param>
/// <param name="attemptTimeout">The interval between checks whether an attempt is lost.</param>
internal sealed class TransactionCaller(
    CallContext context,
    ProcessRef[] coordinators,
    SimDuration attemptTimeout,
    Action<TransactionCallResult> onEnded
)
{
    private readonly Dictionary<int, TransactionCall> _callsByOperation = [];
    private readonly Stack<TransactionCall> _callPool = new();
    private readonly ReplicaChoice _coordinatorChoice = new(
        coordinators,
        context.Hosts,
        context.Address.Index
    );
    private readonly HomeRegion? _home = HomeRegion.Of(context.Address, coordinators);
    private readonly HashSet<int> _writingTransactions = [];

    /// <summary>Records the transactions that write for the audit, or null if they are not audited.</summary>
    public WriteRecorder? Writes { get; init; }

    public int CoordinatorCount => coordinators.Length;

    /// <summary>Whether a call with this operation is open.</summary>
    public bool IsOpen(int operation) => _callsByOperation.ContainsKey(operation);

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
        if (!_callPool.TryPop(out TransactionCall? call))
        {
            if (_callsByOperation.Count == 0)
            {
                LostMessages.Subscribe(context.Address, OnLost);
            }

            call = CreateCall();
        }

        RecordSent(request);
        call.Request = request.End == TransactionEnd.None ? request with { ContinuesAtOnce = true } : request;
        call.State = state;
        call.Begin(context.Monotonic + timeout);
        call.WatchDuplicates(context.Address);
        call.Wait = request.Waits.BeginCall(context.Address, coordinators[0]);
        call.Copies.Clear();
        call.NeedsLeader = false;
        _callsByOperation.Add(request.Operation, call);
        if (timeout <= SimDuration.Zero)
        {
            call.Timer.Set(timeout);
            return;
        }

        SendAttempt(call, coordinator ?? ChoiceFor(call).PickFirst(call.IsRead));
    }

    /// <summary>Abandons a call. Returns its coordinator, or null if the call is not open.</summary>
    public ProcessRef? Withdraw(int operation) =>
        _callsByOperation.TryGetValue(operation, out TransactionCall? call)
            ? End(call, TransactionStatus.Unknown, call.LastTarget ?? coordinators[0], [], null).Coordinator
            : null;

    /// <summary>Returns the next coordinator to try.</summary>
    public ProcessRef NextCoordinator(ProcessRef coordinator) => _coordinatorChoice.PickAfter(coordinator);

    /// <summary>Handles a reply. Returns true if it completed a call.</summary>
    public bool TryHandle(ProcessRef source, TransactionReply reply, out TransactionCallResult end)
    {
        end = default;
        if (
            !_callsByOperation.TryGetValue(reply.Operation, out TransactionCall? call)
            || call.Request!.FirstStep != reply.FirstStep
        )
        {
            return false;
        }

        call.Copies.Remove(source);
        bool isFromLastTarget = ReferenceEquals(source, call.LastTarget);
        if (reply.Status == TransactionStatus.Done)
        {
            context.Hosts.OnServed(source, call.IsRead);
            _home?.OnServed(source, call.Request.ReplicaConsistency);
            ChoiceFor(call).OnServed(call.IsRead, source, call.NeedsLeader);
            end = End(call, TransactionStatus.Done, source, reply.Results, null) with
            {
                Position = reply.Position,
                LastSource = reply.LastSource,
            };
            return true;
        }

        if (!isFromLastTarget)
        {
            return false;
        }

        call.RecordReply();
        if (reply.Status == TransactionStatus.Redirect && call.Request.FirstStep == 0)
        {
            call.NeedsLeader |= reply.Hint is null && call.IsAwaiting(source);
            if (reply.Hint == RedirectHint.Unreachable)
            {
                context.Hosts.OnFailure(source);
            }

            FollowRedirect(call, source, reply.Target);
            return false;
        }

        // An abort is not definite while an earlier coordinator that has not replied may still commit.
        bool isAborted = reply.Status == TransactionStatus.Aborted && !call.MayCommit;
        end = End(
            call,
            isAborted ? TransactionStatus.Aborted : TransactionStatus.Unknown,
            source,
            [],
            reply.Reason
        );
        return true;
    }

    private TransactionCall CreateCall()
    {
        TransactionCall call = null!;
        return call = new(context.CreateTimer("transaction", () =>
            {
                if (Expire(call, out TransactionCallResult end))
                {
                    onEnded(end);
                }
            }));
    }

    private bool Expire(TransactionCall call, out TransactionCallResult end)
    {
        end = default;
        if (call.LastTarget is null)
        {
            end = End(
                call,
                TransactionStatus.Aborted,
                _coordinatorChoice.PickFirst(isRead: false),
                [],
                "its time was over"
            );
            return true;
        }

        if (
            call.IsWaiting
            && call.Copies.IsInProgressAt(context.Address, call.LastTarget, call.IsRead ? [] : coordinators)
            && call.KeepWaiting(context.Monotonic, attemptTimeout) is { } wait
        )
        {
            call.Timer.Set(wait);
            return false;
        }

        if (call.IsWaiting)
        {
            ChoiceFor(call).OnTimeout(call.LastTarget, call.IsRead);
        }

        if (call.Expire(context.Monotonic) != CallStep.GiveUp)
        {
            SendAttempt(
                call,
                call.Request!.FirstStep == 0
                    ? _coordinatorChoice.PickAfter(call.LastTarget!)
                    : call.LastTarget!
            );
            return false;
        }

        call.LastTarget.CurrentProcess?.OnMessageLost(
            context.Address,
            call.LastTarget,
            new AbandonedTransaction(call.Request!)
        );
        TransactionStatus status = call.MayCommit ? TransactionStatus.Unknown : TransactionStatus.Aborted;
        end = End(call, status, call.LastTarget!, [], "the database is silent");
        return true;
    }

    private ReplicaChoice ChoiceFor(TransactionCall call) =>
        _coordinatorChoice.ForReads(call.Request!.ReplicaConsistency);

    private void RecordSent(TransactionRequest request)
    {
        if (
            Writes is not null
            && request.Steps.Any(step => step.IsWrite)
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

    /// <summary>Calls the primary that a standby named, or backs off if it named none.</summary>
    private void FollowRedirect(TransactionCall call, ProcessRef source, ProcessRef? primary)
    {
        ChoiceFor(call).ForgetLeader(call.IsRead, source);
        switch (call.Redirect(source, primary, coordinators.Length))
        {
            case CallStep.AskNamed when context.Monotonic < call.Deadline:
                SendAttempt(call, primary!);
                break;
            case CallStep.AskNamed or CallStep.Pause:
                call.Timer.Set(
                    call.BackOff(context.Monotonic, context.Hosts.Options.Backoff, isOutage: true)
                );
                break;
        }
    }

    private void SendAttempt(TransactionCall call, ProcessRef coordinator)
    {
        bool isSent = call.Copies.TryAdd(coordinator);
        SimDuration wait = call.StartAttempt(coordinator, context.Monotonic, attemptTimeout, isSent);
        if (isSent)
        {
            context.Send(coordinator, call.Request!);
        }

        call.Timer.Set(wait);
    }

    private void OnLost(ProcessRef source, ProcessRef target, object message)
    {
        if (message is TransactionRequest request)
        {
            _callsByOperation.GetValueOrDefault(request.Operation)?.Copies.Remove(target);
        }
        else if (message is TransactionReply reply)
        {
            _callsByOperation.GetValueOrDefault(reply.Operation)?.Copies.Remove(source);
        }
    }

    private TransactionCallResult End(
        TransactionCall call,
        TransactionStatus status,
        ProcessRef coordinator,
        IReadOnlyList<Value> results,
        string? reason
    )
    {
        call.Timer.Cancel();
        bool isAsRequested =
            status == TransactionStatus.Done
            || (call.Request!.End == TransactionEnd.Abort && reason == AbortReason.Requested);
        call.Wait.End(isAsRequested ? null : reason ?? OpenWait.NoReply);
        RecordCompleted(call.Request!, status);
        var end = new TransactionCallResult(status, results, coordinator, reason, call.State);
        _callsByOperation.Remove(call.Request!.Operation);
        call.Request = null;
        call.State = null;
        _callPool.Push(call);
        return end;
    }

    private sealed class TransactionCall(ProcessTimer timer) : OpenCall<ProcessRef>
    {
        public ProcessTimer Timer => timer;

        public SentCopies Copies { get; } = new();

        public TransactionRequest? Request { get; set; }

        public object? State { get; set; }

        /// <summary>Whether a standby or follower may serve the transaction.</summary>
        public bool IsRead => Request!.ReplicaConsistency is not null;

        /// <inheritdoc cref="RoutedCall.NeedsLeader"/>
        public bool NeedsLeader { get; set; }

        /// <summary>Whether an unanswered attempt may still commit the transaction.</summary>
        public bool MayCommit => Request!.End == TransactionEnd.Commit && IsInDoubt;
    }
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
    /// <inheritdoc cref="TransactionReply.Position"/>
    public long? Position { get; init; }

    /// <inheritdoc cref="TransactionReply.LastSource"/>
    public int? LastSource { get; init; }
}

/// <summary>A report that a client has timed out and closed the connection of a request.</summary>
internal sealed record AbandonedTransaction(TransactionRequest Request);
