using Simulation.Real.Faults;
using Simulation.Results.Running;
using Simulation.Testing;
using Simulation.Tests.Applications;

namespace Simulation.Tests.Scenarios.FaultEffects;

[Collection(ServerScenarios.Collection)]
public sealed class FaultStatusTests
{
    private const string Raft = "kind: kv-store, protocol: raft, runs-on: [n1, n2, n3]";
    private const string Single = "kind: kv-store, protocol: raft, runs-on: [n1]";
    private const string Quorum = "kind: kv-store, protocol: quorum, runs-on: [n1, n2, n3]";
    private const string Shards =
        "kind: database, shards: 2, replication: {factor: 3}, partition: {slots: 8}";
    private const string CrashAll = "at: 1s, inject: crash}, {id: second, ";

    [Theory]
    [InlineData(Quorum, "at: 2s, inject: clock-skew, offset: 1ms")]
    [InlineData(Quorum, "at: 2s, for: 1us, inject: latency, add: 1ms, link: [n1, n2]")]
    [InlineData(Quorum, "at: 2s, for: 1us, inject: partition, nodes: [n1]")]
    [InlineData(Raft, "at: 2s, inject: torn-write")]
    [InlineData(Raft, "at: 2s, inject: retry-storm, workload: users")]
    [InlineData(Raft, CrashAll + "at: 2s, inject: crash, nodes: [n1]")]
    [InlineData(Raft, CrashAll + "at: 2s, inject: crash, service: db")]
    [InlineData(Raft, "at: 0s, for: 100ms, every: 2s, inject: leader-kill")]
    [InlineData(Raft, "at: 2s, inject: move-leaders, component: db")]
    [InlineData(Raft, "at: 1s, for: 2s, inject: rolling-restart")]
    [InlineData(Shards, "at: 2s, inject: add-shard, component: db")]
    public void A_fault_that_reaches_its_target_is_applied_even_if_harmless(string store, string fault) =>
        AssertStatus(FaultStatus.Applied, "^$", Run(store, fault)[^1]);

    [Theory]
    [InlineData(
        Quorum,
        "at: 2s, inject: crash, roles: [leader]",
        @"no node matched 'roles: \[leader\]' at 2s"
    )]
    [InlineData(Raft, "at: 2s, inject: pause, roles: [lock-holder]", "lock-holder.* at 2s")]
    [InlineData(Raft, "at: 2s, inject: crash, service: db, nodes: [n4]", "no replica of 'db' matched")]
    [InlineData("product: patroni", "upon: failover, inject: crash, service: db", "'failover' did not occur")]
    [InlineData(Raft, "upon: new-leader, delay: 9s, inject: crash", "not due before the end")]
    [InlineData(
        Raft,
        "at: 2s, inject: clock-strobe, delta: 1s, period: 1s, nodes: [n4]",
        "no process runs on n4"
    )]
    [InlineData(Raft, "at: 2s, inject: partition, groups: [[n1], [n4]]", "one side")]
    [InlineData(Raft, "at: 2s, inject: blackhole, link: [n1, n4]", "one end")]
    [InlineData(Single, "at: 2s, inject: partition, shape: halves", "separated no two")]
    [InlineData(Raft, "at: 2s, inject: capacity-loss, share: 10%", "^10% of 4 is less than one node")]
    [InlineData(Raft, "at: 2s, for: 1s, inject: restart, drain: 2s", "still draining")]
    [InlineData(Raft, "at: 2s, for: 1s, inject: rolling-restart, drain: 2s", "before it restarted")]
    [InlineData("kind: service", "at: 2s, inject: disk-stall", "simulated disk")]
    [InlineData(Shards, "at: 2s, inject: remove-shard, component: db, shard: 2", "no shard 2")]
    [InlineData(
        Shards,
        "at: 1s, inject: remove-shard, component: db, shard: 0}, {id: last, "
            + "at: 2s, inject: remove-shard, component: db, shard: 1",
        "nothing that it could move"
    )]
    [InlineData("product: patroni", "at: 2s, inject: fail-back, component: db", "no primary moved")]
    [InlineData(
        Quorum,
        "at: 1s, inject: pause}, {id: second, at: 2s, inject: repair, component: db",
        "no running replica"
    )]
    public void A_fault_without_a_target_that_performs_it_is_not_applied(
        string store,
        string fault,
        string reason
    ) => AssertStatus(FaultStatus.NotApplied, reason, Run(store, fault)[^1]);

    [Fact]
    public void A_handover_that_no_replica_takes_is_unfinished() =>
        AssertStatus(
            FaultStatus.Unfinished,
            "no other replica",
            Run(Raft, "at: 2s, inject: move-leaders, component: db, to: [n4]")[0]
        );

    [Theory]
    [InlineData("packet-loss, loss: 0.0001%")]
    [InlineData("disk-error, share: 0.0001%")]
    [InlineData("duplicate-request, workload: users, share: 0.0001%")]
    [InlineData("churn, up: exponential(100h), down: 1s")]
    public void An_improbable_fault_is_missed_by_chance(string fault) =>
        AssertStatus(FaultStatus.MissedByChance, "random", Run(Raft, "at: 2s, inject: " + fault)[0]);

