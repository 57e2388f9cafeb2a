using Simulation.Components.Calls;
using Simulation.Components.Extensions;
using Simulation.Components.Services.Policies;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Policies;

/// <summary>
/// Options for <c>policy:</c>. The configured strategies wrap a call in this order, outermost first:
/// fallback, rate-limit, bulkhead, retry, circuit-breaker, hedge, timeout.
/// </summary>
internal sealed record PolicyOptions : IValidatedOptions
{
    [Option("The full name of a C# class that builds the whole pipeline. Requires 'assembly'.")]
    public string? Type { get; init; }

    [Option("The path of the .dll that contains 'type', relative to the working directory.")]
    public string? Assembly { get; init; }

    [Option("Returns a fallback result for a read that fails after all attempts.")]
    [Decision]
    public FallbackOptions? Fallback { get; init; }

    [Option("Limits the rate of a replica's calls. Excess calls fail immediately.")]
    public RateLimitOptions? RateLimit { get; init; }

    [Option("Limits the number of a replica's concurrent calls.")]
    [Decision]
    public BulkheadOptions? Bulkhead { get; init; }

    [Option(
        "The timeout of one attempt.",
        Min = "10ms",
        Max = "1d",
        Default = "the service's 'call-timeout'"
    )]
    [Decision]
    public SimDuration? Timeout { get; init; }

    [Option("Retries failed attempts.")]
    [Decision("off")]
    public PolicyRetryOptions? Retry { get; init; }

    [Option("Fails calls immediately for a while after too many failures.")]
    [Decision]
    public CircuitBreakerOptions? CircuitBreaker { get; init; }

    [Option("Starts a parallel attempt if the first is slow, and uses the first response.")]
    [Decision("off")]
    public HedgeOptions? Hedge { get; init; }

    /// <summary>Whether the policy has more than a timeout and retries, which steps apply without Polly.</summary>
    internal bool NeedsPipeline =>
        Type is not null
        || Fallback is not null
        || RateLimit is not null
        || Bulkhead is not null
        || CircuitBreaker is not null
        || Hedge is not null;

    /// <summary>Whether the retry of a refused connection goes to another replica.</summary>
    internal bool Redispatches => Retry?.RetryOn is not null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Type is null || Assembly is null)
        {
            if (Type is not null || Assembly is not null)
            {
                yield return (
                    Type is null ? "assembly" : "type",
                    "a compiled policy requires both 'type' and 'assembly'"
                );
            }

            yield break;
        }

        if (this != new PolicyOptions { Type = Type, Assembly = Assembly })
        {
            yield return ("type", "a compiled policy defines the whole pipeline: remove the other keys");
        }

        if (UserClass<ICallPolicy>.Problem(Type, Assembly) is { } problem)
        {
            yield return problem;
        }
    }
}

/// <summary>Options for the <c>retry:</c> of a policy.</summary>
internal sealed record PolicyRetryOptions : IValidatedOptions
{
    /// <summary>The longest delay that Polly supports.</summary>
    private static readonly SimDuration PauseMax = 86_400.Seconds;

    [Option("The maximum number of retries after the first attempt.", Min = "1")]
    [Decision("2", IsMain = true, ProlongsWait = true)]
    public int Max { get; init; } = 3;

    [Option(
        "The delay between attempts, such as constant(20ms), linear(50ms) or exponential(50ms, max=1s). "
            + "A plain duration means exponential."
    )]
    public Backoff Backoff { get; init; } = new(50.Milliseconds, BackoffGrowth.Exponential);

    [Option(
        "Whether delays are randomized with Polly's jitter, so that callers do not retry together: full "
            + "or none."
    )]
    [Decision]
    public BackoffJitter Jitter { get; init; }

    [Option(
        "The percentage of calls that may be retried, in addition to a reserve of 10 retries. If off, "
            + "there is no budget.",
        Max = "100%"
    )]
    [Decision("10%")]
    public Ratio? Budget { get; init; }

    [Option(
        "The failures that are retried, with the names of a mesh's 'retry-on': connect-failure, reset (any attempt "
            + "without a response), gateway-error, 5xx, or a status such as 503. The retry of a refused connection "
            + "then avoids the replica that refused last, so connect-failure is like HAProxy's 'option redispatch'.",
        Default = "every failure"
    )]
    public IReadOnlyList<string>? RetryOn { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        foreach (string problem in RetryConditions.ProblemsIn(RetryOn ?? []))
        {
            yield return ("retry-on", problem);
        }

        if (Backoff.First > PauseMax || Backoff.Max > PauseMax)
        {
            yield return ("backoff", "a delay must not exceed one day");
        }
    }
}

/// <summary>Options for <c>circuit-breaker:</c>.</summary>
internal sealed record CircuitBreakerOptions
{
    [Option("The percentage of failed calls that opens the circuit.", Min = "1%", Max = "100%")]
    [Decision]
    public Ratio FailureRatio { get; init; } = new(500_000);

    [Option("The window over which failures are counted.", Min = "500ms", Max = "1d")]
    public SimDuration Window { get; init; } = 10.Seconds;

    [Option("The minimum number of calls in the window before the circuit can open.", Min = "2")]
    [Decision]
    public int MinCalls { get; init; } = 20;

    [Option("How long the circuit stays open before it allows a trial call.", Min = "500ms", Max = "1d")]
    [Decision("5s")]
    public SimDuration OpenFor { get; init; } = 15.Seconds;
}

/// <summary>Options for <c>hedge:</c>.</summary>
internal sealed record HedgeOptions
{
    [Option("How long to wait for an attempt before starting another in parallel.", Max = "49d")]
    [Decision("50ms")]
    public SimDuration After { get; init; } = 50.Milliseconds;

    [Option("The maximum number of attempts in addition to the first.", Min = "1", Max = "10")]
    public int Max { get; init; } = 1;
}

/// <summary>Options for <c>rate-limit:</c>.</summary>
internal sealed record RateLimitOptions
{
    [Option("The maximum sustained call rate of a replica.")]
    [Decision]
    public required Rate Rate { get; init; }

    [Option("The maximum burst of calls after an idle period.", Min = "1")]
    public int Burst { get; init; } = 10;
}

/// <summary>Options for <c>bulkhead:</c>.</summary>
internal sealed record BulkheadOptions
{
    [Option("The maximum number of concurrent calls. A call keeps its slot during retries.", Min = "1")]
    [Decision("2", "10")]
    public int Limit { get; init; } = 10;

    [Option("The number of calls that may wait for a slot. Further calls fail immediately.", Min = "0")]
    public int Queue { get; init; }
}

/// <summary>Options for <c>fallback:</c>.</summary>
internal sealed record FallbackOptions
{
    [Option(
        "What a failed read returns: the last successful result of the same read, if there is one "
            + "(last-known), or an empty value (nothing)."
    )]
    [Decision("last-known", InventsReads = true)]
    public FallbackAnswer Answer { get; init; } = FallbackAnswer.LastKnown;
}

/// <summary>The result that a failed read returns.</summary>
internal enum FallbackAnswer
{
    /// <summary>The last successful result of the same read.</summary>
    LastKnown,

    /// <summary>The value of a key that was never written.</summary>
    Nothing,
}
