using Simulation.Kernel.Metrics;
using Simulation.Measurement.Recovery;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>The built-in metrics of recovery.</summary>
internal static class RecoveryMetrics
{
    private static readonly string[] WorkloadFilterKeys = ["workload"];
    private static readonly MetricNature RecoveryTime = new(Subjects.Service, Better.Lower, Basis.Recoveries);

    /// <summary>The metrics, sorted by name.</summary>
    public static IReadOnlyList<MetricDefinition> All { get; } =
    [
        MetricDefinition.BuiltIn(
            "rpo",
            ["recovery_point"],
            MetricUnit.Duration,
            "The time span of acknowledged writes that a fault lost; the worst among the faults of "
                + "the window.",
            WorkloadFilterKeys,
            new(Subjects.Durability, Better.Lower, Basis.AllWrites),
            RecoveryMeasurement.Rpo
        ) with
        {
            FindLossCauses = (run, query) => DurabilityMeasurement.FindCauses(run, query),
        },
        MetricDefinition.BuiltIn(
            "rto",
            ["recovery_time"],
            MetricUnit.Duration,
            "The time from a fault until at most 1% of requests fail; the worst among the faults of the window.",
            WorkloadFilterKeys,
            RecoveryTime,
            RecoveryMeasurement.Rto
        ),
        MetricDefinition.BuiltIn(
            "rto_decide",
            [],
            MetricUnit.Duration,
            "The part of rto from failure detection until a new primary is chosen.",
            WorkloadFilterKeys,
            RecoveryTime,
            RecoveryMeasurement.MeasurerForPhase(RecoveryPhases.DecidePhase)
        ),
        MetricDefinition.BuiltIn(
            "rto_detect",
            [],
            MetricUnit.Duration,
            "The part of rto until a component detects the failure.",
            WorkloadFilterKeys,
            RecoveryTime,
            RecoveryMeasurement.MeasurerForPhase(RecoveryPhases.DetectPhase)
        ),
        MetricDefinition.BuiltIn(
            "rto_move",
            [],
            MetricUnit.Duration,
            "The part of rto from the new primary's election until it or its router serves requests.",
            WorkloadFilterKeys,
            RecoveryTime,
            RecoveryMeasurement.MeasurerForPhase(RecoveryPhases.MovePhase)
        ),
        MetricDefinition.BuiltIn(
            "rto_warm_up",
            [],
            MetricUnit.Duration,
            "The remainder of rto, until clients are served again.",
            WorkloadFilterKeys,
            RecoveryTime,
            RecoveryMeasurement.MeasurerForPhase(RecoveryPhases.WarmUpPhase)
        ),
    ];
}
