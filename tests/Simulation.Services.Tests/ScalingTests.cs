using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests;

public sealed class ScalingTests
{
    [Fact]
    public void Overloaded_service_doubles_its_replicas_until_it_reaches_the_CPU_target()
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: doubled
                    seed: 4
                    duration: 10m
                    topology:
                      regions:
                        web: {nodes: 60}
                        home: {}
                      links:
                        - {between: [web, home], latency: 100us}
                    components:
                      api:
                        kind: service
                        runs-on: [web]
                        service-time: 100ms
                        queue: {limit: 20}
                        autoscale: {target: {cpu: 50%}, min: 9, max: 60}
                    workload:
                      - {name: busy, target: api, clients: {home: 20}, rate: 186/s, timeout: 10s, mix: {read: 100%} }
                    """
                )
                .Single()
        );

        Assert.Equal(
            ["9 -> 18 replicas", "18 -> 36 replicas"],
            run.Happened.Where(happening => happening.Name == Service.Scaled).Select(one => one.Detail)
        );
    }

    [Fact]
    public void Request_longer_than_the_sync_period_counts_toward_utilization_while_it_runs()
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: long-work
                    duration: 60s
                    components:
                      api:
                        kind: service
                        service-time: 40s
                        queue: {limit: 100}
                        autoscale: {target: {cpu: 50%}, min: 2, max: 4}
                    workload:
                      - {name: busy, target: api, rate: 1/s, timeout: 5m, mix: {read: 100%} }
                    expect:
                      - that: min(api.replicas) == 4
                        during: 31s..60s
                    """
                )
                .Single()
        );

        Assert.Equal(Judgement.Held, Assert.Single(run.Expectations).Judgement);
    }

    [Theory]
    [InlineData("roam: 100%")]
    [InlineData("roam: 0%")]
    public void Load_is_spread_evenly_over_the_active_replicas(string roam)
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: shares
                    seed: 4
                    duration: 40s
                    topology:
                      regions:
                        web: {nodes: 12}
                        home: {}
                    components:
                      api:
                        kind: service
                        runs-on: [web]
                        workers: 8
                        autoscale: {target: {cpu: 50%}, min: 3, max: 12}
                    workload:
                      - {name: people, target: api, clients: {home: 12}, rate: 500/s, {{roam}}, mix: {read: 100%} }
                    expect:
                      - that: api.arrivals{replica=api@web-1} > 6200
                      - that: api.arrivals{replica=api@web-2} > 6200
                      - that: api.arrivals{replica=api@web-3} > 6200
                      - that: availability == 100%
                    """
                )
                .Single()
        );

        TestScenario.AssertHeld(run);
    }

    [Fact]
    public void Load_spike_triggers_a_scale_up_that_restores_availability() =>
        Expect(
            "",
            "max(api.replicas) >= 4",
            "availability < 80%\n    during: 60s..75s", // until the new replicas are ready
            "availability >= 99%\n    during: 150s..240s"
        );

    [Fact]
    public void Control_plane_outage_prevents_scale_up() =>
        Expect(
            "{id: no-console, at: 50s, inject: control-plane-outage}",
            "max(api.replicas) == 2",
            "availability < 80%\n    during: 150s..240s"
        );

    [Fact]
    public void Replicas_lost_in_a_zone_outage_are_replaced_in_another_zone() =>
        Expect(
            "{id: dark, at: 20s, inject: zone-outage, zone: east}",
            "availability >= 99%\n    during: 150s..240s",
            "api.arrivals{replica=api@w2} > 0"
        );

    private static void Expect(string fault, params string[] expected)
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: scaling
                    seed: 4
                    duration: 4m
                    topology:
                      regions:
                        a: {zones: [west, east], nodes: [w1, e1, w2, e2, w3, e3, w4, e4]}
                        home: {}
                      links:
                        - {within: [a, home], latency: 1ms}
                    components:
                      api:
                        kind: service
                        runs-on: [a]
                        capacity: 100/s
                        queue: {limit: 10}
                        autoscale: {target: {cpu: 70%}, min: 2, max: 8, startup: 10s}
                    workload:
                      - {name: few, target: api, clients: {home: 20}, rate: 100/s, mix: {read: 100%}, retry: {max: 2} }
                    faults:
                      - {id: rush, at: 60s, inject: load-spike, workload: few, factor: 3}
                      {{(fault.Length == 0 ? "" : "- " + fault)}}
                    expect:
                    {{string.Join("\n", expected.Select(that => $"  - that: {that}"))}}
                    """
                )
                .Single()
        );

        TestScenario.AssertHeld(run);
    }
}
