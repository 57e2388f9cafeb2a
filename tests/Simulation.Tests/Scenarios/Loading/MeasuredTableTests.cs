using Simulation.Catalogue;
using Simulation.Scenarios.Loading;

namespace Simulation.Tests.Scenarios.Loading;

public sealed class MeasuredTableTests
{
    private const string Scenario = """
        scenario: v1
        name: measured
        duration: 1s
        topology:
          regions: {lab: {nodes: 3}}
          links:
            - {within: [lab], latency: {empirical: rtt.csv}}
            - {within: [lab], latency: {mixture: [{weight: 100%, of: {empirical: rtt.csv}}]}}
        components:
          store: {kind: kv-store, protocol: raft}
        workload:
          - {name: users, target: store, rate: 50/s}
        expect:
          - that: operations > 0
        """;

    [Fact]
    public void A_resolved_scenario_inlines_empirical_distribution_files()
    {
        string resolved = Load(Scenario, "2ms\n1ms, first of two columns\n").Cells.Single().Resolved;
        string again = Load(resolved, null).Cells.Single().Resolved;

        Assert.Equal(2, resolved.Split("empirical: [2ms, 1ms]").Length - 1);
        Assert.Equal(resolved, again);
    }

    [Fact]
    public void Different_empirical_data_changes_the_resolved_scenario() =>
        Assert.NotEqual(
            Load(Scenario, "1ms\n").Cells.Single().Resolved,
            Load(Scenario, "3ms\n").Cells.Single().Resolved
        );

    [Theory]
    [InlineData("2ms", "2ms")]
    [InlineData(null, "1ms")]
    public void A_table_is_read_beside_the_scenario_or_else_in_the_current_folder(string? beside, string used)
    {
        LoadResult loaded = ScenarioLoader.Load(
            Path.Combine("lab", "test.yaml"),
            Scenario,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = path => path == "rtt.csv" ? "1ms" : beside,
            }
        );

        Assert.Contains($"empirical: [{used}]", loaded.Cells.Single().Resolved, StringComparison.Ordinal);
    }

    private static LoadResult Load(string text, string? table) =>
        ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => table }
        );
}
