using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Chooses the measurements that a result keeps, so that it can be the baseline of a comparison.</summary>
internal sealed class BaselineMeasurer(ScenarioCell cell, RunFacts facts, RunResult run)
{
    private static readonly Aggregate?[] Aggregates =
    [
        Aggregate.P50,
        Aggregate.P95,
        Aggregate.P99,
        Aggregate.Max,
        Aggregate.Count,
    ];

    /// <summary>The metrics that are also kept for each workload and each fault.</summary>
    private static readonly (string Metric, Aggregate? Aggregate)[] ClientMetrics =
    [
        ("availability", null),
        ("error_rate", null),
        ("throughput", null),
        ("operations", null),
        ("refused", null),
        ("lost", null),
        ("aborted", null),
        ("latency", Aggregate.P50),
        ("latency", Aggregate.P99),
        ("stale_reads", null),
        ("staleness", Aggregate.Count),
        ("lost_writes", null),
        ("rto", null),
        ("served", null),
    ];

    private readonly string[] _workloads = [.. run.Workloads.Select(one => one.Name)];

    /// <summary>Returns the scenario's own metrics, the built-in ones and their parts.</summary>
    public IEnumerable<PlannedExpectation> All()
    {
        List<PlannedExpectation> all =
        [
            .. cell.Measured.Where(one => one.Expectation is Expectation.Compare),
        ];
        foreach (MetricDefinition metric in MetricCatalog.All)
        {
            Aggregate?[] aggregates = metric.IsDistribution ? Aggregates : [null];
            all.AddRange(aggregates.Select(one => Plan(metric.Name, one)).Where(HasData));
        }

        foreach (string? fault in run.Faults.Select(one => one.Id).Prepend(null))
        {
            foreach (string? workload in _workloads is [] ? [] : _workloads.Prepend(null))
            {
                all.AddRange(ClientMetrics.Select(one => Plan(one.Metric, one.Aggregate, workload, fault)));
            }
        }

        return all.Where(one => ScriptedHistories.FindRefusal(cell, one) is null);
    }

    /// <summary>Returns the values of the requested metrics and of some others. Each key is measured once.</summary>
    public Dictionary<MetricRequest, MetricValue> Measure(IEnumerable<PlannedExpectation> others)
    {
        Dictionary<MetricRequest, MetricValue> values = [];
        foreach ((PlannedMetric metric, var measured) in cell.RequestedMetrics.Zip(run.RequestedMetrics))
        {
            if (metric.Planned is { } planned)
            {
                values[MetricRequests.KeyOf(planned).Among(_workloads)] = measured.Value;
            }
        }

        PlannedMetric[] remaining =
        [
            .. others
                .Select(one => new PlannedMetric(MetricRequests.KeyOf(one).Among(_workloads), one, null))
                .ExceptBy(values.Keys, one => one.Request),
        ];
        ScenarioCell measuring = cell with { RequestedMetrics = remaining };
        foreach (var one in ExpectationChecker.MeasureRequested(measuring, facts, run.Workloads, run.Slos))
        {
            values[one.Request] = one.Value;
        }

        return values;
    }

    private static PlannedExpectation Plan(
        string metric,
        Aggregate? aggregate,
        string? workload = null,
        string? fault = null
    )
    {
        MetricUnit unit = aggregate == Aggregate.Count ? MetricUnit.Count : MetricCatalog.Find(metric)!.Unit;
        MetricCall call = new(aggregate, metric, workload is null ? [] : [("workload", workload)]);
        Expectation.Compare any = new(call, Comparison.GreaterOrEqual, Quantity.Of(unit, 0)) { Unit = unit };
        return new(any, fault is null ? null : new During.WhileFault(fault), null, metric, 0, false);
    }

    /// <summary>A run audits its writes and counts its messages by time only if it has to.</summary>
    private bool HasData(PlannedExpectation planned) =>
        planned.Expectation switch
        {
            var one when AuditMeasurement.IsNeededBy(one) => facts.Audit is not null,
            Expectation.Compare { Unit: MetricUnit.Count } one
                when CounterMeasurement.NeedsMessageCounts([one]) => facts.Messages is not null,
            _ => true,
        };
}
