using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Auditing;

/// <summary>The audit of writes that a write-behind cache has not flushed when the run ends.</summary>
public sealed class WriteBehindAuditTests
{
    private const string KeyValue = "db: {kind: kv-store, protocol: raft, runs-on: [d]}";
    private const string Sql = "db: {kind: database, isolation: serializable, runs-on: [d]}";
    private const string Topic = "topic: {kind: message-broker, runs-on: [d]}";
    private const string Service = "api: {kind: service, calls: [cache], runs-on: [a]}";
    private const string Consumers =
        $"{Topic}, api: {{kind: service, calls: [topic], runs-on: [a]}}, "
        + "app: {kind: consumers, of: topic, into: cache, start: earliest, runs-on: [a]}";
    private const string ChangeFeed =
        "pg: {kind: database, isolation: serializable, change-log: 100, runs-on: [a]}, "
        + "api: {kind: derived-store, by: change-data-capture, source: pg, sink: cache, reads: source, runs-on: [a]}";
    private const string Routes =
        "routes: [{keys: k1, to: kv}, {to: sql}]}, kv: {kind: kv-store, protocol: raft, runs-on: [d]}, "
        + "sql: {kind: database, isolation: serializable, runs-on: [d]}";
    private const string Crash = "{id: f, at: 6s, for: 1s, inject: crash, nodes: [c]}";
    private const string ExactlyOnce = "history(w) is exactly-once";

    public static TheoryData<string, string> Paths { get; } =
        new()
        {
            { KeyValue, Service },
            { Sql, Service },
            { KeyValue, Consumers },
            { Sql, Consumers },
        };

    public static MatrixTheoryData<string, string> RoutedPaths { get; } =
        new(
            [
                "db: {kind: key-router, " + Routes,
                "db: {kind: gateway, runs-on: [d], " + Routes,
                "db: {kind: service, calls: [gw], runs-on: [d]}, gw: {kind: gateway, runs-on: [d], " + Routes,
            ],
            [Service, Consumers, ChangeFeed]
        );

    [Theory]
    [MemberData(nameof(Paths))]
    [MemberData(nameof(RoutedPaths))]
    public void Writes_in_a_running_cache_are_not_lost(string store, string callers) =>
        TestScenario.AssertHeld(Run($"{store}, {callers}", "", "lost_writes == 0", ExactlyOnce));

    [Theory]
    [MemberData(nameof(Paths))]
    public void Writes_in_a_crashed_cache_are_lost(string store, string callers) =>
        TestScenario.AssertHeld(
            Run($"{store}, {callers}", Crash, "lost_writes == 9", "lost_writes(component=db) == 9")
        );

    [Theory]
    [MemberData(nameof(RoutedPaths))]
    public void Writes_in_a_crashed_cache_are_lost_in_the_store_of_their_key(string stores, string callers) =>
        TestScenario.AssertHeld(
            Run(
                $"{stores}, {callers}",
                Crash,
                "lost_writes == 9",
                "lost_writes(component=kv) > 0",
                "lost_writes(component=kv) < 9",
                "lost_writes(component=sql) < 9"
            )
        );

    [Fact]
    public void Writes_that_a_cache_holds_for_a_derived_store_are_not_lost_in_its_source() =>
        TestScenario.AssertHeld(
            Run(
                $"{Service}, kv: {{kind: kv-store, protocol: raft, runs-on: [d]}}, "
                    + "pg: {kind: database, isolation: serializable, change-log: 100, runs-on: [d]}, "
                    + "db: {kind: derived-store, by: change-data-capture, source: pg, sink: kv, runs-on: [a]}",
                "",
                "lost_writes == 0",
                "orphaned_writes == 0"
            )
        );

    [Fact]
    public void Writes_that_have_not_reached_an_outbox_are_pending()
    {
        RunResult run = Run(
            $"{Service}, {Topic}, pg: {{kind: database, isolation: serializable, runs-on: [d]}}, "
                + "db: {kind: derived-store, by: outbox, source: pg, sink: topic, reads: source, runs-on: [a]}",
            "",
            "lost_writes == 0",
            ExactlyOnce
        );

        Assert.Equal([Judgement.Held, Judgement.Unknown], run.Expectations.Select(one => one.Judgement));
    }

    private static RunResult Run(string components, string faults, params string[] checks) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: write-behind
                duration: 8s
                topology: {regions: {r: {nodes: [a, c, d]} } }
                components: { {{components}},
                  cache: {kind: cache, of: db, pattern: write-behind, flush-after: 30s, runs-on: [c]} }
                workload:
                  - {name: w, target: api, mix: {write: 100%}, keys: {count: 3}, rate: 10/s, arrival: constant,
                    starts: 3050ms, lasts: 1s}
                faults: [{{faults}}]
                expect: [{{string.Join(", ", checks.Select(check => $"{{that: '{check}'}}"))}}]
                """
            )[0]
        );
}
