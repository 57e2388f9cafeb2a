using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Tests.Stores.Raft;

/// <summary>Tests Raft membership changes under client load and crashes.</summary>
public sealed class MembershipWorldTests
{
    private static readonly RaftOptions Small = new() { SnapshotAfter = 100, SnapshotKeep = 20 };

    [Fact]
    public void All_members_can_be_replaced_under_load()
    {
        using var world = new RaftWorld(1, Small, size: 6, initialMembers: 3);
        world.RunTo(2.Seconds);
        List<MemberWish> changes = [];
        for (int place = 0; place < 3; place++)
        {
            changes.Add(new MemberWish(world.Group.Add(world.Nodes[3 + place]), IsJoining: true));
            changes.Add(new MemberWish(place, IsJoining: false));
        }

        var plan = new MembershipPlan(changes);
        world.Group.Change(world.Nodes[5], plan);
        world.RunTo(6.Seconds);
        foreach (Node node in world.Nodes.Take(3))
        {
            node.Crash();
        }

        int done = CountSucceeded(world);
        world.RunTo(9.Seconds);

        Assert.True(plan.IsOver);
        Assert.Equal(["n3", "n4", "n5"], world.Group.Homes.Select(node => node.Name));
        Assert.True(CountSucceeded(world) > done + 200);
        Assert.Empty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
    }

    [Fact]
    public void New_member_catches_up_from_a_snapshot()
    {
        using var world = new RaftWorld(2, Small, size: 4, initialMembers: 3);
        world.RunTo(5.Seconds);
        int place = world.Group.Add(world.Nodes[3]);

        world.Group.Change(world.Nodes[3], new MembershipPlan([new MemberWish(place, IsJoining: true)]));
        world.RunTo(8.Seconds);

        Assert.Contains(world.World.Happenings.All, what =>
            what.Name == RaftStore.SnapshotInstalled && what.Node == "n3"
        );
        Assert.True(world.Replica(world.Leader()).LastApplied - world.Replica(3).LastApplied < 50);
        Assert.Contains(world.Nodes[3], world.World.Roles.NodesIn(RaftStore.ReplicaRole));
    }

    [ScaledFact]
    public void Membership_changes_stay_linearizable_under_crashes_partitions_and_loss()
    {
        foreach (ulong seed in TestScale.Seeds(12).Select(seed => (ulong)seed))
        {
            using var world = new RaftWorld(seed, Small, size: 7, isLossy: true, initialMembers: 3);
            var random = new RandomStream(seed);
            world.RunTo(2.Seconds);

            int changed = Churn(world, random);

            Assert.True(changed > 0, $"seed {seed} changed nothing");
            Assert.Empty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
        }
    }

    /// <summary>
    /// Runs rounds in which one node fails while another joins or leaves, then checks that the group
    /// recovers.
    /// </summary>
    private static int Churn(RaftWorld world, RandomStream random)
    {
        int changed = 0;
        for (int round = 1; round <= 8; round++)
        {
            var plan = new MembershipPlan([PickChange(world, random)]) { Fulfilled = _ => changed++ };
            world.Group.Change(world.Nodes[random.NextBelow(7)], plan);
            Node victim = world.Nodes[random.NextBelow(7)];
            bool crashes = random.NextBelow(2) == 0;
            CrashOrIsolate(world, victim, crashes);
            world.RunTo(new SimDuration((2_000L + (1_500 * round)) * 1_000_000));
            if (crashes)
            {
                victim.Restart();
            }

            world.Heal();
        }

        world.RunTo(18.Seconds);
        int done = CountSucceeded(world);
        world.RunTo(20.Seconds);
        Assert.True(CountSucceeded(world) > done + 50, "the group does not go on");
        return changed;
    }

    private static void CrashOrIsolate(RaftWorld world, Node node, bool crashes)
    {
        if (crashes)
        {
            node.Crash();
        }
        else
        {
            world.Partition(node);
        }
    }

    /// <summary>Picks a membership change that keeps the group at three to five members.</summary>
    private static MemberWish PickChange(RaftWorld world, RandomStream random)
    {
        IReadOnlyList<Node> members = world.Group.Homes;
        bool isJoining = members.Count <= 3 || (members.Count < 5 && random.NextBelow(2) == 0);
        Node[] eligible = [.. world.Nodes.Where(node => members.Contains(node) != isJoining)];
        Node node = eligible[random.NextBelow(eligible.Length)];
        return new MemberWish(world.Group.Add(node), isJoining);
    }

    private static int CountSucceeded(RaftWorld world) =>
        world.History.ToHistory().Operations.Count(operation => operation.Outcome is Outcome.Succeeded);
}
