using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The base class of a client that runs each call as one transaction. A coordinator allows one open transaction per
/// client id, so the client keeps a pool of ids, like the connection pool of a database driver.
/// </summary>
/// <remarks>
/// The transaction has the request's operation id, under which the target also stores the write. An aborted
/// transaction is not retried.
/// </remarks>
internal abstract class TransactionalClient : IComponentClient
{
    private readonly ClientContext _context;
    private readonly TransactionCaller _caller;
    private readonly CallIdAllocator _callIds;
    private readonly Dictionary<int, OpenTransaction> _transactionsByOperation = [];
    private readonly Stack<int> _idleClientIds = new();
    private readonly TimerPool<OpenTransaction> _timers;
    private int _lastSequence;

    protected TransactionalClient(IReadOnlyList<ProcessRef> coordinators, ClientContext context)
    {
        ProcessRef self = context.Address;
        _context = context;
        _callIds = CallIdAllocator.Of(context.World);
        _timers = new TimerPool<OpenTransaction>(context.Calls, "transaction", paused =>
        {
            paused.PauseTimer = null;
            OnPauseEnded(paused);
        });

        _caller = new TransactionCaller(
            context.Calls,
            CandidateOrder.SortByProximity(self.Node.Place, self.Index, coordinators),
            OnStepsEnded
        );
    }

    public void Begin(KvRequest request, SimDuration timeout, object? state = null)
    {
        var transaction = new OpenTransaction(request, state)
        {
            Client = _idleClientIds.TryPop(out int idle) ? idle : _callIds.Next(),
            Sequence = ++_lastSequence,
            Deadline = _context.Monotonic + request.LimitTimeout(timeout, _context.Monotonic),
        };
        _transactionsByOperation.Add(request.Operation, transaction);
        if (!TryStart(transaction))
        {
            _timers.Start(transaction, SimDuration.Zero);
        }
    }

    public void Cancel(int operation)
    {
        if (_transactionsByOperation.TryGetValue(operation, out OpenTransaction? transaction))
        {
            transaction.IsCancelled = true;
            if (_caller.Withdraw(operation) is { } coordinator)
            {
                Close(transaction, coordinator);
            }
            else if (transaction.PauseTimer is not null)
            {
                Close(transaction, transaction.Coordinator);
            }
        }
    }

    public virtual bool TryHandle(ProcessRef source, object message) =>
        message is TransactionReply reply && _caller.TryHandle(source, reply);

    /// <summary>Sends the first steps of a transaction. Returns false if the operation is not supported.</summary>
    protected abstract bool TryStart(OpenTransaction transaction);

    /// <summary>Handles the results of the latest steps. Returns the reply, or null if more steps follow.</summary>
    protected abstract KvReply? Continue(OpenTransaction transaction, IReadOnlyList<Value> results);

    /// <summary>Continues after <see cref="Pause"/>, or refuses a transaction that could not start.</summary>
    protected virtual void OnPauseEnded(OpenTransaction transaction)
    {
        KvRequest request = transaction.Request;
        string reason = transaction.Refusal ?? $"'{KvFunctions.NameOf(request.Function)}' is not supported";
        Complete(transaction, KvReply.Refused(request.Operation, reason));
    }

    /// <summary>Calls <see cref="OnPauseEnded"/> after a delay, unless the transaction continues or ends.</summary>
    protected void Pause(OpenTransaction transaction, SimDuration delay) =>
        transaction.PauseTimer = _timers.Start(transaction, delay);

    /// <summary>Returns the time until a transaction's deadline, or zero if that has passed.</summary>
    protected SimDuration TimeLeftOf(OpenTransaction transaction) =>
        _context.Monotonic < transaction.Deadline
            ? transaction.Deadline - _context.Monotonic
            : SimDuration.Zero;

    /// <summary>Returns the reply for a transaction that did not commit or whose outcome is indeterminate.</summary>
    protected virtual KvReply ReplyToFailure(OpenTransaction transaction, bool isAborted, string reason) =>
        isAborted || !transaction.HasWrites || transaction.End != TransactionEnd.Commit
            ? KvReply.Refused(transaction.Request.Operation, reason)
            : KvReply.Unknown(transaction.Request.Operation, reason);

