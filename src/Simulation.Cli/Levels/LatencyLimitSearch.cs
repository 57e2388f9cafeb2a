using Simulation.Kernel.Time;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Throughput;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;
using Simulation.Stores;

namespace Simulation.Cli.Levels;

/// <summary>
/// Finds the highest request rate that meets a latency limit, by doubling it until it fails and then bisecting.
/// </summary>
internal sealed class LatencyLimitSearch(LevelRunner runner)
{
    public const ulong Seed = 42;

    private const int RateMin = 25;
    private const int RateMax = 25_600;
    private const int BisectionSteps = 3;
    private const double AvailabilityMin = 0.99;

    /// <summary>The levels that a store's own keys select, in table order.</summary>
    public static IEnumerable<Level> Levels =>
        ConsistencyLevel
            .All.Select(one => Level.All.First(level => level.Name == one.Name))
            .Concat(Level.All.Where(level => level.IsIsolation));

    /// <summary>Returns every combination of regions, replicas and reads for a level.</summary>
    public static IEnumerable<ThroughputSetup> SetupsOf(Level level, bool isQuick)
    {
        int[] regionCounts = [1, 3];
        int[] replicaCounts = isQuick ? [3] : [3, 5, 7];
        int[] readPercents = isQuick ? [95] : [50, 95, 100];
        return from regions in regionCounts
            from replicas in replicaCounts
            from reads in readPercents
            select new ThroughputSetup(level.Family, level.Name, replicas, regions, reads);
    }

    /// <summary>Measures one setup.</summary>
    /// <exception cref="OperationCanceledException">A run was cancelled.</exception>
    public ThroughputCurve Measure(ThroughputSetup setup)
    {
        SimDuration limit = setup.Regions == 1 ? 100.Milliseconds : 500.Milliseconds;
        List<ThroughputPoint> points = [];
        int low = 0;
        int high = RateMin;
        for (; high <= RateMax && IsSustained(setup, high, limit, points); high *= 2)
        {
            low = high;
        }

        for (int halving = 0; low > 0 && high <= RateMax && halving < BisectionSteps; halving++)
        {
            int middle = (low + high) / 2;
            if (IsSustained(setup, middle, limit, points))
            {
                low = middle;
            }
            else
            {
                high = middle;
            }
        }

        return new ThroughputCurve(
            setup,
            limit,
            [.. points.OrderBy(point => point.Asked)],
            points.Find(point => point.Asked == low),
            low == 0 ? null : MeasurePoint(setup, low / 2, hasFaults: true)
        );
    }

    private bool IsSustained(ThroughputSetup setup, int rate, SimDuration limit, List<ThroughputPoint> points)
    {
        ThroughputPoint point = MeasurePoint(setup, rate, hasFaults: false);
        points.Add(point);
        return point.Availability >= AvailabilityMin && point.LatencyP99 <= limit;
    }

    private ThroughputPoint MeasurePoint(ThroughputSetup setup, int rate, bool hasFaults)
    {
        RunResult result = runner.Run(
            ScenarioDocument.Parse(LatencyLimitScenario.BuildYaml(setup, rate, hasFaults))
        );
        var run = MeasuredRun.Of(result);
        SimDuration? Duration(Measure measure) =>
            ValueOf(run, measure) is { } value ? new SimDuration((long)value) : null;
        return new ThroughputPoint(
            rate,
            result.Workloads[0].CountThroughput().Sent / (result.Duration - result.Warmup).TotalSeconds,
            ValueOf(run, Reports.Designs.Measure.Availability) ?? 0,
            Duration(Reports.Designs.Measure.LatencyP50),
            Duration(Reports.Designs.Measure.LatencyP99),
            ValueOf(run, Reports.Designs.Measure.Messages) ?? 0,
            ValueOf(run, Reports.Designs.Measure.MessageBytes) ?? 0
        );
    }

    private static double? ValueOf(MeasuredRun run, Measure measure)
    {
        foreach ((_, Measure other, double value) in run.Values)
        {
            if (ReferenceEquals(other, measure))
            {
                return value;
            }
        }

        return null;
    }
}
