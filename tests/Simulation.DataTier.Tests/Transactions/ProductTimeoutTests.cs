using Simulation.Testing.Schedules;
using static Simulation.DataTier.Tests.Transactions.ProductIsolationTests;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>The limits are the vendors' defaults.</summary>
public sealed class ProductTimeoutTests
{
    private const string Mongo = "product: mongodb, isolation: snapshot-isolation";

    [Theory]
    [InlineData("product: patroni", 120, "ok")]
    [InlineData("product: citus", 60, "ok")]
    [InlineData("product: cockroachdb", 60, "ok")]
    [InlineData("product: mysql-orchestrator", 49, "ok")]
    [InlineData("product: mysql-orchestrator", 51, "error lock-timeout")]
    [InlineData("product: patroni, lock-timeout: 2s", 3, "error lock-timeout")]
    [InlineData("replication: {mode: async}, isolation: read-committed", 3, "error lock-timeout")]
    public void A_lock_wait_ends_at_the_products_limit(string keys, int seconds, string expected) =>
        Assert.Equal(
            new(expected, expected == "ok" ? 3 : 2),
            Play(keys, $"A write x 11; B write x 12; wait {seconds}; A abort; B commit").Results[1]
        );

    [Theory]
    [InlineData("product: spanner", 10)]
    [InlineData("product: vitess", 30)]
    [InlineData(Mongo, 60)]
    [InlineData(Mongo + ", lease: 90s", 90)]
    [InlineData("product: patroni, lease: 3s", 3)]
    [InlineData("product: citus, idle_in_transaction_session_timeout: 22000", 22)]
    public void An_idle_transaction_ends_at_the_products_limit(string keys, int seconds)
    {
        Assert.Equal("11,20,30", Play(keys, $"A write x 11; wait {seconds - 1}; A commit").Final);
        Assert.Equal("10,20,30", Play(keys, $"A write x 11; wait {seconds + 1}; A commit").Final);
    }

    [Theory]
    [InlineData("product: vitess", "10,20,30")]
    [InlineData("product: vitess, queryserver-config-transaction-timeout: 40", "11,20,30")]
    public void Activity_does_not_extend_a_transactions_lifetime(string keys, string expected) =>
        Assert.Equal(
            expected,
            Play(keys, "A write x 11; wait 12; A read x; wait 12; A read x; wait 12; A commit").Final
        );

    [Theory]
    [InlineData("product: citus")]
    [InlineData("product: cockroachdb")]
    public void A_deadlock_across_shards_aborts_only_the_youngest(string keys) =>
        Assert.Equal(
            "ok; ok; ok @5; error deadlock @5; -; ok; - => 11,21,30",
            Play(
                    keys + TwoShards,
                    RecordedSchedules.Schedules["deadlock"].Replace("1.5", "3", StringComparison.Ordinal)
                )
                .ToString()
        );

    [Theory]
    [InlineData("product: patroni, isolation: repeatable-read")]
    [InlineData("product: mysql-orchestrator")]
    [InlineData("product: cockroachdb" + TwoShards)]
    public void An_open_snapshot_keeps_its_versions(string keys) =>
        Assert.Equal(
            "20",
            Play(
                keys,
                "A read x; wait 1; B write y 21; B commit; wait 30; C write y 22; C commit; A read y; A commit"
            )
                .Results[7]
                .Text
        );

    [Theory]
    [InlineData("product: patroni")]
    [InlineData("product: patroni, idle_in_transaction_session_timeout: 0")]
    [InlineData("product: citus")]
    public void A_crashed_client_loses_its_locks(string keys)
    {
        using var player = new ModelPlayer(keys);
        player.OnWait = () =>
            player.World.Topology.Nodes.First(node => node.Name == "A").Crash(losesUnsynced: true);
        Assert.Equal("12,20,30", player.Play("A write x 11; B write x 12; wait 6; B commit").Final);
    }

    [Theory]
    [InlineData("packet-loss, loss: 40%")]
    [InlineData("pause, roles: [primary]")]
    public void Clients_that_time_out_leave_no_locks_behind(string fault) =>
        new SqlScenario(
            "product: patroni",
            "kind: bank, for-update: true, rate: 50/s, keys: {count: 3}, total: 3000, timeout: 200ms"
        )
        {
            Faults = $"at: 3s, for: 4s, inject: {fault}",
            Seconds = 25,
        }.AssertThat("availability == 100%, during: 18s..24s");

    [SlowTheory]
    [InlineData(5000, "availability > 90%")]
    [InlineData(-1, "availability < 90%")]
    public void Citus_can_turn_off_the_recovery_of_prepared_transactions(int interval, string expected) =>
        new SqlScenario(
            $"product: citus, citus.recover_2pc_interval: {interval}, disk: {{fsync: 50ms}}",
            "kind: bank, for-update: true, rate: 50/s, keys: {count: 100}, total: 10000, timeout: 5s, "
                + "mix: {write: 100%}"
        )
        {
            Faults = "at: 5s, inject: crash, shards: [db.coordinator], roles: [primary]",
            Seconds = 110,
        }.AssertThat(expected + ", during: 95s..105s");

    private static PlayedSchedule Play(string keys, string schedule)
    {
        using var player = new ModelPlayer(keys);
        return player.Play(schedule);
    }
}
