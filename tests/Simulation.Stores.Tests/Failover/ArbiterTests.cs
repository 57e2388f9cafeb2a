using Simulation.Scenarios.Running;
using static Simulation.Stores.Tests.Failover.FailoverCase;

namespace Simulation.Stores.Tests.Failover;

/// <summary>
/// The expected times follow from the settings: a failure is found one timeout after the next renewal.
/// </summary>
public sealed class ArbiterTests
{
    private const string PrimaryDies = "{at: 10s, inject: crash, nodes: [n1]}";
    private const string ArbiterDown = "{at: 10s, for: 20s, inject: crash, service: db, roles: [arbiter]}";
    private const string Shards =
        "kind: database, shards: 3, routing: client, replication: {factor: 2, mode: async}";

    [Theory]
    [InlineData(Lease, PrimaryDies)]
    [InlineData(Monitors, PrimaryDies)]
    [InlineData(Storage, PrimaryDies)]
    [InlineData("arbiter: {by: lease, location: provider}, mode: sync, " + LeaseTimers, PrimaryDies)]
    [InlineData(Lease, "{at: 10s, inject: pause, nodes: [n1]}")]
    [InlineData(Lease, "{at: 10s, inject: partition, nodes: [n1], direction: from}")]
    [InlineData(Monitors, "{at: 10s, inject: partition, nodes: [n1], direction: to}")]
    public void The_only_standby_is_promoted_after_the_timeout(string settings, string fault)
    {
        RunResult run = new FailoverCase(settings) { Faults = fault }.Expect("availability > 99% @ 25s..44s");

        Assert.Equal("n2", run.NodesOf("failover"));
        Assert.InRange(run.TimeOf("failover"), 14, 16.6);
    }

    [Fact]
    public void Transactions_fail_over_on_shared_storage() =>
        new FailoverCase(Storage)
        {
            Component = Transactions,
            Load = "keys: {count: 1000}",
            Faults = PrimaryDies,
        }.Expect("availability > 95% @ 20s..44s", "lost_writes == 0");

    [Fact]
    public void An_added_node_is_reported_as_an_assumption()
    {
        Assert.Contains(
            "an added node",
            Assert.Single(new FailoverCase(Lease).Expect().Assumptions).Reason,
            StringComparison.Ordinal
        );
        Assert.Empty(new FailoverCase(Lease, Nodes: 3).Expect().Assumptions);
    }

    [Fact]
    public void An_isolated_holder_steps_down_before_its_lease_expires()
    {
        RunResult run = new FailoverCase(Lease)
        {
            Faults = "{at: 10s, for: 20s, inject: partition, nodes: [n1]}",
        }.Expect("rpo > 1.8s", "rpo < 4.1s");

        Assert.True(run.TimeOf("stepped-down") < run.TimeOf("failover"));
    }

    [Fact]
    public void A_paused_holder_serves_no_stale_read_when_it_wakes() =>
        new FailoverCase(Lease + ", mode: sync")
        {
            Load = "keys: {count: 3}",
            Faults = "{at: 10s, for: 10s, inject: pause, nodes: [n1]}",
        }.Expect("stale_reads == 0", "history(users) is linearizable");

    [Fact]
    public void A_cut_between_the_replicas_causes_no_failover() =>
        Assert.Empty(
            new FailoverCase(Lease)
            {
                Faults = "{at: 10s, for: 20s, inject: partition, groups: [[n1], [n2]]}",
            }
                .Expect("availability == 100%")
                .NodesOf("failover")
        );

