using System.Text.Json;
using System.Xml.Linq;
using Simulation.Results.Running;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Cli;

/// <summary>No command passes an experiment that did not take place, and every output says why.</summary>
public sealed class EvidenceRuleTests
{
    private const string Store = """
        duration: 4s
        topology: {message-cost: 2ms, regions: {dc: {nodes: [a, b, c]}}}
        components: {db: {kind: kv-store, protocol: raft}}
        workload: [{name: users, target: db, rate: 20/s, keys: {count: 3}}]

        """;

    private const string Passes = "expect: [{that: lost_writes == 0}]\n";

    /// <summary>No node restarts, so the trigger never fires.</summary>
    private const string Idle = "faults: [{id: f, upon: node-restarted, inject: crash, roles: [trigger]}]\n";

    private const string Optional =
        "faults: [{id: f, upon: node-restarted, inject: crash, roles: [trigger], optional: true}]\n";

    private const string Designs =
        "designs: {one: {}, other: {components: {db: {raft: {pre-vote: false}}}}}\n";

    [Theory]
    [InlineData(Idle + Passes, 2)]
    [InlineData(Idle, 2)]
    [InlineData(Idle + "expect: [{that: lost_writes > 0}]", 1)]
    [InlineData(Optional + Passes, 0)]
    [InlineData(Passes + "faults: [{id: f, at: 1s, inject: clock-skew, nodes: [a], offset: 1ms}]", 0)]
    [InlineData(Passes + "swarm: {faults: [move-leaders]}", 2)]
    [InlineData(Passes + "swarm: {chance: 0.0001%}", 0)]
    public void A_run_passes_only_if_its_written_faults_took_place(string rest, int exit) =>
        AssertExit(exit, Run(rest));

    [Theory]
    [InlineData("-q")]
    [InlineData("--output=plain")]
    [InlineData("--output=json")]
    [InlineData("--output=junit")]
    [InlineData("--output=github")]
    [InlineData("--output=md")]
    [InlineData("--output=html")]
    public void Every_output_gives_the_reason_and_the_remedy(string format) =>
        Assert.Matches(
            "(?s)Fault f was not applied.*node-restarted.*optional: true",
            Run(Idle + Passes, format).Output
        );

    [Fact]
    public void No_expectation_passes_without_the_fault()
    {
        JsonElement run = JsonElement.Parse(Run(Idle + Passes, "--output=json").Output).GetProperty("runs")[
            0
        ];

        Assert.Equal("unknown", run.GetProperty("expectations")[0].GetProperty("judgement").GetString());
        Assert.Equal("not-applied", run.GetProperty("faults")[0].GetProperty("status").GetString());
    }

