using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Reconciling;

/// <summary>The options under a <c>leader-election</c> key.</summary>
/// <remarks>Source: Kubernetes, client-go, tools/leaderelection/leaderelection.go.</remarks>
internal sealed record LeaderElectionOptions : IValidatedOptions
{
    [Option(
        "How long a candidate waits after the last renewal that it saw before it takes the lease.",
        Min = "1s",
        Max = "1h"
    )]
    public SimDuration LeaseDuration { get; init; } = 15.Seconds;

    [Option("How long the leader tries to renew the lease before it steps down.", Min = "200ms", Max = "1h")]
    public SimDuration RenewDeadline { get; init; } = 10.Seconds;

    [Option(
        "The interval between renewals of the lease. Candidates retry after up to 2.2 times this interval.",
        Min = "100ms",
        Max = "1h"
    )]
    public SimDuration RetryPeriod { get; init; } = 2.Seconds;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (LeaseDuration <= RenewDeadline)
        {
            yield return (
                "lease-duration",
                $"'lease-duration' must be longer than 'renew-deadline' ({RenewDeadline})"
            );
        }

        if (RenewDeadline * 5 <= RetryPeriod * 6)
        {
            yield return (
                "renew-deadline",
                $"'renew-deadline' must be longer than 1.2 times 'retry-period' ({RetryPeriod})"
            );
        }
    }
}
