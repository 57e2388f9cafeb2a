using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>How the vertical pod autoscaler applies its recommendation.</summary>
internal enum VpaMode
{
    /// <summary>Applies the recommendation to new pods, and evicts pods that are far from it.</summary>
    Recreate,

    /// <summary>Applies the recommendation only to new pods.</summary>
    Initial,

    /// <summary>Only reports the recommendation as a metric.</summary>
    Off,
}

/// <summary>The options under a deployment's <c>vpa</c> key (a VerticalPodAutoscaler).</summary>
internal sealed record VpaOptions
{
    [Option(
        "How recommendations are applied. recreate: to new pods, and by evicting pods that are far from "
            + "them, at most half at a time. initial: only to new pods. off: they are only reported."
    )]
    public VpaMode Mode { get; init; }

    [Option(
        "The interval at which the autoscaler samples usage, updates its recommendation and evicts pods.",
        Min = "1s"
    )]
    public SimDuration Every { get; init; } = 1.Minutes;

    [Option(
        "The percentile of observed usage that the recommendation is based on.",
        Min = "50%",
        Max = "95%"
    )]
    public Ratio Percentile { get; init; } = RequestGoal.Default.Percentile;

    [Option("The safety margin added to the recommended requests.", Min = "0%", Max = "100%")]
    public Ratio Margin { get; init; } = RequestGoal.Default.Margin;

    [Option("The time in which a usage sample loses half of its weight.", Min = "1h", Max = "8760h")]
    public SimDuration HalfLife { get; init; } = RequestGoal.Default.HalfLife;
}
