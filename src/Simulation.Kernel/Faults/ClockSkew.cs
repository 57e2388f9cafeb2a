using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>clock-skew</c> fault.</summary>
internal sealed record ClockSkewOptions : NodeTarget
{
    [Option(
        "How far the node clocks are set forward. A negative value sets them back.",
        Min = "-365d",
        Max = "365d"
    )]
    public required SimDuration Offset { get; init; }
}

/// <summary>A fault that adds a fixed offset to node clocks.</summary>
internal sealed class ClockSkew(ClockSkewOptions options)
    : NodeFault(options, "clock skewed", "clocks skewed")
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClockSkewOptions>(
            "clock-skew",
            "Sets node clocks forward or back by a fixed offset. The clocks are corrected when the "
                + "fault ends.",
            options => new ClockSkew(options)
        ) with
        {
            Class = FaultClass.Clock,
            Swarm = new(draw => draw.Milliseconds("offset", -2_000, 2_000).AtOneNodeOrAll()) { Weight = 3 },
        };

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context) => node.Clock.Shift(options.Offset);

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context) =>
        node.Clock.Shift(SimDuration.Zero - options.Offset);
}
