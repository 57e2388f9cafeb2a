using System.Text.Json;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Cli;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Scenarios.VerdictLaws;

/// <summary>Runs the scenarios in tests/data/evidence, whose first lines give the right result.</summary>
public sealed class EvidenceCaseTests
{
    [SlowTheory]
    [Landing]
    [InlineData(ExitCode.Held, "after-action budget-window idle-outage job-liveness rto-harmless")]
    [InlineData(ExitCode.Held, "bounded-gaps unrelated-gap wide-margin")]
    [InlineData(ExitCode.Held, "bystander-fault crash-after-load expected-outage hot-key")]
    [InlineData(ExitCode.Held, "keep-few-requests keep-idle-replicas keep-no-traffic keep-sold-out")]
    [InlineData(
        ExitCode.Failed,
        "false-mismatch late-onset later-crash repeats slow-repair split-brain when-spelling"
    )]
    [InlineData(
        ExitCode.Unknown,
        "clients-down empty-slo idle-window load-ended stopped survivors verify-fails"
    )]
    [InlineData(ExitCode.Unknown, "every-request-fails loose-ceiling other-store standby-script standby-slo")]
    [InlineData(ExitCode.Unknown, "check-before-fault idle-component later-clients-down")]
    [InlineData(ExitCode.Held, "draining-backlog unrelated-to-check unrelated-workload verify-after-fault")]
    public void A_case_has_its_right_verdict(ExitCode expected, string names) =>
        Assert.All(names.Split(' '), name => Assert.Equal(expected, Verdicts.Exit(Run(name))));

    [SlowTheory]
    [InlineData("load-ended", "availability < 99%", ExitCode.Unknown)]
    [InlineData("clients-down", "error_rate > 1%", ExitCode.Unknown)]
    [InlineData("empty-slo", "budget_used > 50%", ExitCode.Unknown)]
    [InlineData("survivors", "p99(latency) > 1s", ExitCode.Unknown)]
    [InlineData("survivors", "mean(latency) > 1s", ExitCode.Unknown)]
    [InlineData("survivors", "rto > 10s", ExitCode.Failed)]
    [InlineData("standby-slo", "budget_used > 50%", ExitCode.Unknown)]
    [InlineData("standby-slo", "api.failures > 0", ExitCode.Unknown)]
    [InlineData("every-request-fails", "availability < 99%", ExitCode.Unknown)]
    [InlineData("every-request-fails", "availability(of=calls) < 99%", ExitCode.Held)]
    [InlineData("every-request-fails", "availability(of=requests) < 99%", ExitCode.Failed)]
    [InlineData("idle-outage", "unavailability > 5s", ExitCode.Held)]
    public void A_bound_has_the_same_verdict_in_run_sweep_and_compare(
        string name,
        string rule,
        ExitCode expected
    )
    {
        string bound = rule.Contains('<', StringComparison.Ordinal)
            ? rule.Replace("<", ">=", StringComparison.Ordinal)
            : rule.Replace(">", "<=", StringComparison.Ordinal);
        string system = SystemOf(name);
        string scenario = $"{system}\nexpect: [{{that: \"{bound}\"}}]";
        using Site site = new();
        site.Write("bound.yaml", $"scenario: v1\nname: bound\n{scenario}");

        int[] exits =
        [
            InProcessCli.Run(scenario, "run", "-", "--no-report").Exit,
            SimlabProgram
                .Run(["sweep", "bound.yaml", "--seeds", "1..2", "--jobs", "1"], site.PathOf(""))
                .Exit,
            InProcessCli
                .Run(
                    $"{system}\ndesigns: {{a: {{}}, b: {{}}}}",
                    "compare",
                    "-",
                    "--seeds",
                    "2",
                    "--jobs",
                    "1",
                    "--fail-on",
                    rule
                )
                .Exit,
        ];

        Assert.Equal([(int)expected, (int)expected, (int)expected], exits);
    }

