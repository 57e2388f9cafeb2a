using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Recovery;
using Simulation.Results.Recovery;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures RPO and RTO in a window. The result is the worst among its faults and workloads.</summary>
internal static class RecoveryMeasurement
{
    /// <summary>
    /// Returns the RPO, the time span of the lost acknowledged writes. Null if there is no fault.
    /// </summary>
    public static MetricReading? Rpo(RunEvidence run, MetricQuery question) =>
        run.WhyLossesAreUnknown(question) is { } reason
            ? new MetricReading.Untold(reason)
            : ToMeasurement(
                run.Recoveries.RepetitionsIn(question.Window)
                    .Where(recovery => question.Matches("workload", recovery.Workload))
                    .Max(recovery => recovery.Point)
            );

    /// <summary>Returns the RTO, the time for which clients were not served.</summary>
    public static MetricReading? Rto(RunEvidence run, MetricQuery question)
    {
        IReadOnlyList<RecoveryOutcome> recoveries = RecoveriesOf(run, question);
        if (recoveries.Where(recovery => recovery.IsNever).MinBy(recovery => recovery.Struck) is { } first)
        {
            return new MetricReading.Endless
            {
                Observed = run.Facts.RunEnd - first.Struck,
                IsExpectedToLast = true,
            };
        }

        MetricReading? longest = ToMeasurement(
            recoveries.Max(recovery => recovery.Time ?? recovery.TimeAtLeast)
        );
        bool areAllObserved = recoveries
            .GroupBy(recovery => recovery.Fault, StringComparer.Ordinal)
            .All(fault => fault.Any(recovery => recovery.IsTimeKnown));
        return recoveries.Any(recovery => recovery.TimeAtLeast is not null)
                ? new MetricReading.AtLeast(longest!, WhyOpen(recoveries))
            : areAllObserved ? longest
            : longest is null ? new MetricReading.Untold(UnknownReasons.NoRequestsAtFault)
            : new MetricReading.AtLeast(longest, UnknownReasons.NoRequestsAtFault);
    }

    /// <summary>Returns the recovery that determines the RTO, or null if no fault interrupted service.</summary>
    public static RecoveryOutcome? FindSlowest(RunEvidence run, MetricQuery question) =>
        RecoveriesOf(run, question)
            .Where(recovery =>
                recovery.Time > SimDuration.Zero || recovery is { Time: null, IsTimeKnown: true }
            )
            .MaxBy(recovery => (recovery.IsNever, recovery.Time ?? recovery.TimeAtLeast));

    /// <summary>
    /// Returns a function that measures one phase of the RTO. Its result is null or a lower bound if service never
    /// resumed after some fault.
    /// </summary>
    public static Func<RunEvidence, MetricQuery, MetricReading?> MeasurerForPhase(string name) =>
        (run, question) =>
        {
            IReadOnlyList<RecoveryOutcome> recoveries = RecoveriesOf(run, question);
            MetricReading? longest = ToMeasurement(
                recoveries
                    .SelectMany(recovery => recovery.Phases)
                    .Where(phase => phase.Name == name)
                    .Max(phase => (SimDuration?)phase.Length)
            );
            return run.Facts.Happenings is null ? new MetricReading.Untold(UnknownReasons.EventsNotRecorded)
                : longest is null ? null
                : Rto(run, question) switch
                {
                    MetricReading.Endless => new MetricReading.AtLeast(
                        longest,
                        "Service never resumed after one of the faults."
                    ),
                    MetricReading.AtLeast least => least with { Known = longest },
                    _ => longest,
                };
        };

    /// <summary>Returns the recoveries whose worst is the RTO.</summary>
    public static IReadOnlyList<RecoveryOutcome> RecoveriesOf(RunEvidence run, MetricQuery question) =>
        [
            .. run
                .Recoveries.OutagesFromWarmup(question.Window)
                .Concat(run.Recoveries.RepetitionsIn(question.Window))
                .Where(recovery => question.Matches("workload", recovery.Workload)),
        ];

    private static string WhyOpen(IReadOnlyList<RecoveryOutcome> recoveries) =>
        recoveries.Any(recovery => recovery.IsWorsening)
            ? "Latency was still rising when the run ended, so later requests may fail. Raise 'duration'."
        : recoveries.Any(recovery => recovery.IsInProgress)
            ? "The run ended while the system was still recovering. Raise 'duration'."
        : $"The run or its load ended before clients had been served again for {RecoveryTime.QuietPeriod}. "
            + "Extend both.";

    private static MetricReading.Length? ToMeasurement(SimDuration? longest) =>
        longest is { } known ? new MetricReading.Length(known) : null;
}
