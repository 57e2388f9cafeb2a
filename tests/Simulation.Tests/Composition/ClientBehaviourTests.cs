using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Tests the guarantees of calls to transactional databases, event stores and brokers.</summary>
public sealed class ClientBehaviourTests
{
    private const string Writes = "rate: 20/s, mix: {read: 0%, write: 100%}, keys: {count: 3}, lasts: 12s";

    /// <summary>Drops the replies of region a for a while, so that callers in region b retry applied writes.</summary>
    private const string LostReplies =
        "{id: mute, at: 5s, for: 1s, inject: partition, groups: [[a], [b]], direction: from}";

    [SlowTheory]
    [InlineData("{kind: database, isolation: strict-serializable, runs-on: [a]}")]
    [InlineData("{kind: event-store, runs-on: [a]}")]
    public void Compare_and_set_through_a_service_is_linearizable_during_faults(string store) =>
        TestScenario.AssertHeld(
            Run(
                $"store: {store}\n  it: {{kind: service, calls: [store], runs-on: [b]}}",
                "kind: cas-register, rate: 30/s, keys: {count: 3}",
                LostReplies + ", {id: down, at: 8s, for: 3s, inject: crash, nodes: [a-1]}",
                "history(w) is linearizable",
                "availability > 50%",
                "lost_writes == 0"
            )
        );

    [SlowTheory]
    [InlineData("read-uncommitted")]
    [InlineData("read-committed")]
    [InlineData("cursor-stability")]
    [InlineData("repeatable-read")]
    [InlineData("snapshot-isolation")]
    [InlineData("serializable")]
    public void Concurrent_increments_lose_no_update(string isolation) =>
        TestScenario.AssertHeld(
            Run(
                $"store: {{kind: database, isolation: {isolation}, runs-on: [a], replication: {{factor: 1}}}}\n"
                    + "  it: {kind: service, calls: [store], runs-on: [a]}",
                "kind: counter, rate: 100/s, keys: {count: 1}, lasts: 3s",
                "",
                "history(w) is counter-bounds",
                "availability > 50%"
            )
        );

    [SlowTheory]
    [InlineData("{kind: database, isolation: strict-serializable, runs-on: [a]}", true)]
    [InlineData("{kind: database, isolation: strict-serializable, runs-on: [a]}", false)]
    [InlineData("{kind: event-store, runs-on: [a]}", true)]
    [InlineData("{kind: event-store, runs-on: [a]}", false)]
    public void A_retried_increment_applies_twice_unless_it_is_idempotent(string store, bool isIdempotent)
    {
        RunResult run = Run(
            $"store: {store}\n  it: {{kind: service, calls: [store], runs-on: [b], call-timeout: 400ms, "
                + $"idempotent: {(isIdempotent ? "true" : "false")}}}",
            "kind: counter, rate: 60/s, keys: {count: 30}, timeout: 5s, retry: {max: 8, attempt-timeout: 600ms}",
            LostReplies,
            "history(w) is counter-bounds"
        );

        Assert.Equal(isIdempotent ? Judgement.Held : Judgement.Failed, run.Expectations[0].Judgement);
    }

    [SlowFact]
    public void An_outbox_relay_skips_no_new_event_after_a_failover_rolls_back_commits() =>
        TestScenario.AssertHeld(
            TestScenario.RunWithNamedModels(
                TestScenario.Load(
                    """
                    scenario: v1
                    name: rollback
                    duration: 60s
                    topology: {regions: {r: {nodes: [p1, p2, p3, w]}}}
                    components:
                      pg: {kind: database, isolation: read-committed, failover: patroni, runs-on: [p1, p2, p3]}
                      index: {kind: kv-store, protocol: raft, runs-on: [w]}
                      it: {kind: derived-store, by: outbox, source: pg, sink: index, runs-on: [w]}
                    workload: [{name: w, target: it, rate: 20/s, mix: {read: 0%, write: 100%}, keys: {count: 3}}]
                    faults:
                      - {id: lag, at: 8s, for: 2s, inject: partition, groups: [[p1], [p2, p3]]}
                      - {id: die, at: 10s, for: 45s, inject: crash, nodes: [p1]}
                    expect:
                      # About 40 commits are rolled back. Only the last batch, whose deletion is among them, repeats.
                      - {that: it.duplicates-skipped <= 4, during: 20s..60s}
                      - {that: it.deliveries > 100, during: 20s..60s}
                    """
                )[0]
            )
        );

    [SlowFact]
    public void A_cache_loads_through_an_outbox_from_its_database() =>
        TestScenario.AssertHeld(
            Run(
                """
                sql: {kind: database, isolation: read-committed, runs-on: [a]}
                  topic: {kind: message-broker, runs-on: [a]}
                  outbox: {kind: derived-store, by: outbox, source: sql, sink: topic, reads: source, runs-on: [a]}
                  cache: {kind: cache, of: outbox, runs-on: [a]}
                  api: {kind: service, calls: [cache], runs-on: [a]}
                  it: {kind: gateway, routes: [{to: api}], runs-on: [a]}
                """,
                "rate: 40/s, timeout: 5s",
                "",
                "availability >= 99%",
                "outbox.deliveries > 100",
                "lost_writes == 0"
            )
        );

    [SlowFact]
    public void A_saga_compensates_a_published_step() =>
        TestScenario.AssertHeld(
            Run(
                """
                topic: {kind: message-broker, runs-on: [a]}
                  sql: {kind: database, isolation: read-committed, runs-on: [a]}
                  it: {kind: saga, steps: [{call: topic, undo: true}, {call: sql, refuses: 30%}], runs-on: [a]}
                """,
                Writes + ", timeout: 5s",
                "",
                "it.undone > 10",
                "it.committed > 50",
                "history(w) is saga-atomic"
            )
        );

    [SlowTheory]
    [InlineData("shop.web")]
    [InlineData("api")]
    [InlineData("cached")]
    public void A_deployment_without_a_ready_pod_refuses_calls(string target)
    {
        RunResult run = TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: unready
                duration: 3m
                topology: {regions: {eu: {nodes: 1} } }
                components:
                  shop: {kind: cluster, deployments: {web: {replicas: 1, service: {service-time: 500ms} } } }
                  api: {kind: service, calls: [shop.web], call-timeout: 30s}
                  cached: {kind: cache, of: shop.web, store-timeout: 120s}
                workload:
                  - {name: w, target: {{target}}, clients: {eu: 10}, think: 100ms, timeout: 30s, mix: {read: 100%} }
                expect: [{that: min(shop.ready) == 0}, {that: max(shop.ready) == 1, during: 90s..3m}]
                """
            )[0]
        );

        TestScenario.AssertHeld(run);
        Assert.Contains(run.Workloads[0].History.Operations, operation =>
            operation.Error == "no endpoint is ready"
        );
    }

    private static RunResult Run(
        string components,
        string workload,
        string faults,
        params string[] expectations
    ) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: calls
                duration: 20s
                topology: {regions: {a: {nodes: 3}, b: {nodes: 2} } }
                components:
                  {{components}}
                workload: [{name: w, target: it, {{workload}} }]
                faults: [{{faults}}]
                expect: [{{string.Join(", ", expectations.Select(that => $"{{that: \"{that}\"}}"))}}]
                """
            )[0]
        );
}
