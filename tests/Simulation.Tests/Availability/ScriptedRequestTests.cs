using System.Text.Json;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Availability.YearlyScenarios;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Availability;

/// <summary>Outages are measured by the runs of a workload's function.</summary>
[Landing]
public sealed class ScriptedRequestTests
{
    private const string Write = "await orders.put(`order/${id}`, id);";
    private const string Reads = "for (let i = 0; i < 9; i++) await catalog.get(`item/${i}`); ";
    private const string Retries = $"for (;;) try {{ {Write} return; }} catch {{ await sleep(5000); }}";
    private const string Fallback = $"try {{ {Write} }} catch {{ await catalog.put(`order/${{id}}`, id); }}";
    private const string Switched = $"if (params.safe) {Fallback} else {Write}";
    private const string SwitchOff = "params: {safe: off}\n";
    private const string Job = "rate: 12/s}, {name: backfill, run: backfill, starts: 12s";
    private const string Crash =
        "faults: [{id: f, at: 8s, for: 3s, inject: crash, nodes: [d1]}]\nexpect: [{that: rto < 1m}]";

    private static readonly string[] LostNode =
    [
        "--fault=node:d1:lost",
        "--fault-for=12s",
        "--recover-for=12s",
    ];

    // The only node of orders is down for an hour, twice a year.
    [SlowTheory]
    [InlineData(Reads + Write, "rate: 12/s", 7_200)]
    [InlineData(Write + " await sleep(300);", "think: 10ms, clients: {eu: 3}", 7_200)]
    [InlineData(Reads + Write, Job, 7_200)]
    [InlineData(Retries, "rate: 12/s", 7_200)]
    [InlineData(Fallback, "rate: 12/s", 0)]
    public void Downtime_is_the_time_in_which_runs_fail(string body, string load, int seconds)
    {
        JsonElement year = Years(
            Rated(Scenario(body, load), "'node:d1:lost': {rate: 2/year, repair: 1h}"),
            LostNode
        )[0];

        AssertDowntime(seconds, 0.01, year);
        Assert.Equal(1, year.GetProperty("workloads").GetArrayLength());
    }

    [SlowTheory]
    [InlineData(Reads + Write, "rate: 12/s", 1, "10% of the single calls of buyers failed")]
    [InlineData(Retries, "rate: 12/s", 1, "100%")]
    [InlineData(Fallback, Job, 0, "51% of the single calls of buyers failed")]
    [InlineData("await sleep(3000); " + Fallback, "rate: 12/s", 0, "buyers")]
    public void A_survey_limits_the_failed_runs(string body, string load, int exit, string text)
    {
        var result = RunSurvey(Scenario(body, load), [.. LostNode, "--fail-on=errors > 15%", "-o", "md"]);

        Assert.True(result.Exit == exit, result.Output + result.Error);
        Assert.Contains(text, (result.Output + result.Error).Unwrapped(), StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData(Reads + Write, "rate: 12/s", 3)]
    // The last client that the outage of 3 s hits waits for another 5 s.
    [InlineData(Retries, "rate: 12/s", 7)]
    [InlineData($"for (;;) try {{ {Reads}{Write} return; }} catch {{ await sleep(50); }}", "think: 50ms", 3)]
    [InlineData("await sleep(5000); " + Write, "rate: 12/s", 3)]
    [InlineData(Write + " await sleep(5000);", "rate: 12/s", 3)]
    [InlineData($"for (;;) {{ try {{ {Write} }} catch {{}} await sleep(50); }}", "think: 1ms", 3)]
    [InlineData(Fallback, "rate: 12/s}, {name: backfill, run: backfill, timeout: 100ms, starts: 9s", 0)]
    public void The_rto_is_the_time_for_which_runs_fail(string body, string load, int seconds)
    {
        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(Scenario(body, load) + Crash)[0]);

        Assert.Equal(Judgement.Held, run.Expectations[0].Judgement);
        Assert.InRange(run.Recoveries.Max(one => one.Time)!.Value.TotalSeconds, seconds, seconds * 1.2);
    }

