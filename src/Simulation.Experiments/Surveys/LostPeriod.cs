using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>The period whose writes a fault destroyed in one run. It chooses the next start of that fault.</summary>
/// <param name="Rpo">The length of the period.</param>
/// <param name="TouchesStart">Whether it reaches into the first half of the load before the fault.</param>
/// <param name="LastSurvivor">The time of the newest write before the period, or null if there is none.</param>
internal sealed record LostPeriod(SimDuration Rpo, bool TouchesStart, SimDuration? LastSurvivor)
{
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
        SimDuration oldest = (
            from workload in run.Workloads
            from write in workload.LostWrites
            let sent = write.Invoked - SimTime.Zero
            where rpo > SimDuration.Zero && sent >= start - rpo
            where workload.KindOf(write) != LossKind.Overwritten
            select sent
        )
            .Append(start)
            .Min();
        SimDuration? survivor = run.Workloads.Max(workload =>
            workload
                .History.InvokedIn(SimTime.Zero, SimTime.Zero + oldest)
                .Where(one => one is { OnlyReads: false, Outcome: Outcome.Succeeded })
                .Max(one => (SimDuration?)(one.Invoked - SimTime.Zero))
        );
        SimDuration loaded = cell.Workloads.Select(one => one.Starts).DefaultIfEmpty().Min();
        return new(rpo, oldest < start && (survivor is null || oldest < (loaded + start) / 2), survivor);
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
}
