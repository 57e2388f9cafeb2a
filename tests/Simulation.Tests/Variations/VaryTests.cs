using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Variations;

public sealed class VaryTests
{
    // One worker serves 10 requests a second. At 110% load the queue grows, and two workers keep up.
    private const string Overloaded = """
        duration: 30s
        params: {pool: 1}
        topology: {regions: {West Europe: {nodes: [a]}}}
        components: {api: {kind: service, workers: "${pool}", service-time: 100ms}}
        workload: [{name: users, target: api, rate: 11/s, arrival: constant, mix: {read: 100%}}]
        expect:
          - that: availability > 99%
        """;

    [Fact]
    public void The_smallest_passing_value_of_a_parameter_is_listed()
    {
        var result = VaryResult.Of(Overloaded);

        Assert.Equal(0, result.Exit);
        Assert.Equal(
            [("params.pool=2", "", "simlab run - --set params.pool=2")],
            result.Listed.Where(one => one.Change.Contains("pool"))
        );
        Assert.Contains("workload.users.rate", result.DependsOn);
    }

    // Two workers of 100 ms serve exactly 20 requests a second, so any more make the queue grow without bound.
    [SlowFact]
    public void A_capacity_that_equals_the_load_has_a_caveat_and_the_next_value_is_listed()
    {
        var result = VaryResult.Of(Overloaded.MustReplace("11/s", "20/s"));

        Assert.Contains("params.pool=3", result.Sound);
        Assert.StartsWith(
            "has no margin",
            result.Listed.Single(one => one.Change == "params.pool=2").Caveats
        );
    }

    // Both sides of a partition cannot serve linearizable reads and writes (Gilbert and Lynch, 2002).
    [SlowFact]
    public void Expectations_that_only_hold_apart_are_named_as_a_conflict()
    {
        string file = Repository.PathOf("tests", "data", "vary", "impossible.yaml");

        var result = VaryResult.Parse(
            InProcessCli.Run("", "vary", file, "-o", "json", "--jobs", "1", "--max-runs", "12")
        );

        Assert.Equal(
            ["availability > 99%", "history(users) is linearizable"],
            result.Conflict.Select(one => one.Without)
        );
        Assert.Equal("", result.Conflict[0].Change);
        Assert.StartsWith("components.db.consistency=", result.Conflict[1].Change);
    }

    // Four blocked workers that each wait 100 ms for the database finish under 40 of 60 requests a second.
    [SlowFact]
    public void A_default_that_is_a_choice_is_replaced_by_its_alternative()
    {
        const string Waiting = """
            duration: 5s
            components:
              app: {kind: service, replicas: 1, workers: 4, service-time: 1ms, calls: [db]}
              db: {kind: service, replicas: 1, workers: 99, service-time: 100ms}
            workload: [{name: users, target: app, rate: 60/s}]
            expect: [{that: availability > 99%}]
            """;

        Assert.Contains("components.app.while-waiting", VaryResult.Of(Waiting).DependsOn);
        Assert.DoesNotContain(
            "components.app.while-waiting",
            VaryResult.Of(Waiting, "--set", "components.app.while-waiting=free").DependsOn
        );
    }

    [Fact]
    public void A_passing_design_gets_only_what_it_depends_on()
    {
        var result = VaryResult.Of(Overloaded, "--set", "pool=2");

        Assert.Equal(0, result.Exit);
        Assert.Empty(result.Listed);
        Assert.Equal(["workload.users.rate"], result.DependsOn);
    }

    [Fact]
    public void A_file_without_expectations_gets_the_metrics_of_its_table() =>
        Assert.Equal(
            ["components.api.service-time"],
            VaryResult
                .Of(
                    "duration: 5s\ncomponents: {api: {kind: service, workers: 9}}\nworkload: [{name: users, "
                        + "target: api, rate: 20/s}]"
                )
                .DependsOn
        );

