using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Runs.Blocks;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

/// <summary>Tests the lines on why designs differ. Their amounts follow from the scenario's text.</summary>
public sealed class DesignContrastTests
{
    private const string Limited = """
        components:
          api: {kind: service}
          edge: {kind: gateway, routes: [{to: api}], limit: {rate: "${limit}", burst: 1}}
        params: {limit: 1/s}
        workload: [{name: app, target: edge, rate: 20/s, clients: 1, arrival: constant}]

        """;

    private const string TwoRegions = """
        topology:
          regions: {eu: {nodes: [a, b]}, us: {nodes: [c]}}
          links: [{between: [eu, us], latency: 50ms}]

        """;

    [Theory]
    [InlineData("[5/s, 1000/s]", true)]
    [InlineData("[5/s, 4/s]", false)]
    public void A_safeguard_is_named_only_if_another_design_lacks_it(string limits, bool isNamed) =>
        Assert.Equal(
            isNamed,
            Screen(Run($"{Limited}matrix: {{limit: {limits}}}"))
                .Contains("edge: its rate limit rejected", StringComparison.Ordinal)
        );

    [Fact]
    public void A_remote_write_is_explained_by_its_round_trip()
    {
        string screen = Screen(
            Run(
                TwoRegions
                    + """
                    components: {db: {kind: kv-store, protocol: "${protocol}"}}
                    params: {protocol: raft}
                    matrix: {protocol: [primary-backup, multi-leader]}
                    workload: [{name: app, target: db, rate: 20/s, keys: {count: 100000}, mix: {write: 100%}}]
                    """
            )
        );

        Assert.Matches(
            @"primary-backup\] db: a typical write from us took 10\dms, for the round trip to eu",
            screen
        );
        Assert.Matches(@"multi-leader\] db: a typical write waited for no other region", screen);
    }

    [Theory]
    [InlineData("crash, nodes: [c]", true)]
    [InlineData("partition, groups: [[a], [c]]", true)]
    [InlineData("crash, service: cache", false)]
    [InlineData("crash, nodes: [b]", false)]
    public void A_cache_that_could_not_fall_back_says_why(string fault, bool isNamed)
    {
        RunResult[] runs = Run(
            $$$"""
            topology: {regions: {dc: {nodes: [a, b, c]} }}
            components:
              db: {kind: database, runs-on: [b]}
              cache: {kind: cache, of: db, runs-on: [c]}
              api: {kind: service, runs-on: [a], calls: [cache]}
            workload: [{name: app, target: api, rate: 10/s, mix: {read: 100%}, timeout: 3s}]
            faults: [{id: lost, at: 1s, inject: {{{fault}}}}]
            """
        );

        Assert.Equal(isNamed, Screen(runs).Contains("nothing fell back to db", StringComparison.Ordinal));
    }

    [Fact]
    public void One_outage_of_a_replica_is_described_once()
    {
        RunResult run = Run(
            """
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: app, target: db, rate: 20/s}]
            """
        )[0];
        SimTime start = SimTime.Zero + 1.Seconds;
        CauseOutcome Met(string state, int failed) =>
            new("app", null, "db", new(CauseVerb.WaitingFor, "db") { State = state }, failed, 0, start, start)
            {
                Description = new(CauseVerb.WaitingFor, "db") { State = state },
                SlowAfter = 1.Seconds,
                Condition = new($"db had {state}", start, null, false) { IsReplicaOutage = true },
            };

        string[] reasons = RequestSentences.Of(
            new CauseChain(run, null, [Met("1 of 3 replicas down", 10), Met("a replica down", 10)], []),
            isSlow: false
        );

        Assert.EndsWith("failed because db had 1 of 3 replicas down.", reasons[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Clients_that_are_cut_off_from_a_new_leader_are_not_said_to_reach_it() =>
        Assert.DoesNotContain(
            TestScenario.Run(TestScenario.LoadFile("hello-partition.yaml")[0]).Mechanisms,
            one => one.Name == "remote-leader"
        );

    [SlowFact]
    public void The_errors_of_a_bad_release_are_not_traced_to_a_fault_that_overlaps_them() =>
        Assert.Null(
            Assert
                .Single(TestScenario.Run(TestScenario.LoadFile("swarm-of-platforms.yaml")[0]).Causes, one =>
                    one.Cause.Error?.Label == "application error"
                )
                .Fault
        );

    [SlowFact]
    public void A_later_rollout_is_not_traced_to_an_edit_that_self_heal_has_reverted()
    {
        RunResult run = TestScenario.Run(TestScenario.LoadFile("gitops-drift.yaml", "heal=true")[0]);

        // The edit is at 420 s, and the next commit at 900 s.
        Assert.InRange(
            run.Causes.Where(one => one is { Fault: "by-hand", Failed: > 0 })
                .Max(one => one.Last.TotalSeconds),
            420,
            480
        );
    }

    /// <summary>Every call fails, and a budget of 10% allows fewer retries than one for each call.</summary>
    [Theory]
    [InlineData("")]
    [InlineData(", hedge: {after: 5s}")]
    public void Retries_and_their_budget_are_recorded_with_and_without_a_pipeline(string strategy)
    {
        RunResult run = Run(
            $$$"""
            topology: {regions: {dc: {nodes: [a, b]} }}
            components:
              leaf: {kind: service, runs-on: [b]}
              web:
                kind: service
                runs-on: [a]
                endpoints:
                  page:
                    steps: [{call: leaf, policy: {timeout: 50ms, retry: {max: 1, budget: 10%}{{{strategy}}} }}]
            workload: [{name: app, target: web, rate: 20/s, mix: {read: 100%}}]
            faults: [{id: cut, at: 1s, inject: crash, nodes: [b]}]
            """
        )[0];

        Assert.Contains(run.Mechanisms, one => one.Name == "retry");
        Assert.Contains(run.Mechanisms, one => one.Name == "retry-budget");
    }

    [SlowTheory]
    [InlineData("idempotency-key.yaml", "design=failover", "acknowledged a write of (?!pay )")]
    [InlineData("clouds-apart.yaml", "design=raft", "1 node cut off in part")]
    public void A_line_names_exactly_what_was_affected(string file, string design, string pattern) =>
        Assert.Matches(pattern, Screen(TestScenario.Run(TestScenario.LoadFile(file, design)[0])));

    private static RunResult[] Run(string text) =>
        [
            .. TestScenario
                .Load($"scenario: v1\nname: contrast\nduration: 5s\n{text}")
                .Select(TestScenario.Run),
        ];

    /// <summary>Returns the first screen, followed by the full report.</summary>
    internal static string Screen(params RunResult[] runs) => Brief(runs) + Verbose(runs);

    internal static string Brief(params RunResult[] runs) => Print(runs, Formats.Brief);

    internal static string Verbose(params RunResult[] runs) => Print(runs, Formats.Verbose);

    private static string Print(RunResult[] runs, Formats format)
    {
        Report report = new(runs);
        var facts = new TerminalFacts(null, "report.html", runs.Length, null, false, report.Exit);
        return TerminalReport.Plain(TerminalReport.Compose(report, facts, format));
    }
}
