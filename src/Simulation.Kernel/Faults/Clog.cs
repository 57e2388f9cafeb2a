using Simulation.Kernel.Events;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>clog</c> fault.</summary>
internal sealed record ClogOptions : NetworkTarget
{
    [Option(
        "Whether to clog the nodes one by one and then unclog them in random order, like FoundationDB's "
            + "swizzle clogging. Requires 'for'."
    )]
    public bool Swizzle { get; init; }

    [Option(
        "The mean duration of the clogged and clear periods. Each direction between two nodes "
            + "alternates independently, with exponentially distributed durations. If off, the clog is "
            + "continuous.",
        Min = "1us"
    )]
    public SimDuration? Mean { get; init; }

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string Key, string Message) problem in base.Validate())
        {
            yield return problem;
        }

        if (Swizzle && Mean is not null)
        {
            yield return ("mean", "'swizzle' and 'mean' cannot be combined; remove one of them");
        }

        if (Swizzle && Link.Count + Links.Count > 0)
        {
            yield return (
                "swizzle",
                "'swizzle' applies to nodes and cannot be combined with 'link' or 'links'"
            );
        }
    }
}

/// <summary>A fault that holds messages in flight and delivers all of them when the clog ends.</summary>
/// <remarks>Source: network and swizzle clogging in FoundationDB's simulator.</remarks>
internal sealed class Clog(ClogOptions options) : Fault
{
    private ClogRule? _rule;
    private FaultedPaths? _paths;
    private string _target = "";

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClogOptions>(
            "clog",
            "Holds the messages of the selected nodes or links in flight and delivers them when the "
                + "clog ends.",
            options => new Clog(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.Milliseconds("mean", 20, 1_000).AtOneNodeOrAll()) { Weight = 3 },
        };

    /// <inheritdoc/>
    public override string Target => _target;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        options.Mean is null ? null : FaultShortfall.ByChance;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        PacketFilter filter = options.Filter(context);
        _target = options.Describe(context.World, filter);
        _paths = new FaultedPaths(filter.Includes);
        _rule = new ClogRule(filter, options, context);
        context.World.Network.AddRule(_rule);
        if (options.Swizzle && context.Length is { } length)
        {
            ScheduleSwizzle(context, filter, length);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        context.World.Network.RemoveRule(_rule!);
        _rule!.Unclog(null);
        _rule = null;
    }

    /// <inheritdoc/>
    internal override FaultedPaths? PathsIn(World world) => _paths;

    /// <summary>Clogs the nodes over the first half of the fault, and unclogs them over the second.</summary>
    private void ScheduleSwizzle(FaultContext context, PacketFilter filter, SimDuration length)
    {
        List<Node> nodes = [.. context.World.Topology.Nodes.Where(filter.IsTarget)];
        List<Node> left = [.. nodes];
        for (int index = 0; index < nodes.Count; index++)
        {
            SimDuration step = length / (2L * nodes.Count);
            Node last = left[context.Random.NextBelow(left.Count)];
            left.Remove(last);
            context.World.Loop.After(step * index, new SwizzleStep(_rule!, nodes[index], isClosing: true));
            context.World.Loop.After(
                length / 2 + step * index,
                new SwizzleStep(_rule!, last, isClosing: false)
            );
        }
    }

