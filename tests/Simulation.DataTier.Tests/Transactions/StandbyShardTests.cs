using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>Transactions across shards that each have a primary with standbys.</summary>
public sealed class StandbyShardTests
{
    private const string Vitess = "product: vitess, durability-policy: semi_sync";
    private const string Shards = "shards: 2, replication: {mode: sync, factor: 3}, disk: {fsync: 10ms}";
    private const string Lists = "kind: list-append, rate: 40/s, keys: {count: 30}, min-txn-length: 2";
    private const string Bank = "kind: bank, for-update: true, rate: 60/s, keys: {count: 10}";
    private const string Writes = "rate: 50/s, keys: {count: 10000}, mix: {write: 100%}";
    private const string Repeated = "at: 3s, every: 6s, until: 22s, inject: ";
    private const string Crashes = Repeated + "crash, for: 3s, roles: [primary], mode: one";

    public static MatrixTheoryData<string, string> Failovers =>
        new(
            ["raft", "coordinator-group"],
            [
                Crashes,
                Repeated + "pause, for: 3s, roles: [primary], mode: one",
                Repeated + "partition, for: 3s, groups: [[n1, n3], [n2, n4, n5, n6]], direction: to",
                Repeated + "move-leaders, for: 1s, component: db",
            ]
        );

    [SlowTheory]
    [MemberData(nameof(Failovers))]
    public void Two_phase_commit_is_atomic_across_failovers(string log, string fault) =>
        new SqlScenario($"isolation: serializable, {Shards}, decision-log: {log}", Lists)
        {
            Faults = fault,
            Seconds = 40,
        }.AssertThat(
            "history(users) is serializable",
            "lost_writes == 0",
            "availability > 99%, during: 36s..39s"
        );

    // Without a fault no leader changes, so an abort that crosses the request to prepare is still a conflict.
    [Theory]
    [InlineData(Shards)]
    [InlineData("shards: 2, commit: paxos-commit")]
    [InlineData("shards: 2, commit: two-phase")]
    public void Conflicts_do_not_reduce_availability(string shards) =>
        new SqlScenario(
            $"isolation: serializable, {shards}",
            "kind: list-append, rate: 60/s, keys: {count: 20}"
        )
        {
            Seconds = 20,
        }.AssertThat("aborted > 0", "availability == 100%");

    // Vitess, "Distributed Transactions": the mode multi has no atomicity.
    [Theory]
    [InlineData("", "bank")]
    [InlineData(
        "at: 3s, every: 4s, until: 80s, inject: crash, for: 3s, roles: [primary], mode: one",
        "not bank"
    )]
    public void A_best_effort_commit_is_partial_only_after_a_failure(string fault, string verdict) =>
        new SqlScenario($"isolation: serializable, {Shards}, commit: best-effort, deadlock: detect", Bank)
        {
            Faults = fault,
            Seconds = 90,
        }.AssertThat($"history(users) is {verdict}", "lost_writes == 0");

    // Citus, "No distributed snapshot isolation".
    [Theory]
    [InlineData("product: citus", "not bank")]
    [InlineData("product: citus, partition: {by: range, split-at: [z]}", "bank")]
    public void A_snapshot_covers_only_one_shard(string database, string verdict) =>
        new SqlScenario($"{database}, isolation: snapshot-isolation", Bank).AssertThat(
            $"history(users) is {verdict}"
        );

    // Both vendors document fractured reads despite two-phase commit.
    [Theory]
    [InlineData(Vitess + ", transaction_mode: twopc")]
    [InlineData("product: citus")]
    public void Transactions_across_shards_are_only_read_committed(string database) =>
        new SqlScenario(
            database,
            "kind: list-append, rate: 100/s, keys: {count: 6}, min-txn-length: 2"
        ).AssertThat("history(users) is read-committed", "history(users) is not read-atomic");

    // Best effort takes one sync per shard. Two-phase commit takes three: prepare, decide and commit.
    [Theory]
    [InlineData("best-effort", 200)]
    [InlineData("two-phase", 300)]
    public void A_commit_is_acknowledged_after_all_shards_show_it(string commit, int milliseconds) =>
        new SqlScenario(
            $"isolation: read-committed, shards: 2, replication: {{mode: async, factor: 3}}, commit: {commit}, "
                + "disk: {fsync: 100ms}",
            "kind: bank, rate: 2/s, arrival: constant, keys: {count: 10}, mix: {write: 100%}"
        ).AssertThat($"p99(latency) > {milliseconds}ms", $"p99(latency) < {milliseconds + 30}ms");

    [Theory]
    [InlineData("200ms")]
    [InlineData("5s")]
    public void A_failed_primary_stops_half_of_the_writes_until_the_failover(string timeout) =>
        new SqlScenario(Vitess, $"{Writes}, timeout: {timeout}")
        {
            Faults = "at: 3s, inject: crash, nodes: [n2]",
            Seconds = 30,
        }.AssertThat(
            "availability > 40%, during: 4s..10s",
            "availability < 60%, during: 4s..10s",
            "availability == 100%, during: 22s..29s"
        );

    [Fact]
    public void A_failed_coordinator_stops_all_writes_until_the_failover() =>
        new SqlScenario("product: citus", Writes)
        {
            Faults = "at: 3s, inject: crash, shards: [db.coordinator], roles: [primary]",
            Seconds = 45,
        }.AssertThat(
            "availability == 0%, during: 4s..21s",
            "availability == 100%, during: 40s..44s",
            "lost_writes == 0"
        );

    [Fact]
    public void Overloaded_shards_work_at_their_capacity() =>
        new SqlScenario("product: citus, capacity: 50/s", "rate: 110/s, keys: {count: 10000}, timeout: 30s")
        {
            Seconds = 20,
        }.AssertThat("availability == 100%", "p99(latency) > 1s", "p99(latency) < 5s");

    [Fact]
    public void A_transaction_is_lost_if_one_of_its_shards_rolls_it_back()
    {
        var truth = new GroundTruth { HasIndependentShards = true };
        truth.Apply(SimTime.Zero, 0, "a", 0, Applied.Nothing, isAcceptance: true);
        truth.Apply(SimTime.Zero, 0, "a", 1, 0, isAcceptance: true);
        truth.Apply(SimTime.Zero, 1, "b", 1, Applied.Nothing, isAcceptance: true);
        truth.Apply(SimTime.Zero, 0, "a", 0, 1, isAcceptance: false);

        var fates = new WriteFates(2, truth, null, null);

        Assert.Equal((true, false), (fates.Survives(0), fates.Survives(1)));
    }

    [Theory]
    [InlineData("product: vitess, transaction_mode: twopc", "set 'durability-policy: semi_sync'")]
    [InlineData("product: vitess, isolation: snapshot-isolation", "no snapshot across shards")]
    [InlineData("product: citus, isolation: strict-serializable", "only within a worker")]
    [InlineData("product: citus, shards: 1, partition: {by: hash}", "by: directory")]
    [InlineData("product: citus, commit: best-effort", "requires 'commit: two-phase'")]
    [InlineData("isolation: serializable, shards: 2, commit: best-effort", "'product: vitess'")]
    [InlineData($"isolation: serializable, {Shards}, commit: paxos-commit", "use two-phase or best-effort")]
    public void An_unsupported_combination_names_an_alternative(string database, string advice) =>
        new SqlScenario(database, Bank).AssertRefused(advice);
}