    [SlowFact]
    public void A_report_shows_both_figures() =>
        Assert.Matches(
            @"100(\.0)?% of the requests of buyers succeeded\. Its availability of 9\d\.\d+% counts each call",
            Simlab(Scenario(Fallback, "rate: 12/s") + Crash, "run", "-", "--no-report").Output.Unwrapped()
        );

    [SlowFact]
    public void Capacity_counts_the_failed_runs_and_no_job()
    {
        string text = Scenario(Reads + "if (id % 4 === 0) fail('declined');", Job);

        LoadOutcome load = TestScenario
            .RunWithNamedModels(TestScenario.Load(text)[0] with { MeasuresLoad = true })
            .Load!;

        Assert.InRange(Assert.Single(load.Workloads).ErrorRate, 0.24, 0.25);
        Assert.Equal(0, load.Workloads[0].Errors);
    }

    [SlowTheory]
    [InlineData(Fallback, "rate: 12/s", "  export const audit = () => check('total', false);", "audit()")]
    [InlineData(Fallback, "rate: 12/s}, {name: late, run: backfill, starts: 1h", "", "never started")]
    [InlineData(Switched, "rate: 12/s", SwitchOff, "is the text")]
    public void A_survey_is_unknown_if_work_did_not_run_as_written(
        string body,
        string load,
        string rest,
        string reason
    ) =>
        AssertUnknown(
            reason,
            RunSurvey(Scenario(body, load) + rest, [.. LostNode, "--fail-on=errors > 15%", "-o", "json"])
        );

    [SlowFact]
    public void A_misread_parameter_meets_no_yearly_target()
    {
        string text = Rated(
            Scenario(Switched, "rate: 12/s") + SwitchOff,
            "'node:d1:lost': {rate: 2/year, repair: 1h}"
        );

        AssertUnknown("is the text", RunSurvey(text, [.. LostNode, "--fail-on=yearly_target", "-o", "json"]));
    }

    [SlowFact]
    public void A_misread_parameter_gives_no_capacity()
    {
        const string Text = """
            scenario: v1
            name: page
            duration: 10s
            params: {cached: off}
            components: {api: {kind: service, workers: 1, endpoints: {page: {run: page}}}}
            workload: [{name: users, target: api, endpoint: page, rate: 5/s}]
            script: |
              export const page = () => sleep(params.cached ? 20 : 100);
            """;

        AssertUnknown("is the text", Simlab(Text, "capacity", "-", "--jobs=1", "-o", "json"));
    }

    [SlowFact]
    public void The_name_of_a_region_does_not_change_its_downtime()
    {
        string text = Scenario(Write, "rate: 12/s, clients: {eu: 1}")
            .Replace("[d1, c1]}", "[c1]}, 'aws:us/east': {nodes: [d1]}", StringComparison.Ordinal);

        JsonElement year = Years(
            Rated(text, "'region:aws:us/east:lost': {rate: 2/year, repair: 1h}"),
            ["--fault=region:aws:us/east:lost", .. LostNode[1..]]
        )[0];

        AssertDowntime(7_200, 0.01, year);
    }

    private static void AssertUnknown(string reason, (int Exit, string Output, string Error) result) =>
        Assert.True(
            result.Exit == 2 && result.Output.Contains(reason, StringComparison.Ordinal),
            $"exit {result.Exit}: {result.Error}{result.Output}"
        );

    private static string Scenario(string body, string load) =>
        $$"""
            scenario: v1
            name: checkout
            duration: 40s
            topology: {regions: {eu: {nodes: [d1, c1]} } }
            components:
              orders: {kind: kv-store, protocol: raft, runs-on: [d1]}
              catalog: {kind: kv-store, protocol: raft, runs-on: [c1]}
            workload: [{name: buyers, target: orders, run: checkout, starts: 1s, timeout: 200ms, {{load}} }]
            script: |
              export async function checkout({id}) { {{body}} }
              export const backfill = () => orders.put('filled', true).catch(() => {});

            """;
}
