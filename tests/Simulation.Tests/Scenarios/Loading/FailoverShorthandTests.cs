using Simulation.Language.Problems;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Loading;

public sealed class FailoverShorthandTests
{
    private const string Operator = "promote: {policy: manual, decision: 15s, takes: 10s}";

    private static readonly string[] TwoTiers = ["product: aurora-global", "product: cosmos-db"];

    /// <summary>With standbys at home and elsewhere, they refuse a decision as ambiguous.</summary>
    private static readonly string[] WithoutRemoteStandbys =
    [
        "product: aurora",
        "product: mongodb, shards: 2",
        "product: redis-cluster",
    ];

    public static TheoryData<string> Stores =>
        [
            "product: patroni",
            "product: rds-multi-az",
            "product: rds-multi-az-cluster, servers: {West Europe: 3, us: 1}",
            "product: aurora",
            "product: mysql-orchestrator",
            "product: vitess",
            "product: citus",
            "product: mongodb",
            "product: mongodb, shards: 2",
            "product: redis-sentinel",
            "product: redis-cluster",
            "kind: database, replication: {mode: async}",
            "kind: database, failover: patroni",
            .. TwoTiers,
        ];

    [Theory]
    [MemberData(nameof(Stores))]
    public void The_shorthands_give_the_run_of_the_keys_under_primary_backup(string store)
    {
        bool hasTwoTiers = TwoTiers.Contains(store);
        (string Short, string Long)[] spellings =
        [
            ("", ""),
            (
                Operator,
                hasTwoTiers ? "regions: {decision: 15s, takes: 10s}"
                : store.Contains("product") || store.Contains("failover")
                    ? "remote: {at: us, decision: 15s, takes: 10s}"
                : "promotion: {operator: true, decision: 15s, takes: 10s}"
            ),
            (
                "promote: {policy: manual}",
                hasTwoTiers ? "regions: {decision: off}" : "promotion: {by-hand: true}"
            ),
            ("promote: {takes: 3s}", hasTwoTiers ? "regions: {takes: 3s}" : "promotion: {takes: 3s}"),
        ];

        Assert.All(
            spellings.Where(pair => pair.Short != Operator || !WithoutRemoteStandbys.Contains(store)),
            pair =>
                Assert.Equal(
                    Run($"{store}, primary-backup: {{primary: West Europe, {pair.Long}}}").Fingerprint,
                    Run($"{store}, primary: West Europe, {pair.Short}").Fingerprint
                )
        );
    }

    [Theory]
    [InlineData("kind: database, primary: West Europe")]
    [InlineData(
        "kind: database, replication: {mode: async}, runs-on: [us, West Europe], primary-backup: {primary: West Europe}"
    )]
    public void An_operator_restores_service_after_detection_decision_and_promotion(string store) =>
        TestScenario.AssertHeld(
            Run($"{store}, {Operator}", "expect: [{that: rto > 25s}, {that: rto < 28s}]")
        );

    [Fact]
    public void A_primary_without_replicas_keeps_a_member_on_every_node() =>
        Assert.Equal(
            4,
            Run("product: patroni, primary: West Europe")
                .Nodes.Count(node => node.Processes.Contains($"db@{node.Name}"))
        );

    [Theory]
    [InlineData($"product: aurora, primary: West Europe, {Operator}", "may describe every failover")]
    [InlineData($"product: redis-cluster, primary: West Europe, {Operator}", "may describe every failover")]
    [InlineData(
        $"product: mongodb, shards: 2, primary: West Europe, {Operator}",
        "may describe every failover"
    )]
    [InlineData($"product: etcd, {Operator}", "requires a primary with standbys")]
    [InlineData("product: cassandra, replication_factor: 2, primary: us", "requires a primary with standbys")]
    [InlineData("product: etcd, primary: us", "requires a primary with standbys")]
    [InlineData($"kind: database, {Operator}", "requires a primary with standbys")]
    [InlineData(
        "kind: database, primary: us, replication: {protocol: quorum}",
        "requires a primary with standbys"
    )]
    [InlineData("product: patroni, promote: {quorum: [us]}", "set 'primary' and 'replicas'")]
    [InlineData(
        "product: patroni, primary: us, promote: {quorum: [us]}",
        "list their locations in 'replicas'"
    )]
    [InlineData(
        "product: mongodb, primary: us, promote: {policy: auto, decision: 1m}",
        "requires 'policy: manual'"
    )]
    [InlineData("product: mongodb, promote: {takes: 5}", "'takes' needs a unit")]
    [InlineData("product: mongodb, primary: mars", "unknown region, zone, cloud or node 'mars'")]
    [InlineData("product: patroni, primary: us, primary-backup: {primary: us}", "the same setting")]
    [InlineData(
        $"product: patroni, {Operator}, primary-backup: {{promotion: {{takes: 1s}}}}",
        "the same setting"
    )]
    [InlineData(
        $"product: patroni, {Operator}, primary-backup: {{promotion: {{by-hand: true}}}}",
        "the same setting"
    )]
    [InlineData(
        $"product: cosmos-db, {Operator}, primary-backup: {{regions: {{decision: 1s}}}}",
        "the same setting"
    )]
    public void A_shorthand_that_does_not_fit_is_refused(string keys, string message) =>
        Assert.Contains(message, Assert.Single(TestScenario.Problems(Text(keys))), StringComparison.Ordinal);

    [Fact]
    public void A_primary_outside_the_store_gets_a_warning() =>
        Assert.Contains(ProblemsOf("product: patroni, runs-on: [us], primary: West Europe"), problem =>
            problem.Message.StartsWith("'primary' has no effect", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("consistency: linearizable, shards: 2", "write 'kind: database'")]
    [InlineData("consistency: linearizable, capacity: 10/s", "write 'kind: database'")]
    [InlineData(
        $"protocol: primary-backup, {Operator}",
        "write 'kind: database', with 'replication.protocol' instead of 'protocol'"
    )]
    public void A_key_of_a_database_on_a_kv_store_suggests_the_kind(string keys, string suggestion) =>
        Assert.Equal(suggestion, Assert.Single(ProblemsOf($"kind: kv-store, {keys}")).Suggestion);

    private static IReadOnlyList<Problem> ProblemsOf(string keys) =>
        ScenarioFiles.Load("failover.yaml", Text(keys)).Problems;

    private static RunResult Run(string keys, string rest = "") =>
        TestScenario.RunWithNamedModels(TestScenario.Load(Text(keys, rest))[0]);

    private static string Text(string keys, string rest = "") =>
        $$$"""
            scenario: v1
            name: failover
            duration: 50s
            topology: {regions: {us: {nodes: 2}, West Europe: {nodes: 2} }}
            components: {db: { {{{keys}}} }}
            workload: [{name: users, target: db, clients: {us: 1}, rate: 5/s}]
            faults: [{id: out, at: 5s, inject: region-outage, region: West Europe}]
            {{{rest}}}
            """;
}
