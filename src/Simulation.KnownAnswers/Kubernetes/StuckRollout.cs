using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Quantities;
using Simulation.KnownAnswers.Measuring;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Reconcilers;

namespace Simulation.KnownAnswers.Kubernetes;

/// <summary>Checks the pod counts of a rolling update whose new version cannot start.</summary>
internal static class StuckRollout
{
    private static readonly NegativeControl WideLimits = new("maxSurge and maxUnavailable are both 5.");

    public static ControlledRow Row { get; } =
        new(
            "SURGE",
            "A rolling update of 10 replicas with maxSurge 3 and maxUnavailable 2, whose new image is "
                + "missing. The deployment is then scaled to 15.",
            "Kubernetes, \"Deployments\", \"Rollover\" and \"Proportional scaling\"",
            Measure,
            WideLimits
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        (int surge, int unavailable) = experiment.Applies(WideLimits) ? (5, 5) : (3, 2);
        Deployment wanted = new("web")
        {
            Replicas = 10,
            Version = "v2",
            Requests = default,
            Rollout = new RolloutOptions
            {
                Surge = new Portion(surge, default),
                Unavailable = new Portion(unavailable, default),
            },
        };
        ReplicaSet old = DeploymentReconciler.CreateEmptyReplicaSet(wanted with { Version = "v1" }) with
        {
            Replicas = 10,
            AvailableCount = 10,
            MaxReplicas = 10 + surge,
        };
        ReplicaSet[] sets = Settle(
            wanted,
            [old, DeploymentReconciler.CreateEmptyReplicaSet(wanted) with { MaxReplicas = 10 + surge }]
        );
        yield return CompareReplicas("old pods", 8, sets[0]);
        yield return CompareReplicas("new pods", 5, sets[1]);

        sets = Settle(wanted with { Replicas = 15 }, sets);
        yield return CompareReplicas("old pods after scaling to 15", 11, sets[0]);
        yield return CompareReplicas("new pods after scaling to 15", 7, sets[1]);
    }

    private static KnownAnswer CompareReplicas(string what, int published, ReplicaSet set) =>
        new(what, published, Estimate.Certain(set.Replicas), Tolerance.Exactly);

    /// <summary>
    /// Advances the rollout until it stalls. Old pods are available, and new pods never are.
    /// </summary>
    private static ReplicaSet[] Settle(Deployment wanted, ReplicaSet[] sets)
    {
        while (RolloutPlan.PlanNextStep(wanted, sets) is { Count: > 0 } changed)
        {
            sets =
            [
                .. sets.Select(set =>
                {
                    ReplicaSet next = changed.FirstOrDefault(other => other.Name == set.Name) ?? set;
                    return next.Version == "v1" ? next with { AvailableCount = next.Replicas } : next;
                }),
            ];
        }

        return sets;
    }
}
