using System.Globalization;
using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Kernel.Faults;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>
/// Tests real servers on the simulated disk. Each file in tests/data/server-disk explains its result.
/// </summary>
[Collection(Collection)]
public sealed class ServerDiskTests
{
    private const string PowerFailure = "{id: power, at: 5s, for: 1s, inject: crash, nodes: [db-1]}";

    [SlowTheory]
    [InlineData("busy-redis", "")]
    [InlineData("group-commit", "")]
    [InlineData("postgres-durability", "")]
    [InlineData("redis-durability", "")]
    [InlineData("disk-stall", "", "Failed availability >= 99%")]
    [InlineData("redis-power", "", "Failed lost_writes == 0")]
    [InlineData("split-brain", "", "Failed lost_writes == 0")]
    [InlineData("unlogged", "", "Unknown rolled_back_writes == 0")]
    [InlineData(
        "one-request-races",
        "",
        "Failed db: no seat is booked twice",
        "Failed db: the procedure loses no increment",
        "Failed db: invoice numbers are unique"
    )]
    public void A_case_gives_its_verdicts_and_repeats(string name, string build, params string[] expected) =>
        Assert.All(RunTwice(Case(name, build)), run => Assert.Equal(expected, NotHeld(run)));

    [SlowFact]
    public void Only_racy_sql_breaks_its_invariant_with_and_without_synchronous_commits()
    {
        string text = Case("sql-corpus", "");
        IEnumerable<RunResult> runs = Enumerable
            .Range(3, 4)
            .SelectMany(seed => RunAll(text.MustReplace("seed: 2", $"seed: {seed}")))
            .Concat(RunTwice(text));

        Assert.All(runs.Index().GroupBy(one => one.Index % 2, one => one.Item), design =>
            Assert.Equal(
                [
                    "Failed db: racy numbers",
                    "Failed db: racy procedure",
                    "Failed db: racy reads",
                    "Failed db: racy seats",
                ],
                design.SelectMany(NotHeld).Distinct().Order(StringComparer.Ordinal)
            )
        );
    }

    /// <summary>
    /// Five writes arrive during each sync of 101 ms. Each waits for the running sync and its own, and for one more if
    /// the event loop must first accept its connection.
    /// </summary>
    [SlowFact]
    public void Redis_connections_share_a_sync()
    {
        Operation[] writes =
        [
            .. Acknowledged(Run(Case("busy-redis", ""))).Where(one => one.Invoked.TotalSeconds < 5.5),
        ];

        Assert.InRange(writes.Length, 180, 270);
        Assert.All(writes, one =>
            Assert.InRange(one.Completed!.Value.TotalSeconds - one.Invoked.TotalSeconds, 0.101, 0.31)
        );
    }

    /// <summary>
    /// The final query and the ledger must both count the writes in a period that follows from the faults.
    /// </summary>
    [SlowTheory]
    [InlineData("no", "{id: kill, at: 5s, for: 1s, inject: crash, service: db}", 0, 0)]
    [InlineData("no", $"{{id: kill, at: 3s, for: 500ms, inject: crash, service: db}}, {PowerFailure}", 0, 5)]
    [InlineData(
        "no",
        $"{{id: kill, at: 4s, for: 2s, inject: crash, lose-unsynced: false, nodes: [db-1]}}, {PowerFailure}",
        0,
        4
    )]
    [InlineData("always", $"{{id: lie, at: 3s, for: 3s, inject: lying-fsync}}, {PowerFailure}", 3, 5)]
    [InlineData("always", $"{{id: lie, at: 1s, for: 2s, inject: lying-fsync}}, {PowerFailure}", 0, 0)]
    [InlineData(
        null,
        $"{{id: lie, at: 3s, for: 3s, inject: lying-fsync}}, "
            + $"{{id: slow, at: 2s, for: 3s, inject: limping-disk, factor: 2}}, {PowerFailure}",
        3,
        5
    )]
    [InlineData("everysec", $"{{id: stall, at: 500ms, for: 5s, inject: disk-stall}}, {PowerFailure}", 0, 5)]
    public void A_crash_loses_exactly_the_unsynced_writes(
        string? appendfsync,
        string faults,
        int from,
        int to
    )
    {
        RunResult run = RunOrders(appendfsync, faults);

        int unsynced = Acknowledged(run)
            .Count(one => one.Invoked.TotalSeconds >= from && one.Invoked.TotalSeconds < to);
        Assert.Equal(to > 0, unsynced > 0);
        Assert.Equal((unsynced, unsynced), LossesOf(run));
    }

