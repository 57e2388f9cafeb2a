using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks that a PodDisruptionBudget blocks a node drain.</summary>
internal static class GuardedDrain
{
    private static readonly SimTime SecondDrainTime = SimTime.Zero + 120.Seconds;
    private static readonly SimTime CapacityReturnTime = SimTime.Zero + 600.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "BUDGET",
            "Three nodes with capacity for two pods each run one unprotected pod and three pods with "
                + "minAvailable 2. Two nodes are drained in turn: the evictions from the second node.",
            "Kubernetes, \"Disruptions\", \"PodDisruptionBudget example\"",
            Measure,
            new NegativeControl("There is no disruption budget.", (", budget: {min-available: 2}", ""))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml, seed: 1);
        CountSeries evictions = run
            .Series.OfType<CountSeries>()
            .First(one => one.Identity.Metric == "evictions");
        yield return new(
            "before capacity returns",
            1,
            Estimate.Certain(evictions.SumIn(SecondDrainTime, CapacityReturnTime)),
            Tolerance.Exactly
        );
        yield return new(
            "after capacity returns",
            1,
            Estimate.Certain(evictions.SumIn(CapacityReturnTime, run.End)),
            Tolerance.Exactly
        );
    }

    private const string Yaml = """
        scenario: v1
        name: budget
        duration: 700s
        topology:
          regions: {lab: {nodes: [n1, n2, n3]} }
          links:
            - {within: [lab], latency: 100us}
        components:
          shop:
            kind: cluster
            deployments:
              web: {replicas: 3, requests: {cpu: 2}, budget: {min-available: 2} }
              x: {requests: {cpu: 2} }
        workload: []
        faults:
          - {id: first, at: 60s, for: 540s, inject: node-drain, component: shop, nodes: [n1]}
          - {id: second, at: 120s, for: 570s, inject: node-drain, component: shop, nodes: [n2]}
        """;
}
