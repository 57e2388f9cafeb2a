using Simulation.Kernel.Quantities;

namespace Simulation.Services.Scaling;

/// <summary>
/// Computes the desired replica count from current load, before stabilization windows and scaling policies.
/// </summary>
/// <remarks>
/// Utilization is truncated to a whole percentage and all later steps use integers, so the result is the same
/// on every machine. Source: Kubernetes, "Horizontal Pod Autoscaling", algorithm details, and its
/// replica_calculator.go.
/// </remarks>
internal static class ReplicaCalculator
{
    /// <summary>Returns the recommended replica count.</summary>
    /// <param name="desired">The current desired count.</param>
    /// <param name="replicas">The load of each replica, excluding terminating and failed ones. If none is
    /// measured, the count is unchanged.</param>
    /// <param name="target">The target average usage, as a positive fraction of the resource request.</param>
    /// <param name="tolerance">The tolerated deviation from the target.</param>
    public static int Recommend(
        int desired,
        IReadOnlyList<ReplicaLoad> replicas,
        Ratio target,
        Ratio tolerance
    ) => Recommend(desired, replicas, target, tolerance, resolution: Ratio.One.Millionths / 100);

    /// <summary>
    /// Returns the recommended replica count for a custom metric. Each replica's request is the metric's target value.
    /// </summary>
    public static int RecommendForAverageValue(
        int desired,
        IReadOnlyList<ReplicaLoad> replicas,
        Ratio tolerance
    ) => Recommend(desired, replicas, Ratio.One, tolerance, resolution: 1);

    private static int Recommend(
        int desired,
        IReadOnlyList<ReplicaLoad> replicas,
        Ratio target,
        Ratio tolerance,
        int resolution
    )
    {
        Group measured = Group.Of(replicas, ReplicaState.Measured);
        Group missing = Group.Of(replicas, ReplicaState.Missing);
        Group unready = Group.Of(replicas, ReplicaState.Unready);
        if (measured.Request == 0)
        {
            return desired;
        }

        int direction = measured.LoadAt(resolution).CompareTo(target);
        Group counted = measured;
        if (direction != 0)
        {
            // Missing replicas dampen a change. They count as idle for a scale-up. For a scale-down, they count as
            // fully busy, or as on target if that is higher.
            long busy = (long)(
                (Int128)missing.Request
                * Math.Max(target.Millionths, Ratio.One.Millionths)
                / Ratio.One.Millionths
            );
            counted += missing with { Usage = direction < 0 ? busy : 0 };
        }

        if (direction > 0)
        {
            counted += unready with { Usage = 0 };
        }

        Ratio average = counted.LoadAt(resolution);
        if (IsWithinTolerance(average, target, tolerance) || average.CompareTo(target) != direction)
        {
            return desired;
        }

        long load = (long)average.Millionths * counted.Count;
        int needed = (int)((load + target.Millionths - 1) / target.Millionths);
        return counted.Count == measured.Count ? needed
            : direction > 0 ? Math.Max(desired, needed)
            : Math.Min(desired, needed);
    }

    private static bool IsWithinTolerance(Ratio load, Ratio target, Ratio tolerance) =>
        Math.Abs((long)load.Millionths - target.Millionths) * Ratio.One.Millionths
        <= (long)target.Millionths * tolerance.Millionths;

    /// <summary>The totals of the replicas in one state.</summary>
    private readonly record struct Group(int Count, long Usage, long Request)
    {
        /// <summary>Returns the usage relative to the requests, truncated to a multiple of some millionths.</summary>
        public Ratio LoadAt(int resolution) =>
            new(
                (int)Int128.Min((Int128)Usage * Ratio.One.Millionths / Request, int.MaxValue)
                    / resolution
                    * resolution
            );

        public static Group Of(IReadOnlyList<ReplicaLoad> replicas, ReplicaState state)
        {
            var group = new Group();
            foreach (ReplicaLoad replica in replicas)
            {
                if (replica.State == state)
                {
                    group += new Group(1, replica.Usage, replica.Request);
                }
            }

            return group;
        }

        public static Group operator +(Group one, Group other) =>
            new(one.Count + other.Count, one.Usage + other.Usage, one.Request + other.Request);
    }
}