    [Fact]
    public void A_random_pick_of_an_idle_node_is_missed_by_chance()
    {
        const string Pick = "at: 2s, inject: pause, mode: one";
        IReadOnlyList<FaultOutcome> faults = Run(
            Single,
            Pick + string.Concat(Enumerable.Range(0, 20).Select(id => $"}}, {{id: f{id}, {Pick}"))
        );

        Assert.Equal(
            [(false, FaultStatus.MissedByChance), (true, FaultStatus.Applied)],
            faults.Select(fault => (fault.Target == "n1", fault.Status)).Distinct().Order()
        );
    }

    [Theory]
    [InlineData(Raft, "at: 2s, inject: rolling-restart")]
    [InlineData(Raft, "at: 2s, inject: restart, drain: 1m")]
    [InlineData(Raft, CrashAll + "at: 2s, inject: membership-change, component: db")]
    [InlineData(
        Shards,
        CrashAll + "at: 2s, inject: move-replica, component: db",
        "waiting for the shard map"
    )]
    public void An_action_in_progress_is_unfinished(
        string store,
        string fault,
        string reason = "in progress"
    ) => AssertStatus(FaultStatus.Unfinished, reason, Run(store, fault)[^1]);

    [Fact]
    public void A_shard_counts_as_added_only_when_its_keys_have_moved()
    {
        IReadOnlyList<FaultOutcome> faults = Run(
            Shards,
            "at: 1s, inject: add-shard, component: db}, {id: down, at: 3s, inject: crash}, "
                + "{id: stuck, at: 3s, inject: add-shard, component: db"
        );

        Assert.Equal("1 change requested, 1 shard added", faults[0].Effect);
        Assert.Equal("1 change requested, unfinished at the end of the run", faults[2].Effect);
        Assert.Contains("resharding-done", faults[2].CompletionNames);
    }

    [Theory]
    [InlineData("rollout, component: db.web", nameof(FaultStatus.Unfinished))]
    [InlineData("rollout, component: db.web, version: v1", nameof(FaultStatus.NotApplied))]
    [InlineData("node-drain, component: db", nameof(FaultStatus.Unfinished))]
    [InlineData("node-drain, component: db, for: 1s", nameof(FaultStatus.Applied))]
    public void A_blocked_cluster_action_is_unfinished_unless_it_is_cancelled(string fault, string status) =>
        Assert.Equal(
            status,
            Run(
                "kind: cluster, deployments: {web: {pull: 10m, budget: {minAvailable: 100%}}}",
                "at: 1s, inject: " + fault,
                "db.web"
            )[0]
                .Status.ToString()
        );

    [Theory]
    [InlineData("crash, nodes: [n1]", "", "^$")]
    [InlineData("latency, add: 5ms", "network: own,", "^$")]
    [InlineData("bandwidth, rate: 1MiB/s", "network: own,", "^$")]
    [InlineData("load-spike, workload: users", "", "^$")]
    [InlineData("retry-storm, workload: users", "", "^$")]
    [InlineData("partition, nodes: [n1]", "network: own,", "^$")]
    [InlineData("partition, nodes: [n1]", "", "the real link between n1 and n2")]
    [InlineData("crash, nodes: [n4]", "", "no process runs on n4")]
    [InlineData("crash, roles: [client]", "", "no real server")]
    [InlineData("hot-key, workload: users, key: absent", "", "the key")]
    public void A_real_system_gets_only_the_faults_that_reach_it(string fault, string keys, string reason)
    {
        string text =
            Text(Raft, "at: 3900ms, inject: " + fault, "db")
            + $"\nreal: {{db: {{speaks: etcd, {keys} nodes: {{n1: {{start: etcd}}, n2: {{start: etcd}}}}}}}}";

        AssertStatus(
            reason == "^$" ? FaultStatus.Applied : FaultStatus.NotApplied,
            reason,
            FaultScript.Of(TestScenario.Load(text)[0]).Outcomes[0]
        );
    }

    private static void AssertStatus(FaultStatus status, string reason, FaultOutcome fault)
    {
        Assert.Matches(reason, fault.Reason);
        Assert.Equal((status, status == FaultStatus.Applied), (fault.Status, fault.Remedy.Length == 0));
    }

    private static IReadOnlyList<FaultOutcome> Run(string component, string fault, string target = "db") =>
        TestScenario.RunWithNamedModels(TestScenario.Load(Text(component, fault, target))[0]).Faults;

    private static string Text(string component, string fault, string target) =>
        $$"""
            scenario: v1
            name: status
            duration: 4s
            topology: {regions: {lab: {nodes: [n1, n2, n3, n4]} } }
            components: {db: { {{component}} } }
            workload: [{name: users, target: {{target}}, rate: 10/s, timeout: 1s}]
            faults: [{id: first, {{fault}} }]
            """;
}
