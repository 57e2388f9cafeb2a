using Simulation.Scenarios.Running;
using static Simulation.Stores.Tests.Failover.FailoverCase;

namespace Simulation.Stores.Tests.Failover;

public sealed class HandoverTests
{
    private const string Transfer = ", handover: {on-stop: transfer}";
    private const string Move = "{at: 10s, inject: move-leaders, component: db}";

    [Theory]
    [InlineData(Timers + ", lag: 500ms", 3, Move)]
    [InlineData(Lease + ", lag: 500ms", 2, Move)]
    [InlineData(Storage + ", lag: 500ms", 2, Move)]
    [InlineData(Monitors + ", demoted-after: 10s", 2, Move)]
    [InlineData(Timers + ", lag: 500ms" + Transfer, 3, "{at: 10s, inject: restart, nodes: [n1], takes: 20s}")]
    [InlineData(
        Timers + ", witnesses: [n3]" + Transfer,
        3,
        "{at: 10s, inject: restart, nodes: [n1], takes: 20s}"
    )]
    [InlineData(Lease + ", lag: 500ms" + Transfer, 2, "{at: 10s, inject: restart, nodes: [n1], takes: 20s}")]
    [InlineData(
        Lease + ", mode: sync" + Transfer,
        2,
        "{at: 10s, inject: restart, nodes: [n1], takes: 20s, drain: 2s}"
    )]
    public void A_handover_is_quick_and_loses_nothing(string settings, int nodes, string fault)
    {
        RunResult run = new FailoverCase(settings, nodes) { Faults = fault }.Expect(
            "unavailability < 1s",
            "lost_writes == 0"
        );

        Assert.Equal("n2", run.NodesOf("handed-over"));
        Assert.Empty(run.NodesOf("failover"));
    }

    [Theory]
    [InlineData(Timers + ", mode: majority")]
    [InlineData(Lease + ", mode: semi-sync, go-alone-after: 10s, promotion: {from: in-sync}")]
    public void A_rolling_restart_needs_no_failover_and_stalls_no_write(string settings) =>
        Assert.Empty(
            new FailoverCase(settings + Transfer, Nodes: 3)
            {
                Faults = "{at: 5s, inject: rolling-restart, takes: 5s}",
            }
                .Expect("unavailability < 1s", "lost_writes == 0")
                .NodesOf("failover")
        );

    [Theory]
    [InlineData("nothing", "lost_writes > 0")]
    [InlineData("flush", "lost_writes == 0")]
    public void A_flush_saves_the_lagging_writes_but_not_the_failover(string action, string loss) =>
        new FailoverCase($"{Monitors}, lag: 3s, handover: {{on-stop: {action}}}")
        {
            Faults = "{at: 11s, inject: restart, nodes: [n1], takes: 20s}",
        }.Expect(loss, "unavailability > 4s");

    [Fact]
    public void The_successor_takes_its_time() =>
        new FailoverCase(Lease + ", handover: {takes: 8s}") { Faults = Move }.Expect(
            "unavailability > 7.9s",
            "unavailability < 9s"
        );

    [Fact]
    public void Without_a_successor_the_primary_keeps_serving() =>
        Assert.Empty(
            new FailoverCase(Lease)
            {
                Faults =
                    "{at: 5s, for: 15s, inject: crash, nodes: [n2]}, "
                    + Move.MustReplace("inject:", "optional: true, inject:"),
            }
                .Expect("availability == 100%")
                .NodesOf("handed-over")
        );

    [Fact]
    public void The_primary_resumes_if_its_successor_cannot_reach_the_arbiter() =>
        new FailoverCase("witnesses: [n3], arbiter: {by: monitors, runs-on: [n3]}, " + Timers, Nodes: 3)
        {
            Faults =
                "{at: 5s, inject: partition, groups: [[n2], [n3]]}, "
                + Move.MustReplace("inject:", "optional: true, inject:"),
        }.Expect("availability == 100% @ 16s..44s", "lost_writes == 0");

    [Fact]
    public void A_request_names_the_shard_and_the_place()
    {
        RunResult run = new FailoverCase(Lease, Nodes: 3)
        {
            Component = "kind: database, shards: 3, replication: {mode: async}",
            Faults = "{at: 10s, inject: move-leaders, component: db, shards: [db.0], to: [n3]}",
        }.Expect("lost_writes == 0");

        Assert.Equal("db.0@n3", Assert.Single(run.Happened, one => one.Name == "handed-over").Process);
    }

    [Fact]
    public void Transactions_survive_a_handover() =>
        new FailoverCase(Lease + Transfer)
        {
            Component = Transactions,
            Load = "keys: {count: 1000}",
            Faults = "{at: 10s, inject: restart, nodes: [n1], takes: 20s}",
        }.Expect("unavailability < 1.5s", "lost_writes == 0");

    [Fact]
    public void The_member_with_the_highest_priority_starts_as_primary_and_takes_the_role_back() =>
        Assert.Equal(
            "n3",
            new FailoverCase(Timers + ", members: [{at: n3, priority: 5}], fail-back: {after: 2s}", Nodes: 3)
            {
                Faults = "{at: 10s, for: 15s, inject: crash, roles: [primary]}",
            }
                .Expect()
                .NodesOf("failed-back")
        );
}
