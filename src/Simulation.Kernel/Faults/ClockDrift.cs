using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>clock-drift</c> fault.</summary>
internal sealed record ClockDriftOptions : NodeTarget
{
    [Option(
        "The clock drift in parts per million. A negative value makes the clocks run slow. Typical "
            + "quartz oscillators drift by 20 to 50 ppm.",
        Min = "-900000",
        Max = "10000000"
    )]
    public required int Ppm { get; init; }
}

/// <summary>A fault that makes node clocks run fast or slow.</summary>
internal sealed class ClockDrift(ClockDriftOptions options)
    : NodeFault(options, "clock drifted", "clocks drifted")
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClockDriftOptions>(
            "clock-drift",
            "Makes node clocks run fast or slow. The clocks are corrected when the fault ends.",
            options => new ClockDrift(options)
        ) with
        {
            Class = FaultClass.Clock,
            Swarm = new(draw => draw.Number("ppm", -50_000, 50_000).AtOneNodeOrAll()),
        };

    private readonly List<AppliedDrift> _drifts = [];

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context) =>
        _drifts.Add(AppliedDrift.Begin(node, options.Ppm, context.World.Loop));

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context)
    {
        AppliedDrift drifting = _drifts.Find(other => ReferenceEquals(other.Node, node))!;
        _drifts.Remove(drifting);
        drifting.End(context.World.Loop);
    }
}
