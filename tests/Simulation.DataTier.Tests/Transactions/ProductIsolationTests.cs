using Simulation.DataTier.Transactions;
using Simulation.Testing.Schedules;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>Compares the products' isolation levels with recordings of real servers and with documents.</summary>
public sealed class ProductIsolationTests(ITestOutputHelper output)
{
    internal const string TwoShards = ", shards: 2, partition: {by: range, split-at: [y]}";

    /// <summary>Keeps the generated schedules apart from the recorded ones.</summary>
    private const int SeedOffset = 9_999;
    private const string Ssi = "product: patroni, isolation: serializable";
    private const string Cockroach = "product: cockroachdb, shards: 3";
    private const string Lists =
        "kind: list-append, rate: 150/s, keys: {count: 6}, min-txn-length: 2, clients: {dc: 8}";
    private const string Bank = "kind: bank, rate: 100/s, clients: {dc: 8}, keys: {count: 5}";

    public static TheoryData<string, string> Measured =>
        new(RecordedSchedules.Models.Where(model => RecordedSchedules.Measured(model.Like).Count > 0));

    public static TheoryData<string, string> Documented =>
        new(RecordedSchedules.Models.Where(model => RecordedSchedules.Documented(model.Like).Count > 0));

    public static TheoryData<string, string> MeasuredLevels =>
        new(MeasuredLevel.All.Select(one => (one.Server, one.Level)));

    public static MatrixTheoryData<string, string> Faults =>
        new(
            [
                Ssi
                    + ", synchronous_mode: true, synchronous_mode_strict: true, runs-on: [n1, n2]; serializable",
                Cockroach + "; serializable",
                Cockroach + ", isolation: repeatable-read; snapshot-isolation",
                "product: spanner, shards: 2, isolation: repeatable-read; snapshot-isolation",
                "product: mongodb, isolation: snapshot-isolation; snapshot-isolation",
                "product: citus, isolation: serializable, synchronous_mode_strict: true; read-committed",
            ],
            [
                "crash, nodes: [n1]",
                "partition, groups: [[n1], [n2, n3, n4, n5, n6]], direction: to",
                "move-leaders, component: db",
                "packet-loss, loss: 5%",
            ]
        );

    [Theory]
    [MemberData(nameof(Measured))]
    public void A_level_has_the_verdicts_and_steps_of_the_real_server(string keys, string like)
    {
        using var player = new ModelPlayer(keys);
        List<string> differences = [];
        foreach (PlayedSchedule real in RecordedSchedules.Measured(like))
        {
            PlayedSchedule model = player.Play(real.Steps);
            string both = $"{string.Join("; ", real.Steps)}\n  real  {real}\n  model {model}";
            Assert.True(real.IsSerializable == model.IsSerializable, both);
            if ($"{real.WithoutReasons()}" != $"{model.WithoutReasons()}")
            {
                differences.Add(both);
            }
        }

        // One schedule depends on the order of InnoDB's lock queue.
        Assert.True(
            differences.Count <= (like == "mysql/serializable" ? 1 : 0),
            string.Join('\n', differences)
        );
    }

    /// <summary><c>RandomScheduleTests</c> records the outcomes on real servers.</summary>
    [SlowTheory]
    [MemberData(nameof(MeasuredLevels))]
    public void A_level_has_the_recorded_effects_of_random_schedules(string server, string level)
    {
        MeasuredLevel measured = MeasuredLevel.Of(server, level);
        IReadOnlyList<RealSchedule> recorded = measured.ReadRecording();

        Assert.Equal(MeasuredLevel.ScheduleCount, recorded.Count);
        measured.AssertModelAgrees(recorded, output.WriteLine);
    }

    [Theory]
    [MemberData(nameof(Documented))]
    public void A_level_has_its_documented_anomalies(string keys, string like)
    {
        using var player = new ModelPlayer(keys);
        foreach ((string name, string verdict) in RecordedSchedules.Documented(like))
        {
            PlayedSchedule played = player.Play(RecordedSchedules.Schedules[name]);
            Assert.True(
                played.IsSerializable == (verdict == "prevented"),
                $"{name} is not {verdict}: {played}"
            );
        }
    }

    [ScaledTheory]
    [InlineData(Ssi + ", deadlock-timeout: 0s")]
    [InlineData("product: mysql-orchestrator, isolation: serializable")]
    [InlineData("product: cockroachdb, deadlock-timeout: 0s" + TwoShards)]
    [InlineData("product: spanner" + TwoShards)]
    public void Random_schedules_are_serializable_at_a_serializable_level(string keys)
    {
        using var player = new ModelPlayer(keys);
        foreach (int seed in TestScale.Seeds(1000))
        {
            PlayedSchedule played = player.Play([
                .. RandomSchedules.Create(SeedOffset + seed),
                .. ScheduleStep.Parse("wait 0.2; wait 0.2"),
            ]);
            Assert.True(played.IsSerializable, $"{string.Join("; ", played.Steps)}\n{played}");
        }
    }

