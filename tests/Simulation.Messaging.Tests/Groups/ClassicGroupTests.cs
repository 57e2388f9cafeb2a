using Simulation.Kernel.Time;
using Simulation.Messaging.Groups;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Tests.Groups;

public sealed class ClassicGroupTests
{
    private readonly ClassicGroup _group = new();
    private readonly List<string> _responses = [];

    [Fact]
    public void First_rebalance_waits_for_the_initial_delay_and_picks_a_leader()
    {
        Join(1, 0);
        Join(2, 1);
        Assert.Empty(_responses);

        CheckTimeouts(3);
        CheckTimeouts(6);

        Assert.Equal(["1 joined 1 of 1,2", "2 joined 1"], _responses);
    }

    [Fact]
    public void Members_receive_assignments_after_the_leader_syncs()
    {
        FormStableGroup();

        Assert.Equal(["2 has 3,4,5", "1 has 0,1,2"], _responses.Order().Reverse());
    }

    [Fact]
    public void New_member_triggers_a_rebalance()
    {
        FormStableGroup();
        _responses.Clear();
        Join(3, 10);

        Assert.Equal(GroupError.RebalanceInProgress, Heartbeat(1, 11));
        Join(1, 11);
        Join(2, 12);

        Assert.Equal(["1 joined 2 of 1,2,3", "2 joined 2", "3 joined 2"], _responses);
    }

    [Fact]
    public void Stale_generation_and_unknown_member_are_rejected()
    {
        FormStableGroup();
        Join(3, 10);
        Join(1, 11);
        Join(2, 12);

        Assert.Equal(GroupError.IllegalGeneration, _group.ValidateMember(1, 1));
        Assert.Equal(GroupError.None, _group.ValidateMember(1, 2));
        Assert.Equal(GroupError.UnknownMember, _group.ValidateMember(9, 2));
    }

    [Fact]
    public void Member_is_removed_after_its_session_timeout()
    {
        FormStableGroup();
        _responses.Clear();
        Heartbeat(1, 40);
        Assert.Equal(SimTime.Zero + 51.Seconds, _group.NextDeadline);

        CheckTimeouts(51);
        Join(1, 52);

        Assert.Equal(["1 joined 2 of 1"], _responses);
        Assert.Equal(GroupError.UnknownMember, Heartbeat(2, 52));
    }

    [Fact]
    public void Pending_join_gets_NotCoordinator_when_the_coordinator_moves()
    {
        Join(1, 0);
        _group.FailPendingRequests();

        Assert.Equal(["1 joined NotCoordinator"], _responses);
    }

    [Fact]
    public void New_coordinator_gives_restored_members_a_full_session_timeout()
    {
        _group.Restore(
            4,
            [new MemberPartitions(1, [0]), new MemberPartitions(2, [1])],
            45.Seconds,
            5.Minutes,
            At(100)
        );

        Assert.Equal(GroupError.None, _group.OnHeartbeat(new GroupHeartbeat("g", 1, 4), At(120)));
        CheckTimeouts(145);
        Assert.Equal(GroupError.UnknownMember, _group.ValidateMember(2, 4));
        Assert.Equal(GroupError.None, _group.ValidateMember(1, 4));
    }

    [Fact]
    public void Assignment_that_cannot_be_logged_fails_the_syncs_and_starts_a_rebalance()
    {
        Assign();
        Assert.Empty(_responses);

        _group.CompleteSync(1, GroupError.NotCoordinator, At(11));

        Assert.Equal(["1 has NotCoordinator", "2 has NotCoordinator"], _responses);
        Assert.Equal(GroupError.RebalanceInProgress, Heartbeat(1, 12));
    }

    [Fact]
    public void Assignment_that_is_logged_after_the_next_rebalance_began_is_ignored()
    {
        Assign();
        Join(3, 7);

        _group.CompleteSync(1, GroupError.None, At(8));

        Assert.Equal(GroupError.RebalanceInProgress, Heartbeat(1, 9));
    }

    [Theory]
    [InlineData(RecordBatch.NoProducerId, true)]
    [InlineData(7, false)]
    public void Only_a_commit_outside_a_transaction_renews_the_session(long producer, bool isMember)
    {
        FormStableGroup();
        _group.OnCommit(new CommitOffsets("g", 1, 1, 1, []) { Producer = producer }, At(40));

        CheckTimeouts(51);

        Assert.Equal(isMember, _group.ValidateMember(1, 1) == GroupError.None);
    }

    /// <summary>Forms a stable group of two members with six partitions at 6 s.</summary>
    private void FormStableGroup()
    {
        Assign();
        _group.CompleteSync(1, GroupError.None, At(6));
    }

    /// <summary>Lets two members join and sync at 6 s. Their assignment is not logged yet.</summary>
    private void Assign()
    {
        Join(1, 0);
        Join(2, 0);
        CheckTimeouts(3);
        CheckTimeouts(6);
        _responses.Clear();
        Sync(2, null);
        Sync(1, [new MemberPartitions(1, [0, 1, 2]), new MemberPartitions(2, [3, 4, 5])]);
    }

    private static SimTime At(int second) => SimTime.Zero + second.Seconds;

    private void CheckTimeouts(int second) => _group.CheckDeadlines(At(second));

    private GroupError Heartbeat(long member, int second) =>
        _group.OnHeartbeat(new GroupHeartbeat("g", member, _group.Generation), At(second));

    private void Join(long member, int second) =>
        _group.Join(
            new JoinGroup("g", member, 45.Seconds, 5.Minutes, []),
            answer =>
            {
                var joined = (JoinedGroup)answer;
                string members = joined.Members is { } all
                    ? " of " + string.Join(',', all.Select(one => one.Member))
                    : "";
                _responses.Add(
                    joined.Error == GroupError.None
                        ? $"{member} joined {joined.Generation}{members}"
                        : $"{member} joined {joined.Error}"
                );
            },
            At(second)
        );

    private void Sync(long member, IReadOnlyList<MemberPartitions>? assigned) =>
        _group.Sync(
            new SyncGroup("g", member, _group.Generation, assigned),
            answer =>
            {
                var synced = (SyncedGroup)answer;
                _responses.Add(
                    $"{member} has {(synced.Error == GroupError.None ? string.Join(',', synced.Partitions) : synced.Error)}"
                );
            },
            At(6)
        );
}
