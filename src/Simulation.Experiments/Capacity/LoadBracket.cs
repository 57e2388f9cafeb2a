using Simulation.Reports.Capacity;
using Simulation.Results.Running;

namespace Simulation.Experiments.Capacity;

/// <summary>A load to measure.</summary>
/// <param name="Rate">The total requests per second.</param>
/// <param name="IsPrecise">Whether to use long runs and several seeds, as is needed near the limit.</param>
internal readonly record struct Probe(double Rate, bool IsPrecise);

/// <summary>Chooses the loads of a search. It raises the load until it is not sustained, and then bisects.</summary>
/// <param name="writtenRate">The scenario's own load, which is measured if the search passes it.</param>
internal sealed class LoadBracket(double writtenRate)
{
    /// <summary>The highest load that is tried if a resource is expected to saturate.</summary>
    public const double RateMax = 200_000;

    /// <summary>The highest load with which a search starts.</summary>
    public const double FirstRateMax = 1_000;

    /// <summary>The highest load that is tried otherwise, unless the scenario's own load is higher.</summary>
    private const double UnlimitedRateMax = 10_000;
    private const double Resolution = CapacityReport.Resolution;
    private const double PreciseWithin = 1.25;

    /// <summary>The largest ratio of two loads that is within the resolution after rounding.</summary>
    private const double Step = 1.039;

    /// <summary>The number of loads after which the search stops following the predicted limit.</summary>
    private const int PredictedLoadsMax = 6;

    private readonly SortedDictionary<double, LoadPoint> _points = [];

    /// <summary>Whether a precise measurement has contradicted a quick one, so that no quick one is trusted.</summary>
    private bool _distrustsQuickRuns;

    /// <summary>The lowest load that was not sustained, or null.</summary>
    public LoadPoint? High => _points.Values.FirstOrDefault(point => !point.IsSustained);

    /// <summary>The highest sustained load below <see cref="High"/>, or null.</summary>
    public LoadPoint? Low => _points.Values.TakeWhile(point => point.IsSustained).LastOrDefault();

    /// <summary>
    /// The points in ascending order. Latency under overload depends on the length of a run, so short runs above a
    /// precisely measured limit are left out.
    /// </summary>
    public IReadOnlyList<LoadPoint> Points =>
        [
            .. _points.Values.Where(point =>
                point.IsSustained ? point.Rate <= Low?.Rate : point.Seeds > 1 || High!.Seeds == 1
            ),
        ];

    /// <summary>Returns whether a resource is the CPU of a store, whose costs do not depend on the load.</summary>
    public static bool IsStoreCpu(ResourceLoad resource) => resource.Setting is "cpu" or "cpu.route";

    /// <summary>Returns the limit by the utilization law, or null unless a store's CPU is the busiest.</summary>
    public static double? CpuLimitOf(LoadPoint point) =>
        point.Busiest.MaxBy(BottleneckFinder.LimitingUtilization) is { Utilization: > 0 } busiest
        && IsStoreCpu(busiest)
            ? point.Outcome.Workloads.Sum(one => one.Arrivals)
                / point.Outcome.Length.TotalSeconds
                / busiest.Utilization
            : null;

    /// <summary>
    /// Returns the load of a point, or the limit by the utilization law if that is lower. The queues of a short run
    /// hide an overload of a few percent.
    /// </summary>
    public static double CarriedRateOf(LoadPoint point) =>
        (
            from resource in point.Outcome.Resources
            let busy = BottleneckFinder.LimitingUtilization(resource)
            where resource is { Size: > 0, Jobs: > 0 } && busy >= BottleneckFinder.Saturated
            select point.Requests / point.Outcome.Length.TotalSeconds * resource.StartedShare / busy
        )
            .Append(point.Rate)
            .Min();

    /// <summary>Adds a point, which replaces an earlier one for the same load.</summary>
    public void Add(LoadPoint point)
    {
        _distrustsQuickRuns |=
            _points.TryGetValue(point.Rate, out LoadPoint? old) && old.IsSustained != point.IsSustained;
        _points[point.Rate] = point;
    }

