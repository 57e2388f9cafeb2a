using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>The per-second client metrics of one design.</summary>
/// <param name="Seconds">One entry per second, from the start of the run.</param>
internal sealed record Timeline(Design Design, IReadOnlyList<TimelineSecond> Seconds)
{
    /// <summary>
    /// Returns one timeline for each design that has the workload. The result is cached in the report.
    /// </summary>
    public static IReadOnlyList<Timeline> Of(Report report, string workload)
    {
        if (!report.Timelines.TryGetValue(workload, out IReadOnlyList<Timeline>? timelines))
        {
            timelines = Compute(report, workload);
            report.Timelines.Add(workload, timelines);
        }

        return timelines;
    }

    /// <summary>Returns the measured client regions, sorted by name.</summary>
    public static IReadOnlyList<string> Regions(IReadOnlyList<Timeline> timelines) =>
        [
            .. timelines
                .SelectMany(timeline => timeline.Seconds)
                .SelectMany(second => second.Regions)
                .Select(region => region.Region)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

    private static List<Timeline> Compute(Report report, string workload) =>
        [
            .. from design in report.Designs
            from outcome in ClientView.OutcomesOf(design, workload)
            select new Timeline(design, SecondsOf(outcome)),
        ];

    private static TimelineSecond[] SecondsOf(WorkloadOutcome outcome)
    {
        Dictionary<int, int>? finishedBySecond =
            outcome.Windows.Count > 0 && outcome.CountThroughput().HasFallenBehind
                ? outcome
                    .Requests.CallTable.InvokedIn(SimTime.Zero, SimTime.MaxValue)
                    .Where(operation => operation.IsAnswered)
                    .CountBy(operation => (int)operation.Ended.TotalSeconds)
                    .ToDictionary()
                : null;
        return
        [
            .. outcome.Seconds.Select(
                (one, second) =>
                    new TimelineSecond(
                        second,
                        one.Succeeded,
                        one.LatencyP50,
                        one.LatencyP99,
                        WindowPool.Regions(one.Regions)
                    )
                    {
                        FinishedPerSecond = finishedBySecond?.GetValueOrDefault(second),
                    }
            ),
        ];
    }
}

/// <summary>One second of a timeline.</summary>
/// <param name="Second">The zero-based second.</param>
/// <param name="SucceededPerSecond">The number of successful operations invoked in this second, averaged over
/// seeds.</param>
/// <param name="LatencyP50">Their median latency, or null if there are none.</param>
/// <param name="LatencyP99">Their 99th percentile latency, or null if there are none.</param>
/// <param name="Regions">The availability by client region, sorted by name.</param>
internal sealed record TimelineSecond(
    int Second,
    double SucceededPerSecond,
    SimDuration? LatencyP50,
    SimDuration? LatencyP99,
    IReadOnlyList<RegionAvailability> Regions
)
{
    /// <summary>The successes that finished in this second, or null if the system kept up with its load.</summary>
    internal double? FinishedPerSecond { get; init; }

    /// <summary>The value of the throughput chart.</summary>
    internal double Throughput => FinishedPerSecond ?? SucceededPerSecond;

    /// <summary>Returns the availability for a region's clients, or null if they sent no requests.</summary>
    public double? Share(string region)
    {
        RegionAvailability? share = Regions.FirstOrDefault(each =>
            string.Equals(each.Region, region, StringComparison.Ordinal)
        );
        return share is null || share.Invoked == 0 ? null : (double)share.Succeeded / share.Invoked;
    }
}
