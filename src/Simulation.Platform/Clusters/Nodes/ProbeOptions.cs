using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Nodes;

/// <summary>The options of a deployment's readiness (<c>probe</c>), liveness or startup probe.</summary>
internal sealed record ProbeOptions
{
    [Option("The interval between probes.", Min = "100ms")]
    [AlsoWritten("inter", "interval")]
    public SimDuration Every { get; init; } = 10.Seconds;

    [Option(
        "The probe timeout. A probe waits for a worker behind earlier requests, even if the queue is full. It "
            + "also fails during the service's 'cold-start', and while the process is paused.",
        Min = "1ms"
    )]
    public SimDuration Timeout { get; init; } = 1.Seconds;

    [Option(
        "The number of consecutive failures after which a pod gets no traffic (readiness) or is restarted "
            + "(liveness and startup).",
        Min = "1"
    )]
    [AlsoWritten("unhealthy-after", "fall")]
    public int Failures { get; init; } = 3;

    [Option(
        "The number of consecutive successes after which a pod is ready. Only the readiness probe can "
            + "require more than one.",
        Min = "1",
        Max = "1000"
    )]
    [AlsoWritten("healthy-after", "rise")]
    public int Successes { get; init; } = 1;

    [Option(
        "The time after a container's start during which the probe does not run.",
        Min = "0s",
        Max = "24h"
    )]
    public SimDuration InitialDelay { get; init; }
}
