using Simulation.Language.Problems;
using Simulation.Testing;
using Simulation.Tests.Scenarios.Bounds;

namespace Simulation.Tests.Scenarios.Products;

public sealed class StoreSettingTests
{
    private const string Cache = "db: {kind: cache, of: store, nodes: 1, pattern: write-through, ";

    private const string Store = "}, store: {kind: kv-store, failover: redis-sentinel}";

    private const string Mongo = "db: {kind: kv-store, failover: mongodb, primary-backup: {witnesses: [n3]}";

    [Theory]
    [InlineData("memory: 64MiB", "== 0")]
    [InlineData("memory: 1MiB", "> 0")]
    [InlineData("memory: 64MiB, entries: 1000", "> 0")]
    [InlineData("evict: lru", "> 0")]
    public void A_cache_holds_1000_entries_only_if_it_has_no_other_limit(string limits, string evictions) =>
        AssertHeld(Scenario(Cache + limits + Store, rate: 100, expect: $"db.evictions {evictions}"));

    // MongoDB Manual, "Replica Set Arbiter": an arbiter votes, but cannot acknowledge a majority write.
    [Theory]
    [InlineData(3, "n2", "< 5%")]
    [InlineData(3, "n3", "> 99%")]
    [InlineData(5, "n2", "> 99%")]
    [InlineData(5, "n2, n4", "< 5%")]
    public void Majority_writes_with_an_arbiter_need_enough_data_nodes(
        int nodes,
        string down,
        string availability
    ) =>
        AssertHeld(
            Scenario(Mongo + "}", nodes, down: down, expect: $"availability {availability}, during: 4s..12s")
        );

    [Fact]
    public void A_replica_set_with_an_arbiter_keeps_its_election_timeout_and_its_writes() =>
        AssertHeld(
            Scenario(
                Mongo + ", protocol: raft, heartbeatIntervalMillis: 100, electionTimeoutMillis: 1000}",
                nodes: 5,
                down: "n1",
                expect: "rto < 4s}, {that: lost_writes == 0"
            )
        );

    [Fact]
    public void A_MySQL_source_continues_alone_after_its_timeout() =>
        AssertHeld(
            Scenario(
                "db: {kind: kv-store, replication: {mode: semi-sync}, rpl_semi_sync_source_timeout: 2000}",
                down: "n2, n3",
                expect: "availability > 95%, during: 6s..11s"
            )
        );

    [Theory]
    [InlineData(
        "database, primary: n1, replicas: [n2, n3], replication: {factor: 5}",
        "'factor' has no effect with 'primary'"
    )]
    [InlineData(
        "database, failover: mongodb, primary-backup: {witnesses: [n3]}",
        "cannot survive one failure"
    )]
    [InlineData(
        "kv-store, failover: etcd, primary-backup: {witnesses: [n3]}",
        "has no effect with the raft protocol"
    )]
    [InlineData(
        "kv-store, failover: patroni, primary-backup: {go-alone-after: 1s}",
        "without 'mode: semi-sync'"
    )]
    public void A_setting_without_effect_is_a_warning_that_names_the_cause(string component, string message)
    {
        Problem problem = Assert.Single(HostScenarios.Load(Scenario($"db: {{kind: {component}}}")).Problems);

        Assert.Equal(ProblemSeverity.Warning, problem.Severity);
        Assert.Contains(message, problem.Message, StringComparison.Ordinal);
    }

    private static void AssertHeld(string scenario) =>
        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]));

    private static string Scenario(
        string components,
        int nodes = 3,
        int rate = 10,
        string down = "",
        string expect = "operations > 0"
    ) =>
        $$"""
            scenario: v1
            name: settings
            duration: 15s
            topology: {regions: {dc: {nodes: [{{string.Join(
                ", ",
                Enumerable.Range(1, nodes).Select(node => $"n{node}")
            )}}]} } }
            components: { {{components}} }
            workload:
              - {name: u, target: db, rate: {{rate}}/s, timeout: 500ms, keys: {count: 100000}, mix: {write: 100%} }
            faults: [{{(down.Length == 0 ? "" : $"{{id: down, at: 3s, inject: crash, nodes: [{down}]}}")}}]
            expect: [{that: {{expect}} }]
            """;
}
