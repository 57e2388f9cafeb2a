using System.Text.Json;
using static Simulation.Tests.Availability.YearlyScenarios;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Availability;

/// <summary>Checks that no rate or row is dropped silently, and that a design passes only with evidence.</summary>
public sealed class YearlyEvidenceTests
{
    private const string Rare = "{rate: 1/year, repair: 1m}";

    [Theory]
    [InlineData($"node: {Rare}", 0)]
    [InlineData("node: {rate: 1/year, repair: 1h}", 1)]
    [InlineData($"node: {Rare}, zone: {Rare}", 2)]
    [InlineData($"node: {{rate: 1/year, repair: 1h}}, zone: {Rare}", 1)]
    public void The_gate_passes_only_with_an_upper_bound_within_the_budget(string failures, int exit) =>
        Assert.Equal(
            exit,
            RunSurvey(Rated(OneNode, failures), [.. Short, "--fail-on=yearly_target", "-o", "junit"]).Exit
        );

    [Theory]
    [InlineData("zone", "--all", "region eu has no 'zones'")]
    [InlineData("cloud-partition", "--all", "region eu has no 'cloud'")]
    [InlineData("node", "--skip=node:*", "left out by --fault or --skip")]
    [InlineData("node", "--recover-for=100ms", "raise the load or --recover-for")]
    public void A_rate_without_a_measured_row_leaves_no_upper_bound(
        string failure,
        string option,
        string reason
    )
    {
        string[] times = option.StartsWith("--recover", StringComparison.Ordinal) ? Short[..1] : Short;

        JsonElement year = Years(Rated(OneNode, $"'{failure}': {Rare}"), [.. times, option])[0];

        Assert.Equal("unknown", year.Text("judgement"));
        Assert.Equal(JsonValueKind.Null, year.Cell(0).GetProperty("downtime_max_ns").ValueKind);
        Assert.Contains(
            reason,
            year.Cell(0).GetProperty("unmeasured")[0].Text("because"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_row_that_only_another_design_has_leaves_no_upper_bound()
    {
        string scenario = OneNode + "designs: {one: {}, two: {components: {web: {replicas: 2}}}}\n";

        JsonElement[] years = Years(Rated(scenario, $"'web:one-down': {Rare}"), Short);

        Assert.Equal(
            ["unknown", "held"],
            years.Select(year => year.Text("judgement")),
            StringComparer.Ordinal
        );
    }

    [Fact]
    public void Planned_restarts_that_no_request_notices_cost_nothing() =>
        AssertDowntime(
            0,
            0,
            Years(Rated(Replicated(10), "planned-restart: {rate: 1/week, repair: 2h}"), Short)[0]
        );

    // Three of four nodes are down for 4 * (20 / 365)^3 of the year, which is over five hours.
    [SlowTheory]
    [InlineData(0, true)]
    [InlineData(24, false)]
    public void More_pairs_are_advised_only_if_some_were_not_simulated(int pairs, bool isAdvised)
    {
        string scenario = Rated(Replicated(4), "node: {rate: 2/year, repair: 10d}") + $"  pairs: {pairs}\n";

        string output = RunSurvey(scenario, Short).Output.Unwrapped();

        Assert.Contains("decide the verdict", output, StringComparison.Ordinal);
        Assert.Equal(isAdvised, output.Contains("availability.pairs", StringComparison.Ordinal));
    }

    [Fact]
    public void A_workload_without_a_usable_model_is_unknown()
    {
        string scenario = OneNode + "assumptions: [{id: A1, reason: no traces, marks: unknown}]\n";

        JsonElement year = Years(Rated(scenario, $"'web:down': {Rare}"), Short)[0];

        Assert.Equal("unknown", year.Text("judgement"));
        Assert.Equal(0, year.Figure("downtime_min_ns"));
    }

    [Fact]
    public void The_rate_of_a_row_overrides_that_of_its_kind() =>
        AssertDowntime(
            3_600,
            0.001,
            Years(
                Rated(
                    OneNode,
                    "node: {rate: 9/year, repair: 9h}, 'node:n1:lost': {rate: 1/year, repair: 1h}"
                ),
                Short
            )[0]
        );

    [Theory]
    [InlineData("human", "node 2/year for 1h")]
    [InlineData("md", "| node | 2/year | 1h |")]
    public void The_report_states_the_assumptions_and_what_is_not_counted(string format, string rate)
    {
        string scenario = Rated(OneNode, $"node: {{rate: 2/year, repair: 1h}}, region-partition: {Rare}");

        string output = RunSurvey(scenario, [.. Short, "-o", format]).Output.Unwrapped();

        Assert.All(
            [
                rate,
                "misses 99.99%",
                "120 min",
                "assumed to be independent",
                "Cannot occur in this design: region-partition.",
                "no rate: planned-restart, region, web:down, web:hung, web:slow.",
            ],
            text => Assert.Contains(text, output, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_row_that_a_rate_adds_can_be_repeated()
    {
        string scenario = Rated(OneNode, $"planned-restart: {Rare}");

        Assert.Equal(
            0,
            Simlab(scenario, ["run", "-", "--no-report", "--fault=node:n1:restarted", .. Short]).Exit
        );
    }

    [Fact]
    public void A_scenario_without_rates_has_no_yearly_figures()
    {
        Assert.False(Variants(OneNode, "--fault=web:down")[0].TryGetProperty("yearly", out _));
        Assert.Contains(
            "needs 'availability'",
            RunSurvey(OneNode, "--fail-on=yearly_target").Error,
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public void A_gap_of_the_model_leaves_the_target_undecided()
    {
        string scenario = Replicated(3)
            .Replace(
                "kind: service, replicas: 3",
                "product: cassandra, consistency_level: EACH_QUORUM",
                StringComparison.Ordinal
            );

        var result = RunSurvey(
            Rated(scenario, "node: {rate: 1/year, repair: 1m}"),
            [.. Short, "--fail-on=yearly_target"]
        );

        Assert.Contains(
            "a gap in the model of web",
            (result.Output + result.Error).Unwrapped(),
            StringComparison.Ordinal
        );
        Assert.Equal(2, result.Exit);
    }
}
