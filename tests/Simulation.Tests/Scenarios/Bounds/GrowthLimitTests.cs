using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Tests.Scenarios.Bounds;

public sealed class GrowthLimitTests
{
    private const string Spike = "inject: load-spike, workload: w, factor: 1000";
    private const string Ramp = "rate: 1/s, stages: [{for: 100s, to: 100000001/s}]";

    [Theory]
    [InlineData("rate: 1000000000/s", "", 100_000_000_000)]
    [InlineData("rate: 1000000000/s, starts: 10s, lasts: 2s", "", 2_000_000_000)]
    [InlineData(Ramp, "", 5_000_000_100)]
    [InlineData("rate: 5000000/s}, {name: v, target: s, rate: 5000000/s", "", 1_000_000_000)]
    [InlineData(
        "rate: 100000/s",
        $"faults: [{{id: a, {Spike}, at: 0s, for: 1s, every: 10s}}]",
        1_009_000_000
    )]
    [InlineData(
        "rate: 100/s",
        $"faults: [{{id: a, {Spike}, at: 90s}}, {{id: b, {Spike}, at: 90s}}]",
        1_000_009_000
    )]
    [InlineData("rate: 1000000000/s", "stop: [{when: error_rate > 30% for 2s}]", 2_000_000_000)]
    public void Operations_that_cannot_fit_in_memory_are_refused(string load, string rest, long count)
    {
        Problem problem = Assert.Single(ProblemsOf("100s", load, rest));

        Assert.Equal((ProblemSeverity.Error, 6), (problem.Severity, problem.Where.Line));
        Assert.StartsWith($"about {count} operations", problem.Message);
    }

    [Theory]
    [InlineData("365d", "rate: 1000/s", "")]
    [InlineData("100ms", "rate: 1000000000/s", "")]
    [InlineData("100s", Ramp, "stop: [{when: error_rate > 30% for 2s}]")]
    public void Operations_that_may_fit_in_memory_get_a_warning(string duration, string load, string rest) =>
        Assert.Equal(ProblemSeverity.Warning, Assert.Single(ProblemsOf(duration, load, rest)).Severity);

    [Fact]
    public void A_day_at_1000_operations_a_second_gets_no_warning() =>
        Assert.Empty(ProblemsOf("1d", "rate: 1000/s", ""));

    [SlowFact]
    public void YAML_nodes_are_limited_over_all_files_except_in_empirical_tables()
    {
        string values = $"[{string.Join(", ", Enumerable.Repeat("1ms", 600_000))}]";
        var problems = new ProblemList();

        Assert.NotNull(YamlReader.Read("a", $"list: {values}", problems));
        Assert.NotNull(YamlReader.Read("b", $"empirical: {values}", problems));
        Assert.Null(YamlReader.Read("c", $"list: {values}", problems));
        Assert.Equal("c", Assert.Single(problems.Sorted()).Where.File);
    }

    private static IReadOnlyList<Problem> ProblemsOf(string duration, string load, string rest) =>
        HostScenarios
            .Load(
                $$"""
                scenario: v1
                name: test
                duration: {{duration}}
                topology: {regions: {lab: {nodes: 3} } }
                components: {s: {kind: service} }
                workload: [{name: w, target: s, {{load}} }]
                {{rest}}
                """
            )
            .Problems;
}
