using Simulation.Kernel.Networking;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>blackhole</c> fault.</summary>
internal sealed record BlackholeOptions : NetworkTarget;

/// <summary>A fault that silently drops messages, like a broken route or a firewall DROP rule.</summary>
internal sealed class Blackhole(BlackholeOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<BlackholeOptions>(
            "blackhole",
            "Silently drops all messages of the selected nodes or links, so callers wait until they "
                + "time out.",
            options => new Blackhole(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.AtOneNode()) { Weight = 2 },
        };

    /// <inheritdoc/>
    private protected override bool CutsLinks => true;

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new DropRule(filter, context);

    private sealed class DropRule(PacketFilter filter, FaultContext context) : PacketRule
    {
        private readonly FaultEffect.Tally _droppedTally = context.Effect.Of(
            "message dropped",
            "messages dropped"
        );

        public override bool Blocks(in Packet packet) => filter.Matches(packet);

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet))
            {
                return PacketFate.Pass;
            }

            _droppedTally.Add();
            return PacketFate.Drop("black hole");
        }
    }
}
