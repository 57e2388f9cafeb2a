using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Results.Running;
using Simulation.Results.Slo;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Slo;

public sealed class SloTests
{
    private const string SloTemplate =
        "{name: soon, good: any succeeded within 300ms, objective: 99%, window: 1h, ALERTS}";
    private const string FastAlert = "alerts: [{name: page, burn: 10x, over: [20s, 5s]}]";
    private const string Outage = "{id: dark, at: 60s, for: 20s, inject: region-outage, region: eu}";

    [Fact]
    public void An_alert_fires_when_both_windows_burn_and_resolves_with_the_short_one()
    {
        AlertOutcome alert = Run(FastAlert, Outage, "operations > 0").Slos.Single().Alerts.Single();

        // A request counts as bad 300 ms after it starts. After 2 s of outage, 10% of the 20 s window is bad.
        AlertSpan span = Assert.Single(alert.Spans);
        Assert.InRange(span.Fired.Nanoseconds / 1_000_000_000, 62, 64);
        Assert.InRange(span.Resolved!.Value.Nanoseconds / 1_000_000_000, 82, 86);
    }

    [Fact]
    public void Expectations_can_refer_to_alerts() =>
        TestScenario.AssertHeld(
            Run(
                FastAlert,
                Outage,
                "alert(page) fired within 5s\n    after: dark",
                "time_to_alert(alert=page) <= 5s"
            )
        );

    [Fact]
    public void Without_faults_no_alert_fires_and_no_error_budget_is_used() =>
        TestScenario.AssertHeld(Run(FastAlert, "", "alert(page) never fired", "budget_used == 0%"));

    [Fact]
    public void An_alert_that_did_not_fire_in_time_fails_the_expectation()
    {
        RunResult run = Run(
            FastAlert,
            Outage,
            "alert(page) fired within 1s\n    after: dark",
            "alert(page) never fired"
        );

        Assert.All(run.Expectations, outcome => Assert.Equal(Judgement.Failed, outcome.Judgement));
    }

    /// <summary>The alert needs 2 s of outage, which is 10% of its 20 s window, but the run ends after 1 s.</summary>
    [Theory]
    [InlineData("time_to_alert > 10s", Judgement.Unknown, "Raise 'duration'.")]
    [InlineData("time_to_page > 10s", Judgement.Unknown, "Raise 'duration'.")]
    [InlineData("time_to_alert > 500ms", Judgement.Held, "")]
    [InlineData("time_to_alert < 10s", Judgement.Unknown, "Raise 'duration'.")]
    [InlineData("alert(page) fired within 5m", Judgement.Unknown, "Raise 'duration'.")]
    [InlineData("time_to_alert < 500ms", Judgement.Failed, "finished at 120s.")]
    public void A_limit_beyond_the_end_of_the_run_is_not_decided(
        string expected,
        Judgement verdict,
        string ending
    )
    {
        const string LateOutage = "{at: 119s, inject: region-outage, region: eu}";

        var outcome = Assert.Single(Run(FastAlert, LateOutage, expected).Expectations);

        Assert.Equal(verdict, outcome.Judgement);
        Assert.EndsWith(ending, outcome.Because, StringComparison.Ordinal);
    }

    /// <summary>
    /// The alert needs 2 s of outage. So it fires 2 s after the first outage, and not for the second, which lasts 0.5
    /// s.
    /// </summary>
    [Theory]
    [InlineData("", true)]
    [InlineData("during: long", true)]
    [InlineData("after: long", true)]
    [InlineData("during: 30s..31s", true)]
    [InlineData("during: 35s..50s", true)]
    [InlineData("during: blip", false)]
    [InlineData("after: blip", false)]
    [InlineData("during: 70s..90s", false)]
    public void A_window_selects_the_fault_from_which_an_alert_is_timed(string window, bool fires)
    {
        const string Faults =
            "{id: long, at: 30s, for: 10s, inject: region-outage, region: eu}, "
            + "{id: blip, at: 80s, for: 500ms, inject: region-outage, region: eu}, "
            + "{id: later, at: 100s, for: 10s, inject: region-outage, region: eu}";

        RunResult run = Run(
            FastAlert,
            Faults,
            $"time_to_alert < 5s\n    {window}",
            $"time_to_alert > 15s\n    {window}"
        );

        // With 'after', the later outage is in the window too, but it begins 20 s after the blip.
        Assert.Equal(
            fires ? [Judgement.Held, Judgement.Failed] : (Judgement[])[Judgement.Failed, Judgement.Held],
            run.Expectations.Select(outcome => outcome.Judgement)
        );
    }

