using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Clusters;

/// <summary>Tests disruption budgets during node drains.</summary>
public sealed class DisruptionBudgetTests
{
    private const string DrainAll = "{id: drain, optional: true, at: 60s, inject: node-drain, regions: [eu]}";

    [Theory]
    [InlineData("minAvailable: 5", 2)]
    [InlineData("minAvailable: 50%", 3)]
    [InlineData("maxUnavailable: 2", 2)]
    [InlineData("maxUnavailable: 30%", 3)]
    [InlineData("maxUnavailable: 0", 0)]
    public void Drain_evicts_as_many_of_seven_pods_as_the_budget_allows(string budget, int evictions) =>
        PlatformRun.AssertHeld(
            new ClusterScenario($"replicas: 7, budget: {{{budget}}}") { Faults = DrainAll }.Text,
            $"shop.evictions == {evictions}",
            "shop.violations == 0"
        );

    [Fact]
    public void Budget_follows_the_current_replica_count() =>
        PlatformRun.AssertHeld(
            new ClusterScenario(
                "replicas: 9, hpa: {min: 4, max: 9, down: {window: 0s}}, budget: {maxUnavailable: 1}"
            )
            {
                Faults = DrainAll,
            }.Text,
            "shop.evictions == 1",
            "min(shop.ready) == 3"
        );

    [Fact]
    public void Pending_pods_are_evicted_although_the_budget_is_exhausted()
    {
        // The rollout leaves two old pods, and one new pod that is still pulling its image.
        var scenario = new ClusterScenario(
            "replicas: 3, pull: 10m, rollout: {surge: 0, unavailable: 1}, budget: {minAvailable: 3}"
        )
        {
            Faults =
                "{id: release, optional: true, at: 10s, inject: rollout, component: shop.web}, " + DrainAll,
        };

        PlatformRun.AssertHeld(
            scenario.Text,
            "shop.evictions == 1",
            "min(shop.ready) == 2",
            "shop.violations == 0"
        );
    }

    [Theory]
    [InlineData("IfHealthyBudget", 0)]
    [InlineData("AlwaysAllow", 3)]
    public void Unready_pods_block_a_drain_unless_the_policy_allows_their_eviction(
        string policy,
        int evictions
    )
    {
        var scenario = new ClusterScenario(
            "replicas: 3, rollout: {surge: 0, unavailable: 3}, service: {cold-start: 10m}, "
                + $"budget: {{minAvailable: 1, unhealthyPodEvictionPolicy: {policy}}}"
        )
        {
            Faults =
                "{id: release, optional: true, at: 10s, inject: rollout, component: shop.web}, " + DrainAll,
        };

        PlatformRun.AssertHeld(scenario.Text, $"shop.evictions == {evictions}", "shop.violations == 0");
    }

    [Theory]
    [InlineData("", "0s", 1)]
    [InlineData("", "10m", 0)]
    [InlineData(", evict-unready: true", "10m", 1)]
    public void Budget_that_requires_no_pods_protects_an_only_pod_that_is_unready(
        string policy,
        string coldStart,
        int evictions
    )
    {
        var scenario = new ClusterScenario(
            $"rollout: {{surge: 0, unavailable: 1}}, budget: {{max-unavailable: 1{policy}}}, "
                + $"service: {{cold-start: {coldStart}}}"
        )
        {
            Faults =
                "{id: release, optional: true, at: 10s, inject: rollout, component: shop.web}, " + DrainAll,
        };

        PlatformRun.AssertHeld(scenario.Text, $"shop.evictions == {evictions}", "shop.violations == 0");
    }

    [Theory]
    [InlineData(0, 1, 0)]
    [InlineData(1, 1, 1)]
    [InlineData(2, 0, 1)]
    public void Drain_of_two_pods_reports_blocking_and_completion_once(
        int unavailable,
        int blocked,
        int completed
    )
    {
        var scenario = new ClusterScenario($"replicas: 6, budget: {{maxUnavailable: {unavailable}}}")
        {
            Faults =
                "{id: drain, optional: true, at: 20s, inject: node-drain, nodes: [eu-1]}, "
                + "{id: failover, at: 60s, for: 5s, inject: crash, roles: [control-plane]}",
        };

        RunResult run = PlatformRun.AssertHeld(scenario.Text, "shop.violations == 0");

        Assert.Equal(Enumerable.Repeat("eu-1 web", blocked), run.DetailsOf("drain-blocked"));
        Assert.Equal(Enumerable.Repeat("eu-1", completed), run.DetailsOf("drain-completed"));
    }

    [Theory]
    [InlineData(0, 4)]
    [InlineData(1, 3)]
    public void Node_autoscaler_keeps_a_node_whose_pod_cannot_be_evicted(int unavailable, int nodes)
    {
        // A rollout on the cordoned nodes moves the only pod to a new node, which is later not needed.
        var scenario = new ClusterScenario($"budget: {{maxUnavailable: {unavailable}}}")
        {
            Cluster = "node-autoscaler: {max: 4, provision: 5s, unneeded-for: 30s, after-add: 30s},",
            Faults =
                "{id: cordon, at: 10s, for: 50s, inject: node-drain, regions: [eu]}, "
                + "{id: release, optional: true, at: 11s, inject: rollout, component: shop.web}",
        };

        RunResult run = PlatformRun.AssertHeld(
            scenario.Text,
            "max(shop.nodes) == 4",
            $"max(shop.nodes) == {nodes} @ 170s..180s"
        );

        Assert.DoesNotContain(run.TimesOf("drain-blocked"), time => time > 60);
    }

    [Theory]
    [InlineData("budget: {}", "exactly one of")]
    [InlineData("budget: {min-available: 1, max-unavailable: 1}", "exactly one of")]
    [InlineData("budget: {max-unavailable: 101%}", "must not exceed 100%")]
    [InlineData("replicas: 0, budget: {max-unavailable: 1}", "must be at least 1")]
    public void Invalid_budget_is_rejected(string web, string problem) =>
        Assert.Contains(TestScenario.Problems(new ClusterScenario(web).Text), found =>
            found.Contains(problem, StringComparison.Ordinal)
        );
}
