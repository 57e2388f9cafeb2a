using Simulation.Histories;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

public sealed class DeleteTests
{
    private const string Store = "db: {kind: kv-store, protocol: ";
    private const string OnRaft = "back: {kind: kv-store, protocol: raft}, db: ";
    private const string Derived =
        "pg: {kind: database, isolation: serializable, change-log: 1000}, "
        + OnRaft
        + "{kind: derived-store, source: pg, sink: back, ";
    private const string Mixed = "mix: {read: 50%, write: 25%, delete: 25%}";

    [Theory]
    [InlineData(Store + "raft}")]
    [InlineData(Store + "fast-read}")]
    [InlineData(Store + "craq}")]
    [InlineData(Store + "primary-backup}")]
    [InlineData(Store + "lazy-replication}")]
    [InlineData(Store + "multi-leader}")]
    [InlineData(Store + "crdt}")]
    [InlineData(Store + "crdt, crdt: {type: mv-register}}")]
    [InlineData(Store + "quorum, quorum: {tombstones-for: 200ms}}")]
    [InlineData("db: {product: cassandra, consistency_level: QUORUM, gc_grace_seconds: 200ms}")]
    [InlineData("db: {product: patroni}")]
    [InlineData("db: {product: dynamodb-global-tables, ConsistentRead: true}")]
    [InlineData("db: {product: cosmos-db}")]
    [InlineData("db: {product: vitess}")]
    [InlineData("db: {kind: database, shards: 2}")]
    [InlineData("db: {kind: database, shards: 2, isolation: serializable}")]
    [InlineData("back: {product: patroni}, db: {kind: service, calls: [back]}")]
    [InlineData(OnRaft + "{kind: service, calls: [back]}")]
    [InlineData(OnRaft + "{kind: cache, of: back, negative-ttl: 5s}")]
    [InlineData(OnRaft + "{kind: cache, of: back, pattern: write-through}")]
    [InlineData(OnRaft + "{kind: cache, of: back, pattern: write-behind}")]
    [InlineData(Derived + "by: dual-writes}")]
    [InlineData(Derived + "by: outbox}")]
    [InlineData(Derived + "by: change-data-capture}")]
    public void Single_client_finds_a_key_absent_exactly_after_its_delete(string components)
    {
        string[] preloads = components.StartsWith(Derived, StringComparison.Ordinal)
            ? ["false"]
            : ["false", "true"];
        foreach (string preload in preloads)
        {
            RunResult run = Run(
                components,
                $"{{name: w, target: db, clients: {{dc: 1}}, think: 200ms, starts: 2s, lasts: 15s, {Mixed}, "
                    + $"keys: {{count: 4, preload: {preload}}}}}",
                "",
                "history(w) is linearizable",
                "stale_reads == 0",
                "lost_writes == 0",
                "resurrected_keys == 0",
                "availability(op=delete) == 100%"
            );

            Operation[] readsAfterDelete =
            [
                .. run.Workloads[0]
                    .History.Operations.GroupBy(operation => operation.Key, StringComparer.Ordinal)
                    .SelectMany(key => key.Zip(key.Skip(1)))
                    .Where(pair =>
                        pair is { First.Function: Functions.Delete, Second.Function: Functions.Read }
                    )
                    .Select(pair => pair.Second),
            ];
            Assert.NotEmpty(readsAfterDelete);
            Assert.All(readsAfterDelete, read =>
                Assert.Equal(preload == "true" ? Value.Missing : Value.Nil, read.Result)
            );
        }
    }

    [Theory]
    [InlineData(Store + "raft}", "is linearizable")]
    [InlineData(Store + "lazy-replication}", "is causal-convergence")]
    [InlineData(Store + "multi-leader}", "is not monotonic-reads")]
    [InlineData("db: {product: cassandra}", "is not linearizable")]
    public void Replication_lag_resurrects_nothing(string components, string claim) =>
        Run(
            components,
            $"{{name: w, target: db, rate: 100/s, roam: 100%, lasts: 15s, {Mixed}, keys: {{count: 20}}}}",
            "{id: cut, at: 3s, for: 8s, inject: partition, groups: [[n1], [n2, n3]]}",
            $"history(w) {claim}",
            "resurrected_keys == 0"
        );

