using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>A message about a transaction, usually addressed to a shard's leader.</summary>
internal closed record ShardRequest(TransactionId Id) : ICallMessage
{
    /// <summary>Executes one step.</summary>
    /// <param name="Start">The transaction's id and start timestamps.</param>
    /// <param name="Index">The step's zero-based index in the transaction.</param>
    /// <param name="PriorStepCount">The number of steps that this shard has already executed. A leader with a
    /// different count is new and lacks the transaction's locks.</param>
    public sealed record Execute(TransactionStart Start, int Index, int PriorStepCount, TransactionStep Step)
        : ShardRequest(Start.Id),
            ISized
    {
        /// <summary>Whether the receiver serves the step from its applied state, even if it does not lead.</summary>
        public bool IsReplicaRead => Start.ReplicaRead is not null;

        /// <summary>Whether the shard only moves the transaction's snapshot, because another shard has.</summary>
        public bool IsRefresh { get; init; }

        /// <summary>The shard's part of an application's scan, or null for any other step.</summary>
        internal KeyScan? Scan { get; init; }

        /// <summary>The shard map that routed the step, or null for the initial one.</summary>
        internal MapStamp? Route { get; init; }

        /// <summary>Whether the transaction had received no result when it sent this shard its first step.</summary>
        internal bool IsOpening { get; init; }

        /// <summary>The snapshot of a replica read, or null if the receiver chooses it.</summary>
        public ReplicaSnapshot? Snapshot { get; init; }

        /// <inheritdoc/>
        public long PayloadBytes => Payload.Mark + Step.SizeBytes;
    }

    /// <summary>Commits a single-shard transaction in one phase.</summary>
    /// <param name="StepCount">The number of steps that this shard has executed.</param>
    /// <param name="Results">The results of the steps, stored for client retries.</param>
    public sealed record CommitAlone(TransactionId Id, int StepCount, IReadOnlyList<Value> Results)
        : ShardRequest(Id),
            ISized
    {
        /// <summary>The lowest allowed commit timestamp.</summary>
        public long MinTimestamp { get; init; }

        /// <inheritdoc/>
        public long PayloadBytes => Payload.Sum(Results, Payload.OfName);
    }

    /// <summary>The first phase of two-phase commit.</summary>
    /// <param name="StepCount">The number of steps that this shard has executed.</param>
    /// <param name="HomeShard">The home shard, which stores the decision.</param>
    /// <param name="Voters">The voting shards with Paxos Commit, and empty otherwise.</param>
    /// <param name="Results">The results of the steps with Paxos Commit, and empty otherwise.</param>
    public sealed record Prepare(
        TransactionId Id,
        int StepCount,
        int HomeShard,
        IReadOnlyList<int> Voters,
        IReadOnlyList<Value> Results
    ) : ShardRequest(Id), ISized, ICarriesOperations
    {
        /// <inheritdoc/>
        public long PayloadBytes => (Payload.Number * Voters.Count) + Payload.Sum(Results, Payload.OfName);

        void ICarriesOperations.Count(OperationCounter counter) => counter.SetPrepare();
    }

    /// <summary>Requests a shard's vote. A shard that has not voted yet irrevocably votes to abort.</summary>
    public sealed record Vote(TransactionId Id) : ShardRequest(Id);

    /// <summary>Sends a decision to the home shard. The first logged decision is final.</summary>
    /// <param name="IsCommit">True to commit, false to abort.</param>
    /// <param name="Timestamp">The commit timestamp.</param>
    /// <param name="Results">The results of the steps, stored for client retries.</param>
    public sealed record Decide(TransactionId Id, bool IsCommit, long Timestamp, IReadOnlyList<Value> Results)
        : ShardRequest(Id),
            ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Payload.Sum(Results, Payload.OfName);
    }

    /// <summary>The second phase of two-phase commit.</summary>
    /// <param name="IsCommit">True to commit, false to abort.</param>
    /// <param name="Timestamp">The commit timestamp.</param>
    public sealed record Finish(TransactionId Id, bool IsCommit, long Timestamp) : ShardRequest(Id);

    /// <summary>Aborts an unprepared transaction. There is no reply.</summary>
    public sealed record Release(TransactionId Id) : ShardRequest(Id)
    {
        /// <summary>Whether the transaction is known to abort. If not, its reads may have committed.</summary>
        public bool IsRollback { get; init; }
    }

    /// <summary>
    /// A prepared shard's request for the decision. The reply, if any, is a <see cref="Finish"/>.
    /// </summary>
    public sealed record Inquire(TransactionId Id) : ShardRequest(Id);

    /// <summary>
    /// A shard's check whether an idle transaction is still open. The reply is a <see cref="Release"/> if it
    /// is not, and a <see cref="KeepAlive"/> if it is waiting for a step.
    /// </summary>
    public sealed record Probe(TransactionId Id) : ShardRequest(Id);

    /// <summary>Renews the lease of a transaction whose step is queued, or runs on another shard.</summary>
    public sealed record KeepAlive(TransactionId Id) : ShardRequest(Id);
}

