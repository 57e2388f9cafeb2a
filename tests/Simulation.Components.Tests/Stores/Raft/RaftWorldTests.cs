using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Tests.Stores.Raft;

public sealed class RaftWorldTests
{
    private static readonly RaftOptions Small = new() { SnapshotAfter = 100, SnapshotKeep = 20 };

    [Fact]
    public void Group_elects_a_leader_and_serves_clients()
    {
        using var world = new RaftWorld(1, Small);

        world.RunTo(3.Seconds);

        History history = world.History.ToHistory();
        Assert.Single(world.World.Happenings.All, happening => happening.Name == RaftStore.LeaderElected);
        Assert.True(history.Operations.Count(IsDone) > 500);
        Assert.Empty(LogOrderChecker.FindViolations(history, world.Truth));
    }

    [Fact]
    public void Crashed_leader_is_replaced_and_rejoins_as_a_follower()
    {
        using var world = new RaftWorld(2, Small);
        world.RunTo(2.Seconds);
        int first = world.Leader();

        world.Nodes[first].Crash();
        world.RunTo(4.Seconds);
        int second = world.Leader();
        world.Nodes[first].Restart();
        world.RunTo(6.Seconds);

        Assert.NotEqual(first, second);
        Assert.False(world.Replica(first).Core.IsLeader);
        Assert.True(world.Replica(second).LastApplied - world.Replica(first).LastApplied < 50);
        Assert.Empty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
    }

    [Fact]
    public void Leader_partitioned_from_the_majority_steps_down()
    {
        using var world = new RaftWorld(3, Small);
        world.RunTo(2.Seconds);
        int first = world.Leader();

        world.Partition(world.Nodes[first], world.ClientNodes[0]);
        world.RunTo(4.Seconds);
        bool leadsCutOff = world.Replica(first).Core.IsLeader;
        long termCutOff = world.Replica(first).Core.State.Term;
        world.Heal();
        world.RunTo(6.Seconds);

        Assert.False(leadsCutOff);
        Assert.Equal(1, world.World.Happenings.All.Count(what => what.Name == RaftStore.LeaderSteppedDown));
        Assert.True(world.Replica(first).Core.State.Term > termCutOff);
        Assert.Empty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
    }

    [Fact]
    public void Pre_vote_keeps_a_rejoining_follower_from_disrupting_the_leader()
    {
        using var world = new RaftWorld(4, Small);
        world.RunTo(2.Seconds);
        int leader = world.Leader();
        long term = world.Replica(leader).Core.State.Term;

        world.Partition(world.Nodes[(leader + 1) % 5]);
        world.RunTo(5.Seconds);
        world.Heal();
        world.RunTo(7.Seconds);

        Assert.Equal(leader, world.Leader());
        Assert.Equal(term, world.Replica(leader).Core.State.Term);
        Assert.Equal(term, world.Replica((leader + 1) % 5).Core.State.Term);
    }

    [Fact]
    public void Follower_behind_the_compacted_log_gets_a_snapshot()
    {
        using var world = new RaftWorld(5, Small);
        world.RunTo(1.Seconds);
        int away = (world.Leader() + 1) % 5;

        world.Nodes[away].Crash();
        world.RunTo(4.Seconds);
        world.Nodes[away].Restart();
        world.RunTo(6.Seconds);

        Assert.Contains(world.World.Happenings.All, what =>
            what.Name == RaftStore.SnapshotInstalled && what.Node == world.Nodes[away].Name
        );
        Assert.True(world.Replica(world.Leader()).LastApplied - world.Replica(away).LastApplied < 50);
        Assert.Empty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
    }

    [Fact]
    public void Leader_transfers_leadership_on_request()
    {
        using var world = new RaftWorld(6, Small);
        world.RunTo(2.Seconds);
        int first = world.Leader();
        int second = (first + 2) % 5;

        world.World.Network.Send(
            world.Replicas[second],
            world.Replicas[first],
            new TransferLeadership(second),
            0
        );
        world.RunTo(3.Seconds);

        Assert.Equal(second, world.Leader());
        Assert.Contains(world.World.Happenings.All, what => what.Name == RaftStore.LeadershipTransferred);
        Assert.Empty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
    }

    [Fact]
    public void Ground_truth_matches_the_state_machine_after_crashes()
    {
        using var world = new RaftWorld(7, Small);

        InjectRandomFaults(world, seed: 7, rounds: 6);

        foreach (RaftReplica replica in world.RunningReplicas)
        {
            int node = world.Nodes[replica.Core.State.Self].Index;
            foreach (Register register in replica.StateMachine.Registers)
            {
                Applied last = world.Truth.Changes.Last(change =>
                    change.Replica == node && change.Key == register.Key
                );
                Assert.Equal(register.Write, last.Write);
            }
        }

        AssertTruthIsAChain(world.Truth);
    }

    [ScaledTheory]
    [InlineData(RaftReads.ReadIndex, false)]
    [InlineData(RaftReads.ReadIndex, true)]
    [InlineData(RaftReads.Lease, false)]
    internal void Group_stays_linearizable_under_crashes_partitions_loss_and_duplication(
        RaftReads reads,
        bool batching
    )
    {
        foreach (ulong seed in TestScale.Seeds(6).Select(seed => (ulong)seed))
        {
            RaftOptions options = Small with { Reads = reads, Batching = batching };
            using var world = new RaftWorld(seed, options, isLossy: true);

            InjectRandomFaults(world, seed, rounds: 8);

            History history = world.History.ToHistory();
            Assert.True(history.Operations.Count(IsDone) > 300, $"seed {seed} served little");
            Assert.True(world.World.Happenings.All.Count(what => what.Name == RaftStore.LeaderElected) > 1);
            Assert.Empty(LogOrderChecker.FindViolations(history, world.Truth));
        }
    }

