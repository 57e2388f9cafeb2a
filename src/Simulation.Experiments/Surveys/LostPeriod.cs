using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>The period whose writes a fault destroyed in one run. It chooses the next start of that fault.</summary>
/// <param name="Rpo">The length of the period.</param>
/// <param name="TouchesStart">Whether it reaches into the warm-up or the first half of the load so far.</param>
/// <param name="LastSurvivor">The time of the newest write before the period, or null if there is none.</param>
internal sealed record LostPeriod(SimDuration Rpo, bool TouchesStart, SimDuration? LastSurvivor)
{
    private const int SampleSize = 20;

    /// <summary>The time without a write before the period. Writes in it could have been lost too.</summary>
    public SimDuration Silence { get; private init; }

    /// <summary>The metric that a run must measure.</summary>
    public static MetricRequest Metric { get; } = new("rpo");

    /// <summary>Returns the period, or null if the run has no RPO.</summary>
    /// <param name="start">The start of the fault.</param>
    public static LostPeriod? Of(RunResult run, ScenarioCell cell, SimDuration start)
    {
        if (run.RequestedMetrics.FirstOrDefault(one => one.Request == Metric).Value.Value is not { } value)
        {
            return null;
        }

        SimDuration rpo = new((long)value);
        (WorkloadOutcome Workload, SimDuration Sent)[] lost =
        [
            .. from workload in run.Workloads
            from write in workload.LostWrites
            let sent = write.Invoked - SimTime.Zero
            where rpo > SimDuration.Zero && sent >= start - rpo && sent < start
            where workload.KindOf(write) != LossKind.Overwritten
            orderby sent
            select (workload, sent),
        ];
        SimDuration[] writes =
        [
            .. from workload in run.Workloads
            where lost is [] || lost.Any(one => ReferenceEquals(one.Workload, workload))
            from write in workload.History.InvokedIn(SimTime.Zero, SimTime.Zero + start)
            where write is { OnlyReads: false, Outcome: Outcome.Succeeded }
            select write.Invoked - SimTime.Zero,
        ];
        SimDuration[] first = [.. lost.Take(SampleSize).Select(one => one.Sent)];
        SimDuration oldest = first is [] ? start : first[0];
        SimDuration flush = oldest - MarginOf(first, writes);
        SimDuration? survivor = writes.Where(sent => sent < flush).Max(sent => (SimDuration?)sent);
        SimDuration loaded = cell.Workloads.Select(one => one.Starts).DefaultIfEmpty().Min();
        bool isEarly = !(survivor > SurveySchedule.ReadyTimeOf(cell)) || oldest < (loaded + start) / 2;
        return new(rpo, oldest < start && isEarly, survivor) { Silence = oldest - (survivor ?? loaded) };
    }

    /// <summary>
    /// Returns a later start if older writes may be at risk, and null at the limit. Otherwise returns the moment
    /// before the last flush, at which a whole period is lost, or null if that is before the faults may start.
    /// </summary>
    public SimDuration? NextStart(SimDuration start, SurveyPlan plan)
    {
        if (TouchesStart)
        {
            return plan.Horizon.After(start) is { } later ? SurveySchedule.JustBefore(later) : null;
        }

        // The times of a scenario are written in milliseconds.
        return LastSurvivor is { } time && time > plan.Earliest
            ? ((int)time.TotalMilliseconds).Milliseconds
            : null;
    }

    /// <summary>
    /// Returns how far the last flush may precede the first lost write. If other writes survive between the lost ones,
    /// as those of other shards do, the newest survivor does not show the flush.
    /// </summary>
    private static SimDuration MarginOf(SimDuration[] lost, SimDuration[] writes) =>
        lost.Length > 1 && writes.Count(sent => sent >= lost[0] && sent <= lost[^1]) > lost.Length * 1.2
            ? lost.Zip(lost[1..], (one, next) => next - one).Max().Scale(3, 2)
            : SimDuration.Zero;
}
