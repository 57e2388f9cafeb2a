using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Clusters;

/// <summary>Tests clusters through scenario files.</summary>
public sealed class ClusterTests
{
    [Theory]
    [InlineData(
        "deployments: {web: {requests: {cpu: 5}}}",
        "a pod of 'web' requests more than a node has: 4 cores and 16GiB"
    )]
    [InlineData(
        "deployments: {web: {rollout: {surge: 0, unavailable: 0%}}}",
        "'surge' and 'unavailable' cannot both be 0: no pod could ever be replaced"
    )]
    [InlineData(
        "deployments: {web: {service: {replicas: 3}}}",
        "the cluster places and scales pods: remove 'runs-on', 'replicas' and 'autoscale' from 'service'"
    )]
    [InlineData(
        "deployments: {web: {stop-grace: 5s, pre-stop: 6s}}",
        "'pre-stop' must not exceed 'stop-grace', which includes it"
    )]
    [InlineData("deployments: {web: {service: {calls: [shop.db]}}}", "unknown component 'shop.db'")]
    [InlineData(
        "deployments: {web.eu: {}}",
        "'web.eu' is not a valid deployment name: it must not contain a dot or end with a hyphen"
    )]
    [InlineData(
        "deployments: {web-: {}}",
        "'web-' is not a valid deployment name: it must not contain a dot or end with a hyphen"
    )]
    [InlineData(
        "deployments: {web: {replicas: 3, gang: 4}}",
        "'gang' must not exceed 'replicas' (3), or no pod could be scheduled"
    )]
    public void Invalid_cluster_options_are_rejected(string options, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options)), found => found == problem);

    [Fact]
    public void Pods_can_call_services_inside_and_outside_the_cluster()
    {
        string options =
            "deployments: {web: {replicas: 2, service: {calls: [shop.stock]}}, "
            + "stock: {replicas: 2, service: {calls: [db]}}}";

        RunResult run = TestScenario.Run(TestScenario.Load(Text(options))[0]);

        Assert.All(run.Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
    }

    private static string Text(string options) =>
        $$"""
            scenario: v1
            name: pods
            duration: 20s
            warmup: 3s
            topology:
              regions: {eu: {nodes: 3} }
            components:
              db: {kind: kv-store, protocol: raft}
              shop:
                kind: cluster
                {{options}}
            workload:
              - {name: buyers, clients: {eu: 3}, target: shop.web, rate: 50/s}
            expect:
              - that: availability >= 99%
              - that: history(buyers) is linearizable
            """;
}
