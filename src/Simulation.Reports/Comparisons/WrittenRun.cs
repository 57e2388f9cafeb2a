using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Comparisons;

/// <summary>What an <see cref="OverviewTable"/> keeps of a run with the file's own load and faults.</summary>
/// <param name="Guarantees">The checked models, and linearizability if a read was stale.</param>
/// <param name="Cost">The monthly cost, or null without prices.</param>
internal sealed record WrittenRun(
    IReadOnlyList<(MetricRequest Request, MetricValue Value)> Metrics,
    IReadOnlyList<GuaranteeTally> Guarantees,
    CostOutcome? Cost
)
{
    public static WrittenRun Of(RunResult run) =>
        new(
            run.RequestedMetrics,
            [
                .. GuaranteeTally.Of(run),
                .. from workload in run.Workloads
                where workload.StaleReads.Count > 0
                select new GuaranteeTally(workload.Name, Guarantee.Linearizable, Judgement.Failed),
            ],
            run.Cost
        );

    public MetricValue ValueOf(MetricRequest request) =>
        Metrics.FirstOrDefault(one => one.Request == request).Value;
}