    [SlowTheory]
    [InlineData("empty-slo", "budget_used > 50%")]
    [InlineData("standby-slo", "budget_used > 50%")]
    public void An_untested_or_doubtful_slo_is_also_unknown_in_survey_and_capacity(string name, string rule)
    {
        string system = SystemOf(name);

        Assert.Equal(
            (int)ExitCode.Unknown,
            InProcessCli
                .Run(system, "survey", "-", "--fault", "db:one-down", "--jobs", "1", "--fail-on", rule)
                .Exit
        );
        Assert.Equal(
            (int)ExitCode.Unknown,
            InProcessCli.Run(system, "capacity", "-", "--load", "20/s", "--jobs", "1").Exit
        );
    }

    /// <summary>A request times out after 1 s. A real standby refuses serializable reads.</summary>
    [SlowTheory]
    [InlineData("10ms", "primary", true, ExitCode.Held)]
    [InlineData("10ms", "primary", false, ExitCode.Held)]
    [InlineData("700ms", "primary", true, ExitCode.Failed)]
    [InlineData("700ms", "primary", false, ExitCode.Held)]
    [InlineData("2s", "primary", false, ExitCode.Failed)]
    [InlineData("10ms", "replica", true, ExitCode.Unknown)]
    [InlineData("10ms", "replica", false, ExitCode.Unknown)]
    public void A_bound_on_latency_or_errors_has_the_same_verdict_in_all_commands(
        string serviceTime,
        string readFrom,
        bool isOnLatency,
        ExitCode expected
    )
    {
        string system = $$$"""
            duration: 20s
            components:
              db: {product: patroni, isolation: serializable}
              api:
                kind: service
                replicas: 2
                workers: 100
                service-time: {{{serviceTime}}}
                endpoints: {page: {steps: [{call: db, reads: {from: {{{readFrom}}} }}]}}
            workload: [{name: users, target: api, rate: 20/s, starts: 1s, mix: {read: 100%}, keys: {preload: true}}]
            """;
        (string metric, string limit, string flag) = isOnLatency
            ? ("p99(latency)", "500ms", "--max-p99")
            : ("error_rate", "20%", "--max-errors");
        string scenario = $"{system}\nexpect: [{{that: {metric} <= {limit}}}]";
        string[] gate = ["--jobs", "1", "--fail-on", $"{metric} > {limit}"];
        using Site site = new();
        site.Write("bound.yaml", $"scenario: v1\nname: bound\n{scenario}");

        int[] exits =
        [
            InProcessCli.Run(scenario, "run", "-", "--no-report").Exit,
            SimlabProgram
                .Run(["sweep", "bound.yaml", "--seeds", "1..2", "--jobs", "1"], site.PathOf(""))
                .Exit,
            InProcessCli
                .Run($"{system}\ndesigns: {{a: {{}}, b: {{}}}}", ["compare", "-", "--seeds", "2", .. gate])
                .Exit,
            InProcessCli.Run(system, ["survey", "-", "--fault", "api:one-down", .. gate]).Exit,
            InProcessCli.Run(system, "capacity", "-", "--load", "20/s", "--jobs", "1", flag, limit).Exit,
        ];

        Assert.Equal(Enumerable.Repeat((int)expected, exits.Length), exits);
    }

    [SlowFact]
    public void An_unfinished_search_for_wrong_mismatches_gets_a_warning() =>
        Assert.Contains(
            "wrongly returned false did not finish",
            Screen(
                """
                duration: 30s
                components: {db: {kind: kv-store, protocol: raft}}
                workload:
                  - {name: load, target: db, kind: cas-register, clients: 8, roam: 100%, rate: 100/s, keys: {count: 1}}
                faults: [{id: l, at: 3s, for: 20s, inject: packet-loss, loss: 30%}]
                expect: [{that: history(load) is linearizable}]
                """
            ),
            StringComparison.Ordinal
        );

