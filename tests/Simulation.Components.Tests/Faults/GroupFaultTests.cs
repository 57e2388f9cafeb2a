using Simulation.Components.Stores.Raft;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Components.Tests.Faults;

/// <summary>Tests that faults on replica groups take effect and report leadership changes.</summary>
public sealed class GroupFaultTests
{
    private const string RaftWithSpareNode = "kind: kv-store, protocol: raft, runs-on: [n1, n2, n3]";

    private const string SafetyExpectations =
        "{that: history(clerks) is linearizable}, {that: lost_writes == 0}, {that: converged within 3s}";

    [Fact]
    public void Replacing_a_member_under_load_loses_no_writes()
    {
        RunResult run = FaultScenario.Run(
            "{id: swap, at: 3s, for: 5s, inject: membership-change, component: store, leaves: n2}",
            RaftWithSpareNode,
            SafetyExpectations,
            nodes: "n1, n2, n3, n4"
        );

        Assert.Equal("store: n2 leaves, n4 joins", run.Faults[0].Target);
        Assert.StartsWith("1 change requested, 1 member joined, 1 member left", run.Faults[0].Effect);
        Assert.Equal("", FaultScenario.UnmetExpectations(run));
        Assert.True(run.Happenings.Single(what => what.Name == RaftStore.MembersChanged).Count >= 6);
    }

    [Fact]
    public void Removing_the_leader_elects_a_new_one()
    {
        RunResult run = FaultScenario.Run(
            "{id: swap, at: 3s, for: 5s, inject: membership-change, component: store, leaves: leader, joins: n4}",
            RaftWithSpareNode,
            SafetyExpectations,
            nodes: "n1, n2, n3, n4"
        );

        Assert.Matches(
            "1 member joined, 1 member left, leader lost at 3.[0-9]s(, elected at 3.| for [0-9]+ ms$)",
            run.Faults[0].Effect
        );
        Assert.Equal("", FaultScenario.UnmetExpectations(run));
    }

    [Fact]
    public void Name_server_node_is_not_chosen_for_a_new_replica()
    {
        const string Named =
            "kind: kv-store, protocol: raft}\n  api: {kind: service}\n"
            + "  front: {kind: traffic-router, target: api, order: [lab]";
        RunResult run = FaultScenario.Run(
            "{id: swap, at: 3s, for: 5s, inject: membership-change, component: store, leaves: n3}",
            Named
        );

        Assert.Equal("store: n3 leaves, n3 joins", run.Faults[0].Target);
    }

    [Fact]
    public void Replica_rejoins_on_the_same_node_if_no_other_node_is_free()
    {
        RunResult run = FaultScenario.Run(
            "{id: swap, at: 3s, for: 5s, inject: membership-change, component: store, leaves: n3}",
            expect: SafetyExpectations
        );

        Assert.Equal("store: n3 leaves, n3 joins", run.Faults[0].Target);
        Assert.StartsWith("1 change requested, 1 member left, 1 member joined", run.Faults[0].Effect);
        Assert.Equal("", FaultScenario.UnmetExpectations(run));
    }

    [Fact]
    public void Membership_change_is_refused_for_a_store_with_fixed_members() =>
        Assert.Throws<InvalidDataException>(() =>
            FaultScenario.Run(
                "{id: swap, at: 3s, for: 5s, inject: membership-change, component: store}",
                "kind: kv-store, protocol: quorum"
            )
        );

    [Fact]
    public void Forced_split_brain_loses_acknowledged_writes_in_primary_backup()
    {
        RunResult run = FaultScenario.Run(
            "{id: brain, at: 3s, for: 3s, inject: forced-split-brain}",
            "kind: kv-store, protocol: primary-backup",
            "{that: lost_writes == 0}"
        );

        Assert.NotEqual("", FaultScenario.UnmetExpectations(run));
        Assert.Matches(
            "^1 leader cut off in part, 1 replica promoted, .*two leaders from 3.0s, until 6.",
            run.Faults[0].Effect
        );
    }

    [Fact]
    public void Forced_split_brain_does_not_break_Raft_safety()
    {
        RunResult run = FaultScenario.Run(
            "{id: brain, at: 3s, for: 3s, inject: forced-split-brain}",
            expect: SafetyExpectations
        );

        Assert.Equal("", FaultScenario.UnmetExpectations(run));
        Assert.Contains("two leaders from 3.0s, until 3.", run.Faults[0].Effect, StringComparison.Ordinal);
    }

    [Fact]
    public void Leader_kill_reports_the_loss_and_the_next_election()
    {
        RunResult run = FaultScenario.Run("{id: kill, at: 4s, for: 2s, inject: leader-kill}");

        Assert.Matches("^1 leader killed, leader lost at 4.0s, elected at 4.[0-9]s$", run.Faults[0].Effect);
    }

    [Fact]
    public void Fault_that_does_not_affect_the_leader_reports_no_leadership_change()
    {
        RunResult run = FaultScenario.Run("{id: slow, at: 4s, for: 2s, inject: latency, add: 1ms}");

        Assert.DoesNotContain("led", run.Faults[0].Effect, StringComparison.Ordinal);
        Assert.DoesNotContain("leader", run.Faults[0].Effect, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("raft, raft: {snapshot-after: 50, snapshot-keep: 10}")]
    [InlineData("primary-backup, primary-backup: {log-kept: 50}")]
    public void Compaction_stall_grows_the_log_and_stalls_the_disk_when_it_ends(string protocol)
    {
        RunResult run = FaultScenario.Run(
            "{id: stall, at: 3s, for: 4s, inject: compaction-stall, each: 5ms, stall-max: 1s}",
            "kind: kv-store, protocol: " + protocol
        );

        Assert.Matches(
            "^3 compactions held, [1-9][0-9]{2,} records left to compact, [1-9].* ms of disk stalls",
            run.Faults[0].Effect
        );
        Assert.True(Slowest(run, from: 7, to: 8) > 3 * Slowest(run, from: 5, to: 6));
    }

    private static double Slowest(RunResult run, int from, int to) =>
        run.Workloads[0]
            .History.Operations.Where(operation =>
                operation.Invoked.TotalSeconds >= from
                && operation.Invoked.TotalSeconds < to
                && operation.Completed is not null
            )
            .Max(operation => (operation.Completed!.Value - operation.Invoked).TotalSeconds);
}
