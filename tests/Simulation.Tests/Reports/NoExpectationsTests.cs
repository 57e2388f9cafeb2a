using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Tests.Server;

namespace Simulation.Tests.Reports;

public sealed class NoExpectationsTests
{
    private static readonly RunResult Run = SampleRuns.Run("linearizable", 42) with { Expectations = [] };

    [Fact]
    public void No_report_claims_that_expectations_passed()
    {
        Report report = new([Run]);
        TerminalFacts facts = new(TimeSpan.Zero, null, 1, null, false, report.Exit);

        string[] texts =
        [
            HtmlReport.Write(report),
            SummaryMarkdown.Write(report, []),
            TerminalReport.Plain(TerminalReport.Compose(report, facts)),
        ];

        Assert.Equal(ExitCode.Held, report.Exit);
        Assert.All(texts, text => Assert.Contains("has no expectations", text, StringComparison.Ordinal));
        Assert.DoesNotContain("class=\"verdict good\"", texts[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_server_does_not_list_the_run_as_passed()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        folder.Add([Run]);

        Assert.Empty(await folder.KeysAsync("table?verdict=held"));
        Assert.Single(await folder.KeysAsync("table?verdict=no+expectations"));
    }

    [Fact]
    public void A_failed_warning_is_not_reported_as_a_pass()
    {
        ExpectationOutcome passed = SampleRuns.Run("linearizable", 42).Expectations[0];
        RunResult run = Run with
        {
            Expectations = [passed with { Judgement = Judgement.Failed, IsWarning = true }],
        };

        Assert.Equal("passed with warnings.", Verdicts.DescribeExitCode(Verdicts.Exit([run]), [run]));
    }
}
