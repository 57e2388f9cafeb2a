using System.Text.RegularExpressions;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Runs.Blocks;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

/// <summary>Each scenario plants one mechanism, so the nodes, times and amounts follow from its text.</summary>
public sealed class WrongDataTests
{
    private const string PrimaryBackup =
        "kind: kv-store, protocol: primary-backup, primary-backup: {mode: async}";
    private const string Cut = "{id: cut, at: 3s, for: 5s, inject: partition, groups: [[a], [b, c]]}";
    private const string Harmless =
        "{id: other, at: 1s, for: 9s, inject: latency, add: 100us, links: [[b, c]]}";

    [Theory]
    [InlineData("db")]
    [InlineData("api")]
    public void A_write_on_an_isolated_primary_is_followed_to_its_rollback(string target)
    {
        RunResult run = Run(PrimaryBackup, $"{Harmless}, {Cut}", $"target: {target}");

        WrongDataOutcome loss = Assert.Single(run.WrongData, one => one.Kind == WrongDataKind.DestroyedWrite);
        Assert.Equal(run.Workloads[0].LostWrites.Count, loss.Count);
        Assert.Equal(["cut"], loss.Faults);
        Assert.Matches(
            @"^primary a acknowledged .*\(on a\)\n[bc] became primary .*\na discarded the last copy at 8.*two prim",
            string.Join('\n', loss.Evidence)
        );
    }

    [Fact]
    public void Two_losses_in_one_run_are_explained_apart()
    {
        RunResult run = Run(
            "kind: kv-store, protocol: raft",
            "{id: one, at: 3s, for: 1s, inject: wipe, nodes: [a]}, "
                + "{id: two, at: 9s, for: 1s, inject: wipe, nodes: [a]}",
            nodes: "a"
        );

        WrongDataOutcome[] losses = [.. run.WrongData.Where(one => one.Kind == WrongDataKind.DestroyedWrite)];
        Assert.Equal(["two", "one"], losses.SelectMany(one => one.Faults));
        Assert.StartsWith(
            "a lost its disk with the last copy at 3s",
            losses[1].Evidence[1],
            StringComparison.Ordinal
        );
        Assert.Equal(
            run.Workloads[0].LostWrites.Count(one => one.Invoked < SimTime.Zero + 3.Seconds),
            losses[1].Count
        );
    }

    [Theory]
    [InlineData("db")]
    [InlineData("api")]
    public void A_stale_read_names_the_lagging_replica_and_the_injected_lag(string target)
    {
        RunResult run = Run(
            "kind: kv-store, protocol: multi-leader",
            "{id: lag, at: 1s, inject: replication-lag, nodes: [c], add: 2s}",
            $"target: {target}, clients: {{dc: 6}}"
        );

        Assert.Matches(
            @"^db on c served .*\n.*it took 2(\.\d+)?s to reach c, during replication-lag 'lag'$",
            string.Join('\n', run.WrongData.First(one => one.Kind == WrongDataKind.StaleRead).Evidence)
        );
    }

    [Fact]
    public void A_correct_store_has_nothing_to_explain() =>
        Assert.Empty(Run("kind: kv-store, protocol: raft", Cut).WrongData);

    [Theory]
    [InlineData("true", "fractured-read")]
    [InlineData("false", "lost-update")]
    public void A_wrong_total_under_read_committed_names_the_anomaly(string locks, string mechanism)
    {
        // Locks leave only the audits' own skew, and audits at rest see only lost updates.
        string audit = locks == "true" ? "starts: 2s" : "starts: 4s";
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                $$$"""
                scenario: v1
                name: bank
                duration: 5s
                components: {db: {kind: database, isolation: read-committed}}
                workload:
                  - {name: first, kind: bank, target: db, keys: {count: 4}, mix: {read: 100%}, rate: 9/s, lasts: 1s}
                  - {name: pay, kind: bank, target: db, keys: {count: 4}, mix: {write: 100%}, rate: 100/s,
                     for-update: {{{locks}}}, starts: 2s, lasts: 1s}
                  - {name: last, kind: bank, target: db, keys: {count: 4}, mix: {read: 100%}, rate: 50/s, {{{audit}}}}
                expect: [{that: history(last) is bank}]
                """
            )[0]
        );

        Assert.Equal(mechanism, Assert.Single(run.WrongData).Mechanism);
    }

    [SlowTheory]
    [InlineData(
        "unclean-election",
        @"leader n1 .*\(on n1\) n2 became .*unclean: n1 had shrunk the ISR at 20"
    )]
    [InlineData(
        "clock-skew-breaks-leases",
        "stale reads.* still acted as leader, .*clock-drift 'wrong-clock'"
    )]
    [InlineData(
        "bank-on-shards",
        "the total was 10,000 .* partial commit.* never committed .* stopped at 6s"
    )]
    [InlineData("github-2018-43-seconds", "primary e1 .* w[12] became .*two primaries")]
    [InlineData("write-behind-crash", "write-behind buffer of cache .* at 20s.* still reached the store")]
    [InlineData("deleted-keys-return", "the last tombstone .* n3 never applied it")]
    [InlineData("active-active-conflicts", "an earlier write .* had a later timestamp")]
    [InlineData("acks-and-what-they-keep", "no acknowledgement .*partition 'cut-off' .*n1 never committed")]
    [InlineData("stale-set-race", "cache still returned the older value")]
    [InlineData("paused-lock-holder", "the fenced check failed")]
    public void The_first_cause_of_a_bundled_scenario_is_its_mechanism(string name, string pattern)
    {
        Report report = new([.. TestScenario.LoadFile($"{name}.yaml").Select(TestScenario.Run)]);

        Explanations explanations = new(report);

        Assert.Contains(report.Designs.SelectMany(design => explanations.Of(design).Take(1)), first =>
            Regex.IsMatch(string.Join(' ', first.Lines.Concat(first.Sentences)), pattern)
        );
    }

    private static RunResult Run(
        string store,
        string faults,
        string load = "target: db",
        string nodes = "a, b, c"
    ) =>
        TestScenario.Run(
            TestScenario.Load(
                $$$"""
                scenario: v1
                name: wrong
                duration: 12s
                topology: {regions: {dc: {nodes: [a, b, c, d, e, f]}} }
                components:
                  db: { {{{store}}}, runs-on: [{{{nodes}}}]}
                  api: {kind: service, calls: [db], runs-on: [d, e, f]}
                workload: [{name: app, {{{load}}}, rate: 30/s, keys: {count: 40}, mix: {read: 50%, write: 50%} }]
                faults: [{{{faults}}}]
                """
            )[0]
        );
}
