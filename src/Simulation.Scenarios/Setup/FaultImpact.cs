using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;
using Activation = Simulation.Kernel.Faults.FaultActivation;

namespace Simulation.Scenarios.Setup;

/// <summary>Intersects one activation of a fault with the replica groups of components.</summary>
/// <param name="cuts">The paths that are cut at its start, by this fault or by another.</param>
/// <param name="stopped">The processes that it stopped at its start, by their node.</param>
internal sealed class FaultImpact(
    PlannedFault plan,
    Activation hit,
    IReadOnlyList<FaultedPaths> cuts,
    ILookup<Node, ProcessRef> stopped
)
{
    private readonly HashSet<Node> _nodes = [.. hit.Nodes];

    /// <summary>Whether the fault cuts links.</summary>
    public bool IsCut => hit.Paths is { IsCut: true };

    /// <summary>Whether the fault impairs nodes or replicas, and not the load, a link or a setting.</summary>
    public bool HitsReplicas =>
        !IsCut
        && plan
            is {
                Options: NodeTarget,
                Kind.Class: FaultClass.Node
                    or FaultClass.Disk
                    or FaultClass.Clock
                    or FaultClass.Place
                    or FaultClass.Gray
            }
        && (_nodes.Count > 0 || hit.Component is not null);

    /// <summary>Returns whether a fault of whole nodes hits a node.</summary>
    public bool Hits(Node node) => HitsReplicas && hit.Component is null && _nodes.Contains(node);

    /// <summary>Returns whether the fault hits a component's replica of a shard on a node.</summary>
    public bool Hits(string component, int? shard, Node node) =>
        HitsReplicas
        && (hit.Component is null || hit.Component == component)
        && (_nodes.Count == 0 || _nodes.Contains(node))
        && hit.ShardProcesses?.Any(process => process.Shard == shard) != false
        && !Spares(node, process => process.Shard == shard);

    /// <summary>Returns whether the fault hits a process of a component.</summary>
    public bool Hits(ProcessRef process) =>
        Hits(process.Owner!.Component, process.Shard, process.Node)
        && !Spares(process.Node, one => one == process);

    /// <summary>Returns whether messages between two nodes are cut in at least one direction.</summary>
    public bool Separates(Node one, Node other) => IsCut && Includes(hit.Paths!, one, other);

    /// <summary>Returns whether neither this fault nor another one separates two nodes.</summary>
    public bool AreConnected(Node one, Node other) => !cuts.Any(paths => Includes(paths, one, other));

    /// <summary>Returns what the fault means for a component, or null if it neither hits nor splits it.</summary>
    /// <param name="leaders">The current leaders, each with its node.</param>
    public ComponentRoles? On(string component, ShardLayout[] shards, (LeaderTerm Term, Node Node)[] leaders)
    {
        ComponentRoles roles = new(component, shards.Length, shards.Sum(shard => shard.Replicas.Count));
        foreach (ShardLayout shard in shards)
        {
            (LeaderTerm Term, Node Node)[] own = Array.FindAll(leaders, one => one.Term.Shard == shard.Shard);
            roles = WithHits(roles, shard, [.. own.Select(one => one.Node)]);

            // A partition needs its followers, and no majority. Sides say nothing if each region has a leader.
            roles =
                shard.Partitions.Count > 0
                    ? roles with
                    {
                        IsolatedLeaders = own.Count(one => IsIsolated(one, shard)),
                    }
                : own is [var only] ? WithSides(roles, shard, only.Node)
                : roles;
        }

        Node[] voters =
        [
            .. shards.SelectMany(shard => shard.Voters).Except(shards.SelectMany(shard => shard.Replicas)),
        ];
        Node[] arbiter =
        [
            .. shards.Where(shard => shard.HasArbiter).SelectMany(shard => shard.Voters).Distinct(),
        ];
        int named = (plan.Options as NodeTarget)?.Shards.Count ?? 0;
        roles = roles with
        {
            Voters = voters.Length,
            HitVoters = voters.Count(Hits),
            Arbiter = (arbiter.Count(Hits), arbiter.Length),
            HasOtherQuorum = shards.Any(one => one.Quorum > 0 && one.Quorum != (one.Voters.Count / 2) + 1),
            HitsUnnamedShards = named > 0 && roles.HitShards > named,
        };
        return roles.HitReplicas + roles.HitVoters + roles.SplitLeaders + roles.IsolatedLeaders > 0
            ? roles
            : null;
    }

    private static bool Includes(FaultedPaths paths, Node one, Node other) =>
        one != other && (paths.Includes(one, other) || paths.Includes(other, one));

    /// <summary>Returns whether a component's fault stopped processes on a node, but not the given ones.</summary>
    private bool Spares(Node node, Func<ProcessRef, bool> includes) =>
        hit.Component is not null && stopped.Contains(node) && !stopped[node].Any(includes);

    private bool IsIsolated((LeaderTerm Term, Node Node) leader, ShardLayout topic) =>
        topic
            .Partitions.ElementAtOrDefault(leader.Term.Partition ?? -1)
            ?.Replicas.Except([leader.Node])
            .ToArray()
            is [_, ..] followers
        && Array.TrueForAll(followers, follower => Separates(leader.Node, follower));

    private ComponentRoles WithHits(ComponentRoles roles, ShardLayout shard, Node[] leaders)
    {
        bool IsHit(Node node) => Hits(roles.Name, shard.Shard, node);
        int replicas = shard.Replicas.Count(IsHit);
        bool isLost = replicas == shard.Replicas.Count;
        bool IsVoterHit(Node node) =>
            !shard.HasArbiter && shard.Replicas.Contains(node) ? IsHit(node) : Hits(node);
        bool losesQuorum =
            replicas > 0
            && !isLost
            && shard.Quorum > 0
            && shard.Voters.Count(node => !shard.Stopped.Contains(node) && !IsVoterHit(node)) < shard.Quorum;
        return roles with
        {
            HitReplicas = roles.HitReplicas + replicas,
            HitShards = roles.HitShards + (replicas > 0 ? 1 : 0),
            LostShards = roles.LostShards + (isLost ? 1 : 0),
            ShardsWithoutQuorum = roles.ShardsWithoutQuorum + (losesQuorum ? 1 : 0),
            Leaders = roles.Leaders + leaders.Length,
            HitLeaders = roles.HitLeaders + leaders.Count(IsHit),
        };
    }

    private ComponentRoles WithSides(ComponentRoles roles, ShardLayout shard, Node leader)
    {
        if (!shard.Replicas.Concat(shard.Voters).Any(node => Separates(leader, node)))
        {
            return roles;
        }

        int reached = shard.Voters.Count(node => !shard.Stopped.Contains(node) && AreConnected(leader, node));
        int needed = shard.Quorum > 0 ? shard.Quorum : (shard.Voters.Count / 2) + 1;
        return roles with
        {
            SplitLeaders = roles.SplitLeaders + 1,
            MinorityLeaders = roles.MinorityLeaders + (reached < needed ? 1 : 0),
            TiedLeaders = roles.TiedLeaders + (reached < needed && 2 * reached == shard.Voters.Count ? 1 : 0),
        };
    }
}
