using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.RealSoftware;

/// <summary>What readers see after a timeout, a restart or a race. The recordings are in data/agreement.</summary>
public sealed class ReaderTests
{
    private const string Restart = "{id: down, at: 10s, for: 5s, inject: crash, nodes: [n2]}";
    private const string Replica = "{from: replica}";

    [SlowTheory]
    [InlineData("read-back-after-timeout", Judgement.Failed)]
    [InlineData("keep-rate", Judgement.Held)]
    [InlineData("keep-sticky", Judgement.Held)]
    public void A_session_outlasts_a_timeout_and_joins_no_other(string name, Judgement expected) =>
        Assert.All(Runs(Case(name), seeds: 3), run =>
            Assert.All(run.Expectations, one => Assert.Equal(expected, one.Judgement))
        );

    /// <summary>PyMongo's causal session was at most 0.9 s stale under these faults.</summary>
    [SlowFact]
    public void A_session_keeps_its_token_after_a_timeout() =>
        Assert.All(
            Runs(
                Scenario(
                    "product: mongodb",
                    "{from: replica, level: session}",
                    "{id: cut, at: 4s, for: 16s, inject: partition, groups: [[n3], [n1, n2]]}, "
                        + "{id: stop, at: 10s, for: 6s, inject: pause, nodes: [n2]}",
                    "{that: max(staleness) < 2.9s}, {that: history(users) is session}"
                ),
                seeds: 3
            ),
            run => TestScenario.AssertHeld(run)
        );

    /// <summary>A fair coin falls outside these bounds in fewer than one of 20,000 series.</summary>
    [SlowTheory]
    [InlineData("n1, n2, n3")]
    [InlineData("n1, n3, n2")]
    public void The_seed_decides_which_standby_is_synchronous(string nodes)
    {
        string text = Case("synchronous-standby").Replace("n1, n2, n3", nodes, StringComparison.Ordinal);

        RunResult[] runs = [.. Runs(text, seeds: 100)];

        Assert.InRange(runs.Count(run => run.Expectations[0].Judgement == Judgement.Held), 30, 70);
        Assert.All(runs, run =>
            Assert.Equal([run.Expectations[0].Judgement == Judgement.Held ? "n2" : "n3"], SynchronousIn(run))
        );
    }

    [SlowTheory]
    [InlineData("product: patroni, synchronous_mode: true, nosync: [n2]", "")]
    [InlineData("product: patroni, synchronous_mode: true, nofailover: [n2]", "n3")]
    [InlineData("product: patroni, synchronous_mode: quorum", "")]
    [InlineData("product: patroni", "")]
    [InlineData(
        "kind: kv-store, protocol: primary-backup, "
            + "primary-backup: {mode: semi-sync, arbiter: {by: monitors}, promotion: {from: in-sync}}",
        "n2"
    )]
    public void Only_a_choice_among_standbys_is_named(string store, string named) =>
        Assert.All(Runs(Scenario(store, Replica, Restart), seeds: 4), run =>
            Assert.Equal(named, string.Join(' ', SynchronousIn(run)))
        );

    /// <summary>Both standbys have every write. MongoDB's members race with their own random timers.</summary>
    [SlowTheory]
    [InlineData("product: redis-sentinel, down-after-milliseconds: 2000", "n2 n3")]
    [InlineData("product: mysql-orchestrator", "n2 n3")]
    [InlineData("product: aurora", "n2 n3")]
    [InlineData("product: patroni, ttl: 20, loop_wait: 2, retry_timeout: 3", "n2 n3")]
    [InlineData("product: patroni, ttl: 20, loop_wait: 2, retry_timeout: 3, failover_priority: {n3: 2}", "")]
    [InlineData("product: mongodb", "")]
    public void A_tie_that_the_order_of_nodes_decides_is_named(string store, string tied)
    {
        string text = Scenario(store, Replica, "{id: down, at: 1s, inject: crash, nodes: [n1]}", seconds: 30);

        RunResult run = Runs(text).Single();

        Assert.Equal(tied, string.Join(' ', run.Topology!.Faults[0].Roles!.Components[0].TiedSuccessors));
    }

    [SlowTheory]
    [InlineData("w: 1", "majority", true)]
    [InlineData("w: majority", "majority", false)]
    [InlineData("w: 1", "local", false)]
    public void A_majority_read_at_the_primary_names_the_assumed_lag(
        string concern,
        string level,
        bool isNamed
    ) =>
        Assert.Equal(
            isNamed,
            Runs(Scenario($"product: mongodb, {concern}", $"{{from: primary, level: {level}}}", ""))
                .Single()
                .Assumptions.Any(one => one.Id == "replay-delay")
        );

    /// <summary>
    /// n3 returns at 40 s with the snapshot of its first copy. Redis 7.0.15 continued from that after one failover, and
    /// sent a full copy after two. The wait for a copy is 5 s.
    /// </summary>
    [SlowTheory]
    [InlineData("", false)]
    [InlineData(", {id: second, at: 25s, for: 8s, inject: crash, nodes: [n2], service: db}", true)]
    public void A_restarted_redis_replica_needs_a_full_copy_after_two_failovers(string second, bool waits)
    {
        string text = $$$"""
            scenario: v1
            name: returning-replica
            duration: 50s
            topology: {regions: {lab: {zones: [z1, z2, z3], nodes: [n1, n2, n3, a1, a2, a3]}} }
            components:
              db: {kind: kv-store, product: redis-sentinel, runs-on: [n1, n2, n3], down-after-milliseconds: 1000,
                   failover-timeout: 2000, primary-backup: {arbiter: {runs-on: [a1, a2, a3]}} }
            workload:
              - {name: users, target: db, clients: {z3: 1}, think: 100ms, timeout: 500ms, keys: {count: 1}, reads: {from: nearest}}
            faults: [{id: away, at: 3s, for: 37s, inject: crash, nodes: [n3]},
                     {id: first, at: 5s, for: 5s, inject: crash, nodes: [n1]}{{{second}}}]
            expect: [{that: stale_reads == 0, during: 42s..44s}, {that: stale_reads == 0, during: 47s..50s}]
            """;

        Assert.Equal(
            [waits ? Judgement.Failed : Judgement.Held, Judgement.Held],
            Runs(text).Single().Expectations.Select(one => one.Judgement)
        );
    }

    private static IEnumerable<string> SynchronousIn(RunResult run) =>
        run.Topology!.Faults[0].Roles!.Components.SelectMany(one => one.SynchronousStandbys);

    private static string Case(string name) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "sessions", $"{name}.yaml"));

    private static IEnumerable<RunResult> Runs(string text, int seeds = 1)
    {
        ScenarioCell cell = TestScenario.Load(text)[0];
        RunOptions options = new() { NamesObserved = false, RecordsCauses = false };
        return Enumerable
            .Range(1, seeds)
            .Select(seed => ScenarioRunner.Run(cell.Under((ulong)seed)!, options));
    }

    private static string Scenario(
        string store,
        string reads,
        string faults,
        string expectations = "",
        int seconds = 22
    ) =>
        $$$"""
            scenario: v1
            name: readers
            duration: {{{seconds}}}s
            topology: {regions: {lab: {zones: [z1, z2, z3], nodes: [n1, n2, n3]}} }
            components: {db: { {{{store}}} }}
            workload:
              - {name: users, target: db, clients: {z1: 1, z2: 1, z3: 1}, think: 100ms, timeout: 500ms,
                 keys: {count: 3}, mix: {read: 70%, write: 30%}, reads: {{{reads}}} }
            faults: [{{{faults}}}]
            expect: [{{{expectations}}}]
            """;
}