    [Fact]
    public void A_change_that_switches_off_an_expectation_is_dropped() =>
        Assert.Equal(
            "other expectations apply",
            VaryResult.Of(Overloaded + "\n    when: {pool: 1}", "--max-runs", "1").ReasonFor("params.pool=3")
        );

    [Theory]
    [InlineData("--max-runs", "1", 2)]
    [InlineData("--time-limit", "0s", 2)]
    [InlineData("--max-runs", "200", 1)]
    public void Only_a_finished_search_reports_that_nothing_passes(string flag, string value, int exit) =>
        Assert.Equal(
            exit,
            VaryResult
                .Of(Overloaded + "\n  - that: max(latency) < 50ms", "--set", "duration=3s", flag, value)
                .Exit
        );

    [SlowFact]
    public void Meeting_a_latency_limit_by_refusing_requests_has_a_caveat() =>
        Assert.Contains(
            "of the requests without any fault",
            VaryResult
                .Of(
                    Overloaded.MustReplace("availability > 99%", "p99(latency) < 1500ms"),
                    "--set",
                    "workload.users.timeout=30s"
                )
                .Listed.Single(one => one.Change == "components.api.queue.limit=10")
                .Caveats
        );

    [SlowFact]
    public void A_fallback_that_hides_failed_reads_has_a_caveat()
    {
        const string Down = """
            duration: 10s
            components:
              web: {kind: service, workers: 9, calls: [prices]}
              prices: {kind: service}
            workload: [{name: users, target: web, rate: 20/s, keys: {count: 1}, mix: {read: 100%}}]
            faults: [{id: down, at: 5s, inject: crash, service: prices}]
            expect: [{that: availability > 99%}]
            """;

        Assert.Contains(
            "hides failed reads",
            VaryResult.Of(Down).Listed.First(one => one.Change.Contains("fallback")).Caveats
        );
    }

    // The checkers decide almost every simulated history, so the test withdraws the evidence of one row.
    [SlowTheory]
    [InlineData("", "")]
    [InlineData("verdict", ".* is linearizable: the budget ran out")]
    [InlineData("losses", "some acknowledged writes may be lost")]
    public void A_survey_row_without_a_verdict_is_a_caveat(string withdrawn, string reason)
    {
        const string LocalReads = """
            duration: 4s
            params: {reads: local}
            components: {db: {kind: kv-store, protocol: raft, raft: {reads: "${reads}"}}}
            workload: [{name: users, target: db, clients: 6, roam: 100%, rate: 50/s, keys: {count: 1}}]
            check: [{history: users, models: [linearizable]}]
            """;
        RunResult Withdraw(PlannedRun run, RunResult result) =>
            (run.Resolved.Contains("db:down") && run.Resolved.Contains("read-index") ? withdrawn : "") switch
            {
                "verdict" => result with
                {
                    Models =
                    [
                        result.Models[0] with
                        {
                            Judgement = Judgement.Unknown,
                            Because = "the budget ran out",
                        },
                    ],
                },
                "losses" => result with
                {
                    Workloads = [result.Workloads[0] with { AreAllLossesKnown = false }],
                },
                _ => result,
            };

        var result = VaryResult.Parse(
            InProcessCli.Run(
                LocalReads,
                _ => new ObservedLaboratory { AfterRun = Withdraw },
                ["vary", "-", "-o", "json", "--jobs", "1", "--max-runs", "1"]
            )
        );

        Assert.Matches(
            reason.Length == 0 ? "^$" : $"^the result is unknown if db crashes.*: {reason}$",
            result.Listed.Single(one => one.Change == "params.reads=read-index").Caveats
        );
    }

    [Fact]
    public void A_repeat_selects_one_entry_of_a_matrix_and_changes_its_decision() =>
        Assert.Contains(
            "simlab run - --set pool=1 --set load=11/s --set components.api.workers=2",
            VaryResult
                .Of(
                    Overloaded
                        .MustReplace("11/s", "'${load}'")
                        .MustReplace(
                            "{pool: 1}",
                            "{pool: 1, load: 11/s}\nmatrix: {include: [{pool: 1}, {pool: 1, load: 1/s}]}"
                        )
                )
                .Listed.Select(one => one.Repeat)
        );

