using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Pools the client metrics of one time window over several seeds.</summary>
internal static class WindowPool
{
    /// <summary>
    /// Sums the counts and recomputes the percentiles from all latencies, because percentiles cannot be
    /// averaged.
    /// </summary>
    public static WindowOutcome Join(string name, IReadOnlyList<WorkloadOutcome> outcomes)
    {
        List<WindowOutcome> windows =
        [
            .. outcomes
                .SelectMany(outcome => outcome.Windows)
                .Where(window => string.Equals(window.Name, name, StringComparison.Ordinal)),
        ];
        if (windows.Count == 1)
        {
            return windows[0];
        }

        IReadOnlyList<long> latencies = Latencies(name, outcomes);
        return new WindowOutcome(
            name,
            windows[0].Start,
            windows[0].End,
            windows.Sum(window => window.Succeeded),
            windows.Sum(window => window.Refused),
            windows.Sum(window => window.Lost),
            Quantile(latencies, 50),
            Quantile(latencies, 99),
            windows.Sum(window => window.Reads),
            windows.Sum(window => window.StaleReads),
            Regions(windows.SelectMany(window => window.Regions))
        )
        {
            Periods = windows[0].Periods,
            SilentClients = windows.Max(window => window.SilentClients),
            Clients = windows.Max(window => window.Clients),
        };
    }

    /// <summary>Sums the counts per region, and sorts the regions by name.</summary>
    public static IReadOnlyList<RegionAvailability> Regions(IEnumerable<RegionAvailability> regions) =>
        [
            .. regions
                .GroupBy(region => region.Region, StringComparer.Ordinal)
                .Select(group => new RegionAvailability(
                    group.Key,
                    group.Sum(region => region.Succeeded),
                    group.Sum(region => region.Invoked)
                ))
                .OrderBy(region => region.Region, StringComparer.Ordinal),
        ];

    /// <summary>Returns a nearest-rank percentile, or null if there are no latencies.</summary>
    /// <param name="sorted">The latencies in nanoseconds, in ascending order.</param>
    /// <param name="percent">The percentile, from 1 to 100.</param>
    public static SimDuration? Quantile(IReadOnlyList<long> sorted, int percent) =>
        sorted.Count == 0
            ? null
            : new SimDuration(sorted[(int)((((long)sorted.Count * percent) + 99) / 100) - 1]);

    /// <summary>
    /// Returns the sorted latencies of the answered operations in a named window of all runs, in nanoseconds.
    /// </summary>
    public static IReadOnlyList<long> Latencies(string name, IReadOnlyList<WorkloadOutcome> outcomes) =>
        RequestSelection.SortLatencies([
            .. from outcome in outcomes
            from window in outcome.Windows
            where string.Equals(window.Name, name, StringComparison.Ordinal)
            select outcome.CallsIn(window),
        ]);
}