    [SlowFact]
    public void A_kill_loses_the_writes_that_redis_postpones_during_a_slow_sync()
    {
        (int lost, int rolledBack) = LossesOf(
            RunOrders(
                "everysec",
                "{id: stall, at: 2500ms, for: 3s, inject: disk-stall}, {id: kill, at: 4900ms, for: 1s, "
                    + "inject: crash, service: db}"
            )
        );

        Assert.InRange(lost, 1, 20);
        Assert.Equal(lost, rolledBack);
    }

    [SlowTheory]
    [InlineData(null, "disk-full")]
    [InlineData("always", "disk-full")]
    [InlineData(null, "fsync-error-then-clean")]
    [InlineData("always", "fsync-error-then-clean")]
    [InlineData(null, "disk-stall")]
    [InlineData("always", "disk-stall")]
    public void A_durable_server_acknowledges_nothing_without_a_sync(string? appendfsync, string fault)
    {
        RunResult run = RunOrders(
            appendfsync,
            $"{{id: it, at: 3s, for: 2500ms, inject: {fault}}}, "
                + $"{{id: tear, at: 3s, for: 3s, inject: torn-write, optional: true}}, {PowerFailure}"
        );

        Assert.DoesNotContain(Acknowledged(run), one => one.Completed!.Value.TotalSeconds is > 3.01 and < 6);
        Assert.Contains(Acknowledged(run), one => one.Invoked.TotalSeconds > 6);
        Assert.Equal((0, 0), LossesOf(run));
    }

