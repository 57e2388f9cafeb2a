using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>The phase of a transaction at its coordinator.</summary>
internal enum SessionPhase
{
    /// <summary>Waiting for the client's next request.</summary>
    Idle,

    /// <summary>Waiting for shards to execute a step.</summary>
    Executing,

    /// <summary>Committing in one phase on the only participant shard.</summary>
    CommittingAlone,

    /// <summary>Waiting for the shards to prepare.</summary>
    Preparing,

    /// <summary>Committing on primary-backup shards, one after another.</summary>
    CommittingInTurn,

    /// <summary>In commit wait. The commit is logged, but its timestamp may not have passed yet.</summary>
    WaitingOut,

    /// <summary>Writing the decision to the coordinator's own log.</summary>
    Logging,

    /// <summary>Writing the decision to the home shard's log.</summary>
    Deciding,

    /// <summary>The decision is final, and is resent until all shards acknowledge it.</summary>
    Finishing,

    /// <summary>The transaction is complete.</summary>
    Ended,
}

/// <summary>The coordinator's state for one participant shard of a transaction.</summary>
/// <param name="shard">The shard number.</param>
/// <param name="waits">Records where the client's request waits.</param>
internal sealed class ParticipantState(int shard, RequestWaits waits)
{
    public int Shard { get; } = shard;

    public RequestWaits Waits => waits;

    /// <summary>The record of <see cref="PendingRequest"/>, which ends when that changes.</summary>
    public OpenWait Wait { get; set; }

    /// <summary>The number of steps that the shard has executed.</summary>
    public int StepCount { get; set; }

    /// <summary>Whether the transaction has written to the shard.</summary>
    public bool HasWrites { get; set; }

    /// <inheritdoc cref="ShardReply.Executed.ReadTimestamp"/>
    public long ReadTimestamp { get; set; }

    /// <summary>
    /// The leader that holds the transaction in memory, or null before its first reply. For a replica read, the chosen
    /// replica.
    /// </summary>
    public ProcessRef? Leader { get; set; }

    /// <summary>The queued steps for this shard, each with its index in the parallel batch.</summary>
    public Queue<(int Turn, TransactionStep Step)> QueuedSteps { get; } = new();

    /// <summary>The in-flight request, or null if the shard has replied.</summary>
    public ShardRequest? PendingRequest
    {
        get;
        set
        {
            Wait.End();
            field = value;
        }
    }

    /// <summary>The replicas that have <see cref="PendingRequest"/>.</summary>
    public SentCopies Copies { get; } = new();

    /// <summary>The replica that <see cref="PendingRequest"/> last went to.</summary>
    public ProcessRef? Target { get; set; }

    /// <summary>The number of redirects since the last resend.</summary>
    public int RedirectCount { get; set; }

    /// <summary>The prepare timestamp, or null if the shard has not prepared.</summary>
    public long? Timestamp { get; set; }

    /// <summary>The shard's result for the latest step.</summary>
    public Value Result { get; set; }

    /// <summary>The snapshot of the transaction's replica reads, or null before the first result.</summary>
    public ReplicaSnapshot? Snapshot { get; set; }

    /// <summary>The replicas that the current replica read has not tried yet, or null if there was none.</summary>
    public Queue<ProcessRef>? UntriedReplicas { get; set; }

    /// <summary>Whether the shard has committed its part of a best-effort commit.</summary>
    public bool IsCommitted { get; set; }
}

/// <summary>A transaction's in-memory state at its coordinator. It is lost in a crash.</summary>
/// <param name="start">The transaction's id and start timestamps.</param>
/// <param name="client">The client id.</param>
/// <remarks>
/// Invariants:
/// <list type="bullet">
/// <item>Unless the commit is best-effort, several participants commit only after all of them have prepared.</item>
/// <item>The client learns of a commit that involves a shard only after the commit is recorded: on the coordinator's
/// disk, in the home shard's log, or as Paxos Commit votes.</item>
/// <item>Once the coordinator has decided to commit, neither its timeouts nor the client can abort the transaction.
/// Only a home shard that stores the decision can still answer with an abort.</item>
/// </list>
/// </remarks>
internal sealed class Session(TransactionStart start, int client)
{
    private PriorityQueue<Session, SimTime>? _deadlines;

    private readonly List<ParticipantState> _participants = [];

    public TransactionStart Start { get; set; } = start;

    /// <summary>The id of this attempt.</summary>
    public TransactionId Id => Start.Id;

    public int Client { get; } = client;

    /// <summary>The recipient of replies, or null for a transaction recovered from the log.</summary>
    public ProcessRef? ReplyTo { get; set; }

    /// <summary>The incarnation of the client process that started the transaction.</summary>
    public int ClientIncarnation { get; init; }

    /// <summary>The incarnation of the client's machine.</summary>
    public int ClientMachine { get; init; }

    /// <summary>Whether the client has given up, although no abort request has arrived.</summary>
    public bool IsAbandoned { get; set; }

    /// <summary>Whether the transaction has been idle for so long that its shards need keep-alives.</summary>
    public bool IsExtended { get; set; }

    public SessionPhase Phase { get; set; }

    /// <summary>The client's latest request.</summary>
    public TransactionRequest Request { get; private set; } = null!;

    /// <summary>The reply to the latest request, or null if there is none yet.</summary>
    public TransactionReply? Reply { get; private set; }

    /// <summary>The abort reason, or null if the transaction has not aborted.</summary>
    public string? AbortReasonText { get; set; }

