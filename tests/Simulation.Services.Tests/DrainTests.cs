using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests;

public sealed class DrainTests
{
    [Fact]
    public void Rolling_restart_with_draining_loses_no_requests_behind_a_router() =>
        Expect(
            "edge",
            "drain: 10s, takes: 2s, pause: 10s",
            "availability == 100%",
            "edge.failed-checks >= 6" // each replica failed its health checks while draining
        );

    [Fact]
    public void Restart_without_draining_loses_requests_in_flight() =>
        Expect("edge", "drain: 0s, takes: 2s, pause: 10s", "availability < 99.9%", "availability > 99%");

    [Fact]
    public void Calling_service_avoids_draining_replicas_without_errors() =>
        Expect("front", "drain: 5s, takes: 2s, pause: 10s", "availability == 100%");

    [Fact]
    public void Calling_service_sees_errors_if_replicas_restart_without_draining() =>
        Expect("front", "drain: 0s, takes: 2s, pause: 10s", "availability < 99%");

    [Fact]
    public void Clients_fail_over_from_a_draining_replica() =>
        Expect("api", "drain: 4s, takes: 100ms, pause: 10s", "availability >= 99%");

    [Fact]
    public void Cancelled_drain_returns_the_node_to_service() =>
        Expect(
            "api",
            "drain: 100s, takes: 1s",
            "availability >= 99%",
            "api.arrivals{replica=api@a1} > 10\n    during: 101s..120s"
        );

    [Fact]
    public void Restarted_replica_receives_no_traffic_during_its_cold_start() =>
        TestScenario.AssertHeld(
            Run(
                "edge",
                "drain: 10s, takes: 2s, pause: 40s",
                "cold-start: 10s",
                "availability == 100%\n    during: 12s..120s"
            )
        );

    private static void Expect(string target, string restart, params string[] expected) =>
        TestScenario.AssertHeld(Run(target, restart, "", expected));

    private static RunResult Run(string target, string restart, string more, params string[] expected) =>
        TestScenario.Run(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: drained
                    seed: 4
                    duration: 2m
                    topology:
                      regions:
                        a: {nodes: [a1, a2, a3]}
                        b: {nodes: [b1]}
                        home: {nodes: [h1]}
                      links:
                        - {within: [a, b, home], latency: 2ms}
                    components:
                      api:
                        kind: service
                        runs-on: [a]
                        workers: 20
                        service-time: 300ms
                        {{more}}
                      front: {kind: service, runs-on: [b], workers: 100, service-time: 1ms, calls: [api]}
                      edge:
                        kind: traffic-router
                        target: api
                        order: [a]
                        dns-ttl: 1s
                        health: {every: 1s, timeout: 500ms, unhealthy-after: 2}
                    workload:
                      - name: c
                        target: {{target}}
                        clients: {home: 20}
                        rate: 40/s
                        mix: {read: 100%}
                        timeout: 900ms
                    faults:
                      - {id: upgrade, optional: true, at: 10s, for: 90s, inject: rolling-restart,
                         regions: [a], {{restart}} }
                    expect:
                    {{string.Join("\n", expected.Select(that => $"  - that: {that}"))}}
                    """
                )
                .Single()
        );
}
