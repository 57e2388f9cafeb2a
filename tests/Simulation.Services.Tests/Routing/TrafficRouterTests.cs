using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests.Routing;

public sealed class TrafficRouterTests
{
    private const string Outage = "{id: dark, at: 30s, for: 40s, inject: region-outage, region: west}";

    [Fact]
    public void Traffic_fails_over_when_health_checks_fail_and_returns_when_they_pass() =>
        Expect(
            "order: [west, north], dns-ttl: 2s, health: {every: 2s, timeout: 1s}",
            Outage,
            "edge.moves == 2",
            "edge.health-changes == 2",
            "p50(edge.client-moved) <= 3s",
            "max(edge.disagreement) == 0"
        );

    [Fact]
    public void Failover_works_if_the_check_timeout_equals_the_interval() =>
        Expect(
            "order: [west, north], dns-ttl: 2s, health: {every: 2s, timeout: 2s}",
            Outage,
            "edge.moves == 2"
        );

    [Fact]
    public void Hold_down_prevents_failback()
    {
        RunResult run = Run(
            "order: [west, north], dns-ttl: 2s, hold-down: 10m, health: {every: 2s, timeout: 1s}",
            Outage
        );

        Assert.Equal(1, run.Happenings.Single(one => one.Name == "traffic-moved").Count);
        Assert.Equal(1, run.Happenings.Single(one => one.Name == "endpoint-healthy").Count);
    }

    [Fact]
    public void Traffic_fails_back_when_the_hold_down_expires() =>
        Expect(
            "order: [west, north], dns-ttl: 2s, hold-down: 60s, health: {every: 2s, timeout: 1s}",
            Outage,
            "edge.moves == 2"
        );

    [Fact]
    public void Weighted_routing_splits_DNS_answers_by_weight() =>
        Expect(
            "order: [west, north], dns-ttl: 0s, strategy: weighted, weights: {west: 90%, north: 10%}",
            "",
            "edge.answers{endpoint=north} / edge.answers >= 8%",
            "edge.answers{endpoint=north} / edge.answers <= 12%"
        );

    [Fact]
    public void Sticky_routing_respects_weights_and_does_not_move_clients() =>
        Expect(
            "order: [west, north], dns-ttl: 1s, strategy: weighted, sticky: true, weights: {west: 80%, north: 20%}",
            "",
            "edge.answers{endpoint=north} / edge.answers >= 15%",
            "edge.answers{endpoint=north} / edge.answers <= 25%",
            "edge.moves == 0"
        );

    [Fact]
    public void Weighted_reassignment_does_not_count_as_a_client_failover() =>
        Expect(
            "order: [west, north], dns-ttl: 1s, strategy: weighted, weights: {west: 50%, north: 50%}, "
                + "health: {every: 2s, timeout: 1s}",
            Outage,
            "max(edge.client-moved) <= 30s",
            "count(edge.client-moved) <= 100"
        );

    [Fact]
    public void Lost_anycast_route_update_is_resent() =>
        Expect(
            "order: [west, north], mode: anycast, convergence: 1s, health: {every: 2s, timeout: 1s}",
            Outage + ", {id: lossy, at: 30s, inject: packet-loss, regions: [home], loss: 20%}",
            "max(edge.client-moved) <= 25s",
            "edge.moves == 2"
        );

    [Fact]
    public void Restarted_name_server_loses_its_health_state() =>
        Expect(
            "order: [west, north], runs-on: [watch, north-1], dns-ttl: 2s, health: {every: 2s, timeout: 1s}",
            "{id: dark, at: 30s, inject: region-outage, region: west}, "
                + "{id: down, at: 60s, inject: crash, nodes: [watch], restart-after: 1s}",
            "edge.moves == 3",
            "max(edge.disagreement) == 1",
            "availability >= 85%"
        );

    [Fact]
    public void Brownout_shifts_traffic_away_from_a_partly_failing_endpoint() =>
        Expect(
            "order: [west, north], dns-ttl: 0s, strategy: weighted, brown-out: true, weights: {west: 50%, north: 50%}, "
                + "health: {every: 1s, timeout: 900ms, unhealthy-after: 100}",
            "{id: sick, at: 1s, inject: packet-loss, regions: [west], loss: 50%}",
            "edge.answers{endpoint=west} / edge.answers <= 35%",
            "edge.health-changes == 0"
        );

    [Fact]
    public void False_health_check_failures_move_traffic_from_a_healthy_endpoint() =>
        Expect(
            "order: [west, north], dns-ttl: 2s, "
                + "health: {every: 1s, timeout: 500ms, unhealthy-after: 2, false-alarms: 40%}",
            "",
            "edge.moves >= 2"
        );