    // Hermitage, cockroachdb.md; Spanner, "Use SELECT FOR UPDATE in repeatable read isolation".
    [Theory]
    [InlineData("product: cockroachdb", "dirty-write", "ok; ok @4; ok; ok; ok; ok => 12,22,30")]
    [InlineData("product: cockroachdb", "lost-update", "10; 10; ok; error @6; -; ok; - => 11,20,30")]
    [InlineData("product: cockroachdb", "write-skew", "10; 20; 10; 20; ok; ok; -; ok; error => 0,20,30")]
    [InlineData(
        "product: spanner, isolation: repeatable-read",
        "write-skew-for-update",
        "10; 20; 10; 20; ok; ok; ok; error => 0,20,30"
    )]
    public void A_conflict_fails_at_the_documented_step(string keys, string schedule, string expected)
    {
        using var player = new ModelPlayer(keys);
        Assert.Equal(expected, $"{player.Play(RecordedSchedules.Schedules[schedule]).WithoutReasons()}");
    }

    [Theory]
    [InlineData("product: mysql-orchestrator", Bank, "history(users) is not bank")]
    [InlineData("product: vitess, shards: 1", Bank + ", for-update: true", "history(users) is bank")]
    [InlineData(
        "product: patroni, isolation: repeatable-read",
        Lists,
        "history(users) is not serializable; history(users) is snapshot-isolation"
    )]
    [InlineData(
        Ssi,
        "kind: write-skew, rate: 200/s, clients: {dc: 8}",
        "history(users) is serializable; p99(latency) < 100ms; availability > 99%"
    )]
    public void A_workload_sees_the_real_level(string keys, string load, string expected) =>
        new SqlScenario(keys, load).AssertThat(expected.Split("; "));

    [Theory]
    [InlineData("clock-skew, nodes: [n1], offset: 200ms", "history(users) is linearizable")]
    [InlineData("clock-skew, nodes: [n2], offset: -450ms", "history(users) is linearizable")]
    [InlineData("move-leaders, component: db, every: 2s, for: 1s", "history(users) is linearizable")]
    [InlineData("clock-skew, nodes: [n1], offset: 3s", "stale_reads > 0")]
    public void CockroachDB_has_stale_reads_only_beyond_its_maximum_offset(string fault, string expected) =>
        new SqlScenario(Cockroach, "rate: 30/s, keys: {count: 5}, clients: {dc: 6}")
        {
            Faults = $"at: 8s, inject: {fault}",
            Seconds = 30,
        }.AssertThat(expected);

    [SlowFact]
    public void CockroachDB_is_serializable_under_clock_skew() =>
        new SqlScenario(Cockroach, Lists)
        {
            Faults = "at: 6s, inject: clock-skew, nodes: [n1], offset: 300ms",
            Seconds = 30,
        }.AssertThat("history(users) is serializable");

    [SlowTheory]
    [MemberData(nameof(Faults))]
    public void A_level_keeps_its_guarantee_and_recovers_after_faults(string database, string fault) =>
        new SqlScenario(
            database.Split("; ")[0],
            "kind: list-append, rate: 40/s, keys: {count: 20}, min-txn-length: 2"
        )
        {
            Faults = $"at: 15s, for: 6s, inject: {fault}",
            Seconds = 100,
        }.AssertThat(
            $"history(users) is {database.Split("; ")[1]}",
            "lost_writes == 0",
            "availability > 80%, during: 88s..99s"
        );

    [Theory]
    [InlineData("product: mysql-orchestrator", "read-committed")]
    [InlineData("product: patroni, isolation: repeatable-read", "snapshot-isolation")]
    [InlineData("product: patroni, isolation: read-uncommitted", "read-committed")]
    [InlineData("product: citus, isolation: serializable", "read-committed")]
    [InlineData("product: spanner, isolation: serializable", "strict-serializable")]
    [InlineData("isolation: repeatable-read", "repeatable-read")]
    public void The_guarantee_follows_the_mechanism(string keys, string expected)
    {
        using var player = new ModelPlayer(keys);
        Assert.Equal(expected, DatabaseGuarantee.Of(player.Options));
        Assert.Empty(IgnoredDatabaseOptions.Of(player.Options));
    }

    [Theory]
    [InlineData("product: patroni, isolation: cursor-stability", "has no 'isolation: cursor-stability'")]
    [InlineData("product: mysql-orchestrator, isolation: snapshot", "has no 'isolation: snapshot'")]
    [InlineData("product: mongodb, isolation: read-committed", "has no 'isolation: read-committed'")]
    [InlineData(Ssi + ", concurrency: optimistic", "has no 'concurrency: optimistic'")]
    public void A_level_that_the_product_lacks_is_refused(string keys, string reason) =>
        Assert.Contains(
            reason,
            Assert.Throws<InvalidDataException>(() => new ModelPlayer(keys)).Message,
            StringComparison.Ordinal
        );
}
