using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;
using Simulation.Platform.Clusters;
using Simulation.Platform.Reconcilers;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks the takeover time and the clock tolerance of Kubernetes leader election.</summary>
internal static class LeaderLease
{
    private const int Trials = 20;

    private static readonly SimTime FaultTime = SimTime.Zero + 30.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "LEASE",
            "Two operator replicas share a 15 s lease. If the leader crashes: the seconds from its last "
                + "renewal to the takeover. If it is partitioned and its clock is slow: the fraction of trials "
                + "with two active leaders.",
            "Kubernetes, client-go, leaderelection.go: renewal every 2 s, a renew deadline of 10 s, and "
                + "acquisition attempts every 2 to 4.4 s",
            Measure,
            new NegativeControl(
                "The two clock rates are swapped.",
                ("ppm: -166667", "ppm: -500000"),
                ("ppm: -500000", "ppm: -166667")
            ),
            new NegativeControl(
                "All clocks run 50% fast.",
                (
                    "faults:",
                    "faults:\n  - {id: drift, at: 30s, inject: clock-drift, ppm: 500000, nodes: [n2, n3]}"
                )
            ),
            new NegativeControl(
                "All clocks run at half speed.",
                (
                    "faults:",
                    "faults:\n  - {id: drift, at: 30s, inject: clock-drift, ppm: -500000, nodes: [n2, n3]}"
                )
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        double[] waits =
        [
            .. Enumerable.Range(1, Trials).Select(seed => MeasureTakeoverTime(experiment, (ulong)seed)),
        ];
        yield return new("shortest takeover in s", 15, Estimate.Certain(waits.Min()), Tolerance.AtLeast);
        yield return new("longest takeover in s", 23.8, Estimate.Certain(waits.Max()), Tolerance.Below);
        yield return new(
            "two leaders, clock 1.2 times slower",
            0,
            TwoLeadersFraction(experiment, -166_667),
            Tolerance.Exactly
        );
        yield return new(
            "two leaders, clock 2 times slower",
            1,
            TwoLeadersFraction(experiment, -500_000),
            Tolerance.Exactly
        );
    }

    private static double MeasureTakeoverTime(Experiment experiment, ulong seed)
    {
        SimTime renewed = SimTime.Zero;
        SimTime taken = SimTime.Zero;
        string holder = "";
        experiment.Run(Yaml("{id: stop, at: 30s, for: 60s, inject: crash, roles: [operator]}"), seed, Watch);
        return (taken - renewed).Nanoseconds / 1e9;

        void Watch(World world) =>
            world.At(FaultTime - 10.Seconds, () =>
                ClusterControl.Find(world, "shop")!.Observers.Add(change => OnChange(world, change))
            );

        void OnChange(World world, CommittedChange change)
        {
            if (change.After is not LeaseObject { Name: "databases" } lease || taken > SimTime.Zero)
            {
                return;
            }

            if (holder.Length > 0 && lease.Holder != holder)
            {
                taken = world.Loop.Now;
                return;
            }

            (holder, renewed) = (lease.Holder, lease.RenewedAt);
        }
    }

    private static Estimate TwoLeadersFraction(Experiment experiment, int drift)
    {
        string drifts = FormattableString.Invariant($"inject: clock-drift, ppm: {drift}");
        string faults =
            $"{{id: slow, at: 30s, for: 60s, {drifts}, roles: [operator]}}\n"
            + "  - {id: cut, at: 30s, for: 60s, inject: partition, roles: [operator]}";
        int count = Enumerable
            .Range(1, Trials)
            .Count(seed =>
            {
                LabRun run = experiment.Run(Yaml(faults), (ulong)seed);
                return run.FindLevelSeries("databases", "acting").PeakIn(FaultTime, run.End) == 2;
            });
        return Estimate.Certain((double)count / Trials);
    }

    private static string Yaml(string faults) =>
        $$"""
            scenario: v1
            name: lease
            duration: 90s
            topology:
              regions: {lab: {nodes: [n1, n2, n3]} }
              links:
                - {within: [lab], latency: 100us}
            components:
              shop: {kind: cluster, runs-on: [n1], deployments: {db: {replicas: 0} } }
              databases: {kind: operator, runs: shop.db, runs-on: [n2, n3], replicas: 2}
            workload: []
            faults:
              - {{faults}}
            """;
}