    /// <summary>The cases of "Tombstones" in Cassandra's documentation. Node n3 misses the deletes at 4 s.</summary>
    [Theory]
    [InlineData("hinted-handoff: false", 6, 8, 0)]
    [InlineData("hinted-handoff: false", 6, 16, 4)]
    [InlineData("hinted-handoff: true", 6, 16, 0)]
    [InlineData("hinted-handoff: true", 15, 16, 4)]
    public void Key_returns_unless_the_tombstone_arrives_in_time(
        string hints,
        int returns,
        int repairs,
        int keys
    ) =>
        Assert.All(
            from versions in (string[])["last-writer-wins", "vector-clocks"]
            from preloads in (bool[])[false, true]
            select (versions, preloads),
            variant =>
                Run(
                    $"{Store}quorum, quorum: {{{hints}, versions: {variant.versions}, tombstones-for: 8s, "
                        + "anti-entropy-interval: off}}",
                    DeleteThenRead(variant.preloads),
                    $"{{id: down, at: 3s, for: {returns - 3}s, inject: crash, nodes: [n3]}}, "
                        + $"{{id: fix, at: {repairs}s, inject: repair, component: db}}",
                    $"resurrected_keys == {keys}",
                    keys == 0 ? "lost_writes(d) == 0" : "lost_writes(d) >= 4",
                    keys == 0 ? "stale_reads == 0" : "stale_reads > 35"
                )
        );

    [Theory]
    [InlineData(false, Store + "primary-backup}")]
    [InlineData(true, Store + "primary-backup}")]
    [InlineData(false, "back: {product: patroni}, db: {kind: service, calls: [back], runs-on: [n1]}")]
    public void Failover_that_loses_a_delete_resurrects_the_key(bool preloads, string components) =>
        Run(
            components,
            DeleteThenRead(preloads),
            "{id: cut, at: 3900ms, inject: partition, groups: [[n1], [n2, n3]]}, "
                + "{id: lost, at: 5s, inject: crash, nodes: [n1]}",
            "resurrected_keys == 4"
        );

    [Theory]
    [InlineData("log: {kind: event-store}, db: {kind: service, calls: [log]}", "", "", "cannot delete keys")]
    [InlineData(
        "log: {kind: message-broker}, db: {kind: service, calls: [log]}",
        "",
        "",
        "cannot delete keys"
    )]
    [InlineData(Store + "raft}", ", kind: counter", "", "has no deletes")]
    [InlineData(
        Store + "raft}",
        "}, {name: r, target: db, rate: 1/s, keys: {preload: true}",
        "",
        "'r' preloads"
    )]
    [InlineData(Store + "raft}", "", "{id: f, at: 1s, inject: repair, component: db}", "the quorum protocol")]
    public void Unsupported_combination_is_an_error(
        string components,
        string load,
        string fault,
        string message
    ) =>
        Assert.Contains(
            TestScenario.Problems(
                Scenario(
                    components,
                    $"{{name: w, target: db, rate: 1/s, mix: {{delete: 100%}}{load}}}",
                    fault
                )
            ),
            problem => problem.Contains(message, StringComparison.Ordinal)
        );

    private static string DeleteThenRead(bool preloads)
    {
        string common =
            "target: db, rate: 40/s, arrival: constant, lasts: 1s, clients: {dc: 1}, "
            + $"keys: {{count: 4, preload: {(preloads ? "true" : "false")}}}";
        return (preloads ? "" : $"{{name: w, {common}, starts: 1s, mix: {{write: 100%}}}}, ")
            + $"{{name: d, {common}, starts: 4s, mix: {{delete: 100%}}}}, "
            + $"{{name: r, {common}, starts: 18s, mix: {{read: 100%}}}}";
    }

    private static RunResult Run(string components, string workloads, string faults, params string[] claims)
    {
        RunResult run = TestScenario.RunWithNamedModels(
            TestScenario.Load(Scenario(components, workloads, faults, claims))[0]
        );
        TestScenario.AssertHeld(run, workloads);
        return run;
    }

    private static string Scenario(
        string components,
        string workloads,
        string faults,
        params string[] claims
    ) =>
        $$"""
            scenario: v1
            name: deletes
            duration: 20s
            topology: {regions: {dc: {nodes: [n1, n2, n3]} } }
            components: { {{components}} }
            workload: [{{workloads}}]
            faults: [{{faults}}]
            expect: [{{string.Join(", ", claims.Select(claim => $"{{that: '{claim}'}}"))}}]
            """;
}
