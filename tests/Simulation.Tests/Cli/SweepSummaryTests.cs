using System.Xml.Linq;
using Simulation.Campaigns;
using Simulation.Catalogue;
using Simulation.Cli.Sweeps;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;
using Simulation.Reports.Rendering;

namespace Simulation.Tests.Cli;

public sealed class SweepSummaryTests
{
    private static readonly SweepPlan Plan = new(
        "tiny",
        [
            [],
        ],
        new SeedRange(1, 3),
        new SweepBrief("1.0", "tiny.yaml", [], null, [], FirstSeed: 1, Cells: 1),
        []
    );

    [Fact]
    public void A_nondeterministic_trial_takes_precedence_over_failures()
    {
        SweepSummary summary = new(
            Plan,
            new CampaignResults(
                [Trial(0, TrialVerdict.Failed), Trial(1, TrialVerdict.Held)],
                Contradicted: [1]
            ),
            LabCatalog.Kinds,
            []
        );

        Assert.Equal(ExitCode.NotDeterministic, summary.Exit);
        Assert.Contains(
            "  NOT DETERMINISTIC  seed 2 gave a different result when run again",
            TerminalRenderer.Render(summary.ToDocument("t.csv"), null).Select(line => line.ToString())
        );
    }

    [Theory]
    [InlineData(TrialVerdict.Held, ExitCode.Held)]
    [InlineData(TrialVerdict.Failed, ExitCode.Failed)]
    [InlineData(TrialVerdict.Unknown, ExitCode.Unknown)]
    internal void The_worst_trial_verdict_determines_the_exit_code(TrialVerdict verdict, ExitCode exit)
    {
        SweepSummary summary = new(
            Plan,
            new CampaignResults([Trial(0, TrialVerdict.Held), Trial(1, verdict)], Contradicted: []),
            LabCatalog.Kinds,
            []
        );

        Assert.Equal(exit, summary.Exit);
    }

    [Fact]
    public void JUnit_has_a_case_per_cause_and_an_error_for_missing_trials()
    {
        CampaignResults results = new(
            [Trial(0, TrialVerdict.Failed), Trial(1, TrialVerdict.Held)],
            Contradicted: []
        );

        XElement root = XElement.Parse(TestRenderer.JUnit(SweepTestReport.Of(Plan, results, trials: 3)));

        Assert.Equal(["3", "1", "1"], root.Attributes().Skip(1).Select(count => count.Value));
        Assert.Contains(
            "simlab replay tiny.yaml --seed 1",
            root.Descendants("failure").Single().Value,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Failures_that_differ_only_in_anomalies_and_faults_form_one_group()
    {
        static TrialResult Failure(int trial, string anomaly, string faults) =>
            Trial(trial, TrialVerdict.Failed) with
            {
                Signature = $"serializable; {anomaly}; db; {faults}",
                Group = "serializable; db",
                Anomalies = anomaly,
            };
        CampaignResults results = new(
            [Failure(0, "G0", "node"), Failure(1, "G2", "node"), Failure(2, "G2", "clock")],
            Contradicted: []
        );

        FailureGroup group = Assert.Single(new SweepSummary(Plan, results, LabCatalog.Kinds, []).Groups);

        Assert.Equal(("serializable; db", "G2 (2); G0 (1)"), (group.Signature, group.Anomalies));
    }

    private static TrialResult Trial(int trial, TrialVerdict verdict) =>
        new(trial, verdict, "run", "00ff", verdict == TrialVerdict.Held ? "" : "broken", "", 10);
}
