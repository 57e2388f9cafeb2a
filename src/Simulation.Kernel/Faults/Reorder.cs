using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>reorder</c> fault.</summary>
internal sealed record ReorderOptions : NetworkTarget
{
    [Option("The percentage of messages that are delayed.", Min = "0%", Max = "100%")]
    public required Ratio Share { get; init; }

    [Option("The delay added to a reordered message.", Min = "1ns")]
    public SimDuration Gap { get; init; } = 10.Milliseconds;
}

/// <summary>A fault that delays some messages so that later ones overtake them.</summary>
internal sealed class Reorder(ReorderOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ReorderOptions>(
            "reorder",
            "Delays a percentage of the messages of the selected nodes or links so that later "
                + "messages overtake them.",
            options => new Reorder(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.Percent("share", 1, 50).Milliseconds("gap", 1, 50).AtOneNodeOrAll()),
        };

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new ReorderRule(options, filter, context);

    private sealed class ReorderRule(ReorderOptions options, PacketFilter filter, FaultContext context)
        : PacketRule
    {
        private readonly FaultEffect.Tally _delayedTally = context.Effect.Of(
            "message held back",
            "messages held back"
        );

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet) || !options.Share.Happens(context.Random))
            {
                return PacketFate.Pass;
            }

            _delayedTally.Add();
            return PacketFate.DelayBy(options.Gap);
        }
    }
}