    [Fact]
    public void Slow_leader_clock_causes_stale_reads_with_leases_but_not_with_ReadIndex()
    {
        Assert.NotEmpty(ViolationsWithSlowLeaderClock(RaftReads.Lease));
        Assert.Empty(ViolationsWithSlowLeaderClock(RaftReads.ReadIndex));
    }

    [Fact]
    public void Local_reads_are_stale_on_a_partitioned_replica()
    {
        using var world = new RaftWorld(12, Small with { Reads = RaftReads.Local });
        world.RunTo(2.Seconds);

        world.Partition(world.Nodes[0], world.Nodes[1], world.ClientNodes[0]);
        world.RunTo(4.Seconds);

        Assert.NotEmpty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
    }

    [Fact]
    public void Planted_bug_that_skips_ReadIndex_causes_stale_reads_in_a_partition()
    {
        using var world = new RaftWorld(
            8,
            Small with
            {
                Planted = PlantedRaftBug.AnswerReadsWithoutReadIndex,
                CheckQuorum = false,
            }
        );
        world.RunTo(2.Seconds);

        world.Partition(world.Nodes[world.Leader()], world.ClientNodes[0]);
        world.RunTo(6.Seconds);

        Assert.NotEmpty(LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth));
    }

    [Fact]
    public void Planted_bug_that_acknowledges_before_sync_loses_writes_in_a_power_failure()
    {
        Assert.NotEmpty(ViolationsAfterPowerFailures(PlantedRaftBug.AcknowledgeBeforeSync));
        Assert.Empty(ViolationsAfterPowerFailures(PlantedRaftBug.None));
    }

    [Fact]
    public void Fingerprint_depends_only_on_the_seed()
    {
        ulong first = Fingerprint(9);
        ulong again = Fingerprint(9);
        ulong other = Fingerprint(10);

        Assert.Equal(first, again);
        Assert.NotEqual(first, other);
    }

    private static bool IsDone(Operation operation) => operation.Outcome == Outcome.Succeeded;

    private static ulong Fingerprint(ulong seed)
    {
        using var world = new RaftWorld(seed, Small, isLossy: true);
        InjectRandomFaults(world, seed, rounds: 3);
        return world.World.Trace.Fingerprint;
    }

    private static List<string> ViolationsAfterPowerFailures(PlantedRaftBug planted)
    {
        using var world = new RaftWorld(11, Small with { Planted = planted })
        {
            ChecksInvariants = planted == PlantedRaftBug.None,
        };
        for (int cut = 1; cut <= 8; cut++)
        {
            world.RunTo((1_500 * cut).Milliseconds);
            List<Node> hit = cut % 3 == 0 ? world.Nodes[..4] : world.Nodes;
            hit.ForEach(node => node.Crash());
            hit.ForEach(node => node.Restart());
        }

        world.RunTo(14.Seconds);
        return LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth);
    }

    private static List<string> ViolationsWithSlowLeaderClock(RaftReads reads)
    {
        using var world = new RaftWorld(13, Small with { Reads = reads });
        world.RunTo(2.Seconds);
        Node leader = world.Nodes[world.Leader()];
        leader.Clock.SetDrift(-900_000);
        world.Partition(leader, world.ClientNodes[0]);
        world.RunTo(5.Seconds);
        return LogOrderChecker.FindViolations(world.History.ToHistory(), world.Truth);
    }

    /// <summary>Repeatedly crashes or partitions two replicas and then restores them.</summary>
    private static void InjectRandomFaults(RaftWorld world, ulong seed, int rounds)
    {
        var random = new RandomStream(seed);
        for (int round = 1; round <= rounds; round++)
        {
            world.RunTo((1_500 * round - 700).Milliseconds);
            int one = random.NextBelow(5);
            int two = (one + 1 + random.NextBelow(4)) % 5;
            if (random.NextBelow(2) == 0)
            {
                world.Nodes[one].Crash();
                world.Nodes[two].Crash();
            }
            else
            {
                world.Partition(world.Nodes[one], world.Nodes[two], world.ClientNodes[0]);
            }

            world.RunTo((1_500 * round).Milliseconds);
            world.Heal();
            world.Nodes.FindAll(node => node.State == NodeState.Down).ForEach(node => node.Restart());
        }

        world.RunTo((1_500 * rounds + 1_500).Milliseconds);
    }

    /// <summary>
    /// Asserts that each change replaces the write that was previously visible on its replica.
    /// </summary>
    private static void AssertTruthIsAChain(GroundTruth truth)
    {
        var shown = new SortedDictionary<(int, string), int>();
        foreach (Applied change in truth.Changes)
        {
            int before = shown.GetValueOrDefault((change.Replica, change.Key), Applied.Nothing);
            Assert.Equal(before, change.Replaced);
            shown[(change.Replica, change.Key)] = change.Write;
        }
    }
}
