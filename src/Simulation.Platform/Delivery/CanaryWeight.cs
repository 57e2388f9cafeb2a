using Simulation.Kernel.Quantities;

namespace Simulation.Platform.Delivery;

/// <summary>Converts a canary weight to numbers of pods, for rollouts without traffic routing.</summary>
/// <remarks>Source: Argo Rollouts, utils/replicaset/canary.go.</remarks>
internal static class CanaryWeight
{
    /// <summary>
    /// Returns the pod counts whose ratio is closest to the weight. They may add up to one pod more than
    /// <paramref name="replicas"/> if the deployment can surge. Below 100% and above 0%, each version gets a pod if
    /// there is room for two.
    /// </summary>
    public static (int Canary, int Stable) Split(int replicas, Ratio weight, bool canSurge)
    {
        if (replicas == 0)
        {
            return (0, 0);
        }

        var portion = new Portion(null, weight);
        int[] totals = canSurge ? [replicas, replicas + 1] : [replicas];
        int[] counts = [portion.OfUp(replicas), portion.OfDown(replicas)];
        bool needsBoth = weight != Ratio.Zero && weight != Ratio.One && totals[^1] > 1;

        // Of two equally close candidates, the earlier one wins.
        return totals
            .SelectMany(total => counts.Select(count => (Canary: count, Stable: total - count)))
            .Where(pods => !needsBoth || pods is { Canary: > 0, Stable: > 0 })
            .MinBy(pods =>
                Math.Abs(
                    ((decimal)pods.Canary * Ratio.One.Millionths / (pods.Canary + pods.Stable))
                        - weight.Millionths
                )
            );
    }
}
