using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Reports.Files;
using Simulation.Reports.Surveys;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

public sealed class AssumptionTests
{
    private const string Required =
        "{id: A2, path: components.web.endpoints.checkout.steps.0.optional, value: false, alternative: true, "
        + "alternative-is: better, reason: No trace shows this call failing}";

    private const string Pool =
        "{id: A1, path: components.orders.workers, value: 100, marks: lower-bound, reason: Unknown pool}";

    [Theory]
    [InlineData(
        "{id: A1, reason: r, path: components.wbe.workers, value: 1}",
        "15:41: error LAB122: 'components' has no entry 'wbe'"
    )]
    [InlineData("{id: A1, reason: r, path: duration, value: 1s}", "is not the path of a key")]
    [InlineData("{id: A1, reason: r, path: workload.7.rate, value: 1/s}", "'workload' has no entry '7'")]
    [InlineData("{id: A1, reason: r, path: components.web.workers}", "'path' requires 'value'")]
    [InlineData("{id: A1, reason: r, alternative: 2}", "'alternative' requires 'path'")]
    [InlineData(
        "{id: A1, reason: r, path: components.web.workers, value: x, alternative: -2}",
        "15:88: error LAB114"
    )]
    [InlineData(
        "{id: A1, reason: r, path: components.web.wrkers, value: x, alternative: 2}",
        "did you mean 'workers'?"
    )]
    [InlineData("{id: A1, workloads: [prodct], reason: r}", "did you mean 'product'?")]
    [InlineData("{id: 'A 1', reason: r}", "the id must consist of")]
    public void An_invalid_assumption_is_reported_at_its_position(string entry, string message)
    {
        (int exit, string output, string error) = Simlab(With(entry), "validate", "-");

        Assert.Equal(65, exit);
        Assert.Contains(message, output + error, StringComparison.Ordinal);
    }

    [Fact]
    public void An_assumed_value_that_differs_from_the_scenario_is_a_warning()
    {
        (int exit, string output, string error) = Simlab(
            With("{id: A1, reason: r, path: workload.product.rate, value: 5/s}"),
            "validate",
            "-"
        );

        Assert.Equal(0, exit);
        Assert.Contains("'workload.product.rate' is '20/s'", output + error, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_report_of_a_run_lists_the_assumptions()
    {
        string folder = Directory.CreateTempSubdirectory("simlab-assumptions-").FullName;

        string terminal = Simlab(
            With(Required),
            "run",
            "-",
            "--out",
            folder,
            "--events",
            "none",
            "-v"
        ).Output;
        string[] files = ["report.html", "summary.md", "result.json"];
        string[] reports =
        [
            terminal,
            .. files.Select(file =>
                File.ReadAllText(LatestLink.Resolve(Path.Combine(folder, "shop", "latest", file)))
            ),
        ];
        Directory.Delete(folder, recursive: true);

        Assert.All(reports, text =>
            Assert.Contains("No trace shows this call failing", text, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_cell_that_an_alternative_changes_is_a_range_with_the_id()
    {
        (int exit, string output, _) = Survey(
            With(Required),
            "--fault",
            "orders:down",
            "--fail-on",
            "errors > 1%"
        );

        Assert.Equal(2, exit);
        Assert.Matches(@"orders:down +unknown +0% +[\d.]+ ms +0-100% +[\d.]+ ms +\(A2\)", output);
    }

    [Fact]
    public void The_command_can_repeat_the_other_end_of_a_range()
    {
        string[] command =
        [
            "run",
            "-",
            "--fault",
            "orders:down",
            "--fault-for",
            "2s",
            "--no-report",
            "-o",
            "json",
        ];
        int Succeeded(params string[] more) =>
            JsonElement
                .Parse(Simlab(With(Required), [.. command, .. more]).Output)
                .GetProperty("runs")[0]
                .GetProperty("workloads")[1]
                .GetProperty("windows")[1]
                .GetProperty("succeeded")
                .GetInt32();

        Assert.Equal((0, true), (Succeeded(), Succeeded("--alternatives", "better") > 0));
    }

    [Fact]
    public void An_assumed_pool_makes_a_slow_cell_a_lower_bound_only_for_the_endpoints_that_use_it()
    {
        JsonElement row = Rows(With(Pool), "--fault", "orders:slow", "--fail-on", "errors > 1%")[1];

        Assert.Equal(
            ("measured", "lower-bound", "unknown"),
            (
                row.Cell(0).Text("certainty"),
                row.Cell(1).Text("certainty"),
                row.GetProperty("gate").Text("judgement")
            )
        );
    }

    [Theory]
    [InlineData("unknown", @"recs:down +unknown +unknown +\(A5\) +0% ")]
    [InlineData("suspect", @"recs:down +unknown +0%\? +[\d.]+ ms\? +\(A5\) +0% ")]
    public void A_marked_workload_is_flagged_and_does_not_pass_the_gate(string mark, string row)
    {
        string scenario = With($"{{id: A5, reason: r, marks: {mark}, workloads: [product]}}");

        (int exit, string output, _) = Survey(scenario, "--fault", "recs:down", "--fail-on", "errors > 1%");

        Assert.Equal(2, exit);
        Assert.Matches(row, output);
    }

    [Fact]
    public void A_skeleton_shows_only_which_endpoints_a_component_may_affect()
    {
        string output = Survey(With("{id: A7, reason: r, marks: skeleton}")).Output;

        Assert.Matches(
            "web:down +may affect +may affect\n +(recs:down +may affect +-|orders:down +- +may affect)",
            output
        );
        Assert.DoesNotContain("%", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--fault", "{id: A7, reason: r, marks: skeleton}", true)]
    [InlineData("--skip", "{id: A7, reason: r, marks: skeleton}", true)]
    [InlineData("--fault", "{id: A7, reason: r}", false)]
    public void A_fault_that_a_skeleton_lacks_is_referred_to_run(
        string option,
        string assumption,
        bool isReferred
    )
    {
        (int exit, _, string error) = Survey(With(assumption), option, "*:keeper-down");

        Assert.Equal(64, exit);
        Assert.Equal(
            isReferred,
            error.ReplaceLineEndings(" ").Contains("simlab run FILE --fault ID", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_range_shows_its_favourable_end_and_is_not_called_a_lower_bound()
    {
        WorkloadEffect good = new(100, 5, null) { ClientRecovery = new(12.Seconds, IsComplete: true) };
        WorkloadEffect bad = new(100, 98, null) { ClientRecovery = new(60.Seconds, IsComplete: false) };

        SurveyCell cell = new("users", [bad, good], Certainty.LowerBound);

        Assert.Equal(("5-98%+", "12 s-over 60 s"), (cell.Errors, cell.Recovery));
    }

    [Fact]
    public void A_failover_before_the_repair_shows_how_long_it_took()
    {
        const string Scenario = """
            scenario: v1
            name: failover
            duration: 30s
            topology: {regions: {eu: {nodes: 3}}}
            components:
              db: {kind: kv-store, protocol: primary-backup, primary-backup: {election-timeout: 5s}}
            workload: [{name: users, target: db, rate: 40/s, timeout: 100ms}]
            """;

        string output = Simlab(Scenario, "survey", "-", "--fault", "db:primary-down", "--no-report").Output;

        Assert.Matches(@"db:primary-down .* [4-9](\.\d)? s", output);
    }

    private static string With(string entry) => $"{Shop}assumptions: [{entry}]\n";
}
