using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;

namespace Manual;

/// <summary>The options of <c>inject: every-nth-lost</c>. The base type selects the messages.</summary>
public sealed record EveryNthLostOptions : NetworkTarget
{
    [Option("Drops each message whose number is a multiple of this value.", Min = "1")]
    public int Nth { get; init; } = 2;
}

/// <summary>Drops every nth message.</summary>
public sealed class EveryNthLost(EveryNthLostOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<EveryNthLostOptions>(
            "every-nth-lost",
            "Drops every nth message of the selected nodes or link.",
            options => new EveryNthLost(options)
        );

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new CountingRule(filter, options.Nth, context.Effect.Of("message dropped", "messages dropped"));

    private sealed class CountingRule(PacketFilter filter, int n, FaultEffect.Tally dropped) : PacketRule
    {
        private int _count;

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet) || ++_count % n != 0)
            {
                return PacketFate.Pass;
            }

            dropped.Add();
            return PacketFate.Drop("every-nth-lost");
        }
    }
}
