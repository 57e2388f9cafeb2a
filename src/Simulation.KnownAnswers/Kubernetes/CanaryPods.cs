using System.Globalization;
using Simulation.Kernel.Quantities;
using Simulation.KnownAnswers.Measuring;
using Simulation.Platform.Delivery;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks how a canary weight is rounded to pods if there is no traffic routing.</summary>
internal static class CanaryPods
{
    private const int Replicas = 10;

    private static readonly NegativeControl MorePods = new("The deployment has 20 pods.");

    public static ControlledRow Row { get; } =
        new(
            "CANARY",
            "A canary release of ten pods without traffic routing: the new pods for each weight.",
            "Argo Rollouts documentation, \"Canary Deployment Strategy\"",
            experiment => [MeasureCanaryPods(experiment, 10, 1), MeasureCanaryPods(experiment, 41, 4)],
            MorePods
        );

    private static KnownAnswer MeasureCanaryPods(Experiment experiment, int percent, int published) =>
        new(
            string.Create(CultureInfo.InvariantCulture, $"new pods at {percent}%"),
            published,
            Estimate.Certain(
                CanaryWeight
                    .Split(
                        experiment.Applies(MorePods) ? 20 : Replicas,
                        new Ratio(percent * 10_000),
                        canSurge: true
                    )
                    .Canary
            ),
            Tolerance.Exactly
        );
}
