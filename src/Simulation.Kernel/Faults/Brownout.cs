using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>brownout</c> fault.</summary>
internal sealed record BrownoutOptions : NetworkTarget
{
    [Option("The latency added to each message, as a duration or a distribution.")]
    public Distribution Add { get; init; } = Distribution.Constant(50_000_000);

    [Option(
        "The factor by which message handling and other work slow down on the selected nodes. Client "
            + "nodes are not slowed down.",
        Min = "1",
        Max = "10000"
    )]
    public int SlowFactor { get; init; } = 1;

    [Option("The percentage of messages that are lost.", Min = "0%", Max = "100%")]
    public Ratio Loss { get; init; } = new(50_000);
}

/// <summary>A fault that degrades nodes with latency and packet loss without taking them down.</summary>
internal sealed class Brownout(BrownoutOptions options) : MessageFault(options)
{
    /// <summary>The CPU time that a healthy node spends on one message.</summary>
    private static readonly SimDuration MessageCost = 50.Microseconds;

    private readonly List<(Node Node, SlowReceiver Rule)> _slowedNodes = [];

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<BrownoutOptions>(
            "brownout",
            "Degrades nodes without taking them down: every message is delayed and some are lost.",
            options => new Brownout(options)
        ) with
        {
            Class = FaultClass.Place,
            Swarm = new(draw => draw.Milliseconds("add", 5, 100).Percent("loss", 1, 10)),
        };

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new DegradeRule(options, filter, context);

    /// <inheritdoc/>
    private protected override void Begin(PacketFilter filter, FaultContext context)
    {
        if (options.SlowFactor == 1)
        {
            return;
        }

        foreach (
            Node node in context.World.Topology.Nodes.Where(node => filter.IsTarget(node) && !node.IsClient)
        )
        {
            var rule = new SlowReceiver(node, MessageCost * (options.SlowFactor - 1L), context);
            _slowedNodes.Add((node, rule));
            node.SlowDown(options.SlowFactor);
            context.World.Network.AddRule(rule);
        }

        context.Effect.Of("node slowed down", "nodes slowed down").Add(_slowedNodes.Count);
    }

    /// <inheritdoc/>
    private protected override void End(FaultContext context)
    {
        foreach ((Node node, SlowReceiver rule) in _slowedNodes)
        {
            node.SpeedUp(options.SlowFactor);
            context.World.Network.RemoveRule(rule);
        }

        _slowedNodes.Clear();
    }

    private sealed class DegradeRule(BrownoutOptions options, PacketFilter filter, FaultContext context)
        : PacketRule
    {
        private readonly FaultEffect.Tally _droppedTally = context.Effect.Of(
            "message dropped",
            "messages dropped"
        );
        private readonly FaultEffect.Tally _delayedTally = context.Effect.Of(
            "message delayed",
            "messages delayed"
        );

        public override bool Blocks(in Packet packet) =>
            options.Loss.Millionths == 1_000_000 && filter.Matches(packet);

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet))
            {
                return PacketFate.Pass;
            }

            if (options.Loss.Happens(context.Random))
            {
                _droppedTally.Add();
                return PacketFate.Drop("brownout");
            }

            long added = options.Add.Draw(context.Random);
            if (added <= 0)
            {
                return PacketFate.Pass;
            }

            _delayedTally.Add();
            return PacketFate.DelayBy(new SimDuration(added));
        }
    }
}
