using System.Numerics;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Results.Slo;
using Simulation.Scenarios.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Provides a run's measurements to the expectation evaluator.</summary>
internal sealed class RunMeasurements(
    RunFacts facts,
    IReadOnlyList<ModelOutcome> models,
    IReadOnlyList<WorkloadOutcome> workloads,
    IReadOnlyList<SloOutcome> slos
) : IMeasurements
{
    /// <summary>The latest measurement, which the aggregates of one metric share.</summary>
    private (string Metric, MetricQuery Query, MetricReading? Measured)? _latest;

    /// <summary>The data from which the metrics are computed.</summary>
    public RunEvidence Evidence { get; } = new(facts, workloads, slos);

    /// <inheritdoc/>
    public string? StoppedBecause => facts.StoppedBecause;

    /// <inheritdoc/>
    public MetricReading? Measure(
        string metric,
        IReadOnlyList<(string Key, string Value)> filters,
        Window window
    )
    {
        if (
            _latest is not { } latest
            || (latest.Metric, latest.Query.Window) != (metric, window)
            || !latest.Query.Filters.SequenceEqual(filters)
        )
        {
            _latest = latest = (metric, new(filters, window), Compute(metric, filters, window));
        }

        return latest.Measured;
    }

    private MetricReading? Compute(
        string metric,
        IReadOnlyList<(string Key, string Value)> filters,
        Window window
    )
    {
        if (facts.Script?.Find(metric) is { } series)
        {
            return ScriptMeasurement.Of(series, window);
        }

        MetricDefinition? definition = MetricCatalog.Find(metric);
        MetricReading? measured = definition is null
            ? ComponentMeasurement.Of(facts, metric, filters, window)
            : definition.Measure(Evidence, new MetricQuery(filters, window));
        bool isSimulationOnly = definition is null or { IsSimulationOnly: true };
        return measured is null && isSimulationOnly && facts.World != RunResult.SimulatedWorld
            ? new MetricReading.Untold(UnknownReasons.MetricsNotRecorded)
            : measured;
    }

    /// <inheritdoc/>
    public ModelOutcome? VerdictOf(string workload, string model) =>
        models.FirstOrDefault(outcome => outcome.Workload == workload && outcome.Model == model);

    /// <inheritdoc/>
    public Convergence ConvergedAfter(Window window)
    {
        var query = new MetricQuery([], window);
        Convergence convergence = DurabilityMeasurement.ConvergedAfter(Evidence, query);
        return convergence is Convergence.After after
            ? ReplicaDisagreements.AddTo(
                after with
                {
                    StuckFor = StuckReplicas.LongestStall(Evidence, query),
                },
                Evidence,
                window
            )
            : convergence;
    }

    /// <inheritdoc/>
    public SimTime? FirstFired(string alert, Window window) =>
        SloMeasurement.FirstFiringTime(Evidence, alert, window);

    /// <inheritdoc/>
    public int? HappeningCount(string name, Window window) =>
        CounterMeasurement.CountEvents(facts, name, window);

    /// <summary>Returns an example of why an expectation failed, with its time, or null if there is none.</summary>
    public FailureExample? FindExample(Expectation expectation, Window window) =>
        expectation switch
        {
            Expectation.IsModel assertion => AnomalyOf(assertion.Workload, assertion.Model),
            Expectation.Satisfies assertion => assertion
                .Models.Select(model => AnomalyOf(assertion.Workload, model))
                .FirstOrDefault(example => example is not null),
            Expectation.Compare { Metric.Metric: "rto", IsUpperBound: true, Divisor: null } bound =>
                FindSlowestRecovery(bound, window)?.Struck + bound.Limit.ToDuration() is { } overdue
                && overdue < window.End
                    ? new FailureExample("", overdue) { IsFirstOfMany = true }
                    : null,
            Expectation.Compare assertion => FailedRequests.FindFirst(Evidence, assertion, window)
                ?? MetricCatalog
                    .Find(assertion.Metric.Metric)
                    ?.FindExample?.Invoke(Evidence, new MetricQuery(assertion.Metric.Filters, window)),
            Expectation.Never assertion => facts
                .EventsNamed(assertion.EventName)
                ?.Where(one => window.Contains(one.Time))
                .Select(one => new FailureExample(
                    $"The first was at {one.Time}{(one.Node.Length == 0 ? "" : " on " + one.Node)}.",
                    one.Time
                ))
                .FirstOrDefault(),
            _ => null,
        };

    /// <summary>Returns the ids of the faults behind the lost writes that an expectation bounds, or null.</summary>
    public string[]? FindLossCauses(Expectation expectation, Window window) =>
        expectation is Expectation.Compare { Metric: var call }
            ? MetricCatalog
                .Find(call.Metric)
                ?.FindLossCauses?.Invoke(Evidence, new MetricQuery(call.Filters, window))
            : null;

    /// <summary>Returns the recovery whose time an expectation on <c>rto</c> compares, or null.</summary>
    public RecoveryOutcome? FindSlowestRecovery(Expectation expectation, Window window) =>
        expectation is Expectation.Compare { Metric: { Metric: "rto" } call }
            ? RecoveryMeasurement.FindSlowest(Evidence, new MetricQuery(call.Filters, window))
            : null;

    private FailureExample? AnomalyOf(string workload, string model) =>
        VerdictOf(workload, model) is { } verdict && verdict.Operations.Max(one => one.Completed) is { } at
            ? new FailureExample("", at) { Key = verdict.Key }
            : null;
}

/// <summary>An example of what went wrong.</summary>
/// <param name="Description">A sentence that describes the example. Empty if the verdict already describes it.</param>
/// <param name="At">The instant to look at; null when there is none.</param>
internal sealed record FailureExample(string Description, SimTime? At)
{
    /// <summary>Whether the example is only the first of many failures that together violate a bound.</summary>
    public bool IsFirstOfMany { get; init; }

    /// <summary>The finding of the write audit that the example describes, or null.</summary>
    public WriteExplanation? WriteAnomaly { get; init; }

    /// <summary>The key whose value went wrong, or null if there is no single one.</summary>
    public string? Key { get; init; }

    /// <summary>
    /// Returns the failures that overlap the fault with the most of them, or those outside all faults if they are more.
    /// If faults overlap, only the failures under their most harmful combination remain.
    /// </summary>
    public static IEnumerable<Operation> OfWorstFault(
        IEnumerable<Operation> failures,
        IReadOnlyList<FaultOutcome> faults
    )
    {
        FaultOutcome[] applied = [.. faults.Where(fault => !fault.TouchedNothing)];
        BigInteger FaultsDuring(Operation one)
        {
            BigInteger set = 0;
            foreach (FaultOutcome fault in applied)
            {
                set = (set << 1) | (fault.IsInForce(one.Invoked, one.Completed ?? one.Invoked) ? 1 : 0);
            }

            return set;
        }

        // Each group of failures has the same faults, so only its first one is examined.
        return (
            from same in failures.GroupBy(FaultsDuring)
            let first = same.First()
            from fault in applied
                .Where(one => one.IsInForce(first.Invoked, first.Completed ?? first.Invoked))
                .DefaultIfEmpty()
            group same by fault?.Id
        )
            .MaxBy(groups => groups.Sum(same => same.Count()))
            ?.MaxBy(same => same.Count())
            ?? Enumerable.Empty<Operation>();
    }
}
