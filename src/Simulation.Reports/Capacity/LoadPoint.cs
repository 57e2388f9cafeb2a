using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>The result of one load.</summary>
/// <param name="Rate">The offered load of all workloads, in requests per second.</param>
/// <param name="Outcome">The measurements of the first seed that agrees with the majority of the seeds.</param>
/// <param name="Violation">Why the load is not sustained, or null if it is.</param>
internal sealed record LoadPoint(double Rate, LoadOutcome Outcome, string? Violation)
{
    /// <summary>The number of seeds that ran.</summary>
    public int Seeds { get; init; } = 1;

    /// <summary>Whether the design keeps up with the load.</summary>
    public bool IsSustained => Violation is null;

    /// <summary>The number of measured requests, of which a run of a script's function is one.</summary>
    public long Requests => Outcome.Workloads.Sum(workload => workload.Arrivals);

    /// <summary>The highest error rate of any workload.</summary>
    public double ErrorRate =>
        Outcome.Workloads.Select(workload => workload.ErrorRate).DefaultIfEmpty().Max();

    /// <summary>The highest p99 latency of any workload, or null if no request was answered.</summary>
    public SimDuration? P99 => Outcome.Workloads.Max(workload => workload.P99);

    /// <summary>The busiest instance of each kind of resource of each component, by falling utilization.</summary>
    public IEnumerable<ResourceLoad> Busiest =>
        Outcome
            .Resources.Where(resource => resource.Size > 0)
            .OrderByDescending(resource => resource.Utilization)
            .DistinctBy(CapacityText.GroupOf);
}
