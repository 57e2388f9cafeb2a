using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Services.Tests;

public sealed class IneffectiveOptionTests
{
    private const string Gateway = "gateway, routes: [{to: api}], limit: {rate: 5/s, ";

    [Theory]
    [InlineData(Gateway + "shared: store, burst: 20}", "'burst' has no effect")]
    [InlineData(Gateway + "without: allow}", "'without' has no effect")]
    [InlineData("broadcast, tree-degree: 4", "'tree-degree' has no effect")]
    [InlineData("mesh, of: [api], locality: true", "'locality' has no effect")]
    [InlineData("mesh, of: [api], like: envoy, outliers: {}, locality: false", "'locality' has no effect")]
    [InlineData("mesh, of: [api], retries: {per-try-timeout: 1s}", "is not retried")]
    [InlineData("mesh, of: [api], like: envoy, retries: {max: 2}", "retries no server error")]
    [InlineData("mesh, of: [api], like: linkerd, retry.linkerd.io/limit: 2", "retries no server error")]
    [InlineData("service, autoscale: {target: {}, max: 2}", "needs a target")]
    public void Option_without_effect_is_reported(string component, string expected) =>
        Assert.Contains(expected, Assert.Single(Messages(component)), StringComparison.Ordinal);

    [Theory]
    [InlineData(Gateway + "shared: store, without: refuse}")]
    [InlineData(Gateway + "burst: 5}")]
    [InlineData("broadcast, overlay: tree, tree-degree: 2")]
    [InlineData("mesh, of: [api], outliers: {}, locality: false")]
    [InlineData("service, autoscale: {target: {workers: 50%}, max: 2}")]
    public void Option_with_effect_is_not_reported(string component) => Assert.Empty(Messages(component));

    private static IEnumerable<string> Messages(string component) =>
        ScenarioLoader
            .Load(
                "test.yaml",
                $$"""
                scenario: v1
                name: options
                duration: 1s
                topology: {regions: {eu: {nodes: [n1, n2, n3]} } }
                components:
                  store: {kind: kv-store, protocol: raft}
                  api: {kind: service}
                  other: {kind: {{component}} }
                workload: [{name: w, target: api, rate: 1/s}]
                """,
                new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
            )
            .Problems.Select(problem => problem.Message)
            .Where(message => !TestScenario.IsAboutUncalledComponent(message));
}
