using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Topologies;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>bandwidth</c> fault.</summary>
internal sealed record LimitedBandwidthOptions : NetworkTarget
{
    [Option("The bandwidth of each selected node, or of each direction of the link.")]
    public required Bandwidth Rate { get; init; }

    [Option(
        "The maximum amount of queued data. Further messages are dropped. If off, the queue is unbounded."
    )]
    public ByteSize? QueueLimit { get; init; }
}

/// <summary>A fault that limits network bandwidth.</summary>
internal sealed class LimitedBandwidth(LimitedBandwidthOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<LimitedBandwidthOptions>(
            "bandwidth",
            "Limits the bandwidth of the selected nodes or links. Messages are queued, and dropped "
                + "when the queue is full.",
            options => new LimitedBandwidth(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.With("rate", "1MiB/s").AtOneNodeOrAll()),
        };

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new QueueRule(options, filter, context);

    private sealed class QueueRule(LimitedBandwidthOptions options, PacketFilter filter, FaultContext context)
        : PacketRule
    {
        private readonly FaultEffect.Tally _queuedTally = context.Effect.Of(
            "message queued",
            "messages queued"
        );
        private readonly FaultEffect.Tally _droppedTally = context.Effect.Of(
            "message dropped",
            "messages dropped"
        );
        private readonly Dictionary<(int Node, bool IsOut), LinkQueue> _queues = [];

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet) || packet.Message is IOvertakesBacklog)
            {
                return PacketFate.Pass;
            }

            // Each direction of a link or node has its own queue.
            Node source = packet.Source.Node;
            bool isOut = filter.IsTarget(source);
            (int, bool) queueKey = filter.LineOf(packet) is { } link
                ? (link, true)
                : (isOut ? source.Index : packet.Target.Node.Index, isOut);
            if (!_queues.TryGetValue(queueKey, out LinkQueue? queue))
            {
                _queues[queueKey] = queue = new LinkQueue(options.Rate, options.QueueLimit);
                context.World.Resources?.Add(ToResource(queue, packet));
            }

            if (queue.Enqueue(context.World.Loop.Now, packet.SizeBytes) is not { } wait)
            {
                _droppedTally.Add();
                return PacketFate.Drop("queue full");
            }

            _queuedTally.Add();
            return PacketFate.Add(wait);
        }

        /// <summary>Describes the queue of a packet by its two ends, so that reports can name it.</summary>
        private Resource ToResource(LinkQueue queue, in Packet packet)
        {
            IReadOnlyList<Node> nodes = context.World.Topology.Nodes;
            Side Named(string name) => new(name, nodes.Where(node => node.IsIn(name)));
            Side Only(Node node) => new(node.Name, [node]);
            Side others = new("other nodes", nodes);
            (Side from, Side to) =
                filter.LineOf(packet) is { } line
                    ? (Named(filter.Links[line / 2][line % 2]), Named(filter.Links[line / 2][1 - (line % 2)]))
                : filter.IsTarget(packet.Source.Node) ? (Only(packet.Source.Node), others)
                : (others, Only(packet.Target.Node));
            return queue.AsResource(
                context.World,
                "faults.rate",
                $"{from.Name} to {to.Name}",
                [.. from.Places.SelectMany(_ => to.Places, (source, target) => (source, target))]
            );
        }
    }

    /// <summary>The nodes at one end of a queue.</summary>
    private sealed record Side(string Name, IEnumerable<Node> Nodes)
    {
        public Place[] Places { get; } = [.. Nodes.Select(node => node.Place).Distinct()];
    }
}
