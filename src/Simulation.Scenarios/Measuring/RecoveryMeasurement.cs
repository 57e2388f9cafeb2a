using Simulation.Kernel.Time;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Recovery;

namespace Simulation.Scenarios.Measuring;

/// <summary>Measures RPO and RTO in a window. The result is the worst among its faults and workloads.</summary>
internal static class RecoveryMeasurement
{
    /// <summary>The length of time whose acknowledged writes are not all there; null without a
    /// disaster.</summary>
    public static Measurement? Point(RunEvidence run, MetricQuestion question) =>
        run.WorkloadsOf(question).Any(workload => !workload.AreAllLossesKnown)
            ? new Measurement.Untold(Unseen.Losses)
            : Length(In(run, question).Max(recovery => recovery.Point));

    /// <summary>How long clients went without service.</summary>
    public static Measurement? Time(RunEvidence run, MetricQuestion question)
    {
        IReadOnlyList<RecoveryOutcome> recoveries = In(run, question);
        return recoveries.Any(recovery => recovery.Time is null)
            ? new Measurement.Endless()
            : Length(recoveries.Max(recovery => recovery.Time));
    }

    /// <summary>Measures a part of that time; null where service never came back.</summary>
    public static Func<RunEvidence, MetricQuestion, Measurement?> PhaseNamed(string name) =>
        (run, question) =>
            run.Facts.Happenings is null
                ? new Measurement.Untold(Unseen.Events)
                : Length(
                    In(run, question)
                        .SelectMany(recovery => recovery.Phases)
                        .Where(phase => phase.Name == name)
                        .Max(phase => (SimDuration?)phase.Length)
                );

    private static Measurement.Length? Length(SimDuration? longest) =>
        longest is { } known ? new Measurement.Length(known) : null;

    private static IReadOnlyList<RecoveryOutcome> In(RunEvidence run, MetricQuestion question) =>
        [
            .. run
                .Recoveries.In(question.Window)
                .Where(recovery => question.Allows("workload", recovery.Workload)),
        ];
}
