using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

public sealed class DisplayTextTests
{
    [Fact]
    public void Designs_are_labelled_with_their_keys_except_in_machine_readable_output()
    {
        RunResult run = SampleRuns.Run("session", 42) with
        {
            Cell = [new("mode", "async"), new("unclean", "false")],
        };
        Report report = new([run]);

        Assert.Contains(
            "| mode=async unclean=false |",
            SummaryMarkdown.Write(report, []),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("async false", HtmlReport.Write(report), StringComparison.Ordinal);
        Assert.Contains("name=\"async false, seed 42\"", JUnitXml.Write(report), StringComparison.Ordinal);
    }

    [Fact]
    public void An_undecided_model_is_not_repeated_after_its_unknown_expectation()
    {
        RunResult run = SampleRuns.Run("eventual", 42);
        ModelOutcome model = Check(run, Judgement.Unknown);
        ExpectationOutcome expectation = run.Expectations[0] with
        {
            That = $"history({model.Workload}) is {model.Model}",
            Claim = model.Check.Claim,
            Judgement = Judgement.Unknown,
        };

        Assert.Single(Finding.Of(new Report([run with { Models = [model], Expectations = [expectation] }])));
        Assert.Single(Finding.Of(new Report([run with { Models = [model], Expectations = [] }])));
    }

    [Fact]
    public void The_model_diagram_marks_the_observed_model_as_satisfied()
    {
        RunResult run = SampleRuns.Run("eventual", 42);
        run = run with
        {
            Models = [Check(run, Judgement.Failed)],
            Workloads = [run.Workloads[0] with { Observed = "causal" }],
        };

        Assert.Contains(
            "<title>causal: satisfied.",
            HtmlReport.Write(new Report([run])),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_outage_counts_its_clients_instead_of_listing_them()
    {
        const string Scenario = """
            scenario: v1
            name: outage
            duration: 2s
            topology: {regions: {a: {nodes: 1}}}
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, clients: {a: 8}, target: db, rate: 5/s}]
            faults: [{id: out, at: 1s, for: 500ms, inject: region-outage, region: a}]
            """;

        RunResult run = TestScenario.Run(TestScenario.Load(Scenario)[0]);

        Assert.Equal("region-outage a-1 (8 clients)", FaultText.KindAndTarget(run, run.Faults[0]));
    }

    private static ModelOutcome Check(RunResult run, Judgement judgement) =>
        new(run.Workloads[0].Name, "linearizable", judgement, "stale-read", "an example", []);
}