    [Fact]
    public void Undetected_health_check_failures_cause_no_failover() =>
        Expect(
            "order: [west, north], dns-ttl: 2s, health: {every: 1s, timeout: 500ms, misses: 100%}",
            Outage,
            "edge.moves == 0",
            "availability < 80%"
        );

    [Fact]
    public void Latency_and_geo_routing_pick_the_closest_endpoint()
    {
        Expect("order: [west, north], strategy: latency", "", "edge.answers{endpoint=west} == 0");
        Expect("order: [north, west], strategy: geo", "", "edge.answers{endpoint=north} == 0");
    }

    [Fact]
    public void Partitioned_name_servers_disagree() =>
        Expect(
            "order: [west, north], runs-on: [north-1, west-1], dns-ttl: 2s, health: {every: 2s, timeout: 1s}",
            "{id: cut, at: 30s, for: 40s, inject: partition, groups: [[north-1, north-2], [west-1, west-2]]}",
            "max(edge.disagreement) == 1"
        );

    [Fact]
    public void Clients_survive_a_DNS_outage_only_with_serve_stale()
    {
        const string Silence = "{id: mute, at: 30s, for: 60s, inject: dns-error, component: edge}";

        Expect("order: [west, north], dns-ttl: 2s", Silence, "availability >= 95%");
        Expect("order: [west, north], dns-ttl: 2s, serve-stale: false", Silence, "availability <= 60%");
    }

    [Fact]
    public void Stale_DNS_records_keep_clients_on_the_failed_region() =>
        Expect(
            "order: [west, north], dns-ttl: 2s, health: {every: 2s, timeout: 1s}",
            "{id: old, at: 29s, inject: dns-stale, component: edge}, "
                + "{id: dark, at: 30s, inject: region-outage, region: west}",
            "edge.moves == 1",
            "availability <= 30%"
        );

    [Theory]
    [InlineData("", "availability >= 99%")]
    [InlineData(", ttl: 90s", "availability <= 5%")]
    public void Stale_DNS_records_with_a_long_TTL_outlast_the_fault(string life, string expected) =>
        Expect(
            "order: [west, north], dns-ttl: 2s, health: {every: 2s, timeout: 1s}",
            $"{{id: old, at: 29s, for: 16s, inject: dns-stale, component: edge{life}}}, "
                + "{id: dark, at: 30s, inject: region-outage, region: west}",
            "edge.moves == 1",
            expected + "\n    during: 60s..110s"
        );

    [Fact]
    public void Router_fails_open_if_all_endpoints_are_unhealthy() =>
        Expect(
            "order: [west, north], runs-on: [watch], dns-ttl: 2s, health: {every: 2s, timeout: 1s}",
            "{id: blind, at: 30s, inject: partition, groups: [[watch], [west-1, west-2, north-1, north-2]]}",
            "edge.health-changes == 2",
            "edge.moves <= 2",
            "availability >= 99%"
        );

    [Theory]
    [InlineData("order: [west], strategy: weighted", "at least one positive weight")]
    [InlineData("order: [west], sticky: true", "require 'strategy: weighted'")]
    [InlineData("order: [west], strategy: weighted, weights: {north: 5%}", "'north' is not an endpoint")]
    [InlineData("order: [west], health: {every: 1s, timeout: 2s}", "must be at most 'every'")]
    public void Invalid_router_options_are_rejected(string router, string message)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            Text(router, "", []),
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Contains(message, ProblemRenderer.Render(loaded.Problems, _ => null));
    }

    private static void Expect(string router, string faults, params string[] expected) =>
        TestScenario.AssertHeld(TestScenario.Run(TestScenario.Load(Text(router, faults, expected)).Single()));

    private static RunResult Run(string router, string faults) =>
        TestScenario.Run(TestScenario.Load(Text(router, faults, ["operations > 0"])).Single());

    private static string Text(string router, string faults, string[] expected) =>
        $$"""
            scenario: v1
            name: routed
            seed: 5
            duration: 2m
            topology:
              regions:
                west: {cloud: a, nodes: [west-1, west-2]}
                north: {cloud: b, nodes: [north-1, north-2]}
                home: {cloud: a, nodes: [watch]}
              links:
                - within: [west, north, home]
                  latency: {p50: 20ms, p99: 40ms}
                - between: [north, home]
                  latency: {p50: 5ms, p99: 10ms}
            components:
              api: {kind: service, runs-on: [west, north], workers: 50}
              edge: {kind: traffic-router, target: api, {{router}}}
            workload:
              - name: c
                target: edge
                clients: {home: 50}
                rate: 50/s
                keys: {count: 3}
                mix: {read: 100%}
                timeout: 1s
            faults: [{{faults}}]
            expect:
            {{string.Join("\n", expected.Select(that => $"  - that: {that}"))}}
            """;
}
