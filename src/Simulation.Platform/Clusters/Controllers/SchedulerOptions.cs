using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>The options under a cluster's <c>scheduler</c> key.</summary>
internal sealed record SchedulerOptions : IValidatedOptions
{
    [Option(
        "The initial delay before an unschedulable pod is retried once capacity may be free.",
        Min = "1ms"
    )]
    public SimDuration Backoff { get; init; } = 1.Seconds;

    [Option(
        "The maximum delay before an unschedulable pod is retried. The delay doubles with each failure.",
        Min = "1ms"
    )]
    public SimDuration MaxBackoff { get; init; } = 10.Seconds;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (MaxBackoff < Backoff)
        {
            yield return ("max-backoff", "'max-backoff' must be at least 'backoff'");
        }
    }
}
