using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.Explanations;

/// <summary>Arrival n comes at n times 100 ms. There are 40, of which the first 10 are in the warm-up.</summary>
public sealed class ScriptMetricTests
{
    private const string Measured =
        """check("ok", id > 4); count("all"); if (id % 4 === 0) count("some"); timing("took", id);""";

    [Theory]
    [InlineData("that: script.ok == 90%")]
    [InlineData("that: script.ok == 100%, during: 2s..3s")]
    [InlineData("that: script.all == 40")]
    [InlineData("that: script.all == 10, during: 2050ms..3050ms")]
    [InlineData("that: script.some / script.all == 25%")]
    [InlineData("that: min(script.took) == 11ms")]
    [InlineData("that: script.last == 1")]
    public void Metrics_have_the_values_that_the_script_recorded(string expectation) =>
        Assert.Equal(
            Judgement.Held,
            Run(Measured, "count('last');", $"expect: [{{{expectation}}}]").Expectations[0].Judgement
        );

    [Theory]
    [InlineData("if (id < 0) check('x', true);", "", "script.x == 100%", "never ran", true)]
    [InlineData("if (id < 0) timing('x', 1);", "", "max(script.x) < 1s", "never ran", true)]
    [InlineData(
        "if (id > 0) fail('no'); count('x');",
        "",
        "script.x == 0",
        "No call of user() succeeded",
        true
    )]
    [InlineData("if (id < 0) count('x');", "", "script.x == 0, during: 4500ms..5s", "did not reach", true)]
    [InlineData(
        "if (id === 3) await sleep('1h'); check('x', true);",
        "",
        "script.x == 100%",
        "1 arrival of user()",
        false
    )]
    [InlineData(
        "if (id === 3) await sleep('1h'); check('x', id > 1);",
        "",
        "script.x > 90%",
        "1 arrival of user()",
        false
    )]
    [InlineData(
        "if (id === 3) { await sleep('1h'); count('x'); }",
        "",
        "script.x == 0",
        "1 arrival of user()",
        false
    )]
    [InlineData(
        "if (id === 3) await sleep('1h'); timing('x', 1);",
        "",
        "max(script.x) < 1s",
        "1 arrival of user()",
        false
    )]
    [InlineData(
        "",
        "check('x', true); fail('no');",
        "script.x == 100%",
        "verify() ended with an error",
        false
    )]
    [InlineData(
        "",
        "check('x', true); await sleep('1h');",
        "script.x == 100%",
        "verify() did not finish",
        false
    )]
    [InlineData(
        "sleep(id * 1000).then(() => check('x', true));",
        "",
        "script.x == 100%",
        "did not await",
        false
    )]
    public void A_metric_without_evidence_is_unknown(
        string user,
        string verify,
        string claim,
        string reason,
        bool canOtherTrialsDecide
    )
    {
        ExpectationOutcome outcome = Run(user, verify, $"expect: [{{that: {claim}}}]").Expectations[0];

        Assert.Equal((Judgement.Unknown, canOtherTrialsDecide), (outcome.Judgement, outcome.LacksEvidence));
        Assert.Contains(reason, outcome.Because, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("script.ok == 100%", Judgement.Failed)]
    [InlineData("script.all <= 5", Judgement.Failed)]
    [InlineData("script.ok < 100%", Judgement.Held)]
    public void An_unfinished_arrival_does_not_hide_a_failure(string claim, Judgement verdict)
    {
        ExpectationOutcome outcome = Run(
            Measured + "await sleep('1h');",
            "",
            $"expect: [{{that: {claim}}}]"
        ).Expectations[0];

        Assert.Equal(verdict, outcome.Judgement);
        Assert.Equal(
            claim == "script.all <= 5" ? "users#6" : "users#1",
            outcome.Explanation!.Failure.Request
        );
    }

    [Fact]
    public void A_count_of_zero_passes_if_its_function_ran() =>
        TestScenario.AssertHeld(Run("if (id < 0) count('x');", "", "expect: [{that: script.x == 0}]"));

    [Fact]
    public void A_failed_check_can_stop_the_run()
    {
        RunResult run = Run("check('x', id !== 15);", "", "stop: [{when: script.x < 100%}]");

        Assert.Equal("script.x < 100%", run.StoppedBecause);
        Assert.Equal("users#15", run.Expectations[0].Explanation!.Failure.Request);
    }

    [Fact]
    public void Errors_are_counted_and_the_most_frequent_is_named()
    {
        ScriptOutcome script = Run("if (id === 1) fail('rare'); if (id > 35) fail('often');", "", "").Script!;

        Assert.Equal((40, 6), (script.Arrivals, script.Errors));
        Assert.StartsWith("fail(\"often\") at test.yaml:8:", script.CommonestError, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_check_is_unknown_while_messages_wait_for_its_handler()
    {
        string text = File.ReadAllText(Repository.PathOf("tests", "data", "explanations", "stuck.yaml"));

        Assert.StartsWith(
            "Messages in jobs had not reached send()",
            TestScenario.Run(TestScenario.Load(text)[0]).Expectations[0].Because,
            StringComparison.Ordinal
        );
    }

    [SlowTheory]
    [InlineData("10", "missed_writes == 0", Judgement.Held)]
    [InlineData("1000", "missed_writes == 0", Judgement.Unknown)]
    [InlineData("1000", "script.x == 100%", Judgement.Held)]
    [InlineData("id > 25 ? 1e7 : 10", "script.x == 100%", Judgement.Unknown)]
    public void Background_work_that_was_discarded_or_is_open_withholds_a_pass(
        string delay,
        string claim,
        Judgement verdict
    )
    {
        string text = $$"""
            scenario: v1
            name: background
            duration: 10s
            components: {db: {product: patroni}, api: {kind: service, replicas: 1, endpoints: {go: {run: go} } } }
            workload: [{name: users, target: api, run: user, rate: 5/s, arrival: constant, lasts: 6s}]
            faults: [{id: crash, inject: crash, service: api, at: 3.1s, for: 1s}]
            expect: [{that: {{claim}} }]
            script: |
              export const user = ({id}) => api.go(id);
              export function go(id) { sleep({{delay}}).then(() => db.put("k", check("x", true))); }
            """;

        Assert.Equal(verdict, TestScenario.Run(TestScenario.Load(text)[0]).Expectations[0].Judgement);
    }

    [SlowTheory]
    [InlineData("redis-sentinel", Judgement.Unknown)]
    [InlineData("patroni", Judgement.Held)]
    public void A_known_gap_that_a_call_meets_withholds_the_pass(string product, Judgement verdict)
    {
        string text = $$"""
            scenario: v1
            name: gap
            duration: 20s
            topology: {regions: {eu: {nodes: [a, b, c]} } }
            components: {db: {product: {{product}}, runs-on: [a, b, c]} }
            workload: [{name: users, target: db, run: user, rate: 2/s}]
            faults: [{id: move, inject: move-leaders, component: db, at: 5s}]
            script: |
              export async function user() { await db.put("k", 1); check("x", true); }
            """;

        ExpectationOutcome outcome = TestScenario.Run(TestScenario.Load(text)[0]).Expectations[0];

        Assert.Equal((verdict, verdict == Judgement.Unknown), (outcome.Judgement, outcome.HeldOnlyInModel));
    }

    private static RunResult Run(string user, string verify, string rest) =>
        TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: metrics
                duration: 6s
                warmup: 1050ms
                components: {api: {kind: service, endpoints: {go: {run: go} } } }
                workload: [{name: users, target: api, run: user, rate: 10/s, arrival: constant, lasts: 4050ms}]
                script: |
                  export async function user({id}) { {{user}} await api.go(); }
                  export async function verify() { {{verify}} }
                  export function go() {}
                {{rest}}
                """
            )[0]
        );
}
