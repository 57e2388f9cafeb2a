using Simulation.Import.Model;
using Simulation.Import.Requests;
using Simulation.Import.Traces;

namespace Simulation.Import.Inference;

/// <summary>Infers how a caller treats a dependency, from its calls and above all from those that failed.</summary>
internal static class DependencyInference
{
    /// <summary>The shortest timeout that a scenario accepts.</summary>
    public const long TimeoutNanosecondsMin = 10_000_000;

    /// <summary>The longest timeout that a scenario accepts.</summary>
    public const long TimeoutNanosecondsMax = 86_400_000_000_000;

    private const int InferredRetriesMax = 10;

    /// <summary>Sets the delay, the kind of call, and whether it is asynchronous or optional.</summary>
    /// <param name="dependency">The dependency to fill in.</param>
    /// <param name="attempts">All its attempts.</param>
    public static void Describe(Dependency dependency, List<Request> attempts)
    {
        List<Request> successes = attempts.FindAll(call => !call.CallFailed);
        List<Request> answered = successes.FindAll(call =>
            call is { Visibility: Visibility.Traced, Waited: false }
        );
        dependency.Delay = new Samples(answered.Select(call => call.Gap)).Quantiles();
        dependency.P99 = new Samples(successes.Select(call => call.CallDuration)).Percentile(99);
        bool isCache = DatabaseConventions.IsCache(attempts[0].Database ?? dependency.Target.Service.Label);
        dependency.IsLookup = isCache && !dependency.Target.Writes;
        dependency.UsesPool = !isCache && attempts[0].Database is not null;
        dependency.IsByInterface = attempts.TrueForAll(call => call.IsByInterface);
        int outliving = attempts.Count(call =>
            call.CallEnd > call.Parent!.End + Request.RoundingNanoseconds || call.CallStart > call.Parent.End
        );
        if (
            attempts[0] is { IsMessage: true, Visibility: Visibility.Traced }
            || attempts[0].Parent!.Visibility == Visibility.Untraced
        )
        {
            dependency.IsAsync = new(true, Source.Observed, "message delivery");
        }
        else if (outliving * 2 > attempts.Count)
        {
            dependency.IsAsync = new(
                true,
                Source.Observed,
                $"{Numbers.Count(outliving, "call")} outlived the request"
            );
        }
        else if (attempts[0].IsMessage || attempts[0].Client?.Kind == SpanKind.Producer)
        {
            dependency.IsAsync = new(true);
        }
        else
        {
            dependency.IsOptional = InferOptional(attempts);
        }
    }

    /// <summary>
    /// Sets the timeout and retries of all dependencies between two services, which usually share a client.
    /// </summary>
    public static void DescribePolicy(IReadOnlyList<(Dependency Dependency, List<Request> Attempts)> edge)
    {
        List<Request> all = [.. edge.SelectMany(part => part.Attempts)];
        Sourced<RetryPolicy?>? shared = InferRetry(all);
        foreach ((Dependency dependency, List<Request> attempts) in edge)
        {
            long slowest = attempts
                .Where(call => !call.CallFailed)
                .Select(call => call.CallDuration)
                .DefaultIfEmpty()
                .Max();
            long typical = dependency.P99 ?? 0;
            dependency.Timeout = InferTimeout(attempts, typical)
                ?? InferTimeout(all, slowest)
                ?? dependency.Timeout;
            dependency.Retry = InferRetry(attempts)
                ?? (attempts.Exists(call => call.CallFailed) ? null : shared)
                ?? dependency.Retry;
        }
    }

    private static Sourced<bool> InferOptional(List<Request> attempts)
    {
        // A request that has several failed dependencies does not show which of them it needed.
        List<Request> failures = attempts.FindAll(call => call is { CallFailed: true, NextAttempt: null });
        int survived = failures.Count(call => !call.Parent!.Failed);
        int fatal = failures.Count(call =>
            call.Parent!.Failed
            && call.Parent.Calls.All(other =>
                other.Key == call.Key || !other.CallFailed || other.NextAttempt is not null
            )
        );
        return survived > fatal
                ? new(
                    true,
                    Source.Inferred,
                    $"{Numbers.Count(survived, "call")} failed and the request succeeded"
                )
            : fatal > 0
                ? new(false, Source.Inferred, $"{Numbers.Count(fatal, "call")} failed and so did the request")
            : attempts.TrueForAll(call => call.Parent!.IsPassThrough)
                ? new(false, Source.Inferred, "a proxy needs its upstream")
            : new(false);
    }

    /// <summary>Returns the shortest timed-out attempt that successful attempts do not contradict, or null.</summary>
    private static Sourced<long?>? InferTimeout(List<Request> attempts, long successfulDuration)
    {
        long shortest = Math.Max(TimeoutNanosecondsMin, successfulDuration / 10 * 9);
        Samples timeouts = new(
            attempts
                .Where(call => call.TimedOut && call.CallDuration >= shortest)
                .Select(call => call.CallDuration)
        );
        return timeouts.Percentile(0) is { } timeout
            ? new(
                (long)Numbers.Round(Math.Min(timeout, TimeoutNanosecondsMax), 2),
                Source.Inferred,
                $"{Numbers.Count(timeouts.Count, "call")} timed out"
            )
            : null;
    }

    private static Sourced<RetryPolicy?>? InferRetry(List<Request> attempts)
    {
        List<Request> retried = attempts.FindAll(call => call is { IsRetry: false, NextAttempt: not null });
        if (retried.Count == 0)
        {
            return null;
        }

        static int RetriesOf(Request first)
        {
            int retries = 0;
            for (Request? attempt = first.NextAttempt; attempt is not null; attempt = attempt.NextAttempt)
            {
                retries++;
            }

            return retries;
        }

        long backoff = new Samples(
            retried.Select(call => Math.Max(0, call.NextAttempt!.CallStart - call.CallEnd))
        ).Median;
        int seen = retried.Max(RetriesOf);
        int needed = RetriesThatExplainNoFailure(attempts);
        return new(
            new(Math.Max(seen, needed), $"constant({Numbers.Duration(backoff, 2)})"),
            Source.Inferred,
            $"{Numbers.Count(retried.Count, "call")} retried"
                + (needed > seen ? ", and none failed in the end" : "")
        );
    }

    /// <summary>
    /// Returns the fewest retries with which independent failures are consistent with no call failing in the end,
    /// or zero if a call did fail. The traces show only a lower bound if no call used up its retries.
    /// </summary>
    private static int RetriesThatExplainNoFailure(List<Request> attempts)
    {
        if (attempts.Exists(call => call is { CallFailed: true, NextAttempt: null }))
        {
            return 0;
        }

        // By the rule of three, seeing no failure is plausible if at most three are expected.
        int failures = attempts.Count(call => call.CallFailed);
        double failureRatio = (double)failures / attempts.Count;
        int retries = 0;
        for (
            double expected = (attempts.Count - failures) * failureRatio;
            expected > 3;
            expected *= failureRatio
        )
        {
            retries++;
        }

        return Math.Min(retries, InferredRetriesMax);
    }
}
