using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Transactions on a primary with standbys, across failovers.</summary>
public sealed class PrimaryStandbyDatabaseTests
{
    private const string Patroni = "isolation: serializable, failover: patroni";
    private const string Partition =
        "{id: first, at: 2s, for: 30s, inject: partition, groups: [[p1], [p2, p3]]}";
    private const string LagThenCrash =
        "{id: first, at: 2s, for: 2s, inject: partition, groups: [[p1], [p2, p3]]}, "
        + "{id: second, at: 4s, for: 40s, inject: crash, nodes: [p1]}";

    public static MatrixTheoryData<string, string> SynchronousFailovers =>
        new(
            [
                "isolation: serializable, failover: patroni, replication: {mode: semi-sync}",
                "isolation: serializable, failover: rds-multi-az",
                "isolation: serializable, failover: rds-multi-az-cluster",
                "isolation: serializable, failover: aurora",
                "isolation: strict-serializable, primary: p1, replicas: [p2, p3], replication: {mode: sync}",
            ],
            [
                Partition,
                "{id: first, at: 2s, for: 30s, inject: crash, nodes: [p1]}",
                "{id: first, at: 2s, for: 30s, inject: pause, nodes: [p1]}",
                "{id: first, at: 2s, for: 30s, inject: wipe, nodes: [p1]}",
            ]
        );

    [Theory]
    [InlineData(LagThenCrash)]
    [InlineData(
        "{id: first, at: 2s, inject: partition, groups: [[p1], [p2, p3]]}, "
            + "{id: second, at: 4s, inject: crash, nodes: [p1]}"
    )]
    public void Asynchronous_failover_loses_exactly_the_transactions_committed_in_isolation(string faults)
    {
        RunResult run = Run(Patroni, "list-append", faults, "rolled_back_writes > 0");

        WorkloadOutcome orders = run.Workloads[0];
        int[] isolated =
        [
            .. Commits(run)
                .Where(commit => commit.Completed < run.Faults[1].Start + 1.Seconds)
                .Where(commit => commit.Invoked >= run.Faults[0].Start)
                .Select(commit => commit.Index),
        ];
        Assert.NotEmpty(isolated);
        Assert.Equal(isolated, orders.LostWrites.Select(write => write.Index));
        TestScenario.AssertHeld(
            Run(Patroni, "list-append", faults, $"rolled_back_writes == {isolated.Length}")
        );
    }

    [Fact]
    public void Asynchronous_failover_never_loses_half_of_a_transfer() =>
        TestScenario.AssertHeld(
            Run(Patroni, "bank", LagThenCrash, "lost_writes > 0", "history(orders) is bank")
        );

    [Fact]
    public void An_isolated_patroni_primary_stops_committing_before_a_standby_is_promoted()
    {
        RunResult run = Run(Patroni, "list-append", Partition, "lost_writes > 0");

        SimTime lastLost = run.Workloads[0].LostWrites.Max(write => write.Completed)!.Value;
        Assert.InRange((lastLost - run.Faults[0].Start).TotalSeconds, 10, 20);
    }

    [Theory]
    [InlineData("[[p1], [p2, p3]]", false)]
    [InlineData("[[p1, p3], [p2]]", true)]
    public void A_synchronous_patroni_primary_commits_without_its_standby_only_with_a_majority(
        string groups,
        bool commits
    )
    {
        RunResult run = Run(
            $"{Patroni}, replication: {{mode: semi-sync}}, primary-backup: {{witnesses: [p3]}}",
            "list-append",
            $"{{id: cut, at: 2s, for: 30s, inject: partition, groups: {groups}}}",
            "lost_writes == 0"
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(
            commits,
            Commits(run).Any(commit => (commit.Invoked - SimTime.Zero).TotalSeconds is > 3 and < 30)
        );
    }

    [SlowTheory]
    [MemberData(nameof(SynchronousFailovers))]
    public void Synchronous_failover_loses_nothing_and_serves_again(string replication, string fault)
    {
        string scenario = Scenario(
            replication,
            "list-append",
            fault,
            ["lost_writes == 0", "rolled_back_writes == 0", "history(orders) is strict-serializable"]
        );

        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(scenario, "duration=130s")[0]);

        TestScenario.AssertHeld(run);
        Assert.Contains(Commits(run), commit => commit.Invoked > SimTime.Zero + 125.Seconds);
    }

