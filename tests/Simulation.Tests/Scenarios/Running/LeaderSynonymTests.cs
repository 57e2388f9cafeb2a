using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Checks the synonyms for leaders and standbys, as roles and in events.</summary>
public sealed class LeaderSynonymTests
{
    private const string Patroni = "db: {product: patroni}";
    private const string Cockroach = "db: {kind: database, product: cockroachdb, shards: 2}";
    private const string Etcd = "db: {product: etcd}";
    private const string Kafka = "db: {kind: message-broker, partitions: 3, replicas: 3}";
    private const string Both = "db: {product: patroni, runs-on: [a]}, kv: {product: etcd, runs-on: [b]}";
    private const string Kill = "{id: kill, at: 8s, inject: leader-kill}";
    private const string Move = "{id: move, at: 8s, inject: move-leaders, component: db}";

    [Theory]
    [InlineData(Patroni, "crash, roles: [ROLE]")]
    [InlineData(Patroni, "partition, roles: [ROLE]")]
    [InlineData(Cockroach, "crash, shards: [db.1], roles: [ROLE]")]
    [InlineData(Etcd, "pause, service: db, roles: [ROLE]")]
    [InlineData(Etcd, "membership-change, component: db, leaves: ROLE")]
    [InlineData(Both, "crash, service: db, roles: [ROLE]")]
    [InlineData(Both, "crash, regions: [b], roles: [ROLE]")]
    public void Both_roles_select_the_same_target(string components, string fault)
    {
        RunResult With(string role) =>
            Run(components, $"{{id: f, at: 8s, inject: {fault.MustReplace("ROLE", role)}}}", seconds: 12);

        RunResult run = With("leader");

        Assert.False(run.Faults[0].TouchedNothing);
        Assert.Equal(With("primary").Fingerprint, run.Fingerprint);
    }

    [Theory]
    [InlineData(Patroni, "replication-lag, add: 1s", "replica", "backup")]
    [InlineData(Patroni, "promote", "follower", "backup")]
    [InlineData(Patroni, "crash, optional: true", "standby", "backup")]
    [InlineData(Patroni, "crash", "leader, standby", "primary, backup")]
    [InlineData(Patroni, "crash", "leader, replica", "primary")]
    [InlineData("db: {product: redis-cluster}", "crash, service: db", "replica", "backup")]
    [InlineData("db: {product: vitess, shards: 2}", "crash, shards: [db.1]", "replica", "backup")]
    [InlineData(Etcd, "pause, service: db", "backup", "replica")]
    [InlineData(Cockroach, "crash, shards: [db.1]", "secondary", "replica")]
    [InlineData(Both, "crash", "standby", "backup, replica")]
    public void A_synonym_selects_the_standbys(string components, string fault, string synonym, string own)
    {
        RunResult With(string roles) =>
            Run(components, $"{{id: f, at: 8s, inject: {fault}, roles: [{roles}]}}", seconds: 10);

        RunResult run = With(synonym);

        Assert.NotEmpty(run.Faults[0].Target);
        Assert.Equal(With(own).Fingerprint, run.Fingerprint);
    }

    [Theory]
    [InlineData("db: {product: cassandra}", "roles: [standby]")]
    [InlineData(Patroni, "roles: [replica], optional: true")]
    public void A_leaderless_store_and_a_fault_for_other_designs_have_no_synonym(
        string components,
        string keys
    ) =>
        Assert.True(
            Run(components, $"{{id: f, at: 8s, inject: crash, {keys}}}", seconds: 9).Faults[0].TouchedNothing
        );

    [Theory]
    [InlineData("1ms", true)]
    [InlineData("8s", false)]
    public void A_design_with_both_roles_keeps_them_apart_even_before_an_election(string at, bool isVacant)
    {
        FaultOutcome fault = Run(
            Both,
            $"{{id: f, at: {at}, inject: crash, roles: [leader]}}",
            seconds: 9
        ).Faults[0];

        Assert.Equal(isVacant, fault.TouchedNothing);
        Assert.DoesNotMatch("a[123]", fault.Target);
    }

    [Theory]
    [InlineData(Cockroach, "", "never failover", Judgement.Held)]
    [InlineData(Cockroach, Kill, "never failover", Judgement.Failed)]
    [InlineData(Etcd, "", "never primary-elected", Judgement.Held)]
    [InlineData(Etcd, Move, "never failover", Judgement.Held)]
    [InlineData(Etcd, Move, "never handed-over", Judgement.Failed)]
    [InlineData(Kafka, "", "never failover", Judgement.Held)]
    [InlineData(Kafka, Kill, "never failover", Judgement.Failed)]
    [InlineData(Kafka, Move, "never failover", Judgement.Held)]
    [InlineData(Kafka, Move, "never handed-over", Judgement.Failed)]
    [InlineData(Patroni, "", "never leader-elected", Judgement.Held)]
    [InlineData(Patroni, Kill, "never leader-elected", Judgement.Failed)]
    [InlineData(Patroni, Kill, "elections == 1", Judgement.Held)]
    [InlineData(Both, "{id: f, at: 8s, inject: crash, roles: [leader]}", "never failover", Judgement.Held)]
    [InlineData("db: {product: cassandra}", "", "never failover", Judgement.Unknown)]
    public void An_event_matches_its_equivalent(
        string components,
        string fault,
        string that,
        Judgement expected
    ) =>
        Assert.Equal(
            expected,
            Run(components, fault, $"expect: [{{that: {that}}}]").Expectations[0].Judgement
        );

    [Theory]
    [InlineData(Patroni, "leader-elected", "primary-elected")]
    [InlineData(Etcd, "failover", "leader-elected")]
    public void A_synonym_starts_a_fault_and_is_reached(string components, string synonym, string own)
    {
        RunResult Upon(string name) =>
            Run(
                components,
                $"{Kill}, {{id: f, at: 7s, upon: {name}, inject: crash, roles: [trigger]}}",
                $"reached: [{name}]"
            );

        RunResult run = Upon(synonym);

        Assert.Equal(Judgement.Held, run.Expectations[0].Judgement);
        Assert.Single(run.Faults[1].Activations);
        Assert.Equal(Upon(own).Fingerprint, run.Fingerprint);
    }

    [Fact]
    public void The_election_of_a_primary_meets_a_stop_condition() =>
        TestScenario.AssertHeld(
            Run(Patroni, Kill, "stop: [{when: elections > 0}]\nexpect: [{that: run stopped}]")
        );

    private static RunResult Run(string components, string faults, string more = "", int seconds = 55) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: synonyms
                duration: {{seconds}}s
                topology: {regions: {a: {nodes: [a1, a2, a3]}, b: {nodes: [b1, b2, b3]} } }
                components: { {{components}} }
                workload: []
                faults: [{{faults}}]
                {{more}}
                """
            )[0]
        );
}
