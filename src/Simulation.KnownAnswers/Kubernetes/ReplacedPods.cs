using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks how long Kubernetes takes to replace the pods of a failed node.</summary>
internal static class ReplacedPods
{
    private const int Trials = 20;

    /// <summary>The time resolution of a gauge.</summary>
    private const double BucketSeconds = .1;

    private static readonly SimTime CrashTime = SimTime.Zero + 60.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "NODE",
            "One of three nodes crashes: the seconds until its pods are ready on other nodes, in 20 trials.",
            "Kubernetes, \"Nodes\": heartbeats every 10 s, a grace period of 50 s that is checked every 5 "
                + "s, and then a toleration of 300 s",
            Measure,
            new NegativeControl(
                "Pods tolerate a lost node for 240 s.",
                ("kind: cluster", "kind: cluster, eviction: {after: 240s}")
            ),
            new NegativeControl(
                "Pods tolerate a lost node for 330 s.",
                ("kind: cluster", "kind: cluster, eviction: {after: 330s}")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        double[] waits =
        [
            .. Enumerable.Range(1, Trials).Select(seed => MeasureReplacementTime(experiment, (ulong)seed)),
        ];
        yield return new("shortest in s", 340, Estimate.Certain(waits.Min()), Tolerance.AtLeast);
        yield return new("longest in s", 360, Estimate.Certain(waits.Max()), Tolerance.Below);
    }

    private static double MeasureReplacementTime(Experiment experiment, ulong seed)
    {
        LabRun run = experiment.Run(Yaml, seed, world =>
            world.At(CrashTime, () => world.Topology.Find("n1")!.Crash())
        );
        LevelSeries ready = run.FindLevelSeries("shop", "ready");
        IReadOnlyList<long> counts = ready.HighestIn(CrashTime + 100.Seconds, run.End);
        return 100 + counts.TakeWhile(count => count < 6).Count() * BucketSeconds;
    }

    private const string Yaml = """
        scenario: v1
        name: node
        duration: 430s
        topology:
          regions: {lab: {nodes: [n1, n2, n3]} }
          links:
            - {within: [lab], latency: 100us}
        components:
          shop: {kind: cluster, deployments: {web: {replicas: 6} } }
        workload: []
        """;
}
