using Simulation.Kernel.Networking;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>packet-loss</c> fault.</summary>
internal sealed record PacketLossOptions : NetworkTarget
{
    [Option("The percentage of messages that are lost. Like tc netem's loss.", Min = "0%", Max = "100%")]
    public Ratio Loss { get; init; }

    [Option(
        "The probability that a message has the same outcome as the previous one, which makes losses bursty.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Correlation { get; init; }

    [Option(
        "A Gilbert-Elliott model, in which the link alternates between a good and a bad state. Use this "
            + "instead of 'loss'. Like tc netem's gemodel."
    )]
    public GilbertElliottOptions? GilbertElliott { get; init; }

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string Key, string Message) problem in base.Validate())
        {
            yield return problem;
        }

        if ((Loss.Millionths > 0) == (GilbertElliott is not null))
        {
            yield return (
                "loss",
                "packet-loss requires either 'loss' above 0% or 'gilbert-elliott', but not both"
            );
        }
    }
}

/// <summary>A two-state loss model that is evaluated for each message.</summary>
/// <remarks>Source: Gilbert 1960 and Elliott 1963. The parameters are those of tc netem's gemodel.</remarks>
internal sealed record GilbertElliottOptions
{
    [Option(
        "The probability per message of a transition from the good to the bad state.",
        Min = "0%",
        Max = "100%"
    )]
    public required Ratio P { get; init; }

    [Option(
        "The probability per message of a transition from the bad to the good state.",
        Min = "0%",
        Max = "100%"
    )]
    public required Ratio R { get; init; }

    [Option("The percentage of messages lost in the good state.", Min = "0%", Max = "100%")]
    public Ratio Good { get; init; }

    [Option("The percentage of messages lost in the bad state.", Min = "0%", Max = "100%")]
    public Ratio Bad { get; init; } = Ratio.One;
}

/// <summary>A fault that drops a percentage of messages.</summary>
internal sealed class PacketLoss(PacketLossOptions options) : MessageFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<PacketLossOptions>(
            "packet-loss",
            "Drops a percentage of the messages of the selected nodes or links, independently or in bursts.",
            options => new PacketLoss(options)
        ) with
        {
            Class = FaultClass.Network,
            Swarm = new(draw => draw.Percent("loss", 1, 30).AtOneNodeOrAll()) { Weight = 2 },
        };

    /// <inheritdoc/>
    private protected override bool CutsLinks => options.Loss == Ratio.One;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Loss);

    /// <inheritdoc/>
    protected override PacketRule CreateRule(PacketFilter filter, FaultContext context) =>
        new LossRule(options, filter, context);

    private sealed class LossRule(PacketLossOptions options, PacketFilter filter, FaultContext context)
        : PacketRule
    {
        private readonly FaultEffect.Tally _droppedTally = context.Effect.Of(
            "message dropped",
            "messages dropped"
        );
        private readonly RandomStream _random = context.Random;
        private readonly CorrelatedRandom _lossSource = new(options.Correlation);
        private bool _isInBadState;

        public override bool Blocks(in Packet packet) =>
            options is { GilbertElliott: null, Loss.Millionths: 1_000_000 } && filter.Matches(packet);

        public override PacketFate Decide(in Packet packet)
        {
            if (!filter.Matches(packet) || !IsLost())
            {
                return PacketFate.Pass;
            }

            _droppedTally.Add();
            return PacketFate.Drop("packet loss");
        }

        private bool IsLost()
        {
            if (options.GilbertElliott is not { } model)
            {
                return _lossSource.NextMillionth(_random) < options.Loss.Millionths;
            }

            Ratio change = _isInBadState ? model.R : model.P;
            _isInBadState ^= change.Happens(_random);
            return (_isInBadState ? model.Bad : model.Good).Happens(_random);
        }
    }
}
