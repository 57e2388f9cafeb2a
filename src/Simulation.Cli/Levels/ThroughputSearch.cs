using Simulation.Components.Stores.Raft;
using Simulation.Experiments.Capacity;
using Simulation.Kernel.Time;
using Simulation.Reports.Throughput;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Levels;

/// <summary>The capacity of a setup with one seed.</summary>
/// <param name="Bottleneck">What limits the lowest rate that is not sustained, in a few words.</param>
internal sealed record LevelCapacity(LevelSetup Setup, ulong Seed, ThroughputCurve Curve, string Bottleneck)
{
    /// <summary>The highest sustained rate, or 0 if even the lowest rate is not sustained.</summary>
    public int Rate => Curve.Best?.Asked ?? 0;

    /// <summary>The rate that the setup's formula gives, or null if it has none.</summary>
    public int? Calculated => CapacityFormula.RateOf(Setup) is { } rate ? (int)Math.Round(rate) : null;
}

/// <summary>
/// Finds the highest rate that a setup sustains. The criterion is the length of the queues, so that it does not
/// depend on the round-trip times.
/// </summary>
internal sealed class ThroughputSearch(LevelSetup setup, LevelRunner runner)
{
    public const int QueueMax = 50;
    public const int RateMin = 25;

    /// <summary>The rates form a geometric scale, whose steps are 4.4% apart.</summary>
    private const int StepsPerDoubling = 16;
    private const double AvailabilityMin = 0.99;

    /// <summary>The utilization of the least busy replica from which all count as saturated.</summary>
    private const double EvenUtilization = 0.85;

    private readonly SortedDictionary<int, ThroughputPoint> _pointByStep = [];
    private readonly Dictionary<int, string> _bottleneckByStep = [];

    public static SimDuration LatencyMax => 2.Seconds;

    /// <summary>Brackets the capacity, and then bisects.</summary>
    /// <param name="estimate">The rate to start from, or null to measure the whole curve.</param>
    /// <param name="addsFaults">Whether to also measure half of the capacity under faults.</param>
    public LevelCapacity Measure(int? estimate, bool addsFaults)
    {
        // Below 100/s, a short run has too few operations for a p99. Transactions saturate too early to skip that.
        int step = estimate is null && !setup.Level.IsIsolation ? 2 * StepsPerDoubling : 0;
        while (RateAt(step + 1) <= estimate)
        {
            step++;
        }

        int stride = estimate is null ? StepsPerDoubling : 1;
        int low = -1;
        int? high = null;
        while (high != low + 1)
        {
            (low, high) = IsSustained(step) ? (step, high) : (low, step);
            step =
                high is not { } failed ? low + stride
                : low < 0 ? Math.Max(0, failed - stride)
                : (low + failed) / 2;
            stride = Math.Min(2 * stride, StepsPerDoubling);
        }

        ThroughputPoint? best = _pointByStep.GetValueOrDefault(low);
        return new LevelCapacity(
            setup,
            runner.Seed,
            new ThroughputCurve(
                new(
                    setup.Level.Family,
                    setup.Level.Name,
                    setup.Replicas,
                    setup.Topology.RegionCount,
                    setup.ReadPercent
                ),
                LatencyMax,
                [.. _pointByStep.Values],
                best,
                best is not null && addsFaults ? MeasureUnderFaults(best.Asked / 2) : null
            ),
            _bottleneckByStep[low + 1]
        );
    }

    private static int RateAt(int step) =>
        (int)Math.Round(RateMin * Math.Pow(2, (double)step / StepsPerDoubling));

    /// <summary>
    /// Returns the length of a trial. Every replica of a quorum store queues requests that are work for all of them,
    /// so its trial has ten times the requests that the permitted queues hold.
    /// </summary>
    private int SecondsAt(int rate) =>
        setup.Level switch
        {
            { IsIsolation: true } => 4,
            { IsQuorum: true } => Math.Clamp(
                (int)Math.Ceiling(10.0 * QueueMax * setup.Replicas / rate),
                2,
                20
            ),
            _ => 2,
        };