    [SlowFact]
    public void A_handwritten_assumption_removes_no_row_from_a_survey() =>
        Assert.Equal(
            (int)ExitCode.Failed,
            InProcessCli
                .Run(
                    SystemOf("assumed-survey"),
                    "survey",
                    "-",
                    "--fault",
                    "node:*",
                    "--jobs",
                    "1",
                    "--fail-on",
                    "errors > 50%"
                )
                .Exit
        );

    [Fact]
    public void Only_a_correct_cas_is_linearizable() =>
        Assert.Equal(
            [Judgement.Held, Judgement.Failed, Judgement.Failed],
            Run("cas-mismatch").Select(run => run.Models.Single().Judgement)
        );

    [Theory]
    [InlineData("ninth-note", "Nothing awaited or caught the error")]
    [InlineData("every-request-fails", "failed requests 74")]
    [InlineData("standby-slo", "UNKNOWN")]
    public void The_first_screen_names_what_the_verdict_leaves_out(string name, string expected) =>
        Assert.Contains(expected, Screen(BodyOf(name)), StringComparison.Ordinal);

    [Fact]
    public void Two_windows_of_one_bound_in_one_line_count_separately() =>
        Assert.Contains(
            "1 of 2 passed",
            Screen(
                """
                duration: 4s
                components: {api: {kind: service}}
                workload: [{name: users, target: api, rate: 20/s, starts: 2s}]
                expect: [{that: operations == 0}, {that: operations == 0, during: 0s..1s}]
                """
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void An_expectation_that_applies_to_no_run_is_named_and_does_not_fail()
    {
        const string Scenario = """
            duration: 2s
            params: {size: 4}
            components: {api: {kind: service, workers: "${size}"}}
            workload: [{name: users, target: api, rate: 20/s}]
            expect: [{that: availability > 99%}, {that: availability < 1%, when: {size: 8}}]
            """;

        (int exit, string output, _) = InProcessCli.Run(Scenario, "run", "-", "--no-report", "-o", "json");

        Assert.Equal(0, exit);
        Assert.Equal(
            "'availability < 1%' applies to no run (line 7)",
            JsonElement.Parse(output).GetProperty("runs")[0].GetProperty("ignored")[0].GetString()
        );
    }

    [Theory]
    [InlineData("clients: 4, think: 10ms", true)]
    [InlineData("rate: 50/s", false)]
    public void Clients_that_wait_through_an_outage_get_a_warning(string load, bool warns)
    {
        string screen = Screen(
            $$$"""
            duration: 20s
            components: {api: {kind: service}}
            workload: [{name: users, target: api, timeout: 30s, {{{load}}}}]
            faults: [{id: hang, at: 5s, for: 10s, inject: pause, service: api}]
            """
        );

        Assert.Equal(
            warns,
            screen.Contains("waited for stuck requests for 50% of the time", StringComparison.Ordinal)
        );
    }

    private static string Screen(string scenario) =>
        string.Join(
            ' ',
            InProcessCli
                .Run(scenario, "run", "-", "--no-report")
                .Output.Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
        );

    private static RunResult[] Run(string name) =>
        [.. TestScenario.Load(File.ReadAllText(PathOf(name))).Select(TestScenario.RunWithNamedModels)];

    private static string PathOf(string name) =>
        Repository.PathOf("tests", "data", "evidence", name + ".yaml");

    /// <summary>Returns a file without the two keys that <see cref="InProcessCli"/> adds.</summary>
    private static string BodyOf(string name) =>
        string.Join(
            '\n',
            File.ReadLines(PathOf(name)).Where(line => line.Split(':')[0] is not ("scenario" or "name"))
        );

    /// <summary>Returns a file without its expectations, which are its last key.</summary>
    private static string SystemOf(string name) => BodyOf(name).Split("\nexpect:")[0];
}
