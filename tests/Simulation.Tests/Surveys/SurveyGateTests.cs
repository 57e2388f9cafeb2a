using System.Text.Json;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

public sealed class SurveyGateTests
{
    private const string Patroni = """
        scenario: v1
        name: failover
        duration: 10s
        components: {db: {product: patroni}}
        workload: [{name: w, target: db, rate: 20/s}]
        """;

    [Theory]
    [InlineData("recs:down", "errors > 1%", 2)]
    [InlineData("recs:down", "errors > 0%", 2)]
    [InlineData("recs:down", "errors > 5%", 0)]
    [InlineData("orders:down", "errors > 1%", 1)]
    public void An_errors_rule_needs_enough_requests_to_pass(string fault, string rule, int exit) =>
        Assert.Equal(
            exit,
            Simlab(
                Shop,
                "survey",
                "-",
                "--no-report",
                "--fault-for",
                "2s",
                "--fault",
                fault,
                "--fail-on",
                rule
            ).Exit
        );

    [Theory]
    [InlineData("orders:down", "availability < 95%", 1)]
    [InlineData("orders:down", "availability{workload=product} < 95%", 0)]
    [InlineData("orders:down", "error_rate(checkout) > 95%", 1)]
    [InlineData("orders:slow", "p99(latency) > 100ms", 1)]
    [InlineData("orders:slow", "p99(latency) > 1s", 0)]
    [InlineData("orders:slow", "p50(latency, workload=checkout) > 100ms", 1)]
    [InlineData("orders:down", "throughput(checkout) < 1/s", 1)]
    [InlineData("orders:down", "throughput(product) < 1/s", 0)]
    [InlineData("orders:down", "p50(latency, workload=checkout) > 1s", 2)]
    [InlineData("orders:down", "rto > 3s", 1)]
    [InlineData("orders:down", "rto > 20s", 0)]
    [InlineData("orders:down", "throughput < 1s", 64)]
    [InlineData("orders:down", "thruput < 1/s", 64)]
    public void A_rule_takes_the_metrics_of_expectations(string fault, string rule, int exit) =>
        Assert.Equal(exit, Survey(Shop, "--fault", fault, "--fail-on", rule).Exit);

    /// <summary>
    /// The window is 6 s. Patroni fails over when the leader key expires, which is 20 to 30 s after the loss with the
    /// default <c>ttl</c> and <c>loop_wait</c>. A repaired fault lasts for the window and one timeout of 1 s.
    /// </summary>
    [Theory]
    [InlineData("node:db-1:lost", "unavailability > 15s", "40s", 1)]
    [InlineData("node:db-1:lost", "downtime(w) > 15s", "40s", 1)]
    [InlineData("node:db-1:lost", "unavailability > 45s", "40s", 0)]
    [InlineData("node:db-1:lost", "unavailability > 15s", "2s", 2)]
    [InlineData("db:down", "unavailability > 6.5s", "40s", 1)]
    [InlineData("db:down", "unavailability > 45s", "40s", 0)]
    [InlineData("db:down", "unavailability > 45s", "100ms", 2)]
    [InlineData("db:one-down", "unavailability > 1s", "2s", 0)]
    public void An_outage_counts_beyond_the_measured_window(
        string fault,
        string rule,
        string recovery,
        int exit
    ) =>
        Assert.Equal(
            exit,
            Survey(Patroni, "--fault", fault, "--recover-for", recovery, "--fail-on", rule).Exit
        );

    /// <summary>The load continues for 6 s and 2 s after the loss.</summary>
    [Fact]
    public void An_outage_without_an_end_is_shown_as_a_lower_bound()
    {
        string[] options =
        [
            "--fault",
            "node:db-1:lost",
            "--recover-for",
            "2s",
            "--fail-on",
            "unavailability > 15s",
        ];

        JsonElement row = Rows(Patroni, options)[1];
        JsonElement metric = row.GetProperty("metrics")[0];

        Assert.Equal(JsonValueKind.Null, metric.GetProperty("value").ValueKind);
        Assert.InRange(metric.GetProperty("at_least").GetDouble(), 8e9, 8.5e9);
        Assert.Matches(
            @"unavailability\s+>=8(\.\d)?\ss,\s+and\s+the\s+rule\s+needs\s+a\s+longer\s+--recover-for",
            Survey(Patroni, options).Output
        );
    }

    [Fact]
    public void A_repeated_row_names_the_line_of_a_kept_expectation()
    {
        string scenario = $$"""
            {{Patroni}}
            expect:
              - {that: availability > 99%, during: steady}
              - that: availability > 99%
            """;

        (int exit, string output, _) = Simlab(
            scenario,
            "run",
            "-",
            "--no-report",
            "--fault",
            "db:down",
            "--keep-expect"
        );

        Assert.Equal(1, exit);
        Assert.Matches(@"(?m)^ +\S+:8\r?$", output);
    }

    [Fact]
    public void A_workload_that_only_reads_is_no_evidence_that_writes_survive()
    {
        string reads = Store.MustReplace("rate: 20/s", "rate: 20/s, mix: {read: 100%}");

        Assert.Equal(2, Survey(reads, "--fault", "region:eu:lost", "--fail-on", "lost_writes > 0").Exit);
    }

    [Fact]
    public void A_row_that_breaks_a_check_of_an_application_does_not_pass()
    {
        SurveyRule[] rules = [SurveyRule.Parse("errors > 1%")!];
        SurveyCell cell = new("users", [new(1000, 0, null)], Certainty.Measured);
        SurveyRow row = new("app:down", "", "", RowStatus.Measured, [cell]);

        Assert.Equal(Judgement.Held, SurveyRule.Check(rules, row)!.Judgement);
        Assert.Equal(
            new GateVerdict(Judgement.Unknown, "breaks 'one leader'"),
            SurveyRule.Check(rules, row with { BrokenChecks = ["one leader"] })
        );
    }

    [Fact]
    public void A_long_inline_table_keeps_its_values_in_every_run()
    {
        string table = string.Join(", ", Enumerable.Repeat("1ms", 15).Concat(Enumerable.Repeat("70ms", 15)));
        string scenario = Shop.MustReplace(
            "workers: 100",
            $"workers: 100, service-time: {{empirical: [{table}]}}"
        );

        Assert.All(Rows(scenario, "--fault", "recs:down"), row =>
            Assert.InRange(row.Result(1, "latency_p99_ns"), 70e6, 80e6)
        );
    }

    [Theory]
    [InlineData("recs:down", true)]
    [InlineData("recs:slow", false)]
    public void The_slow_option_is_reported_if_no_fault_uses_it(string fault, bool warns) =>
        Assert.Equal(
            warns,
            Survey(Shop, "--fault", fault, "--slow", "1s", "--list")
                .Error.Contains("--slow has no effect", StringComparison.Ordinal)
        );
}
