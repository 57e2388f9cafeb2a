using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Real.Loads;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Real;

/// <summary>Checks the histories and expectations of a real run.</summary>
/// <param name="environment">The real systems.</param>
/// <param name="clock">The run's clock.</param>
internal sealed class RealVerdict(
    RealEnvironment environment,
    RealClock clock,
    IReadOnlyList<RealWorkload> workloads
)
{
    private const string InterruptedReason = "it was interrupted";

    /// <summary>The report entries of the faults.</summary>
    public required IReadOnlyList<FaultOutcome> Faults { get; init; }

    /// <summary>The records of the consumer groups.</summary>
    public IReadOnlyList<(RealSystem System, ConsumerRecorder Book)> Consumers { get; init; } = [];

    /// <summary>Additional notes for the report.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Returns the run's result. Verdicts without enough evidence are unknown.</summary>
    /// <param name="cell">The scenario, shortened if the run was interrupted.</param>
    /// <param name="records">The workloads' histories.</param>
    /// <param name="isComplete">Whether the run completed.</param>
    public RunResult Check(ScenarioCell cell, IReadOnlyList<WorkloadRecord> records, bool isComplete)
    {
        MetricRegistry metrics = ConsumerRecorder.ToMetrics([.. Consumers.Select(one => one.Book)]);
        string[] counts =
        [
            .. from component in cell.Components
            where Consumers.Any(one => one.Book.Component == component.Name)
            from metric in component.Kind.Metrics
            where metric.Name is "done" or "redeliveries" or "skipped" or "dead-letters"
            select $"{component.Name}.{metric.Name}",
        ];
        RunFacts facts = new()
        {
            World = RealRun.World,
            LoadFingerprint = workloads.Aggregate(0UL, (hash, one) =>
                unchecked(hash * 31 + one.Load.Fingerprint)
            ),
            WorldEnd = clock.Now,
            Records = records,
            Metrics = MetricOutcomes.Of(metrics, SimTime.Zero + cell.Options.Warmup),
            Series = metrics.Series,
            Counts = counts,
            Faults = Faults,
            StoppedBecause = isComplete ? null : InterruptedReason,
        };
        RunResult result = new RunJudge(cell) { IsStored = true }.Judge(facts);
        RunResult withLag = Honesty.AddLag(
            result with
            {
                Id = RunId.Of($"{environment.Name}\n{cell.Identity}", RealRun.World),
                Expectations = isComplete
                    ? result.Expectations
                    : [.. result.Expectations.Select(one => Honesty.MarkUnknown(one, InterruptedReason))],
            },
            cell,
            [
                .. environment.Systems.Select(system =>
                    system.Name.Length > 0 ? system.Name : $"your service '{system.Component}'"
                ),
            ],
            [.. workloads.Select(one => one.Load.Lag)],
            clock.SuspendedTime
        );
        int repeated = workloads.Sum(one => one.Load.RepeatedCount);
        string[] retries = repeated == 0 ? [] : [$"Real clients resent {repeated} requests."];
        return withLag.With([
            .. RunWarning.All("unapplied-option", Notes),
            .. RunWarning.All("real-retries", retries),
        ]);
    }
}
