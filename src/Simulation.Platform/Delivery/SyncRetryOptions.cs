using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>The options under the <c>retry</c> key of a <c>gitops</c> component.</summary>
internal sealed record SyncRetryOptions : IValidatedOptions
{
    [Option(
        "The maximum number of retries of a failed sync. After that, only a new commit starts a sync.",
        Min = "0",
        Max = "1000"
    )]
    public int Max { get; init; } = 5;

    [Option("The delay before the first retry.", Min = "1ms")]
    public SimDuration Backoff { get; init; } = 5.Seconds;

    [Option("The factor by which the delay grows with each retry.", Min = "1", Max = "100")]
    public int Factor { get; init; } = 2;

    [Option("The maximum delay between retries.", Min = "1ms", Max = "24h")]
    public SimDuration MaxBackoff { get; init; } = 3.Minutes;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() =>
        MaxBackoff < Backoff ? [("backoff", $"'backoff' must not exceed 'max-backoff' ({MaxBackoff})")] : [];

    /// <summary>Returns the backoff after the given number of failures, starting from 1.</summary>
    internal SimDuration BackoffAfter(int failureCount)
    {
        SimDuration pause = Backoff;
        for (int count = 1; count < failureCount && pause < MaxBackoff; count++)
        {
            pause *= Factor;
        }

        return pause < MaxBackoff ? pause : MaxBackoff;
    }
}
