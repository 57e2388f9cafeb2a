using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>How a partition divides the nodes when no groups are given.</summary>
internal enum PartitionShape
{
    /// <summary>Two random halves. The first is larger if the node count is odd.</summary>
    Halves,

    /// <summary>A random smallest majority and the remaining minority.</summary>
    MajorityMinority,

    /// <summary>One random node, isolated from all others.</summary>
    IsolateOne,

    /// <summary>Two halves and one bridge node that can reach both.</summary>
    Bridge,

    /// <summary>A ring in which each node sees a majority, and no two see the same one.</summary>
    MajoritiesRing,

    /// <summary>Each node is assigned to one of two sides at random.</summary>
    Random,

    /// <summary>A random leader and one of its followers cannot reach each other. All other nodes reach both.</summary>
    LeaderAndFollower,
}

/// <summary>The direction of the messages that a network fault affects.</summary>
public enum Direction
{
    /// <summary>Messages in both directions.</summary>
    Both,

    /// <summary>Only messages to the target.</summary>
    To,

    /// <summary>Only messages from the target.</summary>
    From,
}

/// <summary>The options of the <c>partition</c> fault.</summary>
internal sealed record PartitionOptions : NodeTarget
{
    [Option(
        "The groups of regions, zones, clouds or nodes that cannot reach each other. A node that is "
            + "in no group can reach all nodes. A zone includes only the clients that 'clients' puts in that zone.",
        Names = NameKind.Place,
        SuggestedFor = "between"
    )]
    public IReadOnlyList<IReadOnlyList<string>> Groups { get; init; } = [];

    [Option(
        "The shape of a random partition, instead of 'groups': halves, majority-minority, isolate-one, bridge (one "
            + "node reaches both halves), majorities-ring (each node reaches a different majority), random (each "
            + "node picks a side) or leader-and-follower (only the link between those two is cut). With the first "
            + "three, 'roles' puts those nodes on the smaller side, as many as fit, while each replica group of "
            + "their component keeps its larger part on the other. With bridge, one of them is the bridge."
    )]
    public PartitionShape? Shape { get; init; }

    [Option(
        "The direction of the dropped messages: to the first group, from it, or both. The side of the selected nodes "
            + "is the first group."
    )]
    public Direction Direction { get; init; } = Direction.Both;

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string Key, string Message) problem in base.Validate())
        {
            yield return problem;
        }

        if (Groups.Count > PartitionShapes.SidesMax)
        {
            yield return ("groups", $"a partition has at most {PartitionShapes.SidesMax} groups");
        }

        int ways = (Groups.Count > 0 ? 1 : 0) + (Shape is not null || Selects ? 1 : 0);
        if (ways != 1)
        {
            yield return (
                "groups",
                "a partition requires exactly one of 'groups', a 'shape', or a selection of 'nodes' to isolate: "
                    + "write 'groups: [[eu], [us]]', or 'roles: leader'"
            );
        }

        if (Groups.Count is 1 or > 64)
        {
            yield return ("groups", "a partition must have from 2 to 64 groups");
        }

        if (Shape is { } shape && Selects && FindShapeConflict(shape) is { } conflict)
        {
            yield return ("shape", conflict);
        }
    }

    private string? FindShapeConflict(PartitionShape shape)
    {
        if (Roles.Count == 0)
        {
            return "a 'shape' can be combined only with a selection by 'roles': add 'roles', or remove 'shape' to "
                + "isolate the selected nodes";
        }

        if (!RoleSides.Supports(shape))
        {
            return $"'{KebabCase.Of(shape.ToString())}' has no side for 'roles': use majority-minority, halves, "
                + "isolate-one or bridge, or remove 'roles'";
        }

        return Roles.FirstOrDefault(role => role is "client" or "lock-holder") is { } client
            ? $"a 'shape' divides only servers, and '{client}' is a role of clients: remove 'shape' to isolate them"
            : null;
    }
}

/// <summary>A fault that partitions the network and drops messages between the sides.</summary>
internal sealed class Partition(PartitionOptions options) : Fault
{
    private PartitionRule? _rule;
    private ulong[] _sides = [];
    private string _target = "";

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<PartitionOptions>(
            "partition",
            "Partitions the network into groups, or isolates the selected nodes. Messages between "
                + "the sides are dropped.",
            options => new Partition(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw =>
                draw.OneOf(
                    "shape",
                    "halves",
                    "majority-minority",
                    "isolate-one",
                    "bridge",
                    "majorities-ring",
                    "random"
                )
            )
            {
                Weight = 18,
                Alternatives =
                [
                    draw => draw.AtTheVictim(),
                    draw => draw.AtTheVictim().OneOf("direction", "both", "to", "from"),
                    draw => draw.OneOf("shape", "bridge", "leader-and-follower"),
                ],
            },
        };

    /// <inheritdoc/>
    public override string Target => _target;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        ulong[] sides = new ulong[context.World.Topology.Nodes.Count];
        if (options.Groups.Count > 0)
        {
            DivideByGroups(context.World, sides);
            context.Activation.HitSides(options.Groups);
        }
        else
        {
            DivideByShapeOrSelection(context, sides);
            context.Activation.HitSides(PartitionShapes.NamesBySide(context.World, sides));
        }

