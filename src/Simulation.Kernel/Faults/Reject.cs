using Simulation.Kernel.Networking;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>reject</c> fault.</summary>
internal sealed record RejectOptions : NetworkTarget;

/// <summary>A fault that refuses messages immediately, like a closed port or a firewall REJECT rule.</summary>
internal sealed class Reject(RejectOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RejectOptions>(
            "reject",
            "Immediately refuses the messages of the selected nodes or links, so the sender knows "
                + "that they were not delivered.",
            options => new Reject(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.AtOneNode()),
        };

    /// <inheritdoc/>
    private protected override bool CutsLinks => true;

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new RefuseRule(filter, context);

    private sealed class RefuseRule(PacketFilter filter, FaultContext context) : PacketRule
    {
        private readonly FaultEffect.Tally _refusedTally = context.Effect.Of(
            "message refused",
            "messages refused"
        );

        internal override bool SendsRefusals => true;

        public override bool Blocks(in Packet packet) => filter.Matches(packet);

        public override PacketFate Decide(in Packet packet)
        {
            if (!Blocks(packet) || packet.Message is Refusal)
            {
                return PacketFate.Pass;
            }

            _refusedTally.Add();
            context.World.Network.Refuse(packet);
            return PacketFate.Held;
        }
    }
}
