using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Services.Tests.Scaling;

public sealed class RequestRecommenderTests
{
    private const long Mebibyte = 1_024 * 1_024;

    [Fact]
    public void Steady_usage_is_rounded_up_to_its_bucket_plus_the_safety_margin()
    {
        var recommender = new RequestRecommender(RequestGoal.Default);

        RecordUsage(recommender.TrackReplica(), days: 1, _ => 500);

        // The bucket that holds 500 millicores ends at 511, and the margin adds 15%.
        Assert.Equal(587, recommender.Recommend()!.Processor.Target);
    }

    [Fact]
    public void No_recommendation_is_made_without_samples() =>
        Assert.Null(new RequestRecommender(RequestGoal.Default).Recommend());

    [Fact]
    public void Idle_replica_gets_the_minimum_recommendation()
    {
        var recommender = new RequestRecommender(RequestGoal.Default);

        RecordUsage(recommender.TrackReplica(), days: 1, _ => 0);

        Assert.Equal(25, recommender.Recommend()!.Processor.Target);
        Assert.Equal(250 * Mebibyte, recommender.Recommend()!.Memory.Target);
    }

    [Fact]
    public void Peak_raises_the_target_only_if_it_exceeds_a_tenth_of_the_samples()
    {
        var rare = new RequestRecommender(RequestGoal.Default);
        var often = new RequestRecommender(RequestGoal.Default);

        RecordUsage(rare.TrackReplica(), days: 1, minute => minute % 20 == 0 ? 2_000 : 500);
        RecordUsage(often.TrackReplica(), days: 1, minute => minute % 5 == 0 ? 2_000 : 500);

        Assert.Equal(587, rare.Recommend()!.Processor.Target);
        Assert.InRange(often.Recommend()!.Processor.Target, 2_300, 2_420);
    }

    [Fact]
    public void Old_samples_decay()
    {
        var recommender = new RequestRecommender(RequestGoal.Default);

        // The weight halves each day, so the first of five days has 1/31 of the total.
        RecordUsage(recommender.TrackReplica(), days: 5, minute => minute < 1_440 ? 2_000 : 500);

        Assert.Equal(587, recommender.Recommend()!.Processor.Target);
    }

    [Fact]
    public void Samples_from_200_days_ago_have_no_weight()
    {
        var recommender = new RequestRecommender(RequestGoal.Default);
        ReplicaUsage usage = recommender.TrackReplica();

        RecordUsage(usage, days: 1, _ => 2_000);
        usage.Sample(SimTime.Zero + (200 * 1_440).Minutes, 500, 0);

        Assert.Equal(587, recommender.Recommend()!.Processor.Target);
    }

    [Fact]
    public void Bounds_narrow_as_history_accumulates()
    {
        var recommender = new RequestRecommender(RequestGoal.Default);
        ReplicaUsage usage = recommender.TrackReplica();

        usage.Sample(SimTime.Zero, 500, 0);
        RequestRange first = recommender.Recommend()!.Processor;
        RecordUsage(usage, days: 1, _ => 500);
        RequestRange day = recommender.Recommend()!.Processor;

        Assert.Equal((25, long.MaxValue), (first.Lower, first.Upper));
        Assert.InRange(day.Lower, 584, 587);
        Assert.InRange(day.Upper, 1_174, 1_176);
    }

    [Fact]
    public void Memory_recommendation_uses_the_daily_peak()
    {
        var recommender = new RequestRecommender(RequestGoal.Default);
        ReplicaUsage usage = recommender.TrackReplica();

        for (int hour = 0; hour < 24; hour++)
        {
            usage.Sample(SimTime.Zero + (hour * 60).Minutes, 100, (hour + 1) * 100 * Mebibyte);
        }

        // The peak of 2,400 MiB, plus up to 5% for the bucket width and the 15% margin.
        Assert.InRange(recommender.Recommend()!.Memory.Target, 2_760 * Mebibyte, 2_900 * Mebibyte);
        Assert.InRange(recommender.Recommend()!.Memory.Lower, 2_400 * Mebibyte, 2_900 * Mebibyte);
    }

    [Fact]
    public void Out_of_memory_kill_raises_the_memory_recommendation()
    {
        var recommender = new RequestRecommender(RequestGoal.Default);
        ReplicaUsage usage = recommender.TrackReplica();

        usage.Sample(SimTime.Zero, 100, 900 * Mebibyte);
        usage.RecordOutOfMemory(SimTime.Zero + 1.Minutes, 1_000 * Mebibyte);

        // 1,200 MiB, plus the bucket width and the margin.
        Assert.InRange(recommender.Recommend()!.Memory.Target, 1_380 * Mebibyte, 1_460 * Mebibyte);
    }

    [Theory]
    [InlineData(400, 1, true)] // out of range
    [InlineData(540, 1, false)] // in range and recently started
    [InlineData(540, 12, false)] // off by 9%
    [InlineData(530, 11, false)]
    [InlineData(530, 12, true)] // off by 11%
    [InlineData(1_200, 1, true)]
    public void Replica_is_evicted_if_its_request_is_out_of_range_or_off_target_for_12_hours(
        int request,
        int ageHours,
        bool isDue
    )
    {
        var recommended = new Recommendation(new(587, 500, 1_175), new(1_000, 500, 2_000));

        Assert.Equal(isDue, RequestUpdates.NeedsUpdate(request, 1_000, (ageHours * 60).Minutes, recommended));
    }

    [Theory]
    [InlineData(1, 1, 0)]
    [InlineData(2, 2, 1)]
    [InlineData(2, 1, 0)]
    [InlineData(3, 3, 1)]
    [InlineData(10, 10, 5)]
    [InlineData(10, 6, 1)]
    [InlineData(10, 5, 0)]
    public void At_most_half_of_the_replicas_are_evicted_at_once(int wanted, int running, int evictable) =>
        Assert.Equal(evictable, RequestUpdates.EvictableCount(wanted, running));

    private static void RecordUsage(ReplicaUsage usage, int days, Func<int, long> processor)
    {
        for (int minute = 0; minute <= days * 1_440; minute++)
        {
            usage.Sample(SimTime.Zero + minute.Minutes, processor(minute), memory: 0);
        }
    }
}
