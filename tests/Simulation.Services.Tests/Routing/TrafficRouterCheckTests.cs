using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Services.Tests.Routing;

public sealed class TrafficRouterCheckTests
{
    [Theory]
    [InlineData("target: api, order: [n1, n2]", "")]
    [InlineData("target: api, order: [n1, n3]", "Warning: 'api' has no replica in 'n3'")]
    [InlineData("target: api, order: [n3]", "Error: 'api' has no replica in 'n3'")]
    [InlineData(
        "target: inner, order: [n1]",
        "Warning: the choices of 'inner' have no effect on the clients of another traffic router"
    )]
    [InlineData("target: order, order: [n1]", "")]
    [InlineData(
        "target: order, order: [n1], health: {depth: deep}",
        "Warning: 'order' refuses reads, so every health check of this depth fails"
    )]
    public void A_router_is_checked_against_its_target(string router, string expected)
    {
        string text = $$"""
            scenario: v1
            name: routed
            duration: 5s
            topology: {regions: {lab: {nodes: [n1, n2, n3]} } }
            components:
              api: {kind: service, runs-on: [n1, n2]}
              order: {kind: saga, steps: [{call: api}]}
              inner: {kind: traffic-router, target: api, order: [n1]}
              edge: {kind: traffic-router, {{router}} }
            workload: [{name: users, target: edge, rate: 10/s, mix: {write: 100%} }]
            """;

        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Equal(
            expected,
            string.Join(
                '\n',
                loaded
                    .Problems.Where(one => !TestScenario.IsAboutUncalledComponent(one.Message))
                    .Select(one => $"{one.Severity}: {one.Message}")
            )
        );
    }
}
