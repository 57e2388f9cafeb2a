using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Setup;

/// <summary>The replicas of one shard, or of a component without shards.</summary>
/// <param name="Shard">The shard's number, or null.</param>
/// <param name="Replicas">The node of each replica. A node appears once for each of its replicas.</param>
internal sealed record ShardLayout(int? Shard, IReadOnlyList<Node> Replicas)
{
    /// <summary>The nodes that vote on a leader.</summary>
    public IReadOnlyList<Node> Voters { get; init; } = Replicas;

    /// <summary>The nodes of the replicas and voters that are down or paused.</summary>
    public IReadOnlySet<Node> Stopped { get; init; } = new HashSet<Node>();

    /// <summary>The number of <see cref="Voters"/> that the group needs, or 0 if it needs no vote.</summary>
    public int Quorum { get; init; }

    /// <summary>Whether the voters are separate processes, which survive a crash of the replicas.</summary>
    public bool HasArbiter { get; init; }

    /// <summary>The replicas of each partition of a topic. Empty for any other component.</summary>
    public IReadOnlyList<ReplicaGroup> Partitions { get; init; } = [];
}

/// <summary>Reads where a component's replicas are now.</summary>
internal static class ReplicaLayout
{
    /// <summary>Returns the replica groups of a component. Empty if it runs no process yet.</summary>
    /// <param name="units">The component's units.</param>
    public static ShardLayout[] Of(World world, string component, IEnumerable<TopologyUnit> units)
    {
        ShardLayout[] shards =
        [
            .. from unit in units
            where unit.States[^1].Total > 0
            group unit by unit.Shard into shard
            select new ShardLayout(
                shard.Key,
                [
                    .. shard.SelectMany(unit =>
                        Enumerable.Repeat(world.Topology.Nodes[unit.Node], unit.States[^1].Total)
                    ),
                ]
            )
            {
                Stopped = shard
                    .Where(unit => IsStopped(unit.States[^1]))
                    .Select(unit => world.Topology.Nodes[unit.Node])
                    .ToHashSet(),
            },
        ];

        // The groups of a ring or a topic are key ranges and partitions, which have no units.
        PlacedReplicas? first = PlacedReplicas.In(world).FirstOrDefault(one => one.Component == component);
        ReplicaGroup[] placed = [.. first is null or { Unit: PlacedReplicas.KeyRange } ? [] : first.Groups];
        return Array.ConvertAll(shards, shard =>
            first?.Unit == PlacedReplicas.Partition
                ? shard with
                {
                    Partitions = placed,
                }
                : WithVoters(shard, placed.ElementAtOrDefault(shard.Shard ?? 0) ?? Like(placed, shard))
        );
    }

    /// <summary>Returns the replicated coordinator through which a component's requests pass, or null.</summary>
    public static ShardLayout? CoordinatorOf(World world, Component component) =>
        PlacedReplicas
            .In(world)
            .FirstOrDefault(one => one.Component == component.Name && one.Unit == PlacedReplicas.Coordinator)
            ?.Groups.First()
            is { } group
            ? WithVoters(
                new(Shard: null, group.Replicas)
                {
                    Stopped = component.Replicas.Where(one => !one.IsUp).Select(one => one.Node).ToHashSet(),
                },
                group
            )
            : null;

    /// <summary>Returns the group of a shard that the run added, which votes as the first one does.</summary>
    private static ReplicaGroup? Like(ReplicaGroup[] placed, ShardLayout shard) =>
        placed switch
        {
            [{ HasArbiter: true } first, ..] => first with { Replicas = shard.Replicas },
            [var first, ..] when first.Voters.Count == shard.Replicas.Count => new(
                shard.Replicas,
                first.Quorum
            ),
            _ => null,
        };

    private static bool IsStopped(UnitState state) => state.Down + state.Paused >= state.Total;

    /// <summary>Adds the voters that a group started with, unless its replicas have moved since.</summary>
    private static ShardLayout WithVoters(ShardLayout shard, ReplicaGroup? placed) =>
        placed is { Quorum: > 0 } && placed.Replicas.All(shard.Replicas.Contains)
            ? shard with
            {
                Voters = placed.Voters,
                Quorum = placed.Quorum,
                HasArbiter = placed.HasArbiter,
                Stopped = shard
                    .Stopped.Where(_ => !placed.HasArbiter)
                    .Concat(placed.Voters.Where(node => node.State != NodeState.Up))
                    .ToHashSet(),
            }
            : shard;
}
