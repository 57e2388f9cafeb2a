using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Sharding;

/// <summary>The nodes of a ring or a cache by shard number: the initial ones, and those that faults may add.</summary>
internal sealed class NodePool
{
    private readonly List<Node> _nodes;
    private readonly NodeRoster _rules;

    /// <summary>Creates a pool without reserved nodes.</summary>
    /// <param name="initial">The nodes that the component starts with.</param>
    /// <param name="roster">A new roster of those nodes.</param>
    public NodePool(IReadOnlyList<Node> initial, NodeRoster roster)
    {
        _nodes = [.. initial];
        _rules = roster;
        Members = [.. roster.Live];
    }

    public IReadOnlyList<Node> Nodes => _nodes;

    /// <summary>The shards that own keys now, in ascending order.</summary>
    public IReadOnlyList<int> Members { get; set; }

    public IReadOnlyList<Node> MemberNodes => [.. Members.Select(shard => _nodes[shard])];

    /// <summary>Reserves a node for each planned addition. Random faults skip a new node until it joins.</summary>
    /// <param name="runsOn">The component's places. Their unused nodes are taken before any is created.</param>
    public void Reserve(
        World world,
        string component,
        IEnumerable<ShardCommand> changes,
        IReadOnlyList<string> runsOn
    )
    {
        foreach (ShardCommand change in changes.Where(one => _rules.FindObstacle(one) is null))
        {
            int shard = _rules.Apply(change);
            if (change.Operation != ShardOperation.Add)
            {
                continue;
            }

            Node? node = world
                .Topology.ServersIn(runsOn)
                .Except(_nodes)
                .Where(one => one.Place.Region == _rules.PlaceOf(shard).Region)
                .MinBy(one => _nodes.Count(used => used.Place == one.Place));
            if (node is null)
            {
                node = world.Topology.AddNodeLike(
                    $"{component}-shard-{shard}",
                    _nodes.First(one => one.Place == _rules.PlaceOf(shard))
                );
                node.IsImplicit = true;
            }

            _nodes.Add(node);
        }
    }

    /// <summary>Returns why a change is impossible with the present members, or null if it is possible.</summary>
    public FaultShortfall? FindObstacle(ShardCommand command)
    {
        var roster = new NodeRoster([.. _nodes.Select(node => node.Place)])
        {
            CheckRemaining = _rules.CheckRemaining,
        };
        foreach (int absent in Enumerable.Range(0, _nodes.Count).Except(Members))
        {
            roster.Apply(new ShardCommand(ShardOperation.Remove, absent));
        }

        return roster.FindObstacle(command);
    }
}
