using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

/// <summary>Checks that a report states what faults did and claims no more than the run showed.</summary>
public sealed class OutcomeWordingTests
{
    private const string Store = "db: {kind: kv-store, protocol: raft, runs-on: [a]}";
    private const string Writes = "target: db, mix: {write: 100%}";
    private const string Drain = "inject: node-drain, nodes: [b]";
    private const string Rollout = "inject: rollout, component: k8s.web";

    [Theory]
    [InlineData("crash", "b", true)]
    [InlineData("pause", "b", true)]
    [InlineData("rolling-restart", "b", true)]
    [InlineData("crash", "a, b", false)]
    public void A_fault_on_nodes_without_a_process_has_no_effect(string kind, string nodes, bool isIdle)
    {
        FaultOutcome fault = Run(
            Store,
            Writes,
            $"{{id: f, at: 1s, for: 2s, inject: {kind}, nodes: [{nodes}]}}"
        ).Faults[0];

        Assert.Equal(isIdle, fault.TouchedNothing);
        Assert.Equal(isIdle, fault.Effect.EndsWith("no process runs there", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("budget: {minAvailable: 1}", Drain, @"drain of b completed at \d")]
    [InlineData(
        "budget: {minAvailable: 100%}",
        Drain,
        @"budget of web at 1\.\ds and unfinished at the end of the run$"
    )]
    [InlineData(
        "budget: {minAvailable: 100%}",
        Drain + ", for: 9s",
        "budget of web .* when the fault ended$"
    )]
    [InlineData(
        "budget: {minAvailable: 100%}",
        "inject: spot-loss, nodes: [b], notice: 5s",
        "unfinished at shutdown"
    )]
    [InlineData("pull: 1s", Rollout, @"^1 rollout started, completed at \d")]
    [InlineData("pull: 10m", Rollout, "^1 rollout started, unfinished at the end of the run$")]
    [InlineData("pull: 10m, rollout: {deadline: 10s}", Rollout, @"stuck at 1\d.\ds and unfinished")]
    [InlineData("pull: 1s", Rollout + ", version: v1", "the version was already v1$")]
    public void A_drain_or_rollout_states_its_outcome(string deployment, string fault, string expected) =>
        Assert.Matches(
            expected,
            Run(
                $"k8s: {{kind: cluster, deployments: {{web: {{replicas: 3, {deployment}}}}}}}",
                "target: k8s.web, lasts: 1s",
                $"{{id: f, at: 1s, {fault}}}",
                seconds: 90
            )
                .Faults[0]
                .Effect
        );

    [Fact]
    public void A_controlled_shutdown_is_a_leader_change_without_a_gap() =>
        Assert.Matches(
            "leader change.* without a gap",
            Run(
                "kafka: {kind: message-broker, partitions: 6, replicas: 3}",
                "target: kafka, kind: messages",
                "{id: f, at: 10s, for: 7s, inject: rolling-restart, nodes: [b], drain: 5s}",
                seconds: 18
            )
                .Faults[0]
                .Effect
        );

    [Fact]
    public void The_full_report_has_the_availability_during_every_fault()
    {
        IEnumerable<string> faults = Enumerable
            .Range(0, 4)
            .Select(second => $"{{id: f{second}, at: {second}s, for: 500ms, inject: pause, nodes: [a]}}");

        Assert.Matches("f0 +f1 +f2 +f3 ", Terminal(Run(Store, Writes, string.Join(", ", faults))));
    }

    [Theory]
    [InlineData(Writes, false)]
    [InlineData("target: db", true)]
    public void A_consistency_model_is_shown_only_for_a_history_with_reads(string workload, bool isShown)
    {
        RunResult run = Run(Store, workload, expect: "{that: history(u) is sequential}");

        Assert.Equal(isShown ? "linearizable" : "unknown", run.Workloads[0].Observed);
        Assert.Equal(isShown, ShowsModel(Terminal(run)));
        Assert.Equal(isShown, ShowsModel(SummaryMarkdown.Write(new Report([run]), [])));

        // The setup names the store's guarantee, whatever was observed.
        static bool ShowsModel(string text) =>
            text.Split('\n')
                .Any(line =>
                    line.Contains("linearizable", StringComparison.Ordinal)
                    && !line.Contains("db: kv-store", StringComparison.Ordinal)
                );
    }

    [Theory]
    [InlineData(60, true)]
    [InlineData(2, false)]
    public void A_pass_that_rests_on_few_reads_shows_their_count(int keys, bool isShown)
    {
        RunResult run = Run(
            Store,
            $"target: db, keys: {{count: {keys}}}",
            expect: "{that: history(u) is sequential}"
        );

        Assert.Equal(
            isShown,
            Terminal(run).Contains("sequential' passed with only", StringComparison.Ordinal)
        );
        Assert.Equal(
            isShown,
            SummaryMarkdown
                .Write(new Report([run]), [])
                .Contains("linearizable (only", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_service_that_calls_two_stores_gets_a_note_on_dual_writes() =>
        Assert.Contains(
            Run(
                Store + ", kafka: {kind: message-broker}, api: {kind: service, calls: [db, kafka]}",
                "target: api, mix: {write: 100%}"
            ).Notes,
            note => note.Contains("a derived-store with 'by: dual-writes'", StringComparison.Ordinal)
        );

    private static string Terminal(RunResult run) =>
        TerminalReport.Plain(
            TerminalReport.Compose(
                new Report([run]),
                new TerminalFacts(null, null, 1, null, false, ExitCode.Held)
            )
        );

    private static RunResult Run(
        string components,
        string workload,
        string faults = "",
        int seconds = 5,
        string expect = ""
    ) =>
        ScenarioRunner.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: test
                    duration: {{{seconds}}}s
                    topology:
                      regions:
                        dc: {nodes: [a, b, c]}
                    components: { {{{components}}} }
                    workload: [{name: u, rate: 10/s, {{{workload}}} }]
                    faults: [{{{faults}}}]
                    expect: [{{{expect}}}]
                    """
                )
                .Single(),
            new RunOptions()
        );
}
