using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services.Balancing;

/// <summary>The outlier detection options under <c>outliers:</c>.</summary>
internal sealed record OutlierOptions
{
    private readonly SimDuration? _maxFor;

    [Option("The number of consecutive failures after which a caller ejects a replica.", Min = "1")]
    [Decision]
    public int Failures { get; init; } = 5;

    [Option(
        "The base ejection time. It is multiplied by the number of times the replica has been ejected.",
        Min = "1ms"
    )]
    [Decision]
    public SimDuration For { get; init; } = 30.Seconds;

    [Option("The maximum ejection time. The default is raised to 'for' if that is longer.", Min = "1ms")]
    public SimDuration MaxFor
    {
        get => _maxFor ?? (For > 300.Seconds ? For : 300.Seconds);
        init => _maxFor = value;
    }

    [Option("The time back in service that lowers a replica's ejection count by one.", Min = "1ms")]
    public SimDuration ForgetAfter { get; init; } = 10.Seconds;

    [Option(
        "The maximum percentage of replicas that can be ejected at once, rounded down. As in Envoy since "
            + "1.28, 10% of fewer than 10 replicas is none. Only replicas that service discovery lists count.",
        Min = "0%",
        Max = "100%"
    )]
    [Decision("50%")]
    public Ratio Max { get; init; } = new(100_000);

    [Option("Whether one replica can always be ejected, regardless of 'max'.")]
    public bool AlwaysOne { get; init; }
}
