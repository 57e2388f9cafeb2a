using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>capacity-loss</c> fault.</summary>
internal sealed record CapacityLossOptions : NodeTarget
{
    [Option(
        "The percentage of the matching nodes to take down, rounded down to whole nodes.",
        Min = "0%",
        Max = "100%"
    )]
    public required Ratio Share { get; init; }

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Validate()
    {
        if (Mode != TargetMode.All)
        {
            yield return (
                "mode",
                "'mode' does not apply to this fault; use 'share' to set the percentage of nodes"
            );
        }

        foreach ((string Key, string Message) problem in base.Validate())
        {
            yield return problem;
        }
    }
}

/// <summary>A fault that takes down a percentage of the nodes.</summary>
internal static class CapacityLoss
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<CapacityLossOptions>(
            "capacity-loss",
            "Takes down a randomly chosen percentage of the nodes until the fault ends.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Place,
        };

    private static Crash Create(CapacityLossOptions options) =>
        new(
            options with
            {
                Mode = TargetMode.FixedPercent,
                Percent = options.Share,
            },
            new CrashBehavior(null, LosesUnsynced: true, "node lost", "nodes lost")
        );
}
