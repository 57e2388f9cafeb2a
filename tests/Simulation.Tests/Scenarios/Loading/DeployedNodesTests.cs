using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Loading;

public sealed class DeployedNodesTests
{
    /// <summary>Four shards of three replicas use db-1 to db-12, so the fifth gets db-13 to db-15.</summary>
    private const string Growing = """
        scenario: v1
        name: growing
        duration: 6s
        components: {db: {product: vitess, shards: 4}}
        workload: [{name: users, target: db, rate: 5/s}]
        faults:
          - {id: fifth, at: 1s, inject: add-shard, component: db}

        """;

    [Fact]
    public void A_fault_strikes_the_same_node_of_a_new_shard_by_name_as_by_role()
    {
        static RunResult Run(string selection) =>
            TestScenario.Run(TestScenario.Load(With($"partition, {selection}"))[0]);

        RunResult named = Run("nodes: [db-13]");

        Assert.False(named.Faults[1].TouchedNothing);
        Assert.Equal(Run("shards: [db.4], roles: [primary]").Fingerprint, named.Fingerprint);
    }

    [Theory]
    [InlineData("crash, nodes: [db-1, db-15]")]
    [InlineData("partition, groups: [[db-13], [db-14]]")]
    [InlineData("latency, add: 5ms, link: [db-1, db-13]")]
    public void Every_selection_accepts_a_deployed_node(string fault) =>
        Assert.Empty(TestScenario.Problems(With(fault)));

    [Fact]
    public void A_node_that_is_never_deployed_is_the_only_error() =>
        Assert.StartsWith(
            "unknown node 'db-16'",
            Assert.Single(TestScenario.Problems(With("partition, nodes: [db-16]"))),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_fault_can_name_a_node_of_a_cluster() =>
        Assert.Empty(
            TestScenario.Problems(
                """
                scenario: v1
                name: pods
                duration: 5s
                topology: {regions: {eu: {nodes: 1}}}
                components: {shop: {kind: cluster, deployments: {web: {replicas: 2}}}}
                workload: [{name: users, target: shop.web, rate: 5/s}]
                faults: [{id: down, at: 1s, inject: crash, nodes: [shop-control-1]}]
                """
            )
        );

    private static string With(string fault) => $"{Growing}  - {{id: late, at: 4s, inject: {fault}}}";
}
