using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Transactions;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>
/// A client's logical process and the state of its open operation. After an indeterminate operation, the instance
/// is reused for a new logical process.
/// </summary>
/// <param name="timer">Fires when the operation's next step is due.</param>
internal class OpenOperation(ProcessTimer timer) : RoutedCall(timer)
{
    /// <summary>The request of the latest attempt that the client has closed, or null.</summary>
    private object? _closedRequest;

    private (int Connection, int Run)? _rerun;

    /// <summary>The component that the operation calls.</summary>
    public IClientTarget Target { get; set; } = null!;

    /// <summary>The latest reply, if it reports the failure of a component behind the target.</summary>
    public KvReply? ForwardedFailure { get; set; }

    /// <summary>The number of the logical process in the history.</summary>
    public int Process { get; private set; }

    /// <summary>The number of the session, which is that of its first process.</summary>
    public int Session { get; private set; }

    /// <summary>The sessions that replace <see cref="Session"/> in the history, or null if none do.</summary>
    public ReplicaSessions? Sessions { get; private set; }

    /// <summary>The sequence number of the logical process's latest operation.</summary>
    public long Sequence { get; set; }

    /// <summary>The operation's index in the history.</summary>
    public int Operation { get; set; }

    /// <summary>The request to send to a replica.</summary>
    public object? Request { get; set; }

    /// <summary>Starts a session without a token.</summary>
    public void BeginSession(int process, ReplicaSessions? sessions) =>
        (Session, Process, Sessions, Sequence, Token) = (process, process, sessions, 0, null);

    /// <summary>
    /// Replaces a process whose last operation may still take effect. Stores deduplicate by process and sequence, so
    /// the next operation must not supersede that one.
    /// </summary>
    public void ContinueAs(int process)
    {
        (Process, Sequence) = (process, 0);
        Sessions?.ContinueAs(process);
    }

    /// <summary>Returns the request of an attempt.</summary>
    /// <param name="timeLeft">The attempt's timeout, or null if the target does not use deadlines.</param>
    /// <param name="tryId">The attempt's id.</param>
    public object RequestFor(SimDuration? timeLeft, int tryId) =>
        Request switch
        {
            KvRequest request when timeLeft is not null || tryId != 0 => request with
            {
                TimeLeft = timeLeft,
                TryId = tryId,
                ReplacesEarlierTries = HasClosedTries,
            },
            TransactionRequest request when tryId != 0 => request with
            {
                TryId = tryId,
                ReplacesEarlierTries = ReferenceEquals(request, _closedRequest),
                Run = _rerun?.Run ?? 0,
            },
            _ => Request!,
        };

    /// <summary>The client number under which a coordinator knows the operation's transaction.</summary>
    public int Connection => _rerun?.Connection ?? Process;

    /// <summary>Whether an earlier run of the operation's transaction may have committed.</summary>
    public bool IsRerun => _rerun is not null;

    /// <summary>Moves the operation to a connection on which its transaction is unknown.</summary>
    public void BeginConnection(int connection) => _rerun = (connection, RetryCount);

    /// <summary>
    /// The <see cref="ITryRequest.TryId"/> of the current attempt, or of the next one during a backoff.
    /// </summary>
    public int TryId { get; private set; }

    /// <summary>Whether the client has closed the attempts before the current one.</summary>
    public bool HasClosedTries => _closedRequest is not null;

    /// <summary>Starts the first attempt of a new operation.</summary>
    public void ResetTries() => (RetryCount, TryId, _closedRequest, _rerun) = (0, 0, null, null);

    /// <summary>Ends the current attempt. A redirect and the next steps of a transaction do not.</summary>
    /// <param name="nextTryId">The id of the next attempt.</param>
    /// <param name="closes">Whether the client ignores replies to the earlier attempts.</param>
    public void EndTry(int nextTryId, bool closes) =>
        (TryId, _closedRequest) = (nextTryId, closes ? Request : null);

    /// <inheritdoc/>
    public override KvRequest? KeyRequest => Request as KvRequest;

    /// <inheritdoc/>
    public override RequestConsistency? ReadConsistency =>
        Request is TransactionRequest transaction ? transaction.ReplicaConsistency : base.ReadConsistency;

    /// <summary>The session token for the next request.</summary>
    public SessionToken? Token { get; set; }

    /// <inheritdoc cref="PlannedOperation.Roam"/>
    public int? Roam { get; set; }

    public SimTime InvokedAt { get; set; }

    /// <summary>The number of retries after timeouts or refusals.</summary>
    public int RetryCount { get; set; }

    /// <summary>The incarnation of the replica to which the oldest unanswered attempt was sent.</summary>
    public int TargetIncarnation { get; set; }

    /// <summary>
    /// Returns whether an abort covers every copy of the request. A coordinator that restarts forgets its transactions,
    /// so one copy may commit although another aborts.
    /// </summary>
    public bool IsFinalAbort(ProcessRef source, TransactionReply abort) =>
        !abort.IsOfOneAttempt && !MayBeDuplicated && source.Incarnation == TargetIncarnation;

    /// <summary>Whether an attempt may have taken effect, or still may. A duplicate of a read does not count.</summary>
    public virtual bool MayTakeEffect =>
        KeyRequest is { } request && KvFunctions.IsRead(request.Function) ? UnansweredCount > 0 : IsInDoubt;
}
