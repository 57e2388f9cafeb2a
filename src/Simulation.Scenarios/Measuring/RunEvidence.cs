using Simulation.Histories;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Recovery;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Slo;

namespace Simulation.Scenarios.Measuring;

/// <summary>What is asked of a metric.</summary>
/// <param name="Filters">What narrows it, sorted by key.</param>
/// <param name="Window">The part of the run.</param>
internal readonly record struct MetricQuestion(
    IReadOnlyList<(string Key, string Value)> Filters,
    Window Window
)
{
    /// <summary>Whether something with a value under a key is asked about.</summary>
    public bool Allows(string key, string value)
    {
        for (int index = 0; index < Filters.Count; index++)
        {
            if (Filters[index].Key == key && Filters[index].Value != value)
            {
                return false;
            }
        }

        return true;
    }
}

/// <summary>What metrics are measured from: what a run left behind, and what was found in it.</summary>
/// <param name="Facts">What the run left behind.</param>
/// <param name="Workloads">What its clients saw, in the order of its records.</param>
/// <param name="Slos">What came of its promises.</param>
internal sealed record RunEvidence(
    RunFacts Facts,
    IReadOnlyList<WorkloadOutcome> Workloads,
    IReadOnlyList<SloOutcome> Slos
)
{
    /// <summary>The RPO and RTO of the faults.</summary>
    public RecoveryMeasurer Recoveries { get; } = new(Facts, Workloads);

    /// <summary>The workloads that are asked about.</summary>
    public IEnumerable<WorkloadOutcome> WorkloadsOf(MetricQuestion question) =>
        Workloads.Where(workload => question.Allows("workload", workload.Name));

    /// <summary>What the workloads that are asked about left behind.</summary>
    public IEnumerable<WorkloadRecord> RecordsOf(MetricQuestion question) =>
        Facts.Records.Where(record => question.Allows("workload", record.History.Name));

    /// <summary>Returns why the lost writes of the selected workloads are not all known, or null if they are.</summary>
    public string? WhyLossesAreUnknown(MetricQuestion question) =>
        WorkloadsOf(question).All(workload => workload.AreAllLossesKnown) ? null
        : RecordsOf(question).Any(record => record.Truth is null) ? Unseen.Losses
        : Unseen.OtherStores;

    /// <summary>The operations that are asked about, by the instant of invocation.</summary>
    public IEnumerable<Operation> Invoked(MetricQuestion question) =>
        RecordsOf(question)
            .SelectMany(record =>
                record
                    .History.InvokedIn(question.Window.Start, question.Window.End)
                    .Where(operation => IsAsked(record, operation, question))
            );

    /// <summary>Those of them that were answered.</summary>
    public IEnumerable<Operation> Succeeded(MetricQuestion question) =>
        Invoked(question).Where(operation => operation.IsAnswered);

    /// <summary>Whether an operation of a workload is asked about, wherever in the run it is.</summary>
    public static bool IsAsked(WorkloadRecord record, Operation operation, MetricQuestion question) =>
        (question.Allows("op", operation.Function) || question.Allows("op", record.OperationName))
        && question.Allows("region", record.RegionOfProcess[operation.Process]);
}
