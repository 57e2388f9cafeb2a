using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Workloads;

/// <summary>
/// A key-value workload's client of a transactional database. Each operation is one transaction, like a statement in
/// autocommit mode. An update that depends on the current value first locks the row. Aborts are not retried.
/// </summary>
/// <remarks>A subclass may also target a store without transactions, to which it sends plain requests.</remarks>
internal class StatementClient(Workload workload, int number) : KvClient(workload, number)
{
    /// <inheritdoc/>
    protected override OpenRequest Create(ProcessTimer timer) =>
        Workload.SendsStatements ? new OpenStatement(timer) : base.Create(timer);

    /// <summary>Returns the key-value request of an operation, even if a transaction runs it.</summary>
    protected static KvRequest RequestOf(OpenRequest open) =>
        (open as OpenStatement)?.Statement ?? open.KeyRequest!;

    /// <summary>Replaces the request of an operation that has not been sent.</summary>
    protected void SetRequest(OpenRequest open, KvRequest request)
    {
        open.Request = request;
        (open as OpenStatement)?.BeginStatement(request, Workload);
    }

    /// <inheritdoc/>
    protected override void Invoke(OpenRequest open, in PlannedOperation planned)
    {
        base.Invoke(open, planned);
        SetRequest(open, open.KeyRequest!);
    }

    /// <inheritdoc/>
    protected override void OnReply(ProcessRef source, object message)
    {
        if (message is not TransactionReply reply)
        {
            base.OnReply(source, message);
            return;
        }

        if (FindStatement(reply.Operation, reply.FirstStep, reply.TryId) is not { } open)
        {
            return;
        }

        switch (reply.Status)
        {
            case TransactionStatus.Done:
                Advance(open, source, reply.Results);
                break;
            case TransactionStatus.Aborted:
                open.HasNoEffect = open.IsFinalAbort(source, reply);
                Refuse(open, $"{Functions.Aborted}: {reply.Reason}");
                break;
            case TransactionStatus.Redirect
                when open.UnansweredCount <= 1 || open is { IsRerun: true, Transaction.FirstStep: 0 }:
                FollowRedirect(open, source, reply.Target, reply.Hint);
                break;
            default:
                EndIndeterminate(open, "the outcome of the commit is unknown");
                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (
            message is TransactionRequest request
            && FindStatement(request.Operation, request.FirstStep, request.TryId) is { } open
        )
        {
            TargetOf(open).OnConnectionRefused(open, target);
        }
        else
        {
            base.OnRefused(target, message);
        }
    }

    /// <inheritdoc/>
    protected override void RunAgain(OpenRequest open) => SetRequest(open, RequestOf(open));

    /// <inheritdoc/>
    protected override bool CanChangeReplica(OpenRequest open) =>
        open is not OpenStatement statement
        || statement is { Transaction.FirstStep: 0 } and ({ UnansweredCount: 0 } or { IsRerun: true });

    /// <inheritdoc/>
    protected override void Abandon(OpenRequest open)
    {
        if (open is OpenStatement { LastTarget: { } coordinator, Transaction: var last })
        {
            Send(
                coordinator,
                last with
                {
                    FirstStep = last.FirstStep + 1,
                    Steps = [],
                    End = TransactionEnd.Abort,
                }
            );
        }
    }

    /// <summary>Returns the operation that waits for the given steps, or null if a reply to them is stale.</summary>
    private OpenStatement? FindStatement(int operation, int firstStep, int? tryId) =>
        FindAwaiting(operation, tryId) is OpenStatement open && open.Transaction.FirstStep == firstStep
            ? open
            : null;

    private void Advance(OpenStatement open, ProcessRef source, IReadOnlyList<Value> results)
    {
        if (open.Progress.Advance(results, source, source: null) is not { } reply)
        {
            open.RecordReply();
            open.Request = open.Transaction with
            {
                FirstStep = open.Transaction.Steps.Count,
                Steps = open.Progress.Steps,
                End = open.Progress.End,
            };
            SendAttempt(open, source);
            return;
        }

        open.HasNoEffect = reply.Status != KvStatus.Done;
        HandleReply(open, source, open.Statement, reply);
    }

    /// <summary>An operation and the state of its transaction.</summary>
    private sealed class OpenStatement(ProcessTimer timer) : OpenRequest(timer)
    {
        /// <summary>The operation.</summary>
        public KvRequest Statement { get; private set; } = null!;

        /// <summary>The transaction's latest request.</summary>
        public TransactionRequest Transaction => (TransactionRequest)Request!;

        public KeyTransaction Progress { get; private set; } = null!;

        /// <summary>Whether the transaction was aborted, or committed without a change.</summary>
        public bool HasNoEffect { get; set; }

        /// <inheritdoc/>
        public override bool MayTakeEffect =>
            IsRerun || (Transaction.End == TransactionEnd.Commit && !HasNoEffect && IsInDoubt);

        /// <summary>Creates the first request of an operation's transaction.</summary>
        public void BeginStatement(KvRequest statement, Workload workload)
        {
            Statement = statement;
            HasNoEffect = false;
            Progress = new KeyTransaction(statement, workload.KeyRules, workload.WritesIndexRows);
            Request = new TransactionRequest(Operation, Connection, 0, Progress.Steps, Progress.End)
            {
                Waits = statement.Waits,
                ContinuesAtOnce = true,
                Consistency = statement.Consistency,
                IsReadOnly = KvFunctions.IsRead(statement.Function),
            };
        }
    }
}
