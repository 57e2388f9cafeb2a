using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>The options under a deployment's <c>hpa</c> key (a HorizontalPodAutoscaler).</summary>
internal sealed record HpaOptions : IValidatedOptions
{
    private readonly Ratio? _cpu;
    private readonly GrowthPace? _up;
    private readonly ShrinkingPace? _down;

    [Option(
        "The target average CPU utilization, as a percentage of each pod's CPU request. The default applies "
            + "only if no other target is set. With several targets, the one that needs the most pods applies.",
        Min = "1%"
    )]
    public Ratio Cpu
    {
        get => _cpu ?? new(500_000);
        init => _cpu = value;
    }

    [Option("The target average memory use, as a percentage of each pod's memory request.", Min = "1%")]
    public Ratio? Memory { get; init; }

    [Option("The target average rate of incoming requests per pod, like a custom metric of type Pods.")]
    public Rate? RequestRate { get; init; }

    [Option(
        "The target average number of requests per pod that are queued, being processed or waiting for "
            + "dependencies, like a custom metric of type Pods.",
        Min = "1",
        Max = "1000000"
    )]
    public int? InFlight { get; init; }

    [Option("The minimum number of pods.", Min = "1")]
    public int Min { get; init; } = 1;

    [Option("The maximum number of pods.", Min = "1", Max = "10000")]
    public required int Max { get; init; }

    [Option("The interval between scaling decisions.", Min = "1s")]
    public SimDuration Every { get; init; } = 15.Seconds;

    [Option(
        "The relative deviation from the target utilization within which no scaling happens.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Tolerance { get; init; } = new(100_000);

    [Option(
        "The interval at which metrics are collected from the nodes. Decisions use the latest values.",
        Min = "1s"
    )]
    public SimDuration MetricsEvery { get; init; } = 15.Seconds;

    [Option(
        "The stabilization window and rate limits for scaling up. If neither 'up' nor 'down' is set, each "
            + "step instead at most doubles the pods or raises them to four, as in an HPA without 'behavior'."
    )]
    public GrowthPace Up
    {
        get => _up ?? new();
        init => _up = value;
    }

    [Option("The stabilization window and rate limits for scaling down.")]
    public ShrinkingPace Down
    {
        get => _down ?? new();
        init => _down = value;
    }

    /// <summary>Whether CPU utilization is one of the targets.</summary>
    internal bool TargetsCpu =>
        _cpu is not null || (Memory is null && RequestRate is null && InFlight is null);

    /// <summary>Whether a target is relative to the pods' resource requests.</summary>
    internal bool DependsOnRequests => TargetsCpu || Memory is not null;

    internal ScalingGoal Goal =>
        new(Cpu, Min, Max)
        {
            Tolerance = Tolerance,
            Up = Up,
            Down = Down,
            HasBehavior = _up is not null || _down is not null,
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
