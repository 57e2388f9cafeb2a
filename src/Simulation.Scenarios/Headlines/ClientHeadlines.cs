using Simulation.Checkers.Specials;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Headlines;

/// <summary>The headline metrics that every workload has. Their keys match those of equivalent expectations.</summary>
/// <param name="workload">The workload's results.</param>
/// <param name="run">The run's measurements.</param>
/// <param name="isOnlyWorkload">Whether keys and labels can omit the workload's name.</param>
internal sealed class ClientHeadlines(WorkloadOutcome workload, RunMeasurements run, bool isOnlyWorkload)
{
    private const int TailRequestsMin = 2_000;
    private const int StallFactor = 10;

    /// <summary>Whether the run has a script, whose writes and transactions are not in the history.</summary>
    private bool HasScript => run.Evidence.Facts.Script is not null;

    private Window Whole => new(workload.Windows[0].Start, workload.Windows[0].End);

    /// <summary>Returns the metrics of the whole run.</summary>
    public IEnumerable<HeadlineOutcome> Measure()
    {
        HeadlineOutcome availability = Measure("availability", "availability");
        if (availability.Value is null)
        {
            return [];
        }

        HeadlineOutcome stale = Measure("stale reads", "stale_reads") with { IsWeakAnomaly = true };
        HeadlineOutcome applied = Measure("failed writes that took effect", FailedWrites.Metric.Name) with
        {
            LeadsAbove = 0,
        };
        HeadlineOutcome aborted = Measure("aborted transactions", "aborted") with { LeadsAbove = 0 };
        return
        [
            .. Consistency(),
            availability,
            .. Failures(workload.Windows[0].Refused + workload.Windows[0].Lost),
            Measure("p50 latency", "latency", Aggregate.P50),
            .. Tail(),
            .. stale.Value is null ? (HeadlineOutcome[])[] : [stale],
            .. applied.Value is null ? (HeadlineOutcome[])[] : [applied],
            .. HasScript && aborted.Value is 0 ? (HeadlineOutcome[])[] : [aborted],
        ];
    }

    /// <summary>Returns the row of a check of one consistency model.</summary>
    public static HeadlineOutcome OfVerdict(ModelOutcome verdict) =>
        new(
            $"history({verdict.Workload}) is {verdict.Model}",
            $"{verdict.Workload}: {verdict.Model} check",
            MetricUnit.Count
        )
        {
            Text = verdict.Judgement switch
            {
                Judgement.Held => "holds",
                Judgement.Failed => $"fails: {verdict.Anomaly}",
                _ => "unknown",
            },
            IsAnomaly = true,
            Claim = new() { Workload = verdict.Workload, Model = verdict.Model },
        };

    /// <summary>Returns the p99, and the p99.9 if it shows stalls that no fault explains.</summary>
    private HeadlineOutcome[] Tail()
    {
        HeadlineOutcome p99 = Measure("p99 latency", "latency", Aggregate.P99);
        if (run.Evidence.Facts.Faults.Count > 0 || workload.Windows[0].Succeeded < TailRequestsMin)
        {
            return [p99];
        }

        return
        [
            p99,
            Measure("p99.9 latency", "latency", Aggregate.P999) with
            {
                LeadsAbove = p99.Value * StallFactor,
            },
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
                Text =
                    workload.Anomalies.Count == 0
                        ? HeadlineOutcome.NoAnomalies
                        : string.Join(", ", workload.Anomalies),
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

    private HeadlineOutcome Measure(string label, string metric, Aggregate? aggregate = null)
    {
        MetricUnit unit = MetricCatalog.Find(metric)!.Unit;
        MetricExpression expression = new(new(aggregate, metric, [("workload", workload.Name)]), unit);
        return Create(label, metric, unit, expression.Evaluate(run, Whole).Value, aggregate) with
        {
            IsTotal = expression.IsTotal,
        };
    }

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
