using Simulation.Kernel.Nodes;

namespace Simulation.Components.Placement;

/// <summary>The replicas of one shard, partition or key range, or the instances of one service.</summary>
/// <param name="Replicas">The node of each replica.</param>
/// <param name="Quorum">The number of <see cref="Voters"/> that the group needs, or 0 if any replica is enough.</param>
internal sealed record ReplicaGroup(IReadOnlyList<Node> Replicas, int Quorum = 0)
{
    /// <summary>The nodes that count toward the quorum, such as witnesses. Default: the replicas.</summary>
    public IReadOnlyList<Node> Voters { get; init; } = Replicas;

    /// <summary>Whether the <see cref="Voters"/> run an arbiter, which has separate processes.</summary>
    internal bool HasArbiter { get; init; }

    /// <summary>
    /// Returns whether <c>ack-across</c> stops writes once the nodes that match a predicate are lost. Null if the
    /// group has no such rule.
    /// </summary>
    public Func<Func<Node, bool>, bool>? StopsWritesWithout { get; init; }

    /// <summary>Returns a group that needs a majority of <paramref name="voters"/>, by default its replicas.</summary>
    public static ReplicaGroup WithMajority(
        IReadOnlyList<Node> replicas,
        IReadOnlyList<Node>? voters = null
    ) => new(replicas, (voters ?? replicas).Count / 2 + 1) { Voters = voters ?? replicas };
}
