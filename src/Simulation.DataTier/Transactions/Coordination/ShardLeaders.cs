using Simulation.Components;
using Simulation.Components.Products;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>Tracks the leader of each shard and sends a coordinator's requests to it.</summary>
/// <param name="context">The coordinator.</param>
/// <param name="shards">The replicas of each shard.</param>
internal sealed class ShardLeaders(IProcessContext context, List<IReadOnlyList<ProcessRef>> shards)
{
    private ProcessRef?[] _leaders = new ProcessRef?[shards.Count];
    private int[] _candidateIndexes = new int[shards.Count];

    private readonly HashSet<ProcessRef> _silentReplicas = [];

    /// <summary>Whether a failed leader is skipped at once, as by a proxy that checks its servers' health.</summary>
    public bool ChecksHealth { get; init; }

    public IReadOnlyList<ProcessRef> ReplicasOf(int shard) => shards[shard];

    /// <summary>Starts tracking the shards that resharding has added.</summary>
    public void AddNewShards(IReadOnlyList<IReadOnlyList<ProcessRef>> all)
    {
        shards.AddRange(all.Skip(shards.Count));
        Array.Resize(ref _leaders, shards.Count);
        Array.Resize(ref _candidateIndexes, shards.Count);
    }

    /// <summary>Returns whether a replica has left a request unanswered and is still down or cut off.</summary>
    public bool IsAvoided(ProcessRef replica) => _silentReplicas.Contains(replica) && !IsReachable(replica);

    /// <summary>Starts avoiding the unreachable replicas that a transaction has waited for in vain.</summary>
    public void OnUnanswered(Session session)
    {
        foreach (ParticipantState part in session.Participants)
        {
            if (part.PendingRequest is not null && !IsReachable(part.Target!))
            {
                _silentReplicas.Add(part.Target!);
            }
        }
    }

    /// <summary>Sends a request and records that a reply is expected.</summary>
    public void SendRequest(ParticipantState part, ShardRequest request)
    {
        part.PendingRequest = request;
        part.Wait = part.Waits.BeginCall(context.Address, shards[part.Shard][0]);
        part.Copies.Clear();
        SendPending(part, LeaderOf(part));
    }

    /// <summary>
    /// Sends a message to the leader that holds the transaction, or to the presumed leader if there is none
    /// yet.
    /// </summary>
    public void Send(ParticipantState part, ShardRequest request) => context.Send(LeaderOf(part), request);

    /// <summary>Returns whether every shard that has not replied to a transaction is merely slow.</summary>
    public bool IsInProgress(Session session) =>
        !session.HasAllReplies
        && session.Participants.All(part => part.PendingRequest is null || IsInProgress(part));

    /// <summary>
    /// Resends the pending request to a suggested leader, unless the redirect limit is reached.
    /// </summary>
    public void Redirect(ParticipantState part, ProcessRef leader)
    {
        if (part.RedirectCount++ < shards[part.Shard].Count)
        {
            SendPending(part, leader);
        }
    }

    /// <summary>Resends a transaction's unanswered requests, except to shards that are merely slow.</summary>
    public void Resend(Session session)
    {
        OnUnanswered(session);
        foreach (ParticipantState part in session.Participants)
        {
            part.RedirectCount = 0;
            if (part.PendingRequest is null || IsInProgress(part))
            {
                continue;
            }

            if (part.Leader is null)
            {
                // No leader has replied, so try another replica.
                ForgetLeader(part.Shard);
            }
            else if (session.Phase == SessionPhase.Executing && !session.Start.IsReadOnly)
            {
                // Also probe another replica. A new leader will report that it does not know the transaction.
                SendPending(part, CandidateOf(part.Shard));
                _candidateIndexes[part.Shard]++;
            }

            SendPending(part, LeaderOf(part));
        }
    }

    /// <summary>
    /// Updates the known leader from a reply, which either comes from the leader or may name it.
    /// </summary>
    public void UpdateLeader(ProcessRef source, ShardReply reply)
    {
        _silentReplicas.Remove(source);
        if (reply is ShardReply.Declined or ShardReply.Moved or ShardReply.Executed { Snapshot: not null })
        {
            return;
        }

        int shard = reply.Shard;
        if (reply is not ShardReply.NotLeading { Leader: var leader })
        {
            _leaders[shard] = source;
        }
        else if (leader is not null && !ReferenceEquals(leader, source))
        {
            _leaders[shard] = leader;
            CircumstanceLog.RecordIfBehind(context.Address, source, leader);
        }
        else if (ReferenceEquals(_leaders[shard] ?? source, source))
        {
            ForgetLeader(shard);
        }
    }

    private bool IsInProgress(ParticipantState part) =>
        part.Copies.IsInProgressAt(context.Address, part.Target!, shards[part.Shard]);

    private bool IsReachable(ProcessRef replica) =>
        replica.IsUp && context.World.Network.Connects(context.Address, replica);

    private ProcessRef LeaderOf(ParticipantState part) => part.Leader ?? PresumedLeaderOf(part.Shard);

    private ProcessRef PresumedLeaderOf(int shard)
    {
        ProcessRef leader = _leaders[shard] ?? CandidateOf(shard);
        return ChecksHealth && IsAvoided(leader) ? shards[shard].MinBy(IsAvoided)! : leader;
    }

    private void SendPending(ParticipantState part, ProcessRef replica)
    {
        part.Target = replica;
        part.Wait = part.Wait.SentTo(replica);
        if (part.Copies.TryAdd(replica))
        {
            context.Send(replica, part.PendingRequest!);
        }
    }

    private void ForgetLeader(int shard)
    {
        _leaders[shard] = null;
        _candidateIndexes[shard]++;
    }

    private ProcessRef CandidateOf(int shard) =>
        shards[shard][_candidateIndexes[shard] % shards[shard].Count];
}