    private bool IsSustained(int step)
    {
        int rate = RateAt(step);
        RunResult run = runner.Run(CreateScenario(rate, SecondsAt(rate)), measuresLoad: true);
        ThroughputPoint point = _pointByStep[step] = PointOf(rate, run);
        _bottleneckByStep[step] = BottleneckOf(run, point);
        return point.Availability >= AvailabilityMin
            && point.LatencyP99 <= LatencyMax
            && run.Load!.Resources.All(resource => resource.Queue.Last <= QueueMax);
    }

    private static string BottleneckOf(RunResult run, ThroughputPoint point)
    {
        if (BottleneckFinder.Find(run.Load!)?.Resource is not { } resource)
        {
            return point.Availability < AvailabilityMin ? "failed operations" : "the latency limit";
        }

        bool leads = run.Happened.Any(one =>
            one.Name == RaftStore.LeaderElected
            && one.Process.EndsWith($"@{resource.Location}", StringComparison.Ordinal)
        );
        return !LoadBracket.IsStoreCpu(resource) ? resource.Kind
            : leads ? "a leader's CPU"
            : run.Load!.Resources.Where(LoadBracket.IsStoreCpu).All(one => one.Utilization >= EvenUtilization)
                ? "every replica's CPU"
            : "the busiest replica's CPU";
    }

    /// <summary>Three replicas in turn crash or are cut off, so that the leader is affected too.</summary>
    private ThroughputPoint MeasureUnderFaults(int rate)
    {
        static string Fault(string kind, int index) =>
            $"{{id: f{index}, at: {LevelSetup.WarmupSeconds + 1 + (3 * index)}s, for: 2s, inject: {kind}, "
            + $"nodes: [{LevelSetup.NodeName(index)}]}}";
        ScenarioDocument scenario = CreateScenario(rate, 10)
            .With("workload.load.retry", "{max: 3, attempt-timeout: 500ms}")
            .With("faults", $"[{Fault("crash", 0)}, {Fault("partition", 1)}, {Fault("crash", 2)}]");
        return PointOf(rate, runner.Run(scenario, measuresLoad: true));
    }

    private ScenarioDocument CreateScenario(int rate, int seconds)
    {
        ScenarioDocument scenario = WithCpu(setup.CreateScenario(rate, seconds), rate);
        return setup.Level.UsesRaft ? scenario.With("components.store.raft.batching", "true") : scenario;
    }

    private ScenarioDocument WithCpu(ScenarioDocument scenario, int rate)
    {
        scenario = scenario.With(
            "components.store.cpu",
            $"{{read: {CapacityFormula.ReadMilliseconds}ms, write: {CapacityFormula.WriteMilliseconds}ms}}"
        );
        scenario = setup.Topology.Hosts.Aggregate(scenario, (sized, site) =>
            sized.With($"topology.regions.{site.Name}.cores", "1")
        );
        if (setup.LostNode is { } lost)
        {
            // The node refuses connections, so that no client has to find the loss through a timeout.
            scenario = scenario.With(
                "faults",
                $"[{{id: down, at: 1ms, inject: crash, service: store, nodes: [{lost}]}}]"
            );
        }

        return setup.Pattern is null ? scenario : ShardScaling.Apply(scenario, setup, rate);
    }

    private static ThroughputPoint PointOf(int rate, RunResult run)
    {
        IReadOnlyList<WorkloadLoad> loads = run.Load!.Workloads;
        double PerOperation(string metric) =>
            run.Metrics.First(one => one.Name == metric).Value / loads.Sum(load => load.Requests);
        return new ThroughputPoint(
            rate,
            loads.Sum(load => load.Requests - load.Errors - load.Aborted) / run.Load.Length.TotalSeconds,
            1 - loads.Max(load => load.ErrorRate),
            loads.Max(load => load.P50),
            loads.Max(load => load.P99),
            PerOperation("network.sent"),
            PerOperation("network.sent-bytes")
        );
    }
}
