using Simulation.Kernel.Quantities;
using Simulation.KnownAnswers.Measuring;
using Simulation.Services.Scaling;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks the horizontal pod autoscaler's desired replica count.</summary>
internal static class ScaledPods
{
    private const int MillicoresPerCore = 1_000;

    private static readonly NegativeControl CountsUnready = new("The usage of unready pods is counted.");

    private static readonly NegativeControl LowTarget = new("The target is 20%.");

    public static ControlledRow Row { get; } =
        new(
            "HPA",
            "Three pods request one core each, and the autoscaler targets 30% utilization: the desired "
                + "replica count.",
            "Kubernetes, replica_calculator_test.go: TestReplicaCalcScaleUp, ...UnreadyLessScale and "
                + "...UnreadyNoScale",
            Measure,
            CountsUnready,
            LowTarget
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureReplicas(
            experiment,
            "usage 0.3 0.5 0.7",
            5,
            PodWithUsage(300),
            PodWithUsage(500),
            PodWithUsage(700)
        );
        yield return MeasureReplicas(
            experiment,
            "usage 0.3 0.5 0.7, first unready",
            4,
            UnreadyPod(experiment, 300),
            PodWithUsage(500),
            PodWithUsage(700)
        );
        yield return MeasureReplicas(
            experiment,
            "usage 0.4 0.5 0.7, last two unready",
            3,
            PodWithUsage(400),
            UnreadyPod(experiment, 500),
            UnreadyPod(experiment, 700)
        );
    }

    private static ReplicaLoad UnreadyPod(Experiment experiment, int usage) =>
        experiment.Applies(CountsUnready)
            ? PodWithUsage(usage)
            : new(ReplicaState.Unready, Usage: 0, MillicoresPerCore);

    private static ReplicaLoad PodWithUsage(int usage) =>
        new(ReplicaState.Measured, usage, MillicoresPerCore);

    private static KnownAnswer MeasureReplicas(
        Experiment experiment,
        string label,
        int published,
        params ReplicaLoad[] pods
    ) =>
        new(
            label,
            published,
            Estimate.Certain(
                ReplicaCalculator.Recommend(
                    pods.Length,
                    pods,
                    target: new Ratio(experiment.Applies(LowTarget) ? 200_000 : 300_000),
                    tolerance: new Ratio(100_000)
                )
            ),
            Tolerance.Exactly
        );
}
