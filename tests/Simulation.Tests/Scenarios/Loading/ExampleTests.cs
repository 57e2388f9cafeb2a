using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Loading;

/// <summary>Tests the concise scenarios in <c>tests/data/examples</c>, which rely on inferred keys.</summary>
public sealed class ExampleTests
{
    [Theory]
    [InlineData("cache-stampede", 4)]
    [InlineData("consistency-under-partition", 15)]
    [InlineData("multi-cloud-failover", 5)]
    public void An_example_loads_without_problems(string name, int cells)
    {
        LoadResult result = Load(name);

        Assert.Empty(result.Problems);
        Assert.Equal(cells, result.Cells.Count);
    }

    [Theory]
    [InlineData("cache-stampede", "of: products-db")]
    [InlineData("cache-stampede", "calls: [cache]")]
    [InlineData("cache-stampede", "component: cache")]
    [InlineData("cache-stampede", "entries: 10000000")] // 64 MiB of 8 KiB each
    [InlineData("cache-stampede", "runs-on: [cache-1, cache-2, cache-3]")]
    [InlineData("multi-cloud-failover", "target: orders-api")]
    public void Inferred_keys_appear_in_the_resolved_scenario(string name, string line) =>
        Assert.Contains(line, Load(name).Cells[0].Resolved, StringComparison.Ordinal);

    [Fact]
    public void An_ambiguous_target_must_be_specified()
    {
        string[] problems = TestScenario.Problems(
            """
            scenario: v1
            name: doubt
            duration: 10s
            topology: {regions: {eu: {nodes: 2}}}
            components:
              a: {kind: service}
              b: {kind: service}
              edge: {kind: traffic-router, order: [eu]}
            workload:
              - {name: w, target: edge, rate: 1/s}
            """
        );

        Assert.Contains("'target' is missing", problems);
    }

    [Fact]
    public void A_kind_without_placement_options_needs_no_topology()
    {
        ComponentKind kind = new EchoDefinition();

        LoadResult loaded = ScenarioLoader.Load(
            "echo.yaml",
            """
            scenario: v1
            name: echo
            duration: 10s
            components: {it: {kind: echo}}
            workload: [{name: callers, target: it, rate: 10/s}]
            """,
            new LoadOptions { Kinds = LabCatalog.Kinds with { Components = [kind] }, ReadFile = _ => null }
        );

        Assert.Empty(loaded.Problems);
        Assert.Single(loaded.Cells);
    }

    /// <summary>An empty options record.</summary>
    private sealed record NoOptions;

    private static LoadResult Load(string name)
    {
        string file = $"tests/data/examples/{name}.yaml";
        return ScenarioLoader.Load(
            file,
            ScenarioFiles.Text(file),
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = ScenarioFiles.TextOrNull }
        );
    }

    private sealed class EchoDefinition : ComponentDefinition<NoOptions>
    {
        public override string Name => "echo";

        public override string Summary => "A kind without options.";

        public override Component Deploy(ComponentDeployment deployment, NoOptions options) =>
            throw new NotSupportedException();
    }
}
