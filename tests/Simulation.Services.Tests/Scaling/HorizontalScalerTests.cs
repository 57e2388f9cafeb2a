using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Services.Tests.Scaling;

public sealed class HorizontalScalerTests
{
    private static readonly ScalingGoal Goal = new(Percent(50), Min: 2, Max: 100);
    private static readonly SimTime Start = SimTime.Zero + 60.Minutes;

    [Fact]
    public void Replica_count_stays_between_the_minimum_and_maximum()
    {
        var scaler = new HorizontalScaler(Goal with { Max = 20 });

        Assert.Equal(20, scaler.DecideReplicaCount(Start, 15, Busy(15, percent: 100)));
        Assert.Equal(20, scaler.DecideReplicaCount(Start, 30, Busy(30, percent: 50)));
        Assert.Equal(2, scaler.DecideReplicaCount(Start, 1, Busy(1, percent: 50)));
    }

    [Fact]
    public void Autoscaler_does_not_scale_up_from_zero_replicas() =>
        Assert.Equal(0, new HorizontalScaler(Goal).DecideReplicaCount(Start, 0, []));

    [Fact]
    public void Scale_down_waits_for_the_stabilization_window()
    {
        var scaler = new HorizontalScaler(Goal);

        scaler.DecideReplicaCount(Start, 4, Busy(4, percent: 50));

        Assert.Equal(4, scaler.DecideReplicaCount(Start + 299.Seconds, 4, Busy(4, percent: 10)));
        Assert.Equal(2, scaler.DecideReplicaCount(Start + 301.Seconds, 4, Busy(4, percent: 10)));
    }

    [Fact]
    public void Scale_up_uses_the_lowest_recommendation_in_the_stabilization_window()
    {
        var scaler = new HorizontalScaler(Goal with { Up = new GrowthPace { Window = 1.Minutes } });

        scaler.DecideReplicaCount(Start, 4, Busy(4, percent: 50));

        Assert.Equal(4, scaler.DecideReplicaCount(Start + 45.Seconds, 4, Busy(4, percent: 100)));
        Assert.Equal(6, scaler.DecideReplicaCount(Start + 61.Seconds, 4, Busy(4, percent: 75)));
        Assert.Equal(6, scaler.DecideReplicaCount(Start + 75.Seconds, 4, Busy(4, percent: 100)));
    }

    [Fact]
    public void Default_policy_at_most_doubles_the_replicas_every_15_seconds()
    {
        var scaler = new HorizontalScaler(Goal);

        Assert.Equal(
            [5, 10, 10, 10, 20, 20, 20, 40],
            Counts(scaler, from: 5, evaluations: 7, every: 5.Seconds, percent: 100)
        );
    }

    [Fact]
    public void Default_policy_adds_up_to_four_replicas_to_a_small_deployment() =>
        Assert.Equal(5, new HorizontalScaler(Goal with { Min = 1 }).Stabilize(Start, 1, 50));

    [Fact]
    public void Autoscaler_without_behavior_doubles_the_replicas_or_raises_them_to_four()
    {
        var scaler = new HorizontalScaler(Goal with { Min = 1, Max = 16, HasBehavior = false });

        Assert.Equal([1, 4, 8, 16], Counts(scaler, from: 1, evaluations: 3, every: 15.Seconds, percent: 800));
    }

    [Fact]
    public void New_autoscaler_does_not_scale_down_during_its_first_stabilization_window()
    {
        var scaler = new HorizontalScaler(Goal);

        Assert.Equal(
            [10, 10, 10, 2],
            Counts(scaler, from: 10, evaluations: 3, every: 200.Seconds, percent: 0)
        );
    }

    [Fact]
    public void Min_select_policy_applies_the_most_restrictive_policy()
    {
        var least = new GrowthPace { Allow = PolicyChoice.Least };

        Assert.Equal(24, new HorizontalScaler(Goal with { Up = least }).Stabilize(Start, 20, 100));
        Assert.Equal(4, new HorizontalScaler(Goal with { Up = least }).Stabilize(Start, 2, 100));
    }

    [Fact]
    public void Empty_policies_allow_any_change_and_disabled_scaling_allows_none()
    {
        var free = new GrowthPace { Policies = [] };
        var never = new ShrinkingPace { Window = SimDuration.Zero, Allow = PolicyChoice.Nothing };

        Assert.Equal(100, new HorizontalScaler(Goal with { Up = free }).Stabilize(Start, 9, 100));
        Assert.Equal(9, new HorizontalScaler(Goal with { Down = never }).Stabilize(Start, 9, 2));
    }

    [Fact]
    public void Recent_scale_up_can_be_undone_within_the_policy_period()
    {
        ScalingPolicy one = new() { Replicas = 1, Within = 1.Minutes };
        var slow = new ShrinkingPace { Window = SimDuration.Zero, Policies = [one] };
        var scaler = new HorizontalScaler(Goal with { Down = slow });

        scaler.RecordScaleEvent(Start, 10, 20);

        // The period started with 10 replicas, and the policy allows removing one of those.
        Assert.Equal(10, scaler.Stabilize(Start + 30.Seconds, 20, 10));
        Assert.Equal(19, scaler.Stabilize(Start + 60.Seconds, 20, 10));
    }

    [Fact]
    public void Unapplied_decision_does_not_count_against_the_policies()
    {
        var scaler = new HorizontalScaler(Goal);

        Assert.Equal(10, scaler.DecideReplicaCount(Start, 5, Busy(5, percent: 100)));
        Assert.Equal(10, scaler.DecideReplicaCount(Start + 5.Seconds, 5, Busy(5, percent: 100)));
    }

    private static List<int> Counts(
        HorizontalScaler scaler,
        int from,
        int evaluations,
        SimDuration every,
        int percent
    )
    {
        var counts = new List<int> { from };
        for (int evaluation = 0; evaluation < evaluations; evaluation++)
        {
            SimTime now = Start + every * evaluation;
            int count = scaler.DecideReplicaCount(now, counts[^1], Busy(counts[^1], percent));
            if (count != counts[^1])
            {
                scaler.RecordScaleEvent(now, counts[^1], count);
            }

            counts.Add(count);
        }

        return counts;
    }

    private static ReplicaLoad[] Busy(int count, int percent) =>
        [.. Enumerable.Repeat(new ReplicaLoad(ReplicaState.Measured, percent, 100), count)];

    private static Ratio Percent(int percent) => new(percent * 10_000);
}
