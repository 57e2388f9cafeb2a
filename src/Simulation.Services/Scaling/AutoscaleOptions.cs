using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>Options for <c>autoscale:</c>.</summary>
internal sealed record AutoscaleOptions : IValidatedOptions
{
    [Option("The scaling algorithm. hpa models the Kubernetes Horizontal Pod Autoscaler.")]
    public AutoscalerKind Kind { get; init; } = AutoscalerKind.Hpa;

    [Option("The target utilization. With two targets, the one that needs more replicas applies.")]
    public required AutoscaleTarget Target { get; init; }

    [Option("The minimum number of replicas.", Min = "1")]
    [Decision]
    public int Min { get; init; } = 1;

    [Option("The maximum number of replicas.", Min = "1", Max = "10000")]
    [Decision]
    public required int Max { get; init; }

    [Option("The time from a scaling decision until the new replica serves requests.")]
    public Distribution Startup { get; init; } = Distribution.Constant(10_000_000_000);

    [Option("How often the autoscaler measures load and makes a scaling decision.", Min = "1s")]
    [Decision]
    public SimDuration Every { get; init; } = 15.Seconds;

    [Option(
        "How far the load may deviate from the target before the autoscaler acts.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Tolerance { get; init; } = new(100_000);

    [Option(
        "The scale-down stabilization window: how long fewer replicas must have been sufficient before "
            + "any is stopped."
    )]
    [Decision]
    public SimDuration ScaleInAfter { get; init; } = 5.Minutes;

    [Option(
        "The maximum time for an endpoint change to reach all callers. Each caller learns of it after a "
            + "fraction of this time.",
        Min = "0s"
    )]
    public SimDuration HeardWithin { get; init; } = 1.Seconds;

    [Option("How long a replica may be unresponsive before the autoscaler replaces it.", Min = "1s")]
    public SimDuration LostAfter { get; init; } = 50.Seconds;

    /// <summary>Returns these options as input for the scaling algorithm, for one target.</summary>
    internal ScalingGoal GoalFor(Ratio target) =>
        new(target, Min, Max)
        {
            Tolerance = Tolerance,
            Down = new ShrinkingPace { Window = ScaleInAfter },
        };

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Min > Max)
        {
            yield return ("min", "'min' must not exceed 'max'");
        }
    }
}

/// <summary>The target of an autoscaler.</summary>
internal sealed record AutoscaleTarget : IValidatedOptions
{
    [Option(
        "The target percentage of time in which a replica's workers process requests. 0% means no such target.",
        Min = "1%",
        Max = "100%",
        AllowsZero = true
    )]
    [Decision]
    public Ratio Cpu { get; init; }

    [Option(
        "The target percentage of a replica's workers that are occupied, like thread pool utilization. Unlike "
            + "'cpu', it counts workers that wait for a dependency with 'while-waiting: held'.",
        Min = "1%",
        Max = "100%"
    )]
    public Ratio? Workers { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Cpu == Ratio.Zero && Workers is null)
        {
            yield return ("cpu", "an autoscaler needs a target: set 'cpu' or 'workers', such as 'cpu: 60%'");
        }
    }
}

/// <summary>An autoscaling algorithm.</summary>
internal enum AutoscalerKind
{
    /// <summary>The Kubernetes Horizontal Pod Autoscaler.</summary>
    Hpa,
}