/// <summary>A shard's reply to a coordinator.</summary>
/// <param name="Shard">The replying shard.</param>
/// <param name="Clock">The highest timestamp that the shard has assigned or seen.</param>
internal closed record ShardReply(TransactionId Id, int Shard, long Clock) : ICallMessage
{
    /// <summary>Returns the result of a step.</summary>
    public sealed record Executed(TransactionId Id, int Shard, long Clock, int Index, Value Result)
        : ShardReply(Id, Shard, Clock),
            ISized
    {
        /// <inheritdoc cref="TransactionReply.LastSource"/>
        public int? Source { get; init; }

        /// <summary>The transaction's snapshot if the shard can move it, and otherwise 0.</summary>
        public long ReadTimestamp { get; init; }

        /// <summary>The stamp of the step, which distinguishes the results of a repeated range read.</summary>
        internal MapStamp? Route { get; init; }

        /// <summary>The snapshot that a replica read used, or null if the leader executed the step.</summary>
        public ReplicaSnapshot? Snapshot { get; init; }

        /// <inheritdoc/>
        public long PayloadBytes => Payload.Of(Result);
    }

    /// <summary>Reports that this replica cannot serve a replica read.</summary>
    /// <param name="IsWrongRole">Whether the cause is the replica's role, as opposed to its data.</param>
    public sealed record Declined(TransactionId Id, int Shard, int Index, bool IsWrongRole)
        : ShardReply(Id, Shard, 0);

    /// <summary>Reports that a fence has rejected a step, which must be routed again with a newer map.</summary>
    public sealed record Moved(TransactionId Id, int Shard, int Index, MapStamp? Route)
        : ShardReply(Id, Shard, 0);

    /// <summary>Reports that the shard has aborted the transaction.</summary>
    /// <param name="Shard">The replying shard.</param>
    /// <param name="Clock">The shard's latest timestamp.</param>
    /// <param name="Reason">The abort reason, in kebab-case.</param>
    /// <param name="AnswersCommit">Whether this replies to a commit or prepare request. Only then is that
    /// request certain to have no effect.</param>
    public sealed record Aborted(
        TransactionId Id,
        int Shard,
        long Clock,
        string Reason,
        bool AnswersCommit = false
    ) : ShardReply(Id, Shard, Clock);

    /// <summary>Reports that the shard has prepared and will follow the decision.</summary>
    /// <param name="Shard">The replying shard.</param>
    /// <param name="Clock">The shard's latest timestamp.</param>
    /// <param name="Timestamp">The lowest possible commit timestamp.</param>
    public sealed record Prepared(TransactionId Id, int Shard, long Clock, long Timestamp)
        : ShardReply(Id, Shard, Clock);

    /// <summary>Returns the shard's final vote.</summary>
    /// <param name="Shard">The replying shard.</param>
    /// <param name="Clock">The shard's latest timestamp.</param>
    public sealed record Voted(TransactionId Id, int Shard, long Clock, CastVote Cast)
        : ShardReply(Id, Shard, Clock)
    {
        /// <summary>The reason for a vote to abort, or null for a vote to commit.</summary>
        public string? Refusal { get; init; }
    }

    /// <summary>Returns the final decision, which may differ from the requested one.</summary>
    /// <param name="Id">The transaction in the request.</param>
    /// <param name="Shard">The replying shard.</param>
    /// <param name="Clock">The shard's latest timestamp.</param>
    /// <param name="IsCommit">Whether any attempt of the operation committed.</param>
    /// <param name="Attempt">The attempt that committed, or the requested one if none did.</param>
    /// <param name="Results">The step results of the committed attempt.</param>
    public sealed record Decided(
        TransactionId Id,
        int Shard,
        long Clock,
        bool IsCommit,
        TransactionId Attempt,
        IReadOnlyList<Value> Results
    ) : ShardReply(Id, Shard, Clock), ISized
    {
        /// <summary>The commit timestamp.</summary>
        public long Timestamp { get; init; }

        /// <inheritdoc/>
        public long PayloadBytes => Payload.Sum(Results, Payload.OfName);
    }

    /// <summary>Reports that the shard has applied the decision.</summary>
    public sealed record Finished(TransactionId Id, int Shard, long Clock) : ShardReply(Id, Shard, Clock);

    /// <summary>Reports that this replica is not the shard's leader.</summary>
    public sealed record NotLeading(TransactionId Id, int Shard, long Clock, ProcessRef? Leader)
        : ShardReply(Id, Shard, Clock);
}
