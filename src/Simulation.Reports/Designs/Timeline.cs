using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>The per-second client metrics of one design, pooled over all seeds.</summary>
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
            timelines = Join(report, workload);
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

    private static List<Timeline> Join(Report report, string workload)
    {
        List<Timeline> timelines = [];
        foreach (Design design in report.Designs)
        {
            List<WorkloadOutcome> outcomes = ClientView.OutcomesOf(design, workload);
            if (outcomes.Count > 0)
            {
                timelines.Add(new Timeline(design, Join(outcomes)));
            }
        }

        return timelines;
    }

    private static List<TimelineSecond> Join(List<WorkloadOutcome> outcomes)
    {
        bool hasFallenBehind = outcomes.Exists(one =>
            one.Windows.Count > 0 && one.CountThroughput().HasFallenBehind
        );
        Dictionary<int, int>? finishedBySecond = hasFallenBehind
            ? outcomes
                .SelectMany(outcome => outcome.Requests.CallTable.InvokedIn(SimTime.Zero, SimTime.MaxValue))
                .Where(operation => operation.IsAnswered)
                .CountBy(operation => (int)operation.Ended.TotalSeconds)
                .ToDictionary()
            : null;
        int length = outcomes.Max(outcome => outcome.Seconds.Count);
        List<TimelineSecond> joined = new(length);
        for (int second = 0; second < length; second++)
        {
            List<SecondOutcome> parts =
            [
                .. outcomes
                    .Where(outcome => second < outcome.Seconds.Count)
                    .Select(outcome => outcome.Seconds[second]),
            ];
            bool isSingle = outcomes.Count == 1;
            IReadOnlyList<long> latencies = isSingle ? [] : LatenciesInSecond(outcomes, second);
            joined.Add(
                new TimelineSecond(
                    second,
                    (double)parts.Sum(part => part.Succeeded) / parts.Count,
                    isSingle ? parts[0].LatencyP50 : WindowPool.Quantile(latencies, 50),
                    isSingle ? parts[0].LatencyP99 : WindowPool.Quantile(latencies, 99),
                    WindowPool.Regions(parts.SelectMany(part => part.Regions))
                )
                {
                    FinishedPerSecond = (double?)finishedBySecond?.GetValueOrDefault(second) / parts.Count,
                }
            );
        }

        return joined;
    }

    private static IReadOnlyList<long> LatenciesInSecond(List<WorkloadOutcome> outcomes, int second) =>
        RequestSelection.SortLatencies(
            outcomes.ConvertAll(outcome => new RequestSelection(
                outcome.Requests.CallTable,
                [(SimTime.Zero + second.Seconds, SimTime.Zero + (second + 1).Seconds)]
            ))
        );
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
