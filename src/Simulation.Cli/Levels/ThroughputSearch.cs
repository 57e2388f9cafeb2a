using Simulation.Components.Stores.Raft;
using Simulation.Experiments.Capacity;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Reports.Capacity;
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

/// <summary>Measures a setup with the capacity search of <c>simlab compare</c>.</summary>
internal sealed class ThroughputSearch(LevelSetup setup, LevelRunner runner)
{
    /// <summary>Below this rate, a short run has too few operations for a p99.</summary>
    private const int FirstRate = 100;

    /// <summary>The utilization of the least busy replica from which all count as saturated.</summary>
    private const double EvenUtilization = 0.85;

    private static readonly CapacityOptions Options = new(null, new Ratio(10_000), LatencyMax, null)
    {
        IsRough = true,
        AbortsMax = Ratio.One,
    };

    /// <summary>The figures of each run, by the outcome under which the search knows it.</summary>
    private readonly Dictionary<LoadOutcome, (ThroughputPoint Point, string Bottleneck)> _runs = new(
        ReferenceEqualityComparer.Instance
    );

    public static SimDuration LatencyMax => 2.Seconds;

    /// <summary>Returns the highest load that the level sustains.</summary>
    /// <param name="estimate">The rate to start from, or null to measure the whole curve.</param>
    /// <param name="addsFaults">Whether to also measure half of the capacity under faults.</param>
    public LevelCapacity Measure(int? estimate, bool addsFaults)
    {
        // The search waits for the first elections itself.
        ScenarioDocument written = CreateScenario(estimate is > 0 and int rate ? rate : FirstRate, seconds: 1)
            .With("warmup", "1s");
        CapacityFault? loss = written.Find("faults") is YamlList faults
            ? new("down", () => [.. faults.Items.Cast<YamlMap>()], SimDuration.Zero)
            : null;

        // Near the limit, the search also uses the next two seeds.
        DesignSearch search = new(runner.Plan(written, unchecked(3 * runner.Seed)), Options, loss);
        Complete(search);
        Complete(estimate is null ? search.StartCurve() : null);

        DesignCapacity found = search.Result(stopReason: null);
        ThroughputPoint At(LoadPoint point, double asked) =>
            _runs[point.Outcome].Point with
            {
                Asked = (int)Math.Round(asked),
            };
        ThroughputPoint? best = found.Sustained is { } low ? At(low, LoadBracket.CarriedRateOf(low)) : null;
        LoadPoint high = found.Points.FirstOrDefault(point => !point.IsSustained)
            ?? throw runner.Failure(found.Reason!.TrimEnd('.'));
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
                [.. found.Points.Select(point => point == found.Sustained ? best! : At(point, point.Rate))],
                best,
                best is not null && addsFaults ? MeasureUnderFaults(best.Asked / 2) : null
            ),
            _runs[high.Outcome].Bottleneck
        );
    }

    private void Complete(ILoadSearch? search)
    {
        while (search is { IsComplete: false })
        {
            search.Record([.. search.NextRuns().Select(one => Sample(one.Scenario))]);
        }
    }

    private DerivedOutcome<LoadSample> Sample(ScenarioDocument scenario)
    {
        RunResult run = runner.Run(scenario, measuresLoad: true);
        ThroughputPoint point = PointOf(rate: 0, run);
        _runs[run.Load!] = (point, BottleneckOf(run, point));
        return new(LoadSample.Of(run), Problem: null);
    }

    private static string BottleneckOf(RunResult run, ThroughputPoint point)
    {
        if (BottleneckFinder.Find(run.Load!)?.Resource is not { } resource)
        {
            return 1 - point.Availability > Options.ErrorsMax!.Value.Value
                ? "failed operations"
                : "the latency limit";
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