    [Fact]
    public void An_interrupt_keeps_the_changes_that_were_challenged()
    {
        var result = VaryResult.Parse(
            InProcessCli.Run(
                Overloaded,
                shell => new ObservedLaboratory
                {
                    BeforeLoad = source =>
                    {
                        if (source.Seed == 2 && source.Sets.Contains("components.api.replicas=2"))
                        {
                            shell.Interrupt();
                        }
                    },
                },
                ["vary", "-", "-o", "json", "--jobs", "1"]
            )
        );

        Assert.Equal(130, result.Exit);
        Assert.Equal(["params.pool=2"], result.Sound);
        Assert.False(result.Design.GetProperty("search_complete").GetBoolean());
    }

    [Fact]
    public void A_run_over_the_budget_is_cut_off_and_does_not_disturb_the_next()
    {
        PlannedRun Plan(string duration) =>
            Laboratory
                .Create()
                .Load(
                    new()
                    {
                        Path = "a.yaml",
                        Text = "scenario: v1\nname: a\n" + Overloaded,
                        Sets = [$"duration={duration}"],
                    }
                )
                .Runs[0];

        DerivedOutcome<string>[] outcomes = new BoundedRuns(new(new(CancellationToken.None)), 5_000).Run(
            [Plan("3s"), Plan("100h"), Plan("3s")],
            (_, run) => $"{run.Fingerprint}"
        );

        Assert.Equal([null, "cut off after 5,000 events", null], outcomes.Select(one => one.Problem));
        Assert.Equal(outcomes[0], outcomes[2]);
    }

    [Fact]
    public void Longer_faults_keep_their_order_and_outlast_a_raised_duration()
    {
        const string Faults = """

            faults:
              - {id: slow, at: 2s, for: 5s, inject: slow-service, service: api, add: 1ms}
              - {id: stop, at: 3s, for: 4s, inject: pause, nodes: [a]}
            """;
        PlannedRun planned = Laboratory
            .Create()
            .Load(
                new()
                {
                    Path = "a.yaml",
                    Text = $"scenario: v1\nname: a\n{Overloaded}\n    during: 10s..20s{Faults}",
                }
            )
            .Runs[0];
        string[] paths =
        [
            "faults.slow.for",
            "faults.stop.at",
            "faults.stop.for",
            "duration",
            "expect.0.during",
        ];

        // The first second becomes twice the raised 4 s, and the next four become five times as long.
        Assert.Equal(
            ["28s", "10s", "20s", "53s", "33s..43s"],
            paths.Select(new StretchedScenario(planned).WithLongerFaults(new(4_000_000_000)).Scenario.TextAt)
        );
    }

    [SlowFact]
    public void The_output_of_vary_is_unchanged()
    {
        CommandTranscript transcript = new("vary");
        transcript.Write("tiny.yaml", $"scenario: v1\nname: tiny\n{Overloaded}\n");
        transcript.Write("two.yaml", $"scenario: v1\nname: two\n{Overloaded}\nmatrix: {{pool: [1, 2]}}\n");

        transcript.Run("vary @/tiny.yaml -v", 120);
        transcript.Run("vary @/tiny.yaml -o md");
        transcript.Run("vary @/tiny.yaml --max-runs 2 -o json");
        transcript.Run("vary @/two.yaml");
        transcript.Run("vary @/tiny.yaml --time-limit 0s");

        transcript.AssertUnchanged();
    }

    [SlowFact]
    public void The_page_has_a_tornado_chart_and_does_not_depend_on_the_number_of_jobs()
    {
        string page = InProcessCli.Run(Overloaded, "vary", "-", "-v", "-o", "html", "--jobs", "1").Output;

        Assert.Contains("<figure class=\"tornado\"><figcaption><b>availability</b>", page);
        Assert.Equal(
            page,
            InProcessCli.Run(Overloaded, "vary", "-", "-v", "-o", "html", "--jobs", "3").Output
        );
    }
}