    /// <summary>A delay of 1 ms is harmless, so the alert at about 62 s belongs to the outage at 60 s.</summary>
    [Theory]
    [InlineData("at: 30s", "time_to_alert < 1m\n    during: 20s..50s", Judgement.Unknown)]
    [InlineData("at: 30s", "time_to_alert < 20s\n    during: 20s..50s", Judgement.Failed)]
    [InlineData("at: 61s", "time_to_alert > 10s\n    during: 60s..61s", Judgement.Unknown)]
    [InlineData("at: 5s, for: 1s", "time_to_alert > 10s\n    during: 10s..100s", Judgement.Failed)]
    public void A_harmless_fault_does_not_make_a_limit_on_an_alert_pass(
        string time,
        string expected,
        Judgement verdict
    )
    {
        string faults = $"{Outage}, {{{time}, inject: slow-service, service: api, add: 1ms}}";

        Assert.Equal(verdict, Assert.Single(Run(FastAlert, faults, expected).Expectations).Judgement);
    }

    [Fact]
    public void An_alert_that_is_already_firing_has_no_delay()
    {
        const string Faults =
            Outage + ", {id: second, at: 70s, for: 5s, inject: partition, groups: [[eu], [home]]}";

        var outcome = Assert.Single(
            Run(FastAlert, Faults, "time_to_alert > 1s\n    during: second").Expectations
        );

        Assert.Equal(Judgement.Unknown, outcome.Judgement);
    }

    [Fact]
    public void Error_budget_use_is_relative_to_the_SLO_window()
    {
        // A 1% budget over one hour is 36 s, so a 20 s outage uses 20 / 36 of it.
        SloOutcome slo = Run(FastAlert, Outage, "operations > 0").Slos.Single();

        Assert.InRange(slo.BudgetUsed.Value, 0.50, 0.61);
        Assert.True(slo.IsFilled);
    }

    [Fact]
    public void An_SLO_without_alerts_gets_the_SRE_workbook_defaults()
    {
        RunResult run = Run("workload: c", Outage, "alert(ticket) never fired");

        Assert.Equal(["page", "page-slowly", "ticket"], run.Slos.Single().Alerts.Select(alert => alert.Name));
    }

    [Theory]
    [InlineData(FastAlert, "alert(pages) fired", "did you mean 'page'?")]
    [InlineData("alerts: [{name: page, burn: 10, over: [20s, 5s]}]", "operations > 0", "such as 14.4x")]
    [InlineData(
        "alerts: [{name: page, burn: 10x, over: [5s, 20s]}]",
        "operations > 0",
        "a long window and a short one"
    )]
    [InlineData(FastAlert, "alert(page) maybe", "'fired' or 'never fired'")]
    public void An_invalid_SLO_or_alert_expectation_is_reported(
        string more,
        string expected,
        string expectedProblem
    )
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            Text(more, "", [expected]),
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Assert.Contains(expectedProblem, ProblemRenderer.Render(loaded.Problems, _ => null));
    }

    private static RunResult Run(string more, string faults, params string[] expected) =>
        TestScenario.Run(TestScenario.Load(Text(more, faults, expected)).Single());

    private static string Text(string more, string faults, string[] expected) =>
        $$"""
            scenario: v1
            name: promised
            duration: 2m
            warmup: 10s
            topology:
              regions:
                eu: {nodes: [api-1]}
                home: {}
            components:
              api: {kind: service, workers: 50}
            workload:
              - name: c
                target: api
                clients: {home: 5}
                rate: 20/s
                keys: {count: 3}
                timeout: 1s
            faults: [{{faults}}]
            slo:
              - {{SloTemplate.Replace("ALERTS", more, StringComparison.Ordinal)}}
            expect:
            {{string.Join("\n", expected.Select(that => $"  - that: {that}"))}}
            """;
}
