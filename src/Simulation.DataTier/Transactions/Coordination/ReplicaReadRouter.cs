using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Coordination;

/// <summary>
/// Sends each step of a read-only transaction to the nearest replica that may serve it. Raft shards share the snapshot
/// of the first step, and fall back to their leader. A primary-backup shard has its own snapshot on one server.
/// </summary>
internal sealed class ReplicaReadRouter(
    IProcessContext context,
    DatabasePlan plan,
    ShardLeaders leaders,
    Rollback rollback
)
{
    /// <summary>The replicas, nearest first, except that those with the wrong role have moved to the end.</summary>
    private readonly Dictionary<(int Shard, ReadFrom? From), List<ProcessRef>> _orders = [];
    private readonly bool _sharesSnapshot = plan.Shape == DatabaseShape.RaftTransactions;

    /// <summary>Sends a step to its first replica.</summary>
    public void Begin(Session session, ParticipantState part, ShardRequest.Execute read)
    {
        ReplicaSnapshot? snapshot = (_sharesSnapshot ? session.Participants[0] : part).Snapshot;
        part.UntriedReplicas =
            snapshot is null || _sharesSnapshot
                ? new(OrderOf(session, part).OrderBy(leaders.IsAvoided))
                : new([part.Leader!]);
        SendToNext(session, part, read with { Snapshot = snapshot });
    }

    /// <summary>Tries another replica after one has declined.</summary>
    public void OnDeclined(
        Session session,
        ParticipantState part,
        ProcessRef source,
        ShardReply.Declined declined
    )
    {
        if (
            part.PendingRequest is not ShardRequest.Execute { IsReplicaRead: true } read
            || read.Index != declined.Index
            || !ReferenceEquals(part.Leader, source)
        )
        {
            return;
        }

        if (declined.IsWrongRole)
        {
            List<ProcessRef> order = OrderOf(session, part);
            order.Remove(source);
            order.Add(source);
        }
        else if (_sharesSnapshot)
        {
            part.UntriedReplicas!.Clear();
        }

        SendToNext(session, part, read);
    }

    /// <summary>Moves a transaction's reads away from the replicas that are down or cut off.</summary>
    public void OnTimeout(Session session)
    {
        foreach (ParticipantState part in session.Participants)
        {
            if (
                part.PendingRequest is ShardRequest.Execute { IsReplicaRead: true } read
                && leaders.IsAvoided(part.Leader!)
            )
            {
                SendToNext(session, part, read);
            }
        }
    }

    private void SendToNext(Session session, ParticipantState part, ShardRequest.Execute read)
    {
        if (part.UntriedReplicas!.TryDequeue(out ProcessRef? replica))
        {
            part.Leader = replica;
            leaders.SendRequest(part, read);
        }
        else if (_sharesSnapshot)
        {
            part.Leader = null;
            TransactionStart start = read.Start with
            {
                ReplicaRead = null,
                Snapshot = read.Snapshot?.Timestamp ?? read.Start.Snapshot,
            };
            leaders.SendRequest(part, read with { Start = start });
        }
        else
        {
            rollback.Abort(session, AbortReason.NoEligibleReplica);
        }
    }

    private List<ProcessRef> OrderOf(Session session, ParticipantState part)
    {
        (int, ReadFrom?) key = (part.Shard, session.Start.ReplicaRead!.Consistency.From);
        if (!_orders.TryGetValue(key, out List<ProcessRef>? order))
        {
            Node node = context.Address.Node;
            order =
            [
                .. CandidateOrder
                    .SortByProximity(node.Place, node.Index, leaders.ReplicasOf(part.Shard))
                    .OrderBy(replica => !ReferenceEquals(replica.Node, node)),
            ];
            _orders.Add(key, order);
        }

        return order;
    }
}
