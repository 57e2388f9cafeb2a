using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>ntp-lost</c> fault.</summary>
internal sealed record NtpLostOptions : NodeTarget
{
    [Option(
        "The maximum clock drift in parts per million, in either direction. Each node gets a random drift.",
        Min = "1",
        Max = "1000000"
    )]
    public int PpmMax { get; init; } = 50;
}

/// <summary>A fault that stops time synchronization, so each clock drifts at its own rate.</summary>
internal sealed class NtpLost(NtpLostOptions options)
    : NodeFault(options, "clock unsynchronized", "clocks unsynchronized")
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<NtpLostOptions>(
            "ntp-lost",
            "Stops NTP synchronization. Each clock drifts at its own random rate until the fault ends.",
            options => new NtpLost(options)
        ) with
        {
            Class = FaultClass.Clock,
            Swarm = new(draw => draw.Number("ppm-max", 50, 1_000)),
        };

    private readonly List<AppliedDrift> _drifts = [];

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context)
    {
        int ppm = context.Random.NextBelow((2 * options.PpmMax) + 1) - options.PpmMax;
        _drifts.Add(AppliedDrift.Begin(node, ppm == 0 ? 1 : ppm, context.World.Loop));
    }

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context)
    {
        AppliedDrift drifting = _drifts.Find(other => ReferenceEquals(other.Node, node))!;
        _drifts.Remove(drifting);
        drifting.End(context.World.Loop);
    }
}
