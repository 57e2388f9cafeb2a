using System.Globalization;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Tests single real servers. The expected replies and times are those of the servers' manuals.</summary>
[Collection(Collection)]
public sealed class RealServerTests
{
    private const string Table = "a 0 create table t as select generate_series(1, 2) id, 0 v";

    /// <summary>The number of runs that must be identical.</summary>
    private static readonly int Repetitions = int.Parse(
        Environment.GetEnvironmentVariable("SIMLAB_SERVER_REPETITIONS") ?? "3",
        CultureInfo.InvariantCulture
    );

    [SlowTheory]
    [InlineData("postgres")]
    public void A_contended_workload_repeats_from_its_seed(string server)
    {
        string text = Script(KeysOf(server), "", "10")
            .MustReplace("[script,", "[contend,")
            .MustReplace("10s", "60s");

        RunResult[] runs = [.. Enumerable.Range(0, Repetitions).Select(_ => Run(text))];

        Assert.Matches(@"\[done, \d+\].*\[error 40P01, \d+\]", LogOf(runs[0])[0]);
        Assert.Single(
            runs.Select(run => (run.Fingerprint, string.Join('\n', run.Applications!.Log))).Distinct()
        );
        Assert.NotEqual(runs[0].Fingerprint, Run(WithSeed(text, 3)).Fingerprint);
    }

    [SlowTheory]
    [InlineData("postgres")]
    public void Timeouts_and_the_clock_follow_simulated_time(string server)
    {
        RunResult run = Run(
            Script(
                KeysOf(server) + ", settings: {deadlock_timeout: 2s}",
                "start-date: 2031-05-06",
                Table,
                "a 1 begin; update t set v = 1 where id = 1",
                "b 1 begin; update t set v = 2 where id = 2",
                "a 2 update t set v = 1 where id = 2",
                "b 3 update t set v = 2 where id = 1",
                "c 5 set lock_timeout = 500; update t set v = 3",
                "c 6 set statement_timeout = 250; select pg_sleep(3)",
                "b 6.5 commit",
                "c 7.1 select to_char(now(), 'YYYY-MM-DD HH24:MI:SS')"
            )
        );

        Assert.Equal(4, TimeOf(run, "a: error 40P01"), 0.01);
        Assert.Equal(5.5, TimeOf(run, "c: error 55P03"), 0.01);
        Assert.Equal(6.25, TimeOf(run, "c: error 57014"), 0.01);
        Assert.Equal("c: 2031-05-06 00:00:07", LogOf(run)[^1]);
    }

    [SlowFact]
    public void The_seed_chooses_among_backends_that_wake_together()
    {
        const string Wait = "select nextval('s') from pg_advisory_lock_shared(1)";
        string text = Script(
            KeysOf("postgres"),
            "",
            "a 0 create sequence s; select pg_advisory_lock(1)",
            "b 1 " + Wait,
            "c 2 " + Wait,
            "a 3 select pg_advisory_unlock(1)"
        );

        IEnumerable<string> winners = Enumerable
            .Range(2, 6)
            .Select(seed =>
                LogOf(Run(WithSeed(text, seed)))
                    .Single(line => line.EndsWith(": 1", StringComparison.Ordinal))
            );

        Assert.Equal(["b: 1", "c: 1"], winners.Distinct().Order(StringComparer.Ordinal));
    }

    [SlowFact]
    public void Messages_can_be_larger_than_all_buffers() =>
        Assert.Equal(
            ["a: 5000000", "a: 5000000 characters"],
            LogOf(
                Run(
                    Script(
                        KeysOf("postgres"),
                        "",
                        "a 0 select length('*5000000*')",
                        "a 0 select repeat('x', 5000000)"
                    )
                )
            )
        );

    [SlowTheory]
    [InlineData("false", "a: error 42501", "a: error 42501")]
    [InlineData("true", "a: True", "a: error XX000")]
    public void Only_a_superuser_reads_files_and_nobody_starts_programs(
        string superuser,
        string read,
        string start
    )
    {
        RunResult run = Run(
            Script(
                $"{KeysOf("postgres")}, superuser: {superuser}",
                "",
                "a 0 select pg_read_file('PG_VERSION') is not null",
                "a 0 copy (select 1) to program 'true'"
            )
        );

        Assert.Equal([read, start], LogOf(run));
    }

