using Simulation.Testing;
using static Simulation.Tests.Composition.LabScenario;

namespace Simulation.Tests.Composition;

/// <summary>Tests that no default or constant overrides a timeout that the scenario sets.</summary>
public sealed class TimeoutSettingTests
{
    private const string Step = "endpoints: {get: {steps: [{call: it, policy: {timeout: 9s}}]}}";
    private const string Lookup =
        "endpoints: {get: {steps: [{call: it, policy: {timeout: 9s}, on-miss: [{call: db}]}]}}";
    private const string Cache = "kind: cache, of: db";

    [Theory]
    [InlineData(Step, Cache, "== 100%")]
    [InlineData(Step, Cache + ", pattern: read-through", "== 100%")]
    [InlineData(Step, "kind: derived-store, by: outbox, source: db, sink: copy, reads: source", "== 100%")]
    [InlineData("calls: [it], call-timeout: 9s", Cache, "== 100%")]
    [InlineData("endpoints: {get: {steps: [{call: db}]}}, policy: {timeout: 9s}", Cache, "== 100%")]
    [InlineData(Step, Cache + ", store-timeout: 1s", "< 80%")]
    public void A_call_outlasts_a_stalled_store_unless_a_shorter_timeout_is_set(
        string caller,
        string callee,
        string availability
    ) => Expect(Blocks(caller, callee, "pause, service: db"), $"availability {availability}");

    [Theory]
    [InlineData(Lookup, "", "pause", "max(latency) > 3s", "it.errors == 0")]
    [InlineData(Lookup, ", timeout: 50ms", "pause", "max(latency) < 100ms", "it.errors > 10")]
    [InlineData(Lookup, "", "crash", "max(latency) < 100ms", "it.errors > 10")]
    [InlineData(Step, "", "pause", "max(latency) < 100ms", "it.errors > 10")]
    [InlineData(Step, ", pattern: read-through", "crash", "max(latency) < 100ms", "it.errors > 10")]
    public void Only_a_lookup_step_waits_its_timeout_for_the_cache(
        string caller,
        string options,
        string fault,
        string latency,
        string errors
    ) =>
        Expect(
            Blocks(caller, Cache + options, $"{fault}, service: it"),
            "availability == 100%",
            latency,
            errors
        );

    // One client keeps the only worker busy, so no request is ever queued.
    [Theory]
    [InlineData("workers: 1, service-time: 500ms", false)]
    [InlineData("workers: 1, service-time: 15s", true)]
    [InlineData("workers: 2, service-time: 15s", false)]
    [InlineData("batch: {max: 2, time: {base: 500ms, each: 1ms}}", false)]
    [InlineData("batch: {max: 2, time: {base: 15s, each: 1ms}}", true)]
    public void A_probe_fails_if_no_worker_is_free_within_its_timeout(string service, bool fails) =>
        Expect(
            $$"""
            components:
              k: {kind: cluster, deployments: {web: {replicas: 1, probe: {every: 2s}, service: { {{service}} } } } }
            workload: [{name: w, target: k.web, think: 1ms, timeout: 16s}]
            """,
            $"min(k.ready) == {(fails ? 0 : 1)} during 1s..20s"
        );

    // The member can reconnect to the hung broker until that is fenced, within 11 s. It leaves again after 5 s and two
    // heartbeats of 3 s, so at most 22 s of messages stay uncommitted. Its session would outlast the fault's 30 s.
    [Theory]
    [InlineData("n1")]
    [InlineData("n2")]
    [InlineData("n3")]
    public void A_consumer_leaves_a_hung_coordinator_after_its_request_timeout(string broker) =>
        TestScenario.AssertHeld(
            ArchitectureRunner.Run(
                $$"""
                scenario: v1
                name: hung-coordinator
                duration: 40s
                topology: {regions: {lab: {nodes: [n1, n2, n3, c]} } }
                components:
                  log: {kind: message-broker, partitions: 1, replicas: 3, runs-on: [n1, n2, n3]}
                  group: {kind: consumers, of: log, members: 1, commit: after, request-timeout: 5s, runs-on: [c]}
                workload: [{name: w, kind: messages, target: log, rate: 5/s, arrival: constant,
                            producer: {attempt-timeout: 2s} }]
                faults: [{id: f, at: 10s, for: 30s, inject: pause, nodes: [{{broker}}]}]
                expect: [{that: max(group.committed-lag) <= 110}]
                """
            )
        );

    private static string Blocks(string caller, string callee, string fault) =>
        $$"""
            components:
              web: {kind: service, workers: 100, runs-on: [n1], {{caller}} }
              it: { {{callee}}, runs-on: [n2]}
              db: {kind: database, isolation: read-committed, replication: {factor: 1}, runs-on: [n3]}
              copy: {kind: kv-store, protocol: raft, runs-on: [n3]}
            workload: [{name: w, target: web, rate: 10/s, starts: 1s, lasts: 6s, timeout: 10s, keys: {count: 9000} }]
            faults: [{id: f, at: 2s, for: 4s, inject: {{fault}} }]
            """;
}
