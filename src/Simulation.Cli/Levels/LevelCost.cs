using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Levels;

/// <summary>What a level costs at a low load, with one seed. A value is null if no operation shows it.</summary>
internal sealed record LevelCost(LevelSetup Setup, ulong Seed)
{
    public const int RatePerSite = 30;
    public const int Seconds = 20;
    public const int KeyCount = 100;

    /// <summary>The median latency in the leader's site, in nanoseconds.</summary>
    public (double? Read, double? Write) Near { get; private init; }

    /// <summary>The highest median latency of any other site, in nanoseconds.</summary>
    public (double? Read, double? Write) Far { get; private init; }

    /// <summary>The fraction of the minority's operations that succeeded during the partition.</summary>
    public (double? Read, double? Write) MinorityAvailability { get; private init; }

    /// <summary>The fraction of the successful reads that were stale, in all sites.</summary>
    public (double? Healthy, double? Partitioned) StaleReads { get; private init; }

    /// <summary>The fraction of the acknowledged writes that were lost, in all sites.</summary>
    public (double? Healthy, double? Partitioned) LostWrites { get; private init; }

    /// <summary>The bytes per operation that crossed <see cref="LevelTopology.Boundary"/>, without faults.</summary>
    public double CrossingBytes { get; private init; }

    /// <summary>Makes one run without faults and one with a partition.</summary>
    public static LevelCost Measure(LevelSetup setup, LevelRunner runner)
    {
        LevelTopology topology = setup.Topology;
        RunResult run = Run(setup, runner, isPartitioned: false);
        Sample healthy = new(run.Workloads[0]);
        Sample cut = new(Run(setup, runner, isPartitioned: true).Workloads[0]);
        static (double?, double?) ByFunction(Func<string, double?> measure) =>
            (measure(Functions.Read), measure(Functions.Write));
        double? Slowest(string function)
        {
            double?[] medians =
            [
                .. topology
                    .Sites.Except([topology.Near])
                    .Select(site => healthy.MedianLatency(site, function)),
            ];
            return Array.Exists(medians, median => median is null) ? null : medians.Max();
        }

        long bytes = run.Cost!.Links.Where(link => topology.Crosses(link.Source, link.Target))
            .Sum(link => link.Egress.Bytes);
        return new LevelCost(setup, runner.Seed)
        {
            Near = ByFunction(function => healthy.MedianLatency(topology.Near, function)),
            Far = ByFunction(Slowest),
            MinorityAvailability = ByFunction(function => cut.Availability(topology.Minority, function)),
            StaleReads = (healthy.StaleReads, cut.StaleReads),
            LostWrites = (healthy.LostWrites, cut.LostWrites),
            CrossingBytes = (double)bytes / healthy.Count,
        };
    }

    private static RunResult Run(LevelSetup setup, LevelRunner runner, bool isPartitioned)
    {
        LevelTopology topology = setup.Topology;
        string near = ScenarioDocument.Quote(topology.Near.Name);
        List<string> faults = [];
        if (setup.Level.UsesRaft)
        {
            faults.Add(
                $"{{id: move, at: {LevelSetup.StartSecond - 2}s, inject: move-leaders, component: store, to: [{near}]}}"
            );
        }

        if (isPartitioned)
        {
            // The partition outlasts the timeout of the last operation, and the replicas then have time to converge.
            IEnumerable<string> others = topology
                .Sites.Except([topology.Minority])
                .Select(site => ScenarioDocument.Quote(site.Name));
            faults.Add(
                $"{{id: cut, at: {LevelSetup.WarmupSeconds}s, for: {Seconds + 4}s, inject: partition, "
                    + $"groups: [[{ScenarioDocument.Quote(topology.Minority.Name)}], [{string.Join(", ", others)}]]}}"
            );
        }

        RunResult run = runner.Run(
            (setup with { ReadPercent = 50 })
                .CreateScenario(RatePerSite * topology.Sites.Count, isPartitioned ? 2 * Seconds : Seconds)
                .With("topology.cost", "{}")
                .With("workload.load.clients", LevelSetup.ClientsIn(topology.Sites, _ => 6))
                .With(
                    "workload.load.lasts",
                    $"{LevelSetup.WarmupSeconds + Seconds - LevelSetup.StartSecond}s"
                )
                .With("workload.load.keys.count", $"{KeyCount}")
                .With("workload.load.value", "1KiB")
                .With("faults", $"[{string.Join(", ", faults)}]")
        );
        string? leader = run
            .Happened.LastOrDefault(one => one.Name == RaftStore.LeaderElected && one.Time < Sample.Start)
            .Node;
        return
            !setup.Level.UsesRaft
            || run.Nodes.Any(node => node.Name == leader && node.Place.Region == topology.Near.Name)
            ? run
            : throw runner.Failure(
                $"no leader was elected in {near}, because the links are too slow or lossy"
            );
    }

    /// <summary>The operations of a run that started after the warm-up.</summary>
    private sealed class Sample(WorkloadOutcome workload)
    {
        private readonly Operation[] _operations = [.. workload.History.Operations.Where(IsMeasured)];

        public static SimTime Start => SimTime.Zero + LevelSetup.WarmupSeconds.Seconds;

        public int Count => _operations.Length;

        public double? StaleReads =>
            FractionOf(Functions.Read, workload.StaleReads.Select(stale => stale.Read));

        public double? LostWrites =>
            workload.AreAllLossesKnown ? FractionOf(Functions.Write, workload.LostWrites) : null;

        public double? Availability(Site site, string function) =>
            At(site, function).Average(one => (double?)(one.IsAnswered ? 1 : 0));

        public double? MedianLatency(Site site, string function)
        {
            long[] sorted =
            [
                .. At(site, function)
                    .Where(one => one.IsAnswered)
                    .Select(one => (one.Completed!.Value - one.Invoked).Nanoseconds)
                    .Order(),
            ];
            return sorted.Length == 0 ? null : sorted[sorted.Length / 2];
        }

        private static bool IsMeasured(Operation operation) => operation.Invoked >= Start;

        private IEnumerable<Operation> At(Site site, string function) =>
            _operations.Where(one =>
                one.Function == function && workload.RegionOfProcess[one.Process] == site.Name
            );

        private double? FractionOf(string function, IEnumerable<Operation> part) =>
            _operations.Count(one => one.IsAnswered && one.Function == function) is > 0 and int all
                ? (double)part.Count(IsMeasured) / all
                : null;
    }
}