    [SlowFact]
    public void An_application_cannot_log_in_as_the_administrator()
    {
        string text = Script(KeysOf("postgres"), "", "a 0 select 1");

        RunResult run = Run(text.MustReplace("{db}", "{db};Username=simlab"));

        Assert.Equal(["a: error 28000"], LogOf(run));
    }

    [SlowFact]
    public void A_named_database_has_the_extensions_and_each_request_takes_the_service_time()
    {
        string text = Script(
            KeysOf("postgres") + ", databases: [one, two], extensions: [pg_trgm], service-time: 100ms",
            "",
            "a 0 select 1",
            "a 2 select current_database() || similarity('word', 'word')"
        );

        RunResult run = Run(text.MustReplace("{db}", "{db.two}"));

        Assert.Equal(2.1, TimeOf(run, "a: two1"), 0.01);
    }

    [SlowTheory]
    [InlineData("for: 1s, inject: crash", "b: 1", 4)]
    [InlineData("inject: restart", "b: 1", 4)]
    [InlineData("inject: wipe, restart-after: 1s", "b: error 42P01", 4)]
    [InlineData("for: 4s, inject: pause", "b: 1", 6)]
    public void Committed_rows_survive_every_fault_but_a_wipe(string fault, string reply, double seconds)
    {
        RunResult run = Run(
            Script(
                KeysOf("postgres"),
                $"faults: [{{id: it, at: 2s, {fault}, nodes: [db-1]}}]",
                Table,
                "a 1 update t set v = 1 where id = 1",
                "a 1 begin; update t set v = 5",
                "a 9 select 1",
                "b 4 select sum(v) from t"
            )
        );

        Assert.Equal(seconds, TimeOf(run, reply), 0.1);
    }

    [SlowFact]
    public void Keep_alive_frees_the_locks_of_a_client_that_is_cut_off()
    {
        const string Settings =
            "{tcp_keepalives_idle: 2s, tcp_keepalives_interval: 1, tcp_keepalives_count: 2}";
        RunResult run = Run(
            Script(
                $"{KeysOf("postgres")}, settings: {Settings}, invariants: {{held: {{sql: \"select count(*) from pg_locks "
                    + "where locktype = 'advisory'\", equals: 1, every: 700ms}}",
                "faults: [{id: it, at: 1s, for: 9s, inject: partition, groups: [[db-1], [app-1]]}]",
                "a 0 select pg_advisory_lock(1)",
                "a 20 select 1"
            )
        );

        // The connection ends after 2 s + 2 * 1 s, and the next check is at 4.2 s.
        ExpectationOutcome held = run.Expectations.Single(one => one.Judgement != Judgement.Held);
        Assert.Equal(("0", 4.2), (held.Was, held.At!.Value.TotalSeconds));
    }

