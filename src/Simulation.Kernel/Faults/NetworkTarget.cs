using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options that select the messages that a network fault affects, either by node or by link.</summary>
public abstract record NetworkTarget : NodeTarget
{
    [Option(
        "The direction of the affected messages: to the selected nodes, from them, or both. For a link, "
            + "the direction is relative to its first endpoint."
    )]
    public Direction Direction { get; init; } = Direction.Both;

    [Option(
        "The two endpoints (regions, zones, clouds or nodes) of the affected link. Use this instead "
            + "of selecting nodes.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Link { get; init; } = [];

    [Option(
        "The affected links, each as a pair of endpoints. 'mode' sets how many of them are chosen. "
            + "Use this instead of selecting nodes.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<IReadOnlyList<string>> Links { get; init; } = [];

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string Key, string Message) problem in base.Validate())
        {
            yield return problem;
        }

        if (Link.Count is not (0 or 2))
        {
            yield return ("link", "'link' must have exactly two endpoints");
        }

        if (Links.Any(endpoints => endpoints.Count != 2))
        {
            yield return ("links", "each entry in 'links' must have exactly two endpoints");
        }

        if (Link.Count > 0 && Links.Count > 0)
        {
            yield return ("links", "use either 'link' for one link or 'links' for several, not both");
        }

        if (Link.Count + Links.Count > 0 && Selects)
        {
            yield return (
                Links.Count > 0 ? "links" : "link",
                "a fault can target either links or nodes, not both"
            );
        }
    }

    /// <summary>Selects targets from the current state of the world and returns a filter for their messages.</summary>
    public PacketFilter Filter(FaultContext context)
    {
        IReadOnlyList<Node> nodes = context.World.Topology.Nodes;
        bool[] isTarget = new bool[nodes.Count];
        List<IReadOnlyList<string>> links = Link.Count > 0 ? [Link] : [.. Links];
        if (links.Count > 0)
        {
            var selected = new PacketFilter(isTarget, Direction, SelectByMode(links, context.Random));
            if (selected.Links.Count == 0)
            {
                this.ReportEmptySelection(context, "link", links.Count);
            }

            context.Activation.Require(() =>
                IsUsed(selected) ? null
                : IsUsed(new PacketFilter(isTarget, Direction, links)) ? FaultShortfall.ByChance
                : new("no process runs at one end of the link", "select a link between components or clients")
            );
            context.Activation.HitSides([
                .. selected.Links.SelectMany(ends => ends).Select(end => new[] { end }),
            ]);
            return selected;
        }

        foreach (Node node in this.SelectNodes(context))
        {
            isTarget[node.Index] = true;
        }

        context.Activation.Require(() =>
            new FaultedLink(nodes, nodes).ConnectsProcesses()
                ? null
                : new("all processes run on one node, so no message crosses the network", "use several nodes")
        );
        return new PacketFilter(isTarget, Direction, []);

        bool IsUsed(PacketFilter filter) => filter.LinksAmong(nodes).Any(link => link.ConnectsProcesses());
    }

    /// <summary>Returns a short description of the selected nodes or links.</summary>
    public string Describe(World world, PacketFilter filter) =>
        filter.Links.Count > 0
            ? string.Join(", ", filter.Links.Select(endpoints => string.Join(" - ", endpoints)))
            : string.Join(
                " ",
                world.Topology.Nodes.Where(node => filter.IsTarget(node)).Select(node => node.Name)
            );
}

/// <summary>Matches the messages that a fault affects.</summary>
public sealed class PacketFilter
{
    private readonly bool[] _isTarget;
    private readonly Direction _direction;
    private readonly IReadOnlyList<IReadOnlyList<string>> _links;

    internal PacketFilter(bool[] isTarget, Direction direction, IReadOnlyList<IReadOnlyList<string>> links)
    {
        Invariant.That(links.All(endpoints => endpoints.Count == 2));
        _isTarget = isTarget;
        _direction = direction;
        _links = links;
    }

    /// <summary>The endpoints of each selected link. Empty if the fault targets nodes.</summary>
    internal IReadOnlyList<IReadOnlyList<string>> Links => _links;

    /// <summary>Returns whether the node is selected.</summary>
    public bool IsTarget(Node node) => _isTarget[node.Index];

    /// <summary>Returns whether the fault affects the packet.</summary>
    public bool Matches(in Packet packet) => Includes(packet.Source.Node, packet.Target.Node);

    /// <summary>Returns whether the fault affects the messages from one node to another.</summary>
    internal bool Includes(Node source, Node target)
    {
        if (ReferenceEquals(source, target))
        {
            // Messages within one node do not cross the network.
            return false;
        }

        return _links.Count > 0
            ? CrossesAnyLink(source, target)
            : MatchesDirection(from: IsTarget(source), to: IsTarget(target));
    }

    /// <summary>
    /// Returns an index that identifies the selected link and direction that the packet uses, or null if it
    /// uses none.
    /// </summary>
    public int? LineOf(in Packet packet)
    {
        for (int link = 0; link < _links.Count; link++)
        {
            if (IsOnLink(_links[link], packet.Source.Node, packet.Target.Node))
            {
                return (2 * link) + (packet.Source.Node.IsIn(_links[link][0]) ? 0 : 1);
            }
        }

        return null;
    }

    /// <summary>Returns the selected links, or the link between the selected nodes and all others.</summary>
    internal IEnumerable<FaultedLink> LinksAmong(IReadOnlyList<Node> nodes) =>
        _links.Count == 0
            ? [CreateLink(nodes, IsTarget, node => !IsTarget(node))]
            : _links.Select(ends =>
                CreateLink(nodes, node => node.IsIn(ends[0]), node => node.IsIn(ends[1]))
            );

    private FaultedLink CreateLink(IReadOnlyList<Node> nodes, Func<Node, bool> isNear, Func<Node, bool> isFar)
    {
        Node[] near = [.. nodes.Where(isNear)];
        Node[] far = [.. nodes.Where(isFar)];
        return _direction == Direction.To
            ? new FaultedLink(far, near) { IsOneWay = true }
            : new FaultedLink(near, far) { IsOneWay = _direction == Direction.From };
    }

    private bool CrossesAnyLink(Node source, Node target)
    {
        foreach (IReadOnlyList<string> endpoints in _links)
        {
            if (IsOnLink(endpoints, source, target))
            {
                return true;
            }
        }

        return false;
    }

    private bool IsOnLink(IReadOnlyList<string> endpoints, Node source, Node target) =>
        MatchesDirection(
            from: source.IsIn(endpoints[0]) && target.IsIn(endpoints[1]),
            to: source.IsIn(endpoints[1]) && target.IsIn(endpoints[0])
        );

    private bool MatchesDirection(bool from, bool to) =>
        _direction switch
        {
            Direction.Both => from || to,
            Direction.To => to,
            Direction.From => from,
        };
}