        _target = string.Join(" | ", context.Activation.Sides.Select(side => string.Join(" ", side)));
        FaultEffect.Tally cutOff = context.Effect.Of("node cut off", "nodes cut off");
        cutOff.Add(CountMinority(context.World, sides));

        // A server on neither side still reaches both.
        cutOff.IsPartial = context.World.Topology.Nodes.Any(node =>
            node is { IsClient: false, Processes.Count: > 0 } && sides[node.Index] == 0
        );
        _sides = sides;
        _rule = new PartitionRule(sides, options.Direction, context.Effect);
        context.World.Network.AddRule(_rule);
        context.Activation.Require(() => FindObstacle(context.World));
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => context.World.Network.RemoveRule(_rule!);

    /// <inheritdoc/>
    public override IReadOnlyList<FaultedLink> LinksIn(World world)
    {
        IGrouping<ulong, Node>[] groups =
        [
            .. world
                .Topology.Nodes.GroupBy(node => _sides[node.Index])
                .Where(group => group.Key != 0)
                .OrderBy(group => group.Key),
        ];
        return
        [
            .. from source in groups
            from target in groups
            where IsCut(options.Direction, source.Key, target.Key)
            where options.Direction != Direction.Both || source.Key < target.Key
            select new FaultedLink([.. source], [.. target])
            {
                IsOneWay = options.Direction != Direction.Both,
            },
        ];
    }

    /// <inheritdoc/>
    internal override FaultedPaths PathsIn(World world)
    {
        ulong[] sides = _sides;
        return new(
            (source, target) => IsCut(options.Direction, sides[source.Index], sides[target.Index]),
            IsCut: true
        );
    }

    /// <summary>Returns why the current sides separate no processes, or null if they do.</summary>
    private FaultShortfall? FindObstacle(World world)
    {
        IReadOnlyList<FaultedLink> cuts = LinksIn(world);
        if (cuts.Any(cut => cut.ConnectsProcesses()))
        {
            return null;
        }

        if (options.Shape is null)
        {
            return new(
                "no process runs on one side of the partition",
                "list 'groups' with components or clients on each side"
            );
        }

        int hostCount = world.Topology.Nodes.Count(node => !node.IsClient && node.Processes.Count > 0);
        return hostCount > 1 && (cuts.Count > 0 || options.Shape == PartitionShape.Random)
            ? FaultShortfall.ByChance
            : new(
                "its shape separated no two nodes that run processes",
                "add replicas, or use another 'shape' or 'groups'"
            );
    }

    /// <summary>Returns whether messages are dropped between two nodes with the given sides.</summary>
    private static bool IsCut(Direction direction, ulong source, ulong target) =>
        source != 0
        && target != 0
        && (source & target) == 0
        && direction switch
        {
            Direction.Both => true,
            Direction.To => (target & 1) != 0,
            Direction.From => (source & 1) != 0,
        };

    private void DivideByGroups(World world, ulong[] sides)
    {
        for (int group = 0; group < options.Groups.Count; group++)
        {
            foreach (Node node in world.Topology.Nodes)
            {
                bool isSpared = node.IsClient && options.Clients == ClientFate.Spared;
                if (!isSpared && options.Groups[group].Any(name => node.IsIn(name)))
                {
                    sides[node.Index] |= 1UL << group;
                }
            }
        }
    }

    /// <summary>
    /// Divides the nodes by the shape, or isolates the selected nodes from all other nodes except clients.
    /// </summary>
    private void DivideByShapeOrSelection(FaultContext context, ulong[] sides)
    {
        if (options.Shape is { } shape)
        {
            if (options.Roles.Count > 0)
            {
                RoleSides.Divide(shape, options, context, sides);
            }
            else
            {
                PartitionShapes.Divide(shape, context, sides);
            }

            return;
        }

        foreach (Node node in context.World.Topology.Nodes)
        {
            sides[node.Index] = node.IsClient ? 0UL : 2UL;
        }

        foreach (Node node in options.SelectNodes(context))
        {
            sides[node.Index] = 1UL;
        }
    }

    /// <summary>Returns the number of non-client nodes outside the largest side.</summary>
    private static int CountMinority(World world, ulong[] sides)
    {
        List<ulong> cut =
        [
            .. world
                .Topology.Nodes.Where(node => !node.IsClient && sides[node.Index] != 0)
                .Select(node => sides[node.Index]),
        ];
        return cut.Count - cut.GroupBy(side => side).Select(group => group.Count()).DefaultIfEmpty(0).Max();
    }

    /// <summary>
    /// Drops messages between nodes that have no side in common. A node with no side reaches all nodes.
    /// </summary>
    private sealed class PartitionRule(ulong[] sides, Direction direction, FaultEffect effect) : PacketRule
    {
        private readonly FaultEffect.Tally _droppedTally = effect.Of("message dropped", "messages dropped");

        public override bool Blocks(in Packet packet)
        {
            ulong source = sides[packet.Source.Node.Index];
            ulong target = sides[packet.Target.Node.Index];
            return IsCut(direction, source, target);
        }

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet))
            {
                return PacketFate.Pass;
            }

            _droppedTally.Add();
            return PacketFate.Drop("partition");
        }
    }
}