    /// <summary>Returns the next load to measure, or null if the search is complete.</summary>
    public Probe? Next() =>
        Choose() is { } probe ? probe with { IsPrecise = probe.IsPrecise || _distrustsQuickRuns } : null;

    private Probe? Choose() =>
        (Low, High) switch
        {
            ({ Seeds: 1 } low, _) when _distrustsQuickRuns => new Probe(low.Rate, IsPrecise: true),
            (_, { Seeds: 1 } high) when _distrustsQuickRuns => new Probe(high.Rate, IsPrecise: true),
            (null, null) => Quick(Math.Min(writtenRate, FirstRateMax)),
            ({ } low, var high) when Predict(low, high) is { } probe => probe,
            ({ } low, null) => Above(low),
            (null, { } high) => Below(high),
            ({ } low, { } high) when high.Rate > low.Rate * Resolution => new Probe(
                CapacityText.Round(Math.Sqrt(low.Rate * high.Rate)),
                IsPrecise: high.Rate <= low.Rate * PreciseWithin
            ),
            ({ Seeds: 1 } low, _) => new Probe(low.Rate, IsPrecise: true),
            (_, { Seeds: 1 } high) => new Probe(high.Rate, IsPrecise: true),
            _ => null,
        };

    /// <summary>Returns a load next to the predicted CPU limit, or null if the ordinary search is faster.</summary>
    private Probe? Predict(LoadPoint low, LoadPoint? high)
    {
        if (
            _points.Count >= PredictedLoadsMax
            || high?.Rate <= low.Rate * Resolution
            || low.Rate >= RateMax
            || CpuLimitOf(low) is not { } limit
            || BottleneckFinder.ExpectsConflicts(low.Outcome, limit / low.Rate)
        )
        {
            return null;
        }

        double rate = Math.Min(Math.Max(0.98 * limit, Step * low.Rate), RateMax);
        if (rate * 1.01 >= high?.Rate)
        {
            // A latency limit is missed somewhat below saturation, so step down, further after each miss.
            rate = high.Rate / Math.Pow(Step, _points.Values.Count(point => !point.IsSustained));
            if (
                BottleneckFinder.Find(high.Outcome)?.Resource is not { } busy
                || !IsStoreCpu(busy)
                || rate * rate < low.Rate * high.Rate
                || rate < limit / PreciseWithin
            )
            {
                return null;
            }
        }

        // Something else may saturate far earlier, and a long overload is slow to simulate. So a jump starts with a
        // quick run, except at rates at which a precise one is no longer.
        bool isJump = high is null && rate > low.Rate * PreciseWithin && rate < UnlimitedRateMax;
        return new Probe(CapacityText.Round(rate), IsPrecise: !isJump && limit <= RateMax * PreciseWithin);
    }

    private Probe? Above(LoadPoint low)
    {
        // Utilization grows roughly in proportion to the load, unless requests are batched.
        double expected = low.Rate / (low.Busiest.FirstOrDefault()?.Utilization ?? 0);
        double ceiling = CapacityText.Round(
            Math.Min(RateMax, expected <= RateMax ? RateMax : Math.Max(UnlimitedRateMax, 2 * writtenRate))
        );
        bool isIdle = expected > 16 * low.Rate && low.P99 < _points.Values.First().P99 * 2;
        double next = low.Rate * (isIdle ? 4 : Math.Clamp(1.1 * expected / low.Rate, PreciseWithin, 2));
        next = CapacityText.Round(writtenRate) > low.Rate ? Math.Min(next, writtenRate) : next;
        return low.Rate < ceiling ? Quick(Math.Min(next, ceiling)) : null;
    }

    /// <summary>Lowers the load until it is so low that overload cannot be the cause.</summary>
    private Probe? Below(LoadPoint high)
    {
        double first = Math.Min(writtenRate, FirstRateMax);
        bool isBusy =
            high.Busiest.FirstOrDefault() is { } busiest
            && BottleneckFinder.LimitingUtilization(busiest) >= BottleneckFinder.Contended;
        return high.Rate > first / (isBusy ? 10_000 : 30)
            ? Quick(high.Rate / (high.Rate > first / 4 ? 2 : 4))
            : null;
    }

    private static Probe Quick(double rate) => new(CapacityText.Round(rate), IsPrecise: false);
}
