using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>corrupt</c> fault.</summary>
internal sealed record CorruptOptions : NetworkTarget
{
    [Option("The percentage of messages that are corrupted.", Min = "0%", Max = "100%")]
    public required Ratio Share { get; init; }

    [Option(
        "Whether a checksum detects the corruption, so that the message is dropped. If false, a "
            + "message that carries a value arrives with a wrong value, and any other message is dropped "
            + "as unreadable."
    )]
    public bool Detected { get; init; } = true;
}

/// <summary>A fault that corrupts messages in flight.</summary>
internal sealed class Corrupt(CorruptOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<CorruptOptions>(
            "corrupt",
            "Corrupts a percentage of the messages of the selected nodes or links, with or without "
                + "detection by a checksum.",
            options => new Corrupt(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.Percent("share", 1, 20).AtOneNodeOrAll()),
        };

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new CorruptionRule(options, filter, context);

    private sealed class CorruptionRule(CorruptOptions options, PacketFilter filter, FaultContext context)
        : PacketRule
    {
        private readonly FaultEffect.Tally _detectedTally = context.Effect.Of(
            "damaged message dropped",
            "damaged messages dropped"
        );
        private readonly FaultEffect.Tally _undetectedTally = context.Effect.Of(
            "damaged message delivered",
            "damaged messages delivered"
        );

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet) || !options.Share.Happens(context.Random))
            {
                return PacketFate.Pass;
            }

            if (options.Detected || packet.Message is not ICorruptible corruptible)
            {
                _detectedTally.Add();
                return PacketFate.Drop("damaged");
            }

            _undetectedTally.Add();
            context.World.Network.Release(packet with { Message = corruptible.Corrupted() });
            return PacketFate.Held;
        }
    }
}
