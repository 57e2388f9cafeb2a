using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Recovery;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>The built-in metrics that account for writes. Each covers the whole path, or one component.</summary>
internal static class WriteMetrics
{
    public static MetricDefinition Duplicates { get; } =
        Create(
            "duplicates",
            "The number of writes that took effect more than once at the end of their path.",
            new(Subjects.None, Better.Lower, Basis.Writes),
            (run, query) =>
                ServerMeasurement.AppliesTo(run)
                    ? ServerMeasurement.Duplicates(run, query)
                    : AuditMeasurement.Count(run, query, WriteAnomaly.Duplicated),
            (run, query) =>
                AuditMeasurement.FindExample(run, query, WriteAnomaly.Duplicated)
                ?? ServerMeasurement.FindDuplicate(run, query)
        );

    public static MetricDefinition Lost { get; } =
        CreateLoss(
            "lost_writes",
            "The number of acknowledged writes that were lost: the sum of destroyed_writes and concurrent_overwrites.",
            kind: null
        ) with
        {
            Aliases = ["acknowledged_but_lost"],
        };

    public static MetricDefinition Destroyed { get; } =
        CreateLoss(
            LossSplit.DestroyedMetric,
            "The number of acknowledged writes that were erased, rolled back, or discarded in favor of a write that "
                + "had finished before they were sent.",
            LossKind.Destroyed
        );

    public static MetricDefinition Overwritten { get; } =
        CreateLoss(
            LossSplit.OverwrittenMetric,
            "The number of acknowledged writes that conflict resolution discarded in favor of a concurrent write.",
            LossKind.Overwritten
        );

    public static MetricDefinition Missed { get; } =
        Create(
            "missed_writes",
            "The number of writes that a component holds and that will never be passed on to the next one, "
                + "and of successful requests whose write step never took effect.",
            new(Subjects.None, Better.Lower, Basis.WritesAtRisk),
            AuditMeasurement.CountMissed,
            (run, query) => AuditMeasurement.FindExample(run, query, WriteAnomaly.Missed)
        );

    public static MetricDefinition Orphaned { get; } =
        Create(
            "orphaned_writes",
            "The number of writes that a component holds although an earlier component on their path lost or "
                + "never committed them.",
            new(Subjects.Durability, Better.Lower, Basis.Writes),
            (run, query) => AuditMeasurement.Count(run, query, WriteAnomaly.Orphaned),
            (run, query) => AuditMeasurement.FindExample(run, query, WriteAnomaly.Orphaned)
        );

    public static MetricDefinition RolledBack { get; } =
        Create(
            "rolled_back_writes",
            "The number of acknowledged writes that a primary had not replicated when it was replaced or lost.",
            new(Subjects.Durability, Better.Lower, Basis.Rollbacks),
            (run, query) =>
                ServerMeasurement.AppliesTo(run)
                    ? ServerMeasurement.RolledBack(run, query)
                    : CounterMeasurement.MeasureRolledBack(run, query),
            (run, query) =>
                AuditMeasurement.FindExample(run, query, WriteAnomaly.Lost)
                ?? ServerMeasurement.FindRollback(run, query)
        ) with
        {
            FindLossCauses = (run, query) => DurabilityMeasurement.FindCauses(run, query),
        };

    private static MetricDefinition CreateLoss(string name, string summary, LossKind? kind) =>
        Create(
            name,
            summary,
            new(Subjects.Durability, Better.Lower, Basis.WritesAtRisk),
            (run, query) => DurabilityMeasurement.LostWrites(run, query, kind),
            (run, query) => DurabilityMeasurement.FindExample(run, query, kind)
        ) with
        {
            FindLossCauses = (run, query) => DurabilityMeasurement.FindCauses(run, query, kind),
        };

    private static MetricDefinition Create(
        string name,
        string summary,
        MetricNature nature,
        Func<RunEvidence, MetricQuery, MetricReading?> measure,
        Func<RunEvidence, MetricQuery, FailureExample?> findExample
    ) =>
        MetricDefinition.BuiltIn(
            name,
            [],
            MetricUnit.Count,
            summary,
            ["workload", AuditMeasurement.ComponentKey],
            nature,
            measure
        ) with
        {
            FindExample = findExample,
            IncludesWarmup = true,
        };
}
