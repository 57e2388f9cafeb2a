using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Recovery;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures lost writes, duplicate writes and replica convergence.</summary>
internal static class DurabilityMeasurement
{
    /// <summary>Counts lost acknowledged writes. Returns null if no write was acknowledged.</summary>
    /// <param name="kind">The kind of loss to count, or null for both.</param>
    public static MetricReading? LostWrites(RunEvidence run, MetricQuery question, LossKind? kind)
    {
        string? component = AuditMeasurement.ComponentOf(question);
        bool isUnclassified = component is null
            ? run.WorkloadsOf(question)
                .Any(workload => workload is { CanLoseWrites: true, Overwritten: null })
            : run.Facts.Audit?.Find(component) is { Truth.ClassifiesLosses: false };
        if (kind is not null && isUnclassified)
        {
            return new MetricReading.Untold(UnknownReasons.ConflictsNotRecorded);
        }

        if (component is not null)
        {
            return AuditMeasurement.Count(run, question, WriteAnomaly.Lost, kind);
        }

        int acknowledged = run.WorkloadsOf(question).Sum(workload => workload.AcknowledgedWrites);
        var lost = new MetricReading.Total(LostWritesIn(run, question, kind).Count());
        return acknowledged == 0 && lost.Value == 0 ? null
            : run.WhyLossesAreUnknown(question) is { } reason ? new MetricReading.AtLeast(lost, reason)
            : lost;
    }

    /// <summary>Explains the lost writes of a window, with one from the worst fault as an example.</summary>
    public static FailureExample? FindExample(RunEvidence run, MetricQuery question, LossKind? kind) =>
        run.Facts.Audit is null
            ? FailureExample
                .OfWorstFault(LostWritesIn(run, question, kind).Select(lost => lost.Write), run.Facts.Faults)
                .Select(write =>
                    ToExample(
                        write,
                        run.WorkloadsOf(question)
                            .FirstOrDefault(one => one.LostWrites.Contains(write))
                            ?.KindOf(write)
                    )
                )
                .FirstOrDefault()
            : AuditMeasurement.FindExample(run, question, WriteAnomaly.Lost, kind);

    /// <summary>Returns the ids of the faults that caused the most losses in a window. Null without losses.</summary>
    public static string[]? FindCauses(RunEvidence run, MetricQuery question, LossKind? kind = null) =>
        LostWritesIn(run, question, kind).ToArray() is [_, ..] lost
            ? run.Recoveries.MainCausesOf(lost)
            : null;

    /// <summary>
    /// Counts the keys in which a derived store differs from its source. Null if no workload uses one.
    /// </summary>
    public static MetricReading? DivergentKeys(RunEvidence run, MetricQuery question)
    {
        List<int> counts =
        [
            .. run.WorkloadsOf(question).Select(workload => workload.DivergentKeys?.Count).OfType<int>(),
        ];
        return counts.Count == 0 ? null : new MetricReading.Total(counts.Sum());
    }

    /// <summary>
    /// Returns the time from the last heal until all replicas converged, or null if they never did.
    /// </summary>
    public static MetricReading? ConvergenceDelay(RunEvidence run, MetricQuery question)
    {
        SimTime end = question.Window.End;
        SimTime heal = run.Facts.Faults.Select(fault => fault.End ?? end).DefaultIfEmpty(end).Max();
        return ConvergedAfter(run, question with { Window = question.Window with { Start = heal } }) switch
        {
            Convergence.After after => new MetricReading.Length(after.Delay),
            Convergence.Unmeasured when WhyNoTruth(run, question) is { } reason => new MetricReading.Untold(
                reason
            ),
            _ => null,
        };
    }

    /// <summary>Returns the time from the start of a window until all replicas converged.</summary>
    public static Convergence ConvergedAfter(RunEvidence run, MetricQuery question)
    {
        // Ignore targets that replicate no data, such as a stateless service.
        ShardRecord[] written =
        [
            .. run.RecordsOf(question)
                .SelectMany(record => record.Shards)
                .DistinctBy(shard => shard.Truth)
                .Where(shard => shard.Truth.Changes.Count > 0),
        ];
        if (WhyNoTruth(run, question) is { } reason)
        {
            return new Convergence.Unmeasured { Because = reason };
        }

        if (written.Length == 0)
        {
            return ComponentMeasurement.ConvergedAfter(run.Facts, question.Window);
        }

        SimDuration longest = SimDuration.Zero;
        foreach (ShardRecord shard in written)
        {
            if (ReplicaDisagreements.DelayFrom(shard, question.Window.Start) is not { } time)
            {
                return new Convergence.Never();
            }

            longest = time > longest ? time : longest;
        }

        return new Convergence.After(longest);
    }

    /// <summary>Returns the lost writes sent in the window or destroyed by a fault that began in it.</summary>
    private static IEnumerable<(string Workload, Operation Write)> LostWritesIn(
        RunEvidence run,
        MetricQuery question,
        LossKind? kind
    ) =>
        run.WorkloadsOf(question)
            .SelectMany(workload =>
                run.Recoveries.EarlierWritesLostIn(question.Window, workload.Name)
                    .Concat(workload.LostWrites.Where(write => IsInvokedIn(write, question.Window)))
                    .Where(write => kind is null || workload.KindOf(write) == kind)
                    .Select(write => (workload.Name, write))
            );

    private static string? WhyNoTruth(RunEvidence run, MetricQuery question) =>
        run.RecordsOf(question).FirstOrDefault(record => record.Truth is null)?.WhyNoTruth;

    private static bool IsInvokedIn(Operation write, Window window) =>
        write.Invoked >= window.Start && write.Invoked < window.End;

    private static FailureExample ToExample(Operation write, LossKind? kind) =>
        new(
            $"For example, client {write.Process} got an acknowledgement at {write.Completed} that "
                + $"{DescribeWrite(write)}, but "
                + (
                    kind == LossKind.Overwritten
                        ? "conflict resolution preferred a concurrent write."
                        : "no replica has that write or a later one based on it."
                ),
            write.Completed
        )
        {
            Key = write.Function is Functions.Write or Functions.Cas ? write.Key : null,
        };

    private static string DescribeWrite(Operation write) =>
        write switch
        {
            { Function: Functions.Send } =>
                $"{write.Argument} is in {write.Key}{(write.Result.IsNil ? "" : $" at offset {write.Result}")}",
            { Function: Functions.Delete } => $"{write.Key} was deleted",
            { Function: Functions.Enqueue } => $"{write.Argument} is in {write.Key}",
            { Function: Functions.Transaction } => $"{write.Argument} was committed",
            { Function: Functions.Cas, Argument.Items: [_, Value written] } => $"{write.Key} = {written}",
            _ => $"{write.Key} = {write.Argument}",
        };
}
