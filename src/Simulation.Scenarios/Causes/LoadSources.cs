using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>Finds the workload or the cache whose traffic had grown when a component was overloaded.</summary>
internal sealed class LoadSources(World world, ProcessGroups groups, IReadOnlyList<Component> components)
{
    private const double GrowthMin = 1.5;

    /// <summary>The fraction of the load below which a rise does not explain it.</summary>
    private const double FractionMin = 0.1;

    /// <summary>The first part of an overload. A workload that is idle in it did not cause the overload.</summary>
    private static readonly SimDuration Onset = 2.Seconds;

    /// <summary>Returns the largest rise, or null if no source grew by more than chance explains.</summary>
    /// <param name="users">The workloads that can reach the component.</param>
    /// <param name="track">The full resource.</param>
    public LoadRise? Find(
        string component,
        OverloadOutcome load,
        WorkloadCauses[] users,
        ResourceHistory.Track track
    )
    {
        // The load rises some time before the resource is full, so only the first half of that time is usual.
        SimTime first = SimTime.Zero + users.Select(one => one.Options.Starts).DefaultIfEmpty().Min();
        SimTime usualEnd = first + ((load.Start - first) / 2);
        if (usualEnd - first < 1.Seconds)
        {
            return null;
        }

        LoadRise Of(string source, Func<SimTime, SimTime, double> rateIn) =>
            new(source, rateIn(first, usualEnd), rateIn(load.Start, load.End));
        double seconds = Math.Min((usualEnd - first).TotalSeconds, (load.End - load.Start).TotalSeconds);
        LoadRise? Largest(IEnumerable<LoadRise> rises) =>
            rises
                .Where(one => one.During > GrowthMin * one.Before)
                .Where(one =>
                    one.Added > Math.Max(FractionMin * load.Offered, 3 * Math.Sqrt(one.During / seconds))
                )
                .MaxBy(one => one.Added);
        IEnumerable<LoadRise> OfWorkloads(string noun, bool hasScript) =>
            from user in users
            where (user.Options.Run is not null) == hasScript
            where user.Attempts.RequestsIn(load.Start, load.Start + Onset) > 0
            select Of($"{noun} of workload {user.Options.Name}", user.Attempts.RateIn);
        IEnumerable<LoadRise> misses =
            from cache in components
            where
                cache.CachedStore is { } store
                && groups.ReachableFrom(store).Contains(component, StringComparer.Ordinal)
            select Of($"misses in {cache.Name}", (start, end) => MissRate(cache.Name, start, end)) with
            {
                Cache = cache.Name,
            };

        // More requests cause more misses, and more misses make a script call more often.
        return Largest(OfWorkloads("requests", hasScript: false))
            ?? Largest(misses)
            ?? Largest(OfWorkloads("calls", hasScript: true))
            ?? Largest(OfOnlyCaller(component, load, users, track.Usual));
    }

    /// <summary>Returns the rise since the first fault at a single replica that only one component uses.</summary>
    private LoadRise[] OfOnlyCaller(
        string component,
        OverloadOutcome load,
        WorkloadCauses[] users,
        ResourceInterval usual
    ) =>
        usual.Seconds > 0
        && usual.End <= load.Start
        && groups.GroupsOf(component).ToArray() is [{ Members.Count: 1, HoldsData: false }]
        && groups.CallersOf(component) is [var caller]
        && !users.Any(one => one.Options.Callees.Contains(component, StringComparer.Ordinal))
            ? [new($"calls from {caller}", usual.Offered / usual.Seconds, load.Offered)]
            : [];

    private double MissRate(string cache, SimTime start, SimTime end) =>
        world
            .Metrics.Series.OfType<CountSeries>()
            .Where(one => one.Identity.Component == cache && one.Identity.Metric == "misses")
            .Sum(one => one.SumIn(start, end)) / (end - start).TotalSeconds;
}
