using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>The options under a cluster's <c>node-autoscaler</c> key.</summary>
internal sealed record NodeAutoscalerOptions
{
    [Option(
        "The maximum number of worker nodes. This includes the fixed nodes in 'runs-on', which are never "
            + "removed.",
        Min = "1",
        Max = "1000"
    )]
    public required int Max { get; init; }

    [Option("The time from requesting a node until it is running.", Min = "1s")]
    public SimDuration Provision { get; init; } = 60.Seconds;

    [Option("The interval between scans for unschedulable pods and unneeded nodes.", Min = "1s")]
    public SimDuration Every { get; init; } = 10.Seconds;

    [Option("How long a node must be unneeded before it is removed.", Min = "0s")]
    public SimDuration UnneededFor { get; init; } = 10.Minutes;

    [Option(
        "The utilization, measured by pod requests, below which a node is unneeded if its pods fit "
            + "elsewhere.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Below { get; init; } = new(500_000);

    [Option("How long scale-down is suspended after a scale-up.", Min = "0s")]
    public SimDuration AfterAdd { get; init; } = 10.Minutes;

    internal NodeScalingGoal ToScalingGoal(int min) =>
        new(min, Max)
        {
            UtilizationThreshold = Below,
            UnneededFor = UnneededFor,
            DelayAfterAdd = AfterAdd,
        };
}