    [SlowTheory]
    [InlineData("sql: select id from t where v > 0", Judgement.Held, "")]
    [InlineData(
        "sql: table t",
        Judgement.Failed,
        "returned 2 rows instead of no rows. Rows: (id=1, v=0), (id=2, v=0)."
    )]
    [InlineData(
        "sql: table t limit 1",
        Judgement.Failed,
        "returned 1 row instead of no rows. Row: (id=1, v=0)."
    )]
    [InlineData("sql: select max(id) from t", Judgement.Failed, "returned 2 instead of no rows.")]
    [InlineData(
        "sql: 'select n from generate_series(1, 50) n'",
        Judgement.Failed,
        "returned 50 rows instead of no rows. Rows: (n=1), (n=2), (n=3) and 47 more."
    )]
    [InlineData("sql: table missing", Judgement.Unknown, "relation \"missing\" does not exist")]
    [InlineData("sql: delete from t", Judgement.Unknown, "read-only transaction")]
    [InlineData("sql: select pg_sleep(1)", Judgement.Unknown, "had to wait")]
    public void An_invariant_needs_a_result(string query, Judgement judgement, string because)
    {
        RunResult run = Run(Script($"{KeysOf("postgres")}, invariants: {{it: {{{query}}}}}", "", Table));

        Assert.Equal(judgement, run.Expectations[1].Judgement);
        Assert.Contains(because, run.Expectations[1].Because, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("redis")]
    public void Redis_expires_keys_and_runs_scripts_on_its_nodes_clock(string server)
    {
        string text = Script(
            KeysOf(server),
            "faults: [{id: it, at: 4s, for: 5s, inject: clock-jump, nodes: [db-1], by: 1h}]",
            "a 0 SET short 1 PX 1500",
            "a 0 SET long 1 EX 600",
            "a 1 GET short",
            "a 2 GET short",
            "a 2 BLPOP jobs 1",
            "a 3.5 EVAL \"return redis.call('time')[1]\" 0",
            "a 5 GET long",
            "a 5 SADD set 1 b c d e f g h i j k l m n o p",
            "a 5 SPOP set 16"
        );

        RunResult run = Run(text);

        // 1893456000 is 2030-01-01.
        Assert.Equal(["a: 1", "a: nil", "a: nil", "a: 1893456003", "a: nil"], LogOf(run)[2..7]);
        Assert.Equal(run.Fingerprint, Run(text).Fingerprint);
        Assert.NotEqual(LogOf(run)[^1], LogOf(Run(WithSeed(text, 3)))[^1]);
    }

    [SlowTheory]
    [InlineData("redis", "no", "for: 1s, inject: crash", "b: nil", "1")]
    [InlineData("redis", "no", "inject: restart", "b: 1", "0")]
    [InlineData("redis", "yes", "for: 1s, inject: crash", "b: 1", "0")]
    public void Redis_keeps_a_write_only_in_its_log_or_a_snapshot(
        string server,
        string hasLog,
        string fault,
        string reply,
        string rolledBack
    )
    {
        RunResult run = Run(
            Script(
                $"{KeysOf(server)}, settings: {{appendonly: {hasLog}, appendfsync: always}}",
                $"faults: [{{id: it, at: 2s, {fault}, nodes: [db-1]}}]\nexpect: [{{that: rolled_back_writes == 0}}]",
                "a 1 SET key 1",
                "b 5 GET key"
            )
        );

        Assert.Equal((reply, rolledBack), (LogOf(run)[^1], run.Expectations[^1].Was));
    }

    [SlowTheory]
    [InlineData("postgres", "do $$ begin loop end loop; end $$", "used 300ms of CPU time.*loop end loop")]
    [InlineData("redis", "SHUTDOWN NOSAVE", "exited by itself.*ready to exit")]
    public void A_server_that_cannot_continue_makes_the_run_unknown(
        string server,
        string request,
        string because
    )
    {
        RunResult run = Run(Script(KeysOf(server) + ", cpu-limit: 300ms", "", "a 1 " + request));

        ExpectationOutcome only = Assert.Single(run.Expectations);
        Assert.Equal(Judgement.Unknown, only.Judgement);
        Assert.Matches(because, only.Because);
    }

    [SlowTheory]
    [InlineData("no", "at: 6s", Judgement.Failed)]
    [InlineData("everysec", "at: 1500ms", Judgement.Failed)]
    [InlineData("everysec", "at: 6s", Judgement.Held)]
    [InlineData("always", "at: 1500ms", Judgement.Held)]
    [InlineData("no", "at: 1500ms, lose-unsynced: false", Judgement.Held)]
    public void Redis_passes_a_power_failure_only_with_synced_writes(
        string sync,
        string crash,
        Judgement expected
    ) =>
        Assert.Equal(
            expected,
            JudgeRollbacks(
                $"{KeysOf("redis")}, settings: {{appendonly: yes, appendfsync: {sync}}}",
                $"{crash}, for: 1s, inject: crash",
                "a 1 SET key 1",
                "a 1.2 SET key 2"
            )
        );

    [SlowTheory]
    [InlineData("unlogged", "for: 1s, inject: crash", Judgement.Unknown)]
    [InlineData("unlogged", "inject: restart", Judgement.Held)]
    [InlineData("", "for: 1s, inject: crash", Judgement.Held)]
    public void Rollbacks_are_unknown_if_a_crash_empties_an_unlogged_table(
        string kind,
        string fault,
        Judgement expected
    ) =>
        Assert.Equal(
            expected,
            JudgeRollbacks(
                KeysOf("postgres"),
                "at: 3s, " + fault,
                $"a 1 create {kind} table t (n int)",
                "a 2 insert into t values (1)"
            )
        );

    private static Judgement JudgeRollbacks(string server, string fault, params string[] steps) =>
        Run(
            Script(
                server,
                $"faults: [{{id: it, {fault}, nodes: [db-1]}}]\nexpect: [{{that: rolled_back_writes == 0}}]",
                steps
            )
        )
            .Expectations[^1]
            .Judgement;

    private static string WithSeed(string text, int seed) => text.MustReplace("seed: 2", $"seed: {seed}");
}
