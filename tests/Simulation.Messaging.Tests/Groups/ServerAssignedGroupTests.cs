using CsCheck;
using Simulation.Kernel.Time;
using Simulation.Messaging.Groups;

namespace Simulation.Messaging.Tests.Groups;

public sealed class ServerAssignedGroupTests
{
    private const int Partitions = 6;
    private static readonly SimDuration Session = 45.Seconds;

    [Fact]
    public void Partition_is_reassigned_only_after_its_owner_releases_it()
    {
        var group = new ServerAssignedGroup(Partitions);
        Assert.Equal([0, 1, 2, 3, 4, 5], Beat(group, 1, []));

        Assert.Empty(Beat(group, 2, []));
        Assert.Equal([0, 1, 2], Beat(group, 1, [0, 1, 2, 3, 4, 5]));
        Assert.Empty(Beat(group, 2, []));
        Beat(group, 1, [0, 1, 2]);
        Assert.Equal([3, 4, 5], Beat(group, 2, []));
    }

    [Fact]
    public void Member_is_removed_after_its_session_timeout()
    {
        var group = new ServerAssignedGroup(Partitions);
        Beat(group, 1, []);
        group.ExpireSessions(SimTime.Zero + 45.Seconds);

        Assert.Equal(GroupError.UnknownMember, group.ValidateCommit(1, []));
        Assert.Equal([0, 1, 2, 3, 4, 5], Beat(group, 2, []));
    }

    [Fact]
    public void Expired_member_cannot_keep_or_commit_its_partitions()
    {
        var group = new ServerAssignedGroup(Partitions);
        int[] had = Beat(group, 1, []);
        group.ExpireSessions(SimTime.Zero + Session);
        Beat(group, 2, []);

        Assert.Empty(Beat(group, 1, had));
        Assert.Empty(Beat(group, 1, []));
        Assert.Equal(GroupError.UnknownMember, group.ValidateCommit(1, [new(Partition: 0, Offset: 7)]));
    }

    [Fact]
    public void New_coordinator_preserves_existing_assignments()
    {
        var group = new ServerAssignedGroup(Partitions);
        group.Restore(
            5,
            [new MemberPartitions(1, [0, 1, 2]), new MemberPartitions(2, [3, 4, 5])],
            Session,
            SimTime.Zero
        );

        Assert.Equal([3, 4, 5], Beat(group, 2, [3, 4, 5]));
        Assert.Equal([0, 1, 2], Beat(group, 1, [0, 1, 2]));
    }

    /// <summary>Members join, leave and release revoked partitions in random order, sometimes late.</summary>
    [Fact]
    public void No_partition_has_two_owners() =>
        Gen.Select(Gen.Long[1, 4], Gen.Int[0, 9])
            .Array[1, 80]
            .Sample(steps =>
            {
                var group = new ServerAssignedGroup(Partitions);
                SortedDictionary<long, int[]> held = [];
                foreach ((long member, int kind) in steps)
                {
                    if (kind == 0)
                    {
                        group.Leave(member);
                        held.Remove(member);
                        continue;
                    }

                    held[member] = Beat(group, member, held.GetValueOrDefault(member, []));
                    int[] all = [.. held.Values.SelectMany(own => own)];
                    if (all.Distinct().Count() != all.Length)
                    {
                        return false;
                    }
                }

                return true;
            });

    private static int[] Beat(ServerAssignedGroup group, long member, IReadOnlyList<int> owned) =>
        [
            .. group
                .OnHeartbeat(new ConsumerGroupHeartbeat("g", member, Session, owned), SimTime.Zero, out _)
                .Partitions,
        ];
}