    private sealed class SwizzleStep(ClogRule rule, Node node, bool isClosing) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            if (isClosing)
            {
                rule.Close(node);
            }
            else
            {
                rule.Unclog(node);
            }
        }
    }

    /// <summary>
    /// Holds matching messages. With swizzle, holds only those of the nodes that are currently clogged.
    /// </summary>
    private sealed class ClogRule(PacketFilter filter, ClogOptions options, FaultContext context) : PacketRule
    {
        private readonly FaultEffect.Tally _heldTally = context.Effect.Of("message held", "messages held");
        private readonly List<Node> _cloggedNodes = [];
        private readonly List<Packet> _heldPackets = [];
        private readonly Dictionary<(int Source, int Target), Pipe> _pipes = [];
        private readonly SimTime _start = context.World.Loop.Now;

        internal override bool HoldsPackets => true;

        public override bool Blocks(in Packet packet) =>
            filter.Matches(packet)
            && (!options.Swizzle || TouchesCloggedNode(packet))
            && (options.Mean is not { } mean || IsClogged(packet, mean));

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet))
            {
                return PacketFate.Pass;
            }

            _heldTally.Add();
            _heldPackets.Add(packet);
            return PacketFate.Held;
        }

        public void Close(Node node) => _cloggedNodes.Add(node);

        /// <summary>
        /// Unclogs a node, or all nodes if it is null, and releases the messages that are no longer blocked.
        /// </summary>
        public void Unclog(Node? node)
        {
            _cloggedNodes.RemoveAll(closed => node is null || ReferenceEquals(closed, node));
            List<Packet> released = _heldPackets.FindAll(packet =>
                node is null || !TouchesCloggedNode(packet)
            );
            _heldPackets.RemoveAll(packet => node is null || !TouchesCloggedNode(packet));
            foreach (Packet packet in released)
            {
                context.World.Network.Release(packet);
            }
        }

        /// <summary>Releases the messages held from one node to another.</summary>
        private void Unclog(Node source, Node target)
        {
            List<Packet> released = _heldPackets.FindAll(IsBetween);
            _heldPackets.RemoveAll(IsBetween);
            foreach (Packet packet in released)
            {
                context.World.Network.Release(packet);
            }

            bool IsBetween(Packet packet) =>
                ReferenceEquals(packet.Source.Node, source) && ReferenceEquals(packet.Target.Node, target);
        }

        /// <summary>Returns whether the packet's direction is clogged, and schedules its release if so.</summary>
        private bool IsClogged(in Packet packet, SimDuration mean)
        {
            Node source = packet.Source.Node;
            Node target = packet.Target.Node;
            if (!_pipes.TryGetValue((source.Index, target.Index), out Pipe? pipe))
            {
                // Each direction has its own random stream, so that other traffic does not change when it
                // clogs.
                RandomStream random = context.Random.Split($"clog/{source.Name}/{target.Name}");
                pipe = new Pipe(random, mean, _start, () => Unclog(source, target));
                _pipes.Add((source.Index, target.Index), pipe);
            }

            return pipe.IsClogged(context.World.Loop);
        }

        private bool TouchesCloggedNode(in Packet packet) =>
            _cloggedNodes.Contains(packet.Source.Node) || _cloggedNodes.Contains(packet.Target.Node);
    }

    /// <summary>One direction between two nodes, which alternates between clogged and clear.</summary>
    /// <param name="random">The random stream of this direction.</param>
    /// <param name="mean">The mean duration of both the clogged and the clear periods.</param>
    /// <param name="start">The start of the first clear period.</param>
    /// <param name="open">Releases the held messages.</param>
    private sealed class Pipe(RandomStream random, SimDuration mean, SimTime start, Action open) : SimEvent
    {
        private readonly Exponential _periodDuration = new(mean.Nanoseconds);
        private SimTime _periodEnd = start;
        private bool _isClogged = true;
        private bool _isReleaseScheduled;

        public bool IsClogged(EventLoop loop)
        {
            while (_periodEnd <= loop.Now)
            {
                _isClogged = !_isClogged;
                _periodEnd += new SimDuration(Math.Max(1, _periodDuration.Draw(random)));
            }

            if (_isClogged && !_isReleaseScheduled)
            {
                _isReleaseScheduled = true;
                loop.At(_periodEnd, this);
            }

            return _isClogged;
        }

        public override void Fire(object? message, object? sender, long tag)
        {
            _isReleaseScheduled = false;
            open();
        }
    }
}