    [Fact]
    public void Without_its_lease_store_the_primary_stops_and_later_resumes()
    {
        RunResult run = new FailoverCase(Lease) { Faults = ArbiterDown }.Expect(
            "availability == 0% @ 14.2s..29s",
            "availability == 100% @ 33s..44s",
            "lost_writes == 0"
        );

        Assert.Equal("n1", run.NodesOf("primary-resumed"));
        Assert.Contains(run.Notes, note =>
            note.Contains("no majority of the arbiter", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(Monitors)]
    [InlineData(Storage)]
    [InlineData("arbiter: {by: lease, failsafe: true}, " + LeaseTimers)]
    public void A_primary_that_needs_no_lease_outlives_the_arbiter(string settings) =>
        new FailoverCase(settings) { Faults = ArbiterDown }.Expect("availability == 100%");

    [Fact]
    public void Failsafe_needs_every_standby() =>
        new FailoverCase("arbiter: {by: lease, failsafe: true}, " + LeaseTimers, Nodes: 3)
        {
            Faults = ArbiterDown + ", {at: 15s, inject: crash, nodes: [n3]}",
        }.Expect("availability == 100% @ 10s..16s", "availability == 0% @ 19s..29s");

    [Fact]
    public void Lost_monitors_prevent_a_failover_but_not_a_restart() =>
        new FailoverCase(Monitors)
        {
            Faults = ArbiterDown + ", {at: 12s, for: 10s, inject: crash, nodes: [n1]}",
        }.Expect("availability == 0% @ 12s..21s", "availability == 100% @ 24s..29s");

    [Theory]
    [InlineData("", "")]
    [InlineData(", quorum: 1", "n2")]
    [InlineData(", quorum: 1, asks-standbys: true", "")]
    public void One_monitor_that_loses_the_primary_decides_only_with_a_quorum_of_one(
        string keys,
        string promoted
    )
    {
        var store = new FailoverCase($"witnesses: [n3], arbiter: {{by: monitors{keys}}}, {Timers}", Nodes: 3)
        {
            Faults = "{at: 10s, for: 20s, inject: partition, groups: [[n1], [n3]]}",
        };

        Assert.Equal(promoted, store.Expect().NodesOf("failover"));
    }

    [Fact]
    public void Standbys_poll_at_a_fixed_rate_while_only_the_monitors_have_lost_the_primary()
    {
        var healthy = new FailoverCase(
            $"witnesses: [n3, n4, n5], arbiter: {{by: monitors, asks-standbys: true}}, {Timers}",
            Nodes: 5
        );
        RunResult cut = (
            healthy with
            {
                Faults = "{at: 10s, for: 20s, inject: partition, groups: [[n1], [n3, n4, n5]]}",
            }
        ).Expect();

        Assert.Equal("", cut.NodesOf("failover"));
        Assert.InRange(cut.EventCount, 0, 2 * healthy.Expect().EventCount);
    }

    [Fact]
    public void A_random_fault_never_chooses_a_node_of_the_provider() =>
        new FailoverCase(Storage) { Faults = "{at: 10s, inject: crash, mode: fixed, value: 2}" }.Expect(
            "availability == 0% @ 11s..44s"
        );

    [Theory]
    [InlineData("false", "availability > 55% @ 20s..44s")]
    [InlineData("true", "availability == 0% @ 17s..44s")]
    public void An_unserved_shard_stops_the_others_only_with_full_coverage(string isFull, string expected) =>
        Cluster($", full-coverage: {isFull}", "{at: 10s, inject: crash, shards: [db.0]}").Expect(expected);

    [Fact]
    public void The_other_primaries_promote_a_shards_only_standby()
    {
        RunResult run = Cluster(
                ", full-coverage: true",
                "{at: 10s, inject: crash, shards: [db.0], roles: [primary]}, {at: 25s, inject: crash, "
                    + "shards: [db.1], roles: [primary]}"
            )
            .Expect("availability > 99% @ 19s..24s", "availability > 99% @ 34s..44s");

        Assert.InRange(run.TimeOf("failover"), 14, 15.6);
    }

    [Fact]
    public void All_keys_fail_without_a_majority_of_the_primaries() =>
        Cluster("", "{at: 10s, for: 15s, inject: crash, shards: [db.0, db.1], roles: [primary]}")
            .Expect("availability == 0% @ 15.1s..24s", "availability > 99% @ 33s..44s");

    private static FailoverCase Cluster(string keys, string faults) =>
        new($"arbiter: {{by: monitors, location: primaries{keys}}}, {Timers}", Nodes: 6)
        {
            Component = Shards,
            Faults = faults,
        };
}
