using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Terminal;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports;

public sealed class TerminalReportTests
{
    private static readonly TerminalFacts Facts = new(
        TimeSpan.FromSeconds(4.1),
        "results/sample/7f3c91/summary.md",
        6,
        null,
        false,
        ExitCode.Failed
    );

    [Fact]
    public void A_matrix_prints_the_comparison_and_every_failed_expectation()
    {
        Report report = new(SampleRuns.Matrix(42, 43));

        string text = TerminalReport.Plain(TerminalReport.Compose(report, Facts));

        ReportGolden.Equal("matrix.plain.txt", text);
    }

    [Fact]
    public void A_single_run_without_matrix_prints_its_scenario_as_the_design()
    {
        Report report = new([SampleRuns.Run("linearizable", 42) with { Cell = [] }]);

        string text = TerminalReport.Plain(
            TerminalReport.Compose(
                report,
                Facts with
                {
                    Planned = 1,
                    Elapsed = null,
                    Folder = null,
                    Exit = report.Exit,
                }
            )
        );

        ReportGolden.Equal("single.plain.txt", text);
    }

    [Theory]
    [InlineData("eventual", true)]
    [InlineData("linearizable", false)]
    public void The_description_is_printed_only_with_failures(string level, bool isPrinted)
    {
        const string Meant = "This one fails on purpose.";
        Report report = new([SampleRuns.Run(level, 42) with { Description = Meant }]);

        string text = TerminalReport.Plain(TerminalReport.Compose(report, Facts));

        Assert.Equal(isPrinted, text.Contains(Meant, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(1e6, "(less than 0.001x)")]
    [InlineData(6_000, "(0.010x)")]
    [InlineData(600, "(0.1x)")]
    [InlineData(8, "(7.5x)")]
    [InlineData(0.5, "(120x)")]
    public void The_speed_relative_to_real_time_is_printed(double seconds, string expected)
    {
        Report report = new([SampleRuns.Run("linearizable", 42)]);
        TerminalFacts facts = Facts with { Elapsed = TimeSpan.FromSeconds(seconds) };

        string text = TerminalReport.Plain(TerminalReport.Compose(report, facts));

        Assert.Contains(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public void No_speed_is_printed_if_a_run_used_real_time()
    {
        RunResult run = SampleRuns.Run("linearizable", 42);
        Report report = new([run, run with { World = "real" }]);

        string text = TerminalReport.Plain(TerminalReport.Compose(report, Facts));

        Assert.Contains("of simulated time, and the rest in real time, in 4.1s\n", text);
    }

    [Fact]
    public void Plain_output_contains_only_ASCII_text()
    {
        Report report = new(SampleRuns.Matrix(42, 43));

        string text = TerminalReport.Plain(TerminalReport.Compose(report, Facts));

        Assert.All(text, letter => Assert.True(letter is '\n' or (>= ' ' and <= '~'), $"found '{letter}'"));
        Assert.DoesNotContain("###", text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_table_that_does_not_fit_the_terminal_is_split_between_groups()
    {
        Report report = new(SampleRuns.Matrix(42, 43));

        IReadOnlyList<Line> lines = TerminalReport.Compose(report, Facts with { Width = 80 });

        Assert.Equal(
            6,
            lines.Count(line =>
                SampleRuns.Levels.Any(level =>
                    line.ToString().StartsWith("  " + level, StringComparison.Ordinal)
                )
            )
        );
        Assert.All(lines.Where(line => line.ToString().Contains("avail", StringComparison.Ordinal)), line =>
            Assert.True(line.ToString().Length <= 80)
        );
    }

    [Fact]
    public void Text_wraps_between_words_without_losing_any()
    {
        Page page = new();
        page.Sentence(8, string.Join(' ', Enumerable.Range(0, 60).Select(number => "word" + number)));

        List<string> parts =
        [
            .. ColouredTerminal
                .Wrapped(page.Lines[0], 40)
                .Select(part => string.Concat(part.Select(span => span.Text))),
        ];

        Assert.All(parts, part =>
            Assert.True(part.Length < 40 && part.StartsWith("        word", StringComparison.Ordinal))
        );
        Assert.Equal(60, parts.Sum(part => part.Split(' ', StringSplitOptions.RemoveEmptyEntries).Length));
    }

    [Fact]
    public void A_fault_without_effect_produces_a_warning()
    {
        RunResult run = SampleRuns.Run("eventual", 42);
        Report report = new([run with { Faults = [run.Faults[0] with { TouchedNothing = true }] }]);

        string text = TerminalReport.Plain(TerminalReport.Compose(report, Facts));

        Assert.Contains("Warnings\n  fault cut had no effect", text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_determinism_violation_is_reported_and_determines_the_exit_code()
    {
        RunResult run = SampleRuns.Run("eventual", 42) with { Offences = ["a real timer was set by Foo"] };
        Report report = new([run]);

        string text = TerminalReport.Plain(TerminalReport.Compose(report, Facts with { Exit = report.Exit }));

        Assert.Equal(ExitCode.NotDeterministic, report.Exit);
        Assert.Contains("not deterministic: a real timer was set by Foo", text, StringComparison.Ordinal);
        Assert.Contains("Failed   Not deterministic", text, StringComparison.Ordinal);
    }
}
