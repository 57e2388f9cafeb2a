using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;

namespace Simulation.Tests.Scenarios.Loading;

public sealed class ExpectationCodeTests
{
    [Theory]
    [InlineData("availabilty > 99%", ProblemCode.UnknownMetric)]
    [InlineData("history(metrics) is linearizable", ProblemCode.UnknownName)]
    [InlineData("availability(region=metric) > 99%", ProblemCode.UnknownName)]
    public void The_problem_code_does_not_depend_on_how_the_unknown_name_is_spelled(string that, string code)
    {
        string text = $$"""
            scenario: v1
            name: codes
            duration: 2s
            topology: {regions: {eu: {nodes: 3} } }
            components: {store: {kind: kv-store, protocol: raft} }
            workload: [{name: people, clients: {eu: 1}, target: store, rate: 5/s}]
            expect: [{that: "{{that}}"}]
            """;

        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Equal(
            code,
            Assert.Single(loaded.Problems, problem => problem.Severity == ProblemSeverity.Error).Code
        );
    }
}
