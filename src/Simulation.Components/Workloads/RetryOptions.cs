using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>A workload's retry policy.</summary>
public sealed record RetryOptions
{
    [Option("The maximum number of retries after the first attempt.", Min = "1")]
    [Decision("2", IsMain = true, ProlongsWait = true)]
    public int Max { get; init; } = 3;

    [Option(
        "The timeout of each attempt, including the last. The client ignores a later reply. Without this key, it "
            + "retries after the workload's 'timeout' divided by the number of attempts, or after 250ms if "
            + "that is longer, but still accepts a reply to an earlier attempt.",
        Default = "its part of the workload's 'timeout'"
    )]
    [AlsoWritten("per-try-timeout")]
    [Decision]
    public SimDuration? AttemptTimeout { get; init; }

    internal static SimDuration ShortestDefaultWait => 250.Milliseconds;

    [Option("The delay before the first retry. It doubles with each further retry.")]
    [Decision(ProlongsWait = true)]
    public SimDuration Backoff { get; init; } = 50.Milliseconds;

    [Option(
        "The randomization of retry delays. 'full' draws each delay between zero and the backoff, so that "
            + "clients do not retry together. 'none' uses the exact backoff."
    )]
    [Decision]
    public BackoffJitter Jitter { get; init; }

    [Option(
        "The percentage of a client's operations that it can retry, beyond a reserve of 10 retries. If off, "
            + "there is no limit.",
        Max = "100%"
    )]
    [Decision("10%")]
    public Ratio? Budget { get; init; }
}
