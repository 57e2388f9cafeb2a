using Simulation.Components.Calls;
using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Policies;

/// <summary>
/// Computes the delays of Polly's retry strategy without a pipeline, which would need tasks and the thread pool.
/// </summary>
/// <remarks>Source: Polly.Core, RetryHelper.</remarks>
/// <param name="options">The retry settings.</param>
/// <param name="random">The random stream for jitter.</param>
/// <param name="caller">The process whose retries are reported.</param>
internal sealed class RetrySchedule(PolicyRetryOptions options, RandomStream random, ProcessRef caller)
{
    /// <summary>A bound that keeps delays finite. The delay is then far beyond any run.</summary>
    private const int DoublingsMax = 60;

    private static readonly SimDuration DelayMax = 1_000_000_000.Seconds;

    private readonly RetryBudget? _budget = options.Budget is { } fraction
        ? new(fraction) { Owner = caller }
        : null;

    private readonly RetryFilter _filter = new(options);

    /// <summary>Adds a call to the retry budget.</summary>
    public void OnCall() => _budget?.Earn();

    /// <summary>Counts a retry and returns its delay, or returns null if the call must not be retried.</summary>
    /// <param name="call">The call's retries so far.</param>
    /// <param name="failure">How its latest attempt failed.</param>
    public SimDuration? NextDelay(RetryState call, FailureKind failure)
    {
        if (call.Count >= options.Max || !_filter.Allows(failure) || _budget?.TrySpend() == false)
        {
            return null;
        }

        double delay = options.Backoff.First.Nanoseconds * FactorOf(call);
        call.Count++;
        PolicyMeters.RecordRetry(caller);
        return new SimDuration((long)Math.Min(delay, (options.Backoff.Max ?? DelayMax).Nanoseconds));
    }

    private double FactorOf(RetryState call)
    {
        bool hasJitter = options.Jitter == BackoffJitter.Full;
        if (options.Backoff.Growth == BackoffGrowth.Exponential)
        {
            return hasJitter ? DecorrelatedFactorOf(call) : 1L << Math.Min(call.Count, DoublingsMax);
        }

        double factor = options.Backoff.Growth == BackoffGrowth.Linear ? call.Count + 1 : 1;
        return hasJitter ? factor * (0.75 + 0.5 * random.NextUnit()) : factor;
    }

    /// <summary>Returns the distance to a random point on the curve 2^t * tanh(sqrt(4t)) / 1.4.</summary>
    private double DecorrelatedFactorOf(RetryState call)
    {
        double t = Math.Min(call.Count, DoublingsMax) + random.NextUnit();
        double tanh = 1 - 2 / (PortableMath.Exp(2 * Math.Sqrt(4 * t)) + 1);
        double previous = call.CurvePoint;
        call.CurvePoint = PortableMath.Exp(t * PortableMath.Log(2)) * tanh / 1.4;
        return Math.Abs(call.CurvePoint - previous);
    }
}

/// <summary>The retries of one call so far.</summary>
internal sealed class RetryState
{
    /// <summary>The number of retries.</summary>
    public int Count { get; set; }

    /// <summary>The last point on the curve of exponential backoff with jitter.</summary>
    public double CurvePoint { get; set; }
}
