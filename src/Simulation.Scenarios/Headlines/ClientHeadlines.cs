using Simulation.Checkers.Specials;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Headlines;

/// <summary>The headline metrics that every workload has. Their keys match those of equivalent expectations.</summary>
/// <param name="workload">The workload's results.</param>
/// <param name="isOnlyWorkload">Whether keys and labels can omit the workload's name.</param>
internal sealed class ClientHeadlines(WorkloadOutcome workload, bool isOnlyWorkload)
{
    /// <summary>Whether the run has a script, whose writes and transactions are not in the history.</summary>
    public bool HasScript { get; init; }

    /// <summary>Returns the metrics of the whole run.</summary>
    public IEnumerable<HeadlineOutcome> Measure()
    {
        WindowOutcome whole = workload.Windows[0];
        int failed = whole.Refused + whole.Lost;
        double requests = whole.Succeeded + failed;
        if (requests == 0)
        {
            return [];
        }

        return
        [
            .. Consistency(),
            Create("availability", "availability", MetricUnit.Ratio, whole.Succeeded / requests),
            .. Failures(failed),
            Latency("p50 latency", Aggregate.P50, whole.LatencyP50),
            Latency("p99 latency", Aggregate.P99, whole.LatencyP99),
            .. workload.AreReadsJudged && whole.Reads > 0
                ? [Count("stale reads", "stale_reads", whole.StaleReads)]
                : (HeadlineOutcome[])[],
            .. HasScript && workload.Aborted == 0
                ? (HeadlineOutcome[])[]
                : [Count("aborted transactions", "aborted", workload.Aborted)],
        ];
    }

    /// <summary>The key <c>failed_requests</c> counts calls, so the requests of a script have their own.</summary>
    private HeadlineOutcome[] Failures(int failedCalls)
    {
        if (!workload.Requests.CountsRuns)
        {
            return [Count($"failed {workload.Requests.Noun}s", "failed_requests", failedCalls)];
        }

        RequestCounts runs = workload.Requests.CountFrom(workload.Windows[0].Start);
        return
        [
            Count("failed requests", "failed_runs", (int)(runs.Failed + runs.Refused)) with
            {
                CountsRuns = true,
            },
            Count("failed calls", "failed_requests", failedCalls),
        ];
    }

    private IEnumerable<HeadlineOutcome> Consistency()
    {
        bool isLock = LockSummary.AppliesTo(workload.Whole);
        if (
            (workload.IsKept || HasScript)
            && (workload.AcknowledgedWrites > 0 || workload.LostWrites.Count > 0)
        )
        {
            yield return Count(
                isLock ? "lost grants and releases" : "lost writes",
                "lost_writes",
                workload.LostWrites.Count
            ) with
            {
                IsAnomaly = true,
                IsLowerBound = !workload.AreAllLossesKnown,
                LossSplit = isLock ? null : workload.LossSplit,
            };
        }

        // A history of only writes satisfies every model, so its observed model means nothing.
        if (!workload.ObservedModels.IsUnknown && !isLock && !workload.Whole.Lend().All(IsBlindWrite))
        {
            yield return Create("observed consistency", "observed", MetricUnit.Count, value: null) with
            {
                Text = workload.Observed,
                Observed = workload.ObservedModels,
                IsAnomaly = true,
            };
        }

        if (!workload.ObservedModels.IsUnknown && workload.History.Has(Functions.Transaction))
        {
            yield return Create("isolation anomalies", "anomalies", MetricUnit.Count, value: null) with
            {
                Text = workload.Anomalies.Count == 0 ? "none" : string.Join(", ", workload.Anomalies),
                IsAnomaly = true,
            };
        }
    }

    private static bool IsBlindWrite(Operation operation) =>
        operation.Function
            is Functions.Write
                or Functions.Delete
                or Functions.Put
                or Functions.Append
                or Functions.Add;

    private HeadlineOutcome Latency(string label, Aggregate percentile, SimDuration? value) =>
        Create(label, "latency", MetricUnit.Duration, value?.Nanoseconds, percentile);

    public HeadlineOutcome Count(string label, string metric, int count) =>
        Create(label, metric, MetricUnit.Count, count) with
        {
            IsTotal = true,
        };

    public HeadlineOutcome Create(
        string label,
        string metric,
        MetricUnit unit,
        double? value,
        Aggregate? aggregate = null
    )
    {
        var call = new MetricCall(aggregate, metric, isOnlyWorkload ? [] : [("workload", workload.Name)]);
        string key = new MetricExpression(call, unit).Text;
        return new HeadlineOutcome(key, isOnlyWorkload ? label : $"{workload.Name}: {label}", unit)
        {
            Value = value,
            Claim = Claims.Of(call, unit) with { Workload = workload.Name },
        };
    }
}