    [Theory]
    [InlineData("read-committed")]
    [InlineData("snapshot-isolation")]
    [InlineData("serializable")]
    public void Isolation_holds_across_crashes_full_copies_and_switchovers(string level)
    {
        RunResult run = Run(
            $"isolation: {level}, replication: {{mode: sync}}, "
                + "service-time: 20ms, primary-backup: {primary: p1, log-kept: 5, fail-back: {after: 1s}}",
            "list-append",
            "{id: crashes, at: 2s, every: 12s, for: 6s, inject: crash, nodes: [p1]}",
            "lost_writes == 0",
            $"history(orders) is {level}"
        );

        TestScenario.AssertHeld(run);
        Assert.Contains(run.Happenings, happening => happening.Name == "full-copy");
        Assert.Contains(run.Happenings, happening => happening.Name == "failed-back");
    }

    [Fact]
    public void Replicas_converge_after_two_of_them_are_promoted_at_once() =>
        TestScenario.AssertHeld(
            Run(
                Patroni,
                "list-append",
                "{id: apart, at: 2s, for: 5s, inject: partition, groups: [[p1], [p2], [p3]]}, "
                    + string.Join(
                        ", ",
                        Enumerable
                            .Range(3, 4)
                            .Select(at =>
                                $"{{id: force-{at}, at: {at}s, for: 1s, optional: true, inject: forced-split-brain}}"
                            )
                    ),
                "lost_writes > 0",
                "converged within 45s"
            )
        );

    [Fact]
    public void A_planted_lost_update_is_caught_on_a_primary()
    {
        const string Database =
            "isolation: snapshot-isolation, failover: patroni, service-time: 50ms, planted: lost-update";

        RunResult run = Run(Database, "list-append", "", "history(orders) is snapshot-isolation");

        Assert.Equal(Judgement.Failed, run.Expectations[0].Judgement);
    }

    [Theory]
    [InlineData("primary: p1, replicas: [p2], shards: 2", "several shards: replace 'primary'")]
    [InlineData("failover: patroni, primary-backup: {reads: any}", "on the workload or step")]
    [InlineData(
        "replication: {mode: sync}, commit: paxos-commit",
        "remove 'replication.mode' to replicate with Raft"
    )]
    [InlineData("failover: etcd", "use patroni, rds-multi-az or aurora")]
    [InlineData("failover: patrony", "patroni")]
    [InlineData("primary-backup: {mode: sync}", "set 'replication.mode' or 'product: patroni'")]
    public void An_unsupported_combination_names_an_alternative(string options, string advice)
    {
        string scenario = Scenario($"isolation: serializable, {options}", "bank", "", []);

        InvalidDataException error = Assert.Throws<InvalidDataException>(() => TestScenario.Load(scenario));

        Assert.Contains(advice, error.Message, StringComparison.Ordinal);
    }

    private static IEnumerable<Operation> Commits(RunResult run) =>
        run.Workloads[0]
            .Whole.Operations.Where(operation =>
                operation is { Outcome: Outcome.Succeeded, OnlyReads: false }
            );

    private static RunResult Run(string database, string workload, string faults, params string[] expected) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(Scenario(database, workload, faults, expected))[0]);

    private static string Scenario(string database, string workload, string faults, string[] expected) =>
        $$$"""
            scenario: v1
            name: postgres
            params: {duration: 55s}
            duration: ${duration}
            topology:
              regions: {eu: {nodes: [p1, p2, p3]}}
            components: {db: {kind: database, {{{database}}} }}
            workload: [{name: orders, kind: {{{workload}}}, target: db, rate: 10/s, keys: {count: 5}}]
            faults: [{{{faults}}}]
            expect: [{{{string.Join(", ", expected.Select(that => $"{{that: '{that}'}}"))}}}]
            """;
}
