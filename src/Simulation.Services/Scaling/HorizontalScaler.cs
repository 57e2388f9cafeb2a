using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>
/// Computes the desired replica count as the Kubernetes Horizontal Pod Autoscaler does, from load,
/// stabilization windows and scaling policies. Call <see cref="DecideReplicaCount"/> on each sync, and
/// <see cref="RecordScaleEvent"/> once a change is stored. A change that failed is recomputed on the next sync.
/// </summary>
/// <param name="goal">The target, bounds and scaling behaviour.</param>
/// <param name="metric">The name of the measured quantity in <see cref="Obstacle"/>.</param>
/// <remarks>Source: Kubernetes, "Horizontal Pod Autoscaling", and its horizontal.go.</remarks>
internal sealed class HorizontalScaler(ScalingGoal goal, string metric = "load")
{
    private readonly List<(SimTime At, int Count)> _recommendations = [];
    private readonly List<(SimTime At, int Growth)> _scaleEvents = [];
    private readonly SimDuration _longestWindow =
        goal.Up.Window > goal.Down.Window ? goal.Up.Window : goal.Down.Window;
    private readonly SimDuration _longestPolicyPeriod = goal
        .Up.Policies.Concat(goal.Down.Policies)
        .Select(policy => policy.Within)
        .Append(SimDuration.Zero)
        .Max();
    private bool _hasHadMetrics;

    /// <summary>Why the last decision added no replica, or null if it added one. It is for reports only.</summary>
    public (string? Reason, bool IsBlocked) Obstacle { get; private set; }

    /// <summary>Returns the new desired replica count.</summary>
    /// <param name="now">The autoscaler's local time.</param>
    /// <param name="desired">The current desired count. 0 disables the autoscaler.</param>
    /// <param name="replicas">The load of each replica, as <see cref="ReplicaCalculator"/> expects
    /// it.</param>
    public int DecideReplicaCount(SimTime now, int desired, IReadOnlyList<ReplicaLoad> replicas)
    {
        bool isMeasured = replicas.Any(replica => replica.State == ReplicaState.Measured);
        return Decide(
            now,
            desired,
            isMeasured ? ReplicaCalculator.Recommend(desired, replicas, goal.Target, goal.Tolerance) : null,
            replicas.Any(replica => replica.State != ReplicaState.Measured)
        );
    }

    /// <summary>Returns the new desired replica count for a recommendation.</summary>
    /// <param name="now">The autoscaler's local time.</param>
    /// <param name="desired">The current desired count. 0 disables the autoscaler.</param>
    /// <param name="recommended">The count that the load requires, or null if the load is unknown.</param>
    /// <param name="hasUnmeasured">Whether a replica has no metrics. It affects only <see cref="Obstacle"/>.</param>
    public int Decide(SimTime now, int desired, int? recommended, bool hasUnmeasured = false)
    {
        if (_recommendations.Count == 0)
        {
            // The earlier load is unknown, so the current count is the recommendation from just before now.
            _recommendations.Add((now - new SimDuration(1), desired));
        }

        int decided =
            desired == 0 ? 0
            : desired < goal.Min || desired > goal.Max ? Math.Clamp(desired, goal.Min, goal.Max)
            : recommended is { } count ? Stabilize(now, desired, count)
            : desired;
        _hasHadMetrics |= recommended is not null;
        Obstacle =
            decided > desired ? (null, false)
            : desired == 0 ? ("autoscaling is off at 0 replicas", true)
            : recommended is null ? ("its autoscaler had no metrics", _hasHadMetrics)
            : recommended <= desired && hasUnmeasured ? ("replicas without metrics counted as idle", false)
            : recommended <= desired ? ($"its {metric} was not above the target", false)
            : desired >= goal.Max
                ? (FormattableString.Invariant($"it was at its maximum of {goal.Max} replicas"), true)
            : ("its scale-up policy or stabilization window held it back", true);
        return decided;
    }

    /// <summary>Limits a recommendation by the stabilization windows, policies and bounds.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="desired">The current desired count.</param>
    /// <param name="recommended">The count that the load requires.</param>
    public int Stabilize(SimTime now, int desired, int recommended)
    {
        _recommendations.Add((now, recommended));
        _recommendations.RemoveAll(one => one.At < now - _longestWindow);
        _scaleEvents.RemoveAll(one => one.At <= now - _longestPolicyPeriod);
        int fewest = _recommendations.Where(one => one.At >= now - goal.Up.Window).Min(one => one.Count);
        int most = _recommendations.Where(one => one.At >= now - goal.Down.Window).Max(one => one.Count);
        if (!goal.HasBehavior)
        {
            return Math.Clamp(Math.Min(most, Math.Max(2 * desired, 4)), goal.Min, goal.Max);
        }

        int steady = Math.Min(Math.Max(desired, fewest), most);
        return steady > desired ? Math.Min(steady, Math.Clamp(ScaleUpLimit(now, desired), desired, goal.Max))
            : steady < desired ? Math.Max(steady, Math.Clamp(ScaleDownLimit(now, desired), goal.Min, desired))
            : desired;
    }

    /// <summary>Records a completed change, which counts against the policies.</summary>
    public void RecordScaleEvent(SimTime at, int from, int to) => _scaleEvents.Add((at, to - from));

    private int ScaleUpLimit(SimTime now, int desired)
    {
        IEnumerable<int> allowed = goal.Up.Policies.Select(policy =>
            policy.UpperLimit(CountAtPeriodStart(now, desired, policy))
        );
        return goal.Up.Allow switch
        {
            PolicyChoice.Nothing => desired,
            PolicyChoice.Least => allowed.Append(int.MaxValue).Min(),
            _ => allowed.DefaultIfEmpty(int.MaxValue).Max(),
        };
    }

    private int ScaleDownLimit(SimTime now, int desired)
    {
        IEnumerable<int> allowed = goal.Down.Policies.Select(policy =>
            policy.LowerLimit(CountAtPeriodStart(now, desired, policy))
        );
        return goal.Down.Allow switch
        {
            PolicyChoice.Nothing => desired,
            PolicyChoice.Least => allowed.Append(0).Max(),
            _ => allowed.DefaultIfEmpty(0).Min(),
        };
    }

    /// <summary>Returns the replica count at the start of a policy's period.</summary>
    private int CountAtPeriodStart(SimTime now, int desired, ScalingPolicy policy) =>
        desired - _scaleEvents.Where(change => change.At > now - policy.Within).Sum(change => change.Growth);
}

/// <summary>The target, bounds and scaling behaviour of a horizontal autoscaler.</summary>
/// <param name="Target">The target average usage, as a fraction of the resource request.</param>
/// <param name="Min">The minimum number of replicas.</param>
/// <param name="Max">The maximum number of replicas.</param>
internal sealed record ScalingGoal(Ratio Target, int Min, int Max)
{
    /// <summary>The tolerated deviation from the target.</summary>
    public Ratio Tolerance { get; init; } = new(100_000);

    /// <summary>
    /// Whether the autoscaler has a <c>behavior</c> field. Without one, it follows the highest recommendation in the
    /// scale-down window, and each step at most doubles the replicas or raises them to four.
    /// </summary>
    public bool HasBehavior { get; init; } = true;

    /// <summary>The scale-up behaviour.</summary>
    public ScalingPace Up { get; init; } = new GrowthPace();

    /// <summary>The scale-down behaviour.</summary>
    public ScalingPace Down { get; init; } = new ShrinkingPace();
}
