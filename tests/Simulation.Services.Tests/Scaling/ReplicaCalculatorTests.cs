using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Services.Tests.Scaling;

public sealed class ReplicaCalculatorTests
{
    [Theory]
    [InlineData(new[] { 100, 100, 100, 100 }, 8)] // twice the target doubles the replicas
    [InlineData(new[] { 300, 100 }, 8)] // usage above the request counts in full
    [InlineData(new[] { 54, 54, 54, 54 }, 4)] // within the 10% tolerance
    [InlineData(new[] { 55, 55, 55, 55 }, 4)] // at the edge of the tolerance
    [InlineData(new[] { 60, 60, 60, 60 }, 5)] // 4.8, rounded up
    [InlineData(new[] { 76, 75 }, 3)] // a mean of 75.5% is truncated to 75%
    [InlineData(new[] { 0, 0, 0 }, 0)]
    [InlineData(new int[0], 0)] // no metrics, no change
    public void Replica_count_scales_with_the_ratio_of_load_to_target(int[] loads, int expected) =>
        Assert.Equal(expected, Recommend(loads.Length, loads));

    [Theory]
    [InlineData(4, new[] { 100, 100 }, 2, 4)] // two unready replicas count as idle
    [InlineData(4, new[] { 100, 100 }, 0, 4)] // so do two without metrics
    [InlineData(4, new[] { 100, 100, 100 }, 1, 6)]
    [InlineData(4, new[] { 10, 10, 10 }, 0, 3)] // on scale-down, a replica without metrics counts as busy
    [InlineData(4, new[] { 10, 10 }, 0, 4)]
    [InlineData(4, new[] { 10, 10, 10 }, 1, 1)] // on scale-down, an unready replica is ignored
    public void Unready_replicas_and_missing_metrics_dampen_scaling(
        int wanted,
        int[] loads,
        int unreadyCount,
        int expected
    ) => Assert.Equal(expected, Recommend(wanted, loads, unreadyCount));

    [Fact]
    public void Utilization_is_weighted_by_resource_requests()
    {
        ReplicaLoad[] replicas =
        [
            new(ReplicaState.Measured, Usage: 3_000, Request: 3_000),
            new(ReplicaState.Measured, Usage: 0, Request: 1_000),
        ];

        // Utilization is 75% of the total request, not the mean of 100% and 0%.
        Assert.Equal(3, ReplicaCalculator.Recommend(2, replicas, Percent(50), Percent(10)));
    }

    [Theory]
    [InlineData(60, true, 20, 10, true)] // the sample predates readiness
    [InlineData(60, true, 20, 20, false)]
    [InlineData(60, false, 20, 30, true)]
    [InlineData(299, false, 250, 280, true)]
    [InlineData(301, false, 250, 280, false)] // it was ready earlier, so its load counts
    [InlineData(301, false, 29, 280, true)] // it has never been ready
    [InlineData(301, true, 290, 280, false)]
    public void Sample_is_ignored_while_the_replica_is_starting(
        int now,
        bool isReady,
        int since,
        int sampledFrom,
        bool isStarting
    ) =>
        Assert.Equal(
            isStarting,
            ReplicaLoad.IsStarting(At(now), At(0), isReady, At(since), sampledFrom: At(sampledFrom))
        );

    private static int Recommend(int wanted, int[] loads, int unreadyCount = 0)
    {
        int silentCount = wanted - loads.Length - unreadyCount;
        ReplicaLoad[] replicas =
        [
            .. loads.Select(load => new ReplicaLoad(ReplicaState.Measured, load, 100)),
            .. Enumerable.Repeat(new ReplicaLoad(ReplicaState.Unready, 0, 100), unreadyCount),
            .. Enumerable.Repeat(new ReplicaLoad(ReplicaState.Missing, 0, 100), silentCount),
        ];
        return ReplicaCalculator.Recommend(wanted, replicas, Percent(50), Percent(10));
    }

    private static SimTime At(int seconds) => SimTime.Zero + seconds.Seconds;

    private static Ratio Percent(int percent) => new(percent * 10_000);
}