    /// <summary>Source: <c>stop-writes-on-bgsave-error</c> in redis.conf.</summary>
    [SlowFact]
    public void Redis_keeps_its_data_and_refuses_writes_after_a_failed_snapshot()
    {
        const string Full = "faults: [{id: it, at: 1s, inject: disk-full}]";

        string[] log = LogOf(
            Run(Script(KeysOf("redis"), Full, "a 1 SET k 1", "a 2 BGSAVE", "a 4 GET k", "a 4 SET k 2"))
        );

        Assert.Equal("a: 1", log[2]);
        Assert.StartsWith("a: error MISCONF", log[3], StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_power_failure_undoes_a_transaction_that_spans_several_wal_segments()
    {
        RunResult run = Run(
            Script(
                KeysOf("postgres"),
                $"faults: [{{id: lie, at: 3s, for: 3s, inject: lying-fsync}}, {PowerFailure}]\n"
                    + "expect: [{that: rolled_back_writes == 0}]",
                "a 1 create table t as select generate_series(1, 30000)",
                "a 4 insert into t table t",
                "b 7 select count(*) from t"
            )
        );

        Assert.Equal(("b: 30000", "1"), (LogOf(run)[^1], run.Expectations[^1].Was));
    }

    /// <summary>After a full synchronization, a replica appends to a log that it has renamed.</summary>
    [SlowTheory]
    [InlineData("redis")]
    public void A_promoted_redis_replica_loses_its_unsynced_writes(string server)
    {
        string text = Script(
            KeysOf(server) + ", replicas: 2, settings: {appendonly: yes, appendfsync: no}",
            "faults: [{id: it, at: 3s, for: 1s, inject: forced-split-brain}, "
                + "{id: power, at: 6s, for: 1s, inject: crash, nodes: [db-2]}]",
            "a 5 SET k 1",
            "a 5 GET k",
            "b 8 MGET k"
        );

        Assert.Equal(["a: 1", "b: nil"], LogOf(Run(text))[^2..]);
    }

    [SlowFact]
    public void Linux_writes_a_log_back_after_thirty_seconds()
    {
        string text = Script(
            KeysOf("redis") + ", settings: {appendonly: yes, appendfsync: no}",
            "faults: [{id: it, at: 34s, for: 1s, inject: crash, nodes: [db-1]}]",
            "a 1 SET old 1",
            "a 33 SET new 1",
            "b 37 MGET old new"
        );

        Assert.Equal("b: 1 nil", LogOf(Run(text.MustReplace("10s", "40s")))[^1]);
    }

    [SlowTheory]
    [InlineData("postgres", "replicas: 2", true)]
    [InlineData("postgres", "replicas: 2, synchronous_mode: true", false)]
    [InlineData("redis", "replicas: 2", true)]
    public void A_forced_promotion_loses_what_the_old_primary_still_accepts(
        string server,
        string keys,
        bool loses
    )
    {
        RunResult run = Run(
            Orders(server, keys, "faults: [{id: it, at: 3s, for: 5s, inject: forced-split-brain}]", 10)
        );

        (int lost, int rolledBack) = LossesOf(run);
        Assert.Equal(FaultStatus.Applied, run.Faults[0].Status);
        Assert.Equal(
            (loses, lost),
            (run.Workloads[0].LostWrites.Any(one => one.Invoked.TotalSeconds > 6), rolledBack)
        );
        Assert.Equal(loses, lost > 0);
    }

    [SlowTheory]
    [InlineData("bit-rot")]
    [InlineData("lost-write")]
    [InlineData("misdirected-write")]
    [InlineData("compaction-stall")]
    public void A_fault_on_records_is_not_applied_to_real_files(string fault)
    {
        RunResult run = RunAll(
            Orders(
                "redis",
                "settings: {appendonly: yes}",
                $"faults: [{{id: it, at: 2s, inject: {fault}}}]",
                4
            )
        )[0];

        Assert.Equal(FaultStatus.NotApplied, run.Faults[0].Status);
        Assert.Contains(run.Expectations, one => one.Judgement == Judgement.Unknown);
    }

    [SlowFact]
    public void A_swarm_draws_only_the_disk_faults_that_apply()
    {
        string text = Orders("postgres", "replicas: 3", "swarm: {}");

        FaultKind[] drawn =
        [
            .. Enumerable
                .Range(1, 100)
                .SelectMany(seed =>
                    Load(text.MustReplace("seed: 2", $"seed: {seed}")).Runs[0].Scenario!.Faults
                )
                .Select(fault => fault.Kind),
        ];

        Assert.Contains(DiskStall.Kind, drawn);
        Assert.Empty(
            drawn.Intersect([BitRot.Kind, LostWrite.Kind, MisdirectedWrite.Kind, CompactionStall.Kind])
        );
    }

    private static string Case(string name, string build)
    {
        string text = File.ReadAllText(Repository.PathOf("tests", "data", "server-disk", name + ".yaml"));
        string kind = text.Contains("kind: redis", StringComparison.Ordinal) ? "redis" : "postgres";
        return text.MustReplace("APP", ApplicationScenarios.App)
            .Replace($"{{kind: {kind}", "{" + KeysOf(build + kind), StringComparison.Ordinal);
    }

    private static RunResult[] RunAll(string text)
    {
        LoadedScenario scenario = Load(text);
        Assert.True(scenario.Runs.Count > 0, scenario.Problems(false));
        return [.. scenario.Runs.Select(run => run.Run(new RunWishes { SkipsRepeat = true })!)];
    }

    private static RunResult[] RunTwice(string text)
    {
        RunResult[] runs = RunAll(text);
        Assert.Equal(runs.Select(run => run.Fingerprint), RunAll(text).Select(run => run.Fingerprint));
        return runs;
    }

    /// <summary>Runs Redis with a log, or PostgreSQL if <paramref name="appendfsync"/> is null.</summary>
    private static RunResult RunOrders(string? appendfsync, string faults) =>
        Run(
            Orders(
                appendfsync is null ? "postgres" : "redis",
                appendfsync is null
                    ? "replicas: 1"
                    : $"settings: {{appendonly: yes, appendfsync: {appendfsync}}}",
                $"faults: [{faults}]",
                seconds: 10
            )
        );

    private static IEnumerable<string> NotHeld(RunResult run) =>
        run
            .Expectations.Where(one => one.Judgement != Judgement.Held)
            .Select(one => $"{one.Judgement} {one.That}");

    private static IEnumerable<Operation> Acknowledged(RunResult run) =>
        run.Workloads[0].History.Operations.Where(write => write.Outcome == Outcome.Succeeded);

    private static (int Lost, int RolledBack) LossesOf(RunResult run)
    {
        int CountOf(string metric)
        {
            ExpectationOutcome outcome = run.Expectations.Single(one => one.That == metric + " == 0");
            Assert.True(outcome.Judgement != Judgement.Unknown, outcome.Because);
            return int.Parse(outcome.Was, CultureInfo.InvariantCulture);
        }

        return (CountOf("lost_writes"), CountOf("rolled_back_writes"));
    }
}
