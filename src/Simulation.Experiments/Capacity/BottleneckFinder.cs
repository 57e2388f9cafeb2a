using Simulation.Reports.Capacity;
using Simulation.Results.Running;

namespace Simulation.Experiments.Capacity;

/// <summary>Finds the resource or component that is responsible for a load not being sustained.</summary>
internal static class BottleneckFinder
{
    /// <summary>The utilization from which a resource counts as saturated.</summary>
    public const double Saturated = 0.9;

    /// <summary>The utilization from which queueing can explain a missed latency limit or a full queue.</summary>
    public const double Contended = 0.4;

    /// <summary>The fraction of the requests in flight that must be waiting for locks to blame the locks.</summary>
    private const double BlockedFractionMin = 0.25;

    /// <summary>
    /// Returns the bottleneck of a load that was not sustained, or null if no measured resource is busy.
    /// </summary>
    public static Bottleneck? Find(LoadOutcome run)
    {
        // A pool that is full because it waits for a dependency ranks below that dependency.
        List<ResourceLoad> saturated =
        [
            .. run
                .Resources.Where(resource => resource.Utilization >= Saturated)
                .OrderByDescending(resource => resource.DelaysWorkers)
                .ThenByDescending(resource => Math.Round(resource.OwnUtilization, 1))
                .ThenByDescending(QueueGrowth.Grows)
                .ThenByDescending(resource => resource.Queue.Last),
        ];
        if (run.LostComponents is [var lost, ..] && !saturated.Exists(one => one.OwnUtilization >= Saturated))
        {
            return new Bottleneck($"{lost}, which has no replica left", lost, Resource: null);
        }

        double inFlight = run.Workloads.Sum(workload => workload.InFlight.Mean);
        List<ResourceLoad> locks =
        [
            .. run.Resources.Where(resource => resource.Size == 0).OrderByDescending(one => one.Queue.Mean),
        ];
        bool isBlocked = locks.Sum(one => one.Queue.Mean) >= Math.Max(1, BlockedFractionMin * inFlight);
        ResourceLoad? resource = saturated.Find(one => one.OwnUtilization >= Saturated)
            ?? (isBlocked ? locks[0] : saturated.FirstOrDefault());
        if (resource is null && QueueGrowth.GrowingBacklogs(run).FirstOrDefault() is { } backlog)
        {
            return new Bottleneck(backlog.Component, backlog.Component, Resource: null);
        }

        resource ??= run.Resources.Where(one => one.Utilization >= Contended).MaxBy(LimitingUtilization);
        return resource is null
            ? null
            : new Bottleneck(CapacityText.NameOf(resource), resource.Component, resource);
    }

    /// <summary>Returns whether lock waits or aborts would dominate if they grew in proportion to the load.</summary>
    /// <param name="factor">The multiple of the run's load.</param>
    public static bool ExpectsConflicts(LoadOutcome run, double factor) =>
        run.Workloads.Any(one => one.Aborted * factor > BlockedFractionMin * one.Requests)
        || run.Resources.Where(one => one.Size == 0).Sum(one => one.Queue.Mean) * factor
            > BlockedFractionMin * run.Workloads.Sum(one => one.InFlight.Mean);

    /// <summary>Returns the utilization without the time for which workers only wait for something else.</summary>
    public static double LimitingUtilization(ResourceLoad resource) =>
        resource.DelaysWorkers ? resource.Utilization : resource.OwnUtilization;

    /// <summary>Describes the other pools that are full only because they wait for their dependencies.</summary>
    public static IEnumerable<string> DescribeBlocked(LoadPoint point, Bottleneck? bottleneck) =>
        from resource in point.Busiest
        where resource.Component != bottleneck?.Component
        where resource.Utilization >= Saturated && resource.OwnUtilization < resource.Utilization / 2
        select $"{resource.Component} is {CapacityText.Percent(resource.Utilization)} busy at "
            + $"{CapacityText.Rate(point.Rate)}, "
            + "but mostly waits for other components.";
}
