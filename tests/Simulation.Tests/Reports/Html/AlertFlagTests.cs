using System.Net;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Results.Slo;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports.Html;

public sealed class AlertFlagTests
{
    [Fact]
    public void An_alert_is_flagged_on_the_timeline_with_its_design()
    {
        AlertOutcome alert = new("page", "14.4x", [], [new AlertSpan(SimTime.Zero + 7.Seconds, null)]);
        SloOutcome slo = new(
            "answers",
            "ok",
            new Ratio(999_000),
            30.Seconds,
            IsFilled: false,
            BadCount: 1,
            Count: 2,
            new BudgetShare(5),
            [alert]
        );
        RunResult quiet = SampleRuns.Run("linearizable", 42);
        RunResult loud = SampleRuns.Run("session", 42) with { Slos = [slo] };

        string page = WebUtility.HtmlDecode(HtmlReport.Write(new Report([quiet, loud])));

        Assert.Contains("A flag marks an alert", page, StringComparison.Ordinal);
        Assert.Matches(
            "\"alerts\": \\[\\s*\\{\\s*\"at\": \"7\",\\s*\"design\": 1,\\s*\"name\": \"page\"",
            page
        );
    }

    [Fact]
    public void A_failover_is_flagged_on_the_timeline()
    {
        RunResult run = SampleRuns.Run("session", 42) with
        {
            Takeovers = [new Happening(SimTime.Zero + 9.Seconds, "leader-elected", "n3", "")],
        };

        string page = WebUtility.HtmlDecode(HtmlReport.Write(new Report([run])));

        Assert.Contains("A flag marks a failover", page, StringComparison.Ordinal);
        Assert.Matches("\"at\": \"9\",\\s*\"design\": 0,\\s*\"name\": \"leader elected on n3\"", page);
    }

    [Fact]
    public void The_flag_legend_is_omitted_if_no_alert_fired()
    {
        string page = HtmlReport.Write(new Report([SampleRuns.Run("session", 42)]));

        Assert.DoesNotContain("A flag:", page, StringComparison.Ordinal);
    }
}
