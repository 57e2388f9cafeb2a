using Simulation.Language.Problems;
using Simulation.Testing;
using Simulation.Tests.Scenarios.Loading;
using static Simulation.Tests.Placement.PlacementScenario;

namespace Simulation.Tests.Placement;

public sealed class PlacementValidationTests
{
    [Fact]
    public void Too_few_clouds_is_an_error_at_the_value_of_across()
    {
        string text = Text(
            "db: {kind: database, replication: {factor: 3}, placement: {across: cloud}}",
            TwoClouds
        );

        Problem problem = Assert.Single(ScenarioFiles.Load("placed.yaml", text).Problems);

        Assert.Equal(
            "'db' needs 3 clouds to keep its replicas apart, but has only 2 (aws, gcp)",
            problem.Message
        );
        Assert.Equal(
            "add nodes in 1 more cloud, set 'replication.factor' to 2, or use 'placement: spread' to let replicas "
                + "share a cloud",
            problem.Suggestion
        );
        Assert.Equal("placed.yaml:5:82", problem.Where.ToString());
    }

    [Theory]
    [InlineData("kv-store, protocol: raft, placement: {across: region}", "needs 9 regions")]
    [InlineData("kv-store, protocol: quorum, runs-on: [a, g], placement: {across: zone}", "needs 3 zones")]
    [InlineData(
        "kv-store, protocol: raft, replication: {factor: 10}, placement: {across: node}",
        "needs 10 nodes"
    )]
    [InlineData("message-broker, replicas: 3, masters-on: [z], placement: {across: cloud}", "needs 3 clouds")]
    [InlineData(
        "service, autoscale: {min: 2, max: 4, target: {cpu: 50%}}, placement: {across: cloud}",
        "needs 4 clouds"
    )]
    [InlineData(
        "cluster, deployments: {web: {replicas: 4, placement: {across: zone}}}",
        "'x.web' needs 4 zones"
    )]
    [InlineData("kv-store, protocol: raft, placement: in-order", "a replica on every node")]
    [InlineData("service, placement: spread", "a replica on every node")]
    [InlineData("service, replicas: 1, placement: spread", "a single replica")]
    [InlineData("message-broker, partitions: 3, placement: {across: zone}", "a single replica")]
    [InlineData("message-broker, mode: classic-queue, placement: spread", "a classic queue")]
    [InlineData("database, primary: a, replicas: [g], placement: spread", "'primary' and 'replicas'")]
    [InlineData("cluster, deployments: {web: {service: {placement: spread}}}", "the scheduler")]
    [InlineData("event-store, placement: {rule: in-order, across: zone}", "ignores failure domains")]
    [InlineData("event-store, placement: zone", "'zone' is not a valid value")]
    [InlineData("gateway, routes: [], placement: spread", "'placement' is not a key")]
    public void A_placement_that_is_impossible_or_has_no_effect_is_an_error(
        string component,
        string message
    ) =>
        Assert.Contains(TestScenario.Problems(Text($"x: {{kind: {component}}}")), problem =>
            problem.Contains(message, StringComparison.Ordinal)
        );

    [Fact]
    public void Zones_are_counted_in_each_region() =>
        Assert.Empty(
            TestScenario.Problems(
                Text(
                    "x: {kind: kv-store, protocol: raft, placement: {across: zone}}",
                    "eu: {zones: [a, b], nodes: 2}, us: {zones: [a, b], nodes: 2}"
                )
            )
        );
}
