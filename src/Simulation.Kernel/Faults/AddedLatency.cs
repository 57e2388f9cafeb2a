using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>latency</c> fault.</summary>
internal sealed record AddedLatencyOptions : NetworkTarget
{
    [Option("The latency added to each message, as a duration or a distribution. Like tc netem's delay.")]
    public required Distribution Add { get; init; }

    [Option(
        "The maximum random variation of the added latency, in either direction. The added latency is "
            + "never negative."
    )]
    public SimDuration Jitter { get; init; }

    [Option(
        "The probability that a message gets the same jitter as the previous message.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Correlation { get; init; }
}

/// <summary>A fault that adds latency to messages.</summary>
internal sealed class AddedLatency(AddedLatencyOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<AddedLatencyOptions>(
            "latency",
            "Adds constant or random latency to the messages of the selected nodes or links.",
            options => new AddedLatency(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw =>
                draw.Milliseconds("add", 1, 300).Milliseconds("jitter", 0, 50).AtOneNodeOrAll()
            )
            {
                Weight = 6,
                Alternatives =
                [
                    draw =>
                        draw.OneOf("add", "exponential(20ms)", "exponential(200ms)", "exponential(1s)")
                            .AtOneNodeOrAll(),
                ],
            },
        };

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new DelayRule(options, filter, context);

    private sealed class DelayRule(AddedLatencyOptions options, PacketFilter filter, FaultContext context)
        : PacketRule
    {
        private readonly FaultEffect.Tally _delayedTally = context.Effect.Of(
            "message delayed",
            "messages delayed"
        );
        private readonly CorrelatedRandom _jitterSource = new(options.Correlation);

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet))
            {
                return PacketFate.Pass;
            }

            _delayedTally.Add();
            long added = options.Add.Draw(context.Random) + DrawJitter();
            return PacketFate.DelayBy(context.Effect.RecordDelay(added));
        }

        private long DrawJitter()
        {
            long jitter = options.Jitter.Nanoseconds;
            return jitter == 0
                ? 0
                : (long)((Int128)(2 * jitter) * _jitterSource.NextMillionth(context.Random) / 1_000_000)
                    - jitter;
        }
    }
}