    [Theory]
    [InlineData(Store + Idle, 2, "error")]
    [InlineData(Store + "check: [{history: users, models: [bounded-staleness]}]", 2, "error")]
    [InlineData("duration: 1s\ncomponents: {db: {kind: kv-store, protocol: raft}}\nworkload: []", 2, "error")]
    [InlineData(
        """
            duration: 4s
            topology: {regions: {dc: {nodes: [a, b]}}}
            components: {db: {kind: kv-store, protocol: multi-leader}}
            workload: [{name: users, target: db, rate: 50/s, keys: {count: 1}, roam: 100%}]
            faults: [{id: cut, at: 1s, inject: partition, groups: [[a], [b]], clients: spared}]
            check: [{history: users, models: [linearizable]}]
            """,
        1,
        "failure"
    )]
    public void JUnit_and_annotations_agree_with_the_exit_code_without_expectations(
        string scenario,
        int exit,
        string element
    )
    {
        var junit = InProcessCli.Run(scenario, "run", "-", "--no-report", "--seed=1", "--output=junit");

        AssertExit(exit, junit);
        Assert.Single(XDocument.Parse(junit.Output).Descendants(element));
        Assert.StartsWith(
            "::error",
            InProcessCli.Run(scenario, "run", "-", "--no-report", "--output=github").Output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(Idle, 2, "--fail-on=availability worse by 50%")]
    [InlineData(Idle, 1, "--fail-on=availability > 1%")]
    [InlineData(Idle, 2, "--output=plain")]
    [InlineData(Optional, 0, "--fail-on=availability worse by 50%")]
    public void A_comparison_needs_the_faults(string faults, int exit, string option) =>
        AssertExit(exit, InProcessCli.Run(Store + Designs + faults, "compare", "-", "--seeds=2", option));

    [Theory]
    [InlineData("mix: {read: 100%}", "lost_writes > 0", 2)]
    [InlineData("mix: {read: 100%}", "any worse by 90%", 0)]
    [InlineData("keys: {count: 1000000}", "stale-reads worse", 2)]
    [InlineData("keys: {count: 2}", "stale-reads worse", 0)]
    public void A_gate_does_not_pass_on_a_count_that_could_only_be_zero(string load, string rule, int exit) =>
        AssertExit(
            exit,
            InProcessCli.Run(
                Store.MustReplace("keys: {count: 3}", load)
                    + Designs.MustReplace("pre-vote: false", "pre-vote: true"),
                "compare",
                "-",
                "--seeds=2",
                "--fail-on",
                rule
            )
        );

    [Theory]
    [InlineData("redis-sentinel", 2)]
    [InlineData("patroni", 0)]
    public void A_gate_does_not_pass_on_a_loss_that_the_model_hides(string product, int exit)
    {
        string scenario = $$"""
            duration: 20s
            components: {db: {product: {{product}} } }
            workload: [{name: users, target: db, rate: 5/s, mix: {write: 100%} }]
            faults: [{id: f, at: 5s, inject: move-leaders, component: db}]
            designs: {one: {}, other: {components: {db: {disk: {fsync: 2ms} } } } }
            """;

        AssertExit(
            exit,
            InProcessCli.Run(scenario, "compare", "-", "--seeds=2", "--fail-on=lost_writes > 0")
        );
    }

    [Theory]
    [InlineData("fault g takes place", null)]
    [InlineData("liveness", "liveness when fault f takes place")]
    public void A_sweep_needs_each_check_under_each_fault_but_not_all_faults_together(
        string untested,
        string? missed
    ) =>
        Assert.Equal(
            missed,
            EvidenceRule
                .FindNeverTested([new() { ["fault f takes place"] = "" }, new() { [untested] = "" }])
                ?.Claim
        );

    [SlowTheory]
    [InlineData(Idle, 2)]
    [InlineData("faults: [{id: f, at: 1s, inject: crash, nodes: [a]}]", 0)]
    public void A_capacity_under_a_fault_needs_the_fault(string faults, int exit) =>
        AssertExit(exit, InProcessCli.Run(Store + faults, "capacity", "-", "--fault=f", "--stall=0s"));

    [SlowFact]
    public void A_capacity_that_rests_on_a_known_gap_is_unknown()
    {
        string text =
            Store.MustReplace(
                "kind: kv-store, protocol: raft",
                "product: cassandra, consistency_level: EACH_QUORUM"
            ) + "faults: [{id: f, at: 1s, inject: crash, nodes: [a]}]";

        var result = InProcessCli.Run(text, "capacity", "-", "--fault=f", "--stall=0s");

        AssertExit(2, result);
        Assert.Contains("EACH_QUORUM", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_fault_after_the_healing_is_reported_before_the_run()
    {
        var result = Run(
            "liveness: {heal-at: 1s, must-progress-within: 2s}\nfaults: [{id: f, at: 2s, inject: crash, nodes: [a]}]"
        );

        AssertExit(2, result);
        Assert.Contains("liveness.heal-at", result.Error, StringComparison.Ordinal);
    }

    // Node a wins about a third of the first elections.
    [SlowTheory]
    [InlineData(
        "faults: [{id: f, at: 3s, for: 10ms, inject: pause, nodes: [a], roles: [leader]}]",
        0,
        "Only other trials"
    )]
    [InlineData(Idle, 2, "0 passed, 0 failed, 16 unknown")]
    [InlineData("swarm: {chance: 0.0001%}", 2, "no trial shows that the swarm applies a fault")]
    [InlineData(
        "params: {cue: any-event}\nmatrix: {cue: [any-event, node-restarted]}\n"
            + "faults: [{id: f, upon: '${cue}', for: 10ms, inject: pause, nodes: [a]}]",
        2,
        "16 passed, 0 failed, 16 unknown"
    )]
    public async Task A_sweep_needs_each_fault_in_some_trial_of_each_design(
        string faults,
        int exit,
        string text
    )
    {
        using Site site = new();
        site.Write("test.yaml", "scenario: v1\nname: test\n" + Store + Passes + faults);

        var sweep = await site.RunAsync("sweep", "test.yaml", "--seeds", "1..16");

        AssertExit(exit, (sweep.Exit, sweep.Output, ""));
        Assert.Contains(text, sweep.Output, StringComparison.Ordinal);
    }

    private static (int Exit, string Output, string Error) Run(string rest, params string[] options) =>
        InProcessCli.Run(Store + rest, ["run", "-", "--no-report", .. options]);

    private static void AssertExit(int exit, (int Exit, string Output, string Error) result) =>
        Assert.True(result.Exit == exit, $"exit {result.Exit}\n{result.Output}{result.Error}");
}
