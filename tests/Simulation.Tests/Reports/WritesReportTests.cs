using System.Text.Json;
using System.Text.RegularExpressions;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Server.Runs;

namespace Simulation.Tests.Reports;

/// <summary>The Writes table in report files.</summary>
public sealed class WritesReportTests : IDisposable
{
    private const string Because = "3 writes were lost in <pg>.";

    private static readonly WritesOutcome[] Rows =
    [
        new()
        {
            Component = "pg",
            Acknowledged = 1200,
            Lost = 3,
            Missed = 4,
            Pending = 5,
            Explanations = [new WriteExplanation("lost", Because, SimTime.Zero + 8.Seconds)],
        },
        new()
        {
            Component = "sink",
            Acknowledged = 900,
            Orphaned = 2,
            UnknownBecause = "The run was cut short.",
        },
    ];

    private static readonly RunResult Plain = SampleRuns.Run("session", 1);
    private static readonly RunResult Audited = Plain with { Writes = Rows };

    private readonly string _root = Directory.CreateTempSubdirectory("simlab-writes-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void Markdown_shows_counts_lower_bounds_and_the_replay_command()
    {
        string text = SummaryMarkdown.Write(new Report([Audited]), []);

        Assert.Contains(
            """
            | component | acknowledged | lost | duplicates | orphaned | missed | pending |
            | --- | --: | --: | --: | --: | --: | --: |
            | pg | 1,200 | 3 | 0 | - | 4 | 5 |
            | sink | 900 | ? | ? | 2+ | - | - |
            """,
            text,
            StringComparison.Ordinal
        );
        Assert.Contains($"`simlab replay {Audited.Id} --at 8s`", text, StringComparison.Ordinal);
        Assert.Contains("The run was cut short.", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Counts_are_means_per_run() =>
        Assert.Contains(
            "| pg | 1,200 | 3 | 0 | - | 4 | 5 |",
            SummaryMarkdown.Write(new Report([Audited, Audited with { Seed = 2 }]), []),
            StringComparison.Ordinal
        );

    [Fact]
    public void Html_has_one_table_per_design()
    {
        string html = HtmlReport.Write(
            new Report([Audited, SampleRuns.Run("eventual", 1) with { Writes = Rows[..1] }])
        );

        string section = Assert.Single(html.Split("<section"), part =>
            part.StartsWith(" id=\"writes\"", StringComparison.Ordinal)
        );
        Assert.Contains("lost in &lt;pg&gt;.", section, StringComparison.Ordinal);
        string[] tables =
        [
            .. section.Split("<table").Skip(1).Select(table => TextOf("<" + table.Split("</table>")[0])),
        ];
        Assert.Equal(2, tables.Length);
        Assert.EndsWith(
            "pending pg 1,200 3 0 - 4 5 sink 900 ? ? 2+ - -",
            tables[0],
            StringComparison.Ordinal
        );
        Assert.EndsWith("pending pg 1,200 3 0 - 4 5", tables[1], StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_without_an_audit_has_no_table()
    {
        var report = new Report([Plain]);

        Assert.DoesNotContain("## Writes", SummaryMarkdown.Write(report, []), StringComparison.Ordinal);
        Assert.DoesNotContain("id=\"writes\"", HtmlReport.Write(report), StringComparison.Ordinal);
        Assert.False(StoredRunOf(Store(Plain)).TryGetProperty("writes", out _));
    }

    [Fact]
    public void The_stored_result_has_every_field_of_the_table()
    {
        JsonElement expected = JsonElement.Parse(
            $$"""
            [
              {"component": "pg", "acknowledged": 1200, "lost": 3, "duplicates": 0, "orphaned": null, "missed": 4,
               "pending": 5, "unknown_because": null, "destroyed_writes": null, "concurrent_overwrites": null,
               "explanations": [{"kind": "lost", "because": "{{Because}}", "at_ns": 8000000000}]},
              {"component": "sink", "acknowledged": 900, "lost": 0, "duplicates": 0, "orphaned": 2, "missed": null,
               "pending": null, "unknown_because": "The run was cut short.", "explanations": [],
               "destroyed_writes": null, "concurrent_overwrites": null}
            ]
            """
        );

        JsonElement stored = StoredRunOf(Store(Audited)).GetProperty("writes");

        Assert.True(JsonElement.DeepEquals(expected, stored), stored.GetRawText());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Compare_and_serve_read_a_result_with_or_without_the_table(bool hasTable)
    {
        string folder = Store(hasTable ? Audited : Plain);

        StoredReport served = ReportReader.Read(
            "r",
            folder,
            new FileInfo(Path.Combine(folder, "result.json"))
        );

        Assert.NotNull(served.Exit);
        Assert.Single(served.Runs);
        Assert.Equal(MeasuredRun.Of(Plain).Values, MeasuredRun.Of(StoredRunOf(folder)).Values);
    }

    [SlowTheory]
    [InlineData("md", "| pg | 1,200 | 3 |")]
    [InlineData("html", "id=\"writes\"")]
    [InlineData("json", "\"acknowledged\": 1200")]
    public void Report_prints_the_stored_table(string format, string expected) =>
        Assert.Contains(
            expected,
            Cli.InProcessCli.Run("", "report", Store(Audited), "--format", format).Output,
            StringComparison.Ordinal
        );

    private static string TextOf(string html) =>
        Regex.Replace(html, @"(?:<[^>]*>|\s)+", " ", RegexOptions.NonBacktracking).Trim();

    private static JsonElement StoredRunOf(string folder) =>
        JsonElement.Parse(File.ReadAllText(Path.Combine(folder, "result.json"))).GetProperty("runs")[0];

    private string Store(RunResult run) =>
        new ResultsFolder(_root, run.Scenario, "staging").Complete(new Report([run]), new JsonMap());
}