    /// <summary>The results so far, one per step.</summary>
    public List<Value> Results { get; } = [];

    /// <inheritdoc cref="TransactionReply.LastSource"/>
    public int? LastSource { get; set; }

    /// <summary>The participant shards, in order of first use.</summary>
    public IReadOnlyList<ParticipantState> Participants => _participants;

    /// <summary>The shard map that has routed the current batch.</summary>
    public Sharding.ShardMap Map { get; set; } = null!;

    /// <summary>The steps of the current batch that fences have rejected, or null if there are none.</summary>
    public List<(int Turn, TransactionStep Step)>? HeldSteps { get; set; }

    /// <summary>The results of the current batch of parallel steps, in step order.</summary>
    public Value[] BatchResults { get; set; } = [];

    /// <summary>
    /// During commit wait: the previous phase, and whether this attempt is the one that committed.
    /// </summary>
    public (SessionPhase Phase, bool IsOwn) CommitWaitState { get; set; }

    /// <summary>Whether the transaction has committed, but the reply waits until the shards show it.</summary>
    public bool IsReplyDeferred { get; set; }

    /// <summary>The home shard, which stores the decision.</summary>
    public int HomeShard { get; set; }

    /// <summary>The commit timestamp, once it is chosen.</summary>
    public long Timestamp { get; set; }

    /// <summary>The start of the current phase, on the node's clock.</summary>
    public SimTime PhaseStartedAt { get; set; }

    /// <summary>The last time in the current phase at which all shards were working on their requests.</summary>
    public SimTime InProgressAt { get; set; }

    /// <summary>The number of resends in the current phase.</summary>
    public int ResendCount { get; set; }

    /// <summary>The next deadline, on the node's clock.</summary>
    public SimTime Deadline
    {
        get;
        set
        {
            field = value;
            if (value != SimTime.MaxValue)
            {
                _deadlines?.Enqueue(this, value);
            }
        }
    }

    /// <summary>The position of the transaction in the order in which its coordinator opened them.</summary>
    public long Number { get; private set; }

    /// <summary>The ticket of the disk sync that makes the decision durable.</summary>
    public long SyncTicket { get; set; }

    /// <summary>
    /// Returns whether a shard must take part in the commit, because it has writes or must confirm reads.
    /// </summary>
    public bool MustParticipate(ParticipantState part, IsolationLevel level) =>
        !Start.IsReadOnly
        && (
            part.HasWrites
            || level.ChecksReadsAtCommit
            || (level.Check == ReadCheck.AllReads && _participants.Exists(other => other.HasWrites))
        );

    /// <summary>
    /// Returns whether only the Paxos Commit votes can decide the transaction. The coordinator must not abort
    /// it, because all shards may have voted to commit.
    /// </summary>
    public bool IsDecidedByVotes(DatabaseOptions options) =>
        options.UsesPaxosCommit && Phase == SessionPhase.Preparing;

    /// <summary>Records a new client request and clears the cached reply.</summary>
    public void SetRequest(TransactionRequest request)
    {
        Request = request;
        Reply = null;
    }

    /// <summary>Builds and caches the reply to the client's latest request.</summary>
    public TransactionReply CreateReply(TransactionStatus status, string? reason)
    {
        if (Results.Count < Request.FirstStep + Request.Steps.Count && status == TransactionStatus.Done)
        {
            // Another attempt committed with different steps, so its results do not answer this request.
            status = TransactionStatus.Unknown;
        }

        List<Value>? results =
            status == TransactionStatus.Done
                ? Results.GetRange(Request.FirstStep, Request.Steps.Count)
                : null;
        for (int step = 0; step < results?.Count; step++)
        {
            if (results[step].IsNumber && Request.Steps[step].ReadsNumberOnly)
            {
                results[step] = Value.Of(results[step].AsNumber);
            }
        }

        return Reply = new TransactionReply(
            Request.Operation,
            Request.FirstStep,
            status,
            results ?? (IReadOnlyList<Value>)[],
            null,
            reason
        )
        {
            LastSource = LastSource,
            Run = Request.Run,
        };
    }

    /// <summary>Returns a shard's participant state, creating it on first use.</summary>
    public ParticipantState GetParticipant(int shard)
    {
        ParticipantState? part = Find(shard);
        if (part is null)
        {
            part = new ParticipantState(shard, Start.Waits);
            _participants.Add(part);
        }

        return part;
    }

    /// <summary>Forgets a shard that has executed nothing.</summary>
    public void Remove(ParticipantState part) => _participants.Remove(part);

    /// <summary>Returns a shard's participant state, or null if it has none.</summary>
    public ParticipantState? Find(int shard)
    {
        foreach (ParticipantState part in _participants)
        {
            if (part.Shard == shard)
            {
                return part;
            }
        }

        return null;
    }

    /// <summary>The participant with a one-phase commit in flight, or null for none.</summary>
    public ParticipantState? OnePhaseParticipant =>
        _participants.Find(part => part.PendingRequest is ShardRequest.CommitAlone);

    /// <summary>Whether all shards have replied.</summary>
    public bool HasAllReplies => _participants.TrueForAll(part => part.PendingRequest is null);

    /// <summary>Numbers the transaction, and reports its current and later deadlines to a queue.</summary>
    public void Track(long number, PriorityQueue<Session, SimTime> deadlines)
    {
        (Number, _deadlines) = (number, deadlines);
        deadlines.Enqueue(this, Deadline);
    }
}
