using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.SpaceTime;

/// <summary>An interval of a run that gets a space-time diagram.</summary>
/// <param name="Title">A short description of the interval.</param>
/// <param name="Reason">A sentence that explains why it is shown.</param>
/// <param name="Workload">The workload of its operations, or an empty string.</param>
/// <param name="Operations">The anomaly's operations in invocation order. Empty for a fault.</param>
/// <param name="Centre">The time of interest if there are no operations.</param>
/// <param name="Start">The start of the interval.</param>
/// <param name="End">The end of the interval.</param>
internal sealed record Scene(
    string Title,
    string Reason,
    string Workload,
    IReadOnlyList<Operation> Operations,
    SimTime Centre,
    SimTime Start,
    SimTime End
)
{
    private const int PerRunMax = 2;

    private static readonly SimDuration MarginMax = 200.Milliseconds;
    private static readonly SimDuration MarginBeforeFault = 500.Milliseconds;
    private static readonly SimDuration MarginAfterFault = 4.Seconds;

    /// <summary>
    /// Returns scenes for a run's first anomalies, or for the start of its first fault if it has no
    /// anomalies.
    /// </summary>
    public static IReadOnlyList<Scene> Of(RunResult run)
    {
        List<Scene> anomalies =
        [
            .. run
                .Models.Where(outcome =>
                    outcome.Judgement == Judgement.Failed && outcome.Operations.Count > 0
                )
                .DistinctBy(outcome => (outcome.Workload, outcome.Anomaly))
                .Take(PerRunMax)
                .Select(outcome => Around(outcome, SimTime.Zero + run.Duration)),
        ];
        FaultOutcome? first = run.Faults.MinBy(fault => fault.Start);
        return anomalies.Count > 0 || first is null ? anomalies : [Around(run, first)];
    }

    private static Scene Around(ModelOutcome outcome, SimTime runEnd)
    {
        List<Operation> operations =
        [
            .. outcome
                .Operations.DistinctBy(operation => operation.Index)
                .OrderBy(operation => operation.InvokedOrder),
        ];
        SimTime start = operations[0].Invoked;
        SimTime end = operations.Max(operation => operation.Completed ?? operation.Invoked);
        long margin = Math.Min((end - start).Nanoseconds / 8, MarginMax.Nanoseconds);
        return new Scene(
            $"{outcome.Anomaly}, {outcome.Workload}",
            outcome.Because,
            outcome.Workload,
            operations,
            start,
            new SimTime(Math.Max(start.Nanoseconds - margin, 0)),
            new SimTime(Math.Min(end.Nanoseconds + margin, runEnd.Nanoseconds))
        );
    }

    private static Scene Around(RunResult run, FaultOutcome fault) =>
        AroundFault(
            $"{fault.Id} begins",
            FaultText.KindAndTarget(run, fault) + $" at {fault.Start}: {fault.Effect}",
            fault.Start
        );

    /// <summary>Returns the scene around the start of a fault.</summary>
    internal static Scene AroundFault(string title, string reason, SimTime start) =>
        new(
            title,
            reason,
            "",
            [],
            start,
            new SimTime(Math.Max(start.Nanoseconds - MarginBeforeFault.Nanoseconds, 0)),
            start + MarginAfterFault
        );
}
