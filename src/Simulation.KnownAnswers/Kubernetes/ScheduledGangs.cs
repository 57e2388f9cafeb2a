using Simulation.Kernel.Metrics;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks that gang scheduling starts a group of pods either completely or not at all.</summary>
internal static class ScheduledGangs
{
    public static ControlledRow Row { get; } =
        new(
            "GANG",
            "A deployment has six pods, and the cluster has capacity for three: the pods that run.",
            "Kubernetes scheduler plugins, coscheduling, README: three pods run with a gang size of 3, and "
                + "none with 4",
            experiment =>
                [Measure(experiment, gang: 3, published: 3), Measure(experiment, gang: 4, published: 0)],
            new NegativeControl(
                "The two gang sizes are swapped.",
                ("gang: 3", "gang: 4"),
                ("gang: 4", "gang: 3")
            )
        );

    private static KnownAnswer Measure(Experiment experiment, int gang, int published)
    {
        LabRun run = experiment.Run(Yaml(gang), seed: 1);
        LevelSeries ready = run.FindLevelSeries("shop", "ready");
        return new KnownAnswer(
            $"gang size {gang}",
            published,
            Estimate.Certain(ready.PeakIn(run.Warmup, run.End)),
            Tolerance.Exactly
        );
    }

    private static string Yaml(int gang) =>
        $$"""
            scenario: v1
            name: gang
            duration: 60s
            topology:
              regions: {lab: {nodes: [n1, n2, n3]} }
            components:
              shop:
                kind: cluster
                deployments: {fit: {replicas: 6, gang: {{gang}}, requests: {cpu: 4} } }
            workload: []
            """;
}
