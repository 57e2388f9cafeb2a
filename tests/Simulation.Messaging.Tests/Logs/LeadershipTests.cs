using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;

namespace Simulation.Messaging.Tests.Logs;

public sealed class LeadershipTests
{
    private static readonly SimDuration LagMax = 30.Seconds;

    private readonly Admission _admission = new();

    [Fact]
    public void High_watermark_is_the_lowest_end_offset_in_the_ISR()
    {
        Leadership leadership = Lead([0, 1, 2]);
        leadership.RecordFetch(1, 1, 8, 10, At(1));
        leadership.RecordFetch(2, 1, 5, 10, At(1));

        Assert.Equal(5, leadership.MinInSyncEndOffset(10));
    }

    [Fact]
    public void Out_of_sync_replica_does_not_hold_back_the_high_watermark()
    {
        Leadership leadership = Lead([0, 1]);
        leadership.RecordFetch(1, 1, 8, 10, At(1));

        Assert.Equal(8, leadership.MinInSyncEndOffset(10));
    }

    [Fact]
    public void Replica_pending_ISR_addition_holds_back_the_high_watermark()
    {
        Leadership leadership = Lead([0, 1]);
        leadership.RecordFetch(1, 1, 10, 10, At(1));
        leadership.RecordFetch(2, 1, 9, 10, At(1));

        Assert.Equal([0, 1, 2], leadership.ProposeIsr(8, 10, At(1), LagMax, mayShrink: false));
        Assert.Equal(9, leadership.MinInSyncEndOffset(10));
    }

    [Theory]
    [InlineData(30, null)]
    [InlineData(31, "0,1")]
    public void Replica_lagging_past_the_limit_is_removed_from_the_ISR(int second, string? inSync)
    {
        Leadership leadership = Lead([0, 1, 2]);
        leadership.RecordFetch(1, 1, 10, 10, At(second));
        leadership.RecordFetch(2, 1, 9, 10, At(second));

        IReadOnlyList<int>? proposed = leadership.ProposeIsr(9, 10, At(second), LagMax, mayShrink: true);

        Assert.Equal(inSync, proposed is null ? null : string.Join(',', proposed));
    }

    [Fact]
    public void Follower_that_reaches_the_previous_end_offset_stays_in_the_ISR()
    {
        Leadership leadership = Lead([0, 1]);
        for (int second = 1; second <= 60; second++)
        {
            leadership.RecordFetch(1, 1, 10 * (second - 1), 10 * second, At(second));
        }

        Assert.Null(leadership.ProposeIsr(590, 600, At(60), LagMax, mayShrink: true));
    }

    [Fact]
    public void Fetch_from_an_earlier_broker_incarnation_is_ignored()
    {
        Leadership leadership = Lead([0, 1]);
        leadership.RecordFetch(1, 2, 4, 10, At(1));
        leadership.RecordFetch(1, 1, 10, 10, At(2));

        Assert.Equal(4, leadership.MinInSyncEndOffset(10));
        Assert.Equal(2, leadership.IncarnationOf(1));
    }

    [Theory]
    [InlineData(31, 1, false, true)]
    [InlineData(32, 1, false, false)]
    [InlineData(31, 2, false, false)]
    [InlineData(31, 1, true, false)]
    public void High_watermark_waits_for_an_eligible_follower_that_was_caught_up_within_the_limit(
        int second,
        int registered,
        bool isFenced,
        bool waits
    )
    {
        Leadership leadership = Lead([0, 1, 2]);
        leadership.RecordFetch(2, 1, 10, 10, At(1));
        leadership.Update(leadership.State with { InSync = [0, 1], Version = 1 });
        leadership.RecordFetch(1, 1, 20, 20, At(second));

        (_admission.Now, _admission.Follower) = (At(second), new(registered, isFenced));

        Assert.Equal(waits, leadership.MinInSyncEndOffset(20) < 20);
        Assert.Equal(
            waits ? SilentFollower.Rejoining : SilentFollower.None,
            leadership.FindSilentFollower(At(second - 2))
        );
    }

    [Fact]
    public void Follower_that_begins_the_epoch_outside_the_ISR_is_not_awaited_until_it_has_caught_up()
    {
        Leadership leadership = Lead([0, 1]);
        leadership.RecordFetch(1, 1, 20, 20, At(1));
        leadership.RecordFetch(2, 1, 3, 10, At(1));
        Assert.Equal(20, leadership.MinInSyncEndOffset(20));

        leadership.RecordFetch(2, 1, 10, 20, At(2));

        Assert.Equal(10, leadership.MinInSyncEndOffset(20));
    }

    [Fact]
    public void Fenced_follower_is_not_proposed_for_the_ISR()
    {
        Leadership leadership = Lead([0, 1]);
        leadership.RecordFetch(2, 1, 10, 10, At(1));
        _admission.Follower = new(1, IsFenced: true);

        Assert.Null(leadership.ProposeIsr(10, 10, At(1), LagMax, mayShrink: false));
    }

    private static SimTime At(int second) => SimTime.Zero + second.Seconds;

    private Leadership Lead(IReadOnlyList<int> inSync) =>
        new(new PartitionState([0, 1, 2], 0, 0, 0, inSync), 0, SimTime.Zero, _admission);

    private sealed class Admission : IIsrAdmission
    {
        public SimTime Now { get; set; } = At(2);

        public BrokerState Follower { get; set; } = new(Incarnation: 1, IsFenced: false);

        public bool IsEligible(int follower, int incarnation) =>
            Follower == new BrokerState(incarnation, false);

        public bool IsWithinLagMax(SimTime time) => Now - time <= LagMax;
    }
}
