using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>Options for the <c>retries:</c> of a mesh.</summary>
internal sealed record MeshRetryOptions : IValidatedOptions
{
    [Option(
        "The maximum number of retries per call.",
        Min = "0",
        Max = "100",
        Default = "2 with istio, otherwise 1 with 'retry-on' or 'per-try-timeout' and 0 without"
    )]
    public int? Max { get; init; }

    [Option(
        "The failures that are retried, as a list or separated by commas: connect-failure, reset (any try without "
            + "a response), gateway-error, 5xx, envoy-ratelimited, a status such as 503 or a range such as 500-504, "
            + "and for gRPC unavailable and internal. A service responds with 503 if it is overloaded, and with 500 "
            + "for its 'errors' or a failed dependency.",
        Default = "connect-failure and unavailable with istio, none with envoy and linkerd, "
            + "and otherwise 5xx, unavailable and internal"
    )]
    public IReadOnlyList<string>? RetryOn { get; init; }

    [Option(
        "The timeout of one try, from when it has a connection. linkerd retries a try that times out, and the "
            + "others do so with 'retry-on' reset, gateway-error or 5xx. If off, a try lasts until the caller's "
            + "timeout.",
        Min = "1ms"
    )]
    [AlsoWritten("attempt-timeout")]
    public SimDuration? PerTryTimeout { get; init; }

    [Option(
        "Whether a retry avoids the replicas of the call's earlier tries, by picking up to five more times.",
        Default = "true with istio, otherwise false"
    )]
    public bool? AvoidTried { get; init; }

    [Option(
        "The maximum number of concurrent retries per caller.",
        Min = "1",
        Default = "3 with envoy, otherwise unlimited"
    )]
    public int? AtOnce { get; init; }

    [Option(
        "The retry budget. istio and envoy limit a caller's concurrent retries to this percentage of its open "
            + "requests, but allow 'min-at-once', so fast failures are hardly limited. linkerd limits retries to this "
            + "percentage of the calls, plus a reserve of 10. If off, there is no budget.",
        Max = "100%"
    )]
    public Ratio? Budget { get; init; }

    [Option(
        "The number of concurrent retries that the budget of istio and envoy always allows. Without 'budget', it "
            + "sets a budget of 20%.",
        Min = "0",
        Default = "3"
    )]
    public int? MinAtOnce { get; init; }

    [Option(
        "The rate of retries allowed beyond 'budget', saved for up to 10 s. Linkerd uses 10/s. With istio or envoy, "
            + "it also makes 'budget' a percentage of the calls, as with linkerd."
    )]
    public Rate? More { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (More is not null && Budget is null)
        {
            yield return ("more", "'more' requires 'budget'");
        }

        foreach (string problem in RetryConditions.ProblemsIn(RetryOn ?? []))
        {
            yield return ("retry-on", problem);
        }
    }
}
