using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Clusters;

/// <summary>Tests the effects of faults on clusters.</summary>
public sealed class ClusterFaultTests
{
    [Theory]
    [InlineData("watch-break", "", "shop.evictions == 0")]
    [InlineData("api-lag", ", by: 20s", "shop.evictions == 0")]
    [InlineData("api-overload", ", lists: 2000/s", "shop.evictions == 0")]
    [InlineData("node-drain", ", nodes: [eu-1]", "shop.evictions == 2")]
    [InlineData("spot-loss", ", nodes: [eu-1], notice: 30s", "shop.evictions == 2")]
    public void Deployment_stays_available_and_recovers_all_replicas(
        string fault,
        string options,
        string expected
    )
    {
        RunResult run = TestScenario.Run(TestScenario.Load(Text(fault, options, expected))[0]);

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
        Assert.NotEmpty(run.Faults.Single().Effect);
    }

    [Fact]
    public void Autoscaler_keeps_the_replica_count_during_a_metrics_outage()
    {
        const string Scenario = """
            scenario: v1
            name: blind
            duration: 7m
            topology:
              regions: {eu: {nodes: 3} }
            components:
              shop:
                kind: cluster
                deployments: {web: {replicas: 6, requests: {cpu: 1}, hpa: {max: 10, down: {window: 0s} } } }
            workload: []
            faults:
              - {id: blind, at: 1s, for: 5m, inject: metrics-outage, component: shop}
            expect:
              - that: min(shop.wanted) == 6
                during: 0s..300s
              - that: max(shop.wanted) == 1
                during: 380s..420s
            """;

        RunResult run = TestScenario.Run(TestScenario.Load(Scenario)[0]);

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
    }

    [Fact]
    public void Node_autoscaler_adds_nodes_for_unschedulable_pods()
    {
        const string Scenario = """
            scenario: v1
            name: elastic
            duration: 20m
            topology:
              regions: {eu: {nodes: 2} }
            components:
              shop:
                kind: cluster
                node-autoscaler: {max: 5, unneeded-for: 2m, after-add: 2m}
                deployments: {web: {replicas: 4, requests: {cpu: 4} } }
            workload: []
            faults:
              - {id: leave, at: 10m, for: 9m, inject: node-drain, component: shop, nodes: [eu-1]}
            expect:
              - that: max(shop.nodes) == 4
                during: 70s..600s
              - that: min(shop.ready) == 4
                during: 90s..590s
              - that: max(shop.nodes) == 5
            """;

        RunResult run = TestScenario.Run(TestScenario.Load(Scenario)[0]);

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
    }

    [Theory]
    [InlineData("node-drain")]
    [InlineData("spot-loss")]
    public void Unprovisioned_nodes_are_not_drained(string fault)
    {
        string text = $$"""
            scenario: v1
            name: elastic
            duration: 3m
            topology:
              regions: {eu: {nodes: 2} }
            components:
              shop: {kind: cluster, node-autoscaler: {max: 5}, deployments: {web: {replicas: 2} } }
            workload: []
            faults:
              - {id: leave, at: 30s, for: 30s, inject: {{fault}}, component: shop, regions: [eu]}
            expect:
              - that: min(shop.ready) == 2
                during: 150s..180s
            """;

        RunResult run = TestScenario.Run(TestScenario.Load(text)[0]);

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
        Assert.StartsWith("2 node drains", run.Faults.Single().Effect);
    }

    private static string Text(string fault, string options, string expected) =>
        $$"""
            scenario: v1
            name: trouble
            duration: 150s
            warmup: 5s
            topology:
              regions: {eu: {nodes: 3} }
            components:
              shop:
                kind: cluster
                control-plane: 3
                deployments: {web: {replicas: 6, pre-stop: 5s, rollout: {surge: 2} } }
            workload:
              - {name: buyers, clients: {eu: 3}, target: shop.web, rate: 50/s}
            faults:
              - {id: trouble, at: 20s, for: 60s, inject: {{fault}}, component: shop{{options}} }
            expect:
              - that: availability >= 99.9%
              - that: {{expected}}
              - that: min(shop.ready) == 6
                during: 120s..150s
            """;
}
