using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Workloads;

/// <summary>
/// A workload's database client. A transaction stays with the coordinator that ran its first step, and cannot take
/// effect until the client requests a commit.
/// </summary>
internal sealed class TransactionClient(Workload workload, int number)
    : LoadClient<OpenTransaction>(workload, number)
{
    /// <summary>The error of a transaction that its client chose to roll back.</summary>
    internal const string RollbackError = Functions.Aborted + ": at the client's wish";

    /// <inheritdoc/>
    protected override void OnReply(ProcessRef source, object message)
    {
        if (message is not TransactionReply reply)
        {
            throw new InvariantViolation($"a client of a database understands {message}");
        }

        // A reply to other steps is stale.
        if (
            FindAwaiting(reply.Operation, reply.TryId) is { } open
            && ((TransactionRequest)open.Request!).FirstStep == reply.FirstStep
        )
        {
            HandleReply(open, source, reply);
        }
    }

    /// <inheritdoc/>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (
            message is TransactionRequest request
            && FindAwaiting(request.Operation, request.TryId) is { } open
            && ((TransactionRequest)open.Request!).FirstStep == request.FirstStep
        )
        {
            TargetOf(open).OnConnectionRefused(open, target);
        }
    }

    /// <inheritdoc/>
    protected override OpenTransaction Create(ProcessTimer timer) =>
        new(timer, Workload.Written, Workload.Recorder.Lists) { Consistency = Plan.Consistency };

    /// <inheritdoc/>
    protected override void Invoke(OpenTransaction open, in PlannedOperation planned)
    {
        open.BeginProgram(planned.Question.Program!);
        Value argument = open.ToHistorySteps();
        RecordInvocation(open, Functions.Transaction, key: null, argument);
        open.Sequence++;
        open.Request = open.NextRequest(Plan.Shape);
        Trace(open.Operation, Outcome.Lost, "invoked", argument);
    }

    /// <inheritdoc/>
    protected override void RunAgain(OpenTransaction open)
    {
        open.BeginProgram(open.Program);
        open.Request = open.NextRequest(Plan.Shape);
    }

    /// <inheritdoc/>
    protected override Value AttemptedValue(OpenTransaction open) => open.ToHistorySteps();

    /// <inheritdoc/>
    protected override bool CanChangeReplica(OpenTransaction open) =>
        open is { HasProgressed: false } and ({ UnansweredCount: 0 } or { IsRerun: true });

    /// <inheritdoc/>
    protected override void Abandon(OpenTransaction open)
    {
        if (open.LastTarget is { } coordinator)
        {
            Send(coordinator, open.CreateAbortRequest());
        }
    }

    private void HandleReply(OpenTransaction open, ProcessRef source, TransactionReply reply)
    {
        switch (reply.Status)
        {
            case TransactionStatus.Done:
                Advance(open, source, reply.Results);
                break;
            case TransactionStatus.Aborted:
                open.IsAborted = open.IsFinalAbort(source, reply);
                Refuse(open, $"{Functions.Aborted}: {reply.Reason}");
                break;
            case TransactionStatus.Redirect
                when open is { HasProgressed: false } and ({ UnansweredCount: <= 1 } or { IsRerun: true }):
                FollowRedirect(open, source, reply.Target, reply.Hint);
                break;
            case TransactionStatus.Redirect:
                // The coordinator has lost the transaction, so it is aborted unless a commit was already requested.
                open.IsAborted = !open.IsCommitRequested;
                EndForgotten(open);
                break;
            case TransactionStatus.Unknown:
                EndIndeterminate(open, "the database does not know");
                break;
            default:
                throw new InvariantViolation($"a reply has a known status: {reply.Status}");
        }
    }

    private void EndForgotten(OpenTransaction open)
    {
        if (open.IsAborted)
        {
            Refuse(open, "the transaction was forgotten");
        }
        else
        {
            EndIndeterminate(open, "the transaction was forgotten");
        }
    }

    private void Advance(OpenTransaction open, ProcessRef source, IReadOnlyList<Value> results)
    {
        open.RecordReply();
        open.AddResults(results);
        if (open.IsCommitRequested)
        {
            Succeed(open, source, open.ToHistorySteps());
            return;
        }

        if (open.Request is TransactionRequest { End: TransactionEnd.Abort })
        {
            open.IsAborted = true;
            Refuse(open, RollbackError);
            return;
        }

        open.Request = open.NextRequest(Plan.Shape);
        SendAttempt(open, open.LastTarget!);
    }
}