    /// <summary>Sends a request from <see cref="OpenTransaction.CreateRequest"/>.</summary>
    protected void Send(OpenTransaction transaction, TransactionRequest request)
    {
        StopPause(transaction);
        transaction.StepCount += request.Steps.Count;
        transaction.End = request.End;
        transaction.HasWrites |= request.Steps.Any(step => step.LeadsToWrite);
        _caller.Begin(request, TimeLeftOf(transaction), transaction, transaction.Coordinator);
    }

    private void OnStepsEnded(TransactionCallResult result)
    {
        var transaction = (OpenTransaction)result.State!;
        transaction.Coordinator = result.Coordinator;
        transaction.LastSource = result.LastSource;
        KvReply? reply =
            result.Status == TransactionStatus.Done
                ? Continue(transaction, result.Results)
                : ReplyToFailure(
                    transaction,
                    result.Status == TransactionStatus.Aborted,
                    result.Reason ?? CallResult.TimedOut
                );
        if (reply is not null)
        {
            Complete(transaction, reply);
        }
    }

    /// <summary>Ends the call of a transaction that has no request in flight.</summary>
    protected void Complete(OpenTransaction transaction, KvReply reply)
    {
        Close(transaction, transaction.Coordinator);
        if (!transaction.IsCancelled)
        {
            _context.Complete(new CallResult(transaction.Request, reply, transaction.State));
        }
    }

    /// <summary>Releases the client id, and rolls back an unfinished transaction to release its locks.</summary>
    private void Close(OpenTransaction transaction, ProcessRef? coordinator)
    {
        StopPause(transaction);
        transaction.IsClosed = true;
        if (coordinator is not null && transaction.End == TransactionEnd.None)
        {
            _context.Send(coordinator, transaction.CreateRequest([], TransactionEnd.Abort));
        }

        _transactionsByOperation.Remove(transaction.Request.Operation);
        _idleClientIds.Push(transaction.Client);
    }

    private void StopPause(OpenTransaction transaction)
    {
        if (transaction.PauseTimer is { } timer)
        {
            _timers.Stop(timer);
            transaction.PauseTimer = null;
        }
    }

    /// <summary>The transaction of one call.</summary>
    protected sealed class OpenTransaction(KvRequest request, object? state)
    {
        public KvRequest Request => request;

        public object? State => state;

        /// <summary>The client id from the pool.</summary>
        public required int Client { get; init; }

        /// <inheritdoc cref="TransactionRequest.Sequence"/>
        public required int Sequence { get; init; }

        public required SimTime Deadline { get; init; }

        /// <summary>The coordinator, or null before the first reply.</summary>
        public ProcessRef? Coordinator { get; set; }

        /// <summary>The number of steps sent so far.</summary>
        public int StepCount { get; set; }

        /// <summary>Whether a commit or a rollback was requested.</summary>
        public TransactionEnd End { get; set; }

        /// <summary>Whether any request so far contains a write.</summary>
        public bool HasWrites { get; set; }

        /// <summary>The running timer of <see cref="Pause"/>, or null.</summary>
        public ProcessTimer? PauseTimer { get; set; }

        /// <summary>Whether the call has ended.</summary>
        public bool IsClosed { get; set; }

        /// <inheritdoc cref="TransactionReply.LastSource"/>
        public int? LastSource { get; set; }

        /// <summary>The subclass's state between two requests.</summary>
        public object? Progress { get; set; }

        /// <summary>Why the transaction cannot start, or null if its operation is simply not supported.</summary>
        public string? Refusal { get; set; }

        public bool IsCancelled { get; set; }

        /// <summary>The reply to return once the transaction commits, or null if it is not known yet.</summary>
        public KvReply? Reply { get; set; }

        /// <summary>Returns the request for the transaction's next steps.</summary>
        public TransactionRequest CreateRequest(IReadOnlyList<TransactionStep> steps, TransactionEnd end) =>
            new(request.Operation, Client, StepCount, steps, end)
            {
                Sequence = Sequence,
                Waits = request.Waits,
                Consistency = request.Consistency,
                IsReadOnly = KvFunctions.IsRead(request.Function),
            };
    }
}
