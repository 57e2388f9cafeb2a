using System.Diagnostics;
using System.Text.RegularExpressions;
using Simulation.Applications.Servers;
using Simulation.Language.Problems;
using Simulation.Real.Targets;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Guards;
using static Simulation.Tests.Applications.ServerScenarios;
using PlainServer = Simulation.Campaigns.Tests.PostgresServer;

namespace Simulation.Tests.Applications;

/// <summary>Starts real servers with a user's schema, locale and configuration.</summary>
[Collection(Collection)]
public sealed class ServerSchemaTests : IDisposable
{
    private const string Digest =
        "select (select md5(string_agg(items::text, '|' order by id)) from items) || (table totals) || sign_of(1) "
        + "|| (select string_agg(note, '' order by note) from log) || (select last_value from items_id_seq)";

    private readonly Site _site = new();

    private static string Programs =>
        Path.GetDirectoryName(
            File.ResolveLinkTarget(ProgramOf("postgres"), returnFinalTarget: true)?.FullName
                ?? ProgramOf("postgres")
        )!;

    public void Dispose() => _site.Dispose();

    [SlowFact]
    public async Task A_script_and_its_dumps_give_the_data_that_psql_gives()
    {
        string script = Repository.PathOf("tests", "data", "schemas", "shop.sql");
        using var plain = PlainServer.Create(FreePort.Find());
        string url = plain.Url[..^"postgres".Length] + "shop-1";
        await RunToolAsync(
            "psql",
            plain.Url,
            "-c",
            "create database \"shop-1\" template template0 encoding UTF8"
        );
        await RunToolAsync("psql", url, "-f", script);
        string expected = (await RunToolAsync("psql", url, "-Atc", Digest)).Trim();
        await RunToolAsync("pg_dump", url, "-f", "a.sql");
        await RunToolAsync("pg_dump", url, "-f", "b.sql.gz", "-Z1", "--create", "--rows-per-insert=500");
        await RunToolAsync("pg_dump", url, "-f", "c.sql", "--create", "--clean", "--if-exists");
        await RunToolAsync("pg_dumpall", "-d", url, "-f", "d.sql");

        foreach (string file in (string[])[script, "a.sql", "b.sql.gz", "c.sql", "d.sql"])
        {
            Assert.Equal(
                ["a: " + expected, "a: off"],
                Query($"databases: [shop-1], init: {_site.PathOf(file)}", Digest, "show is_superuser")
            );
        }
    }

    [SlowFact]
    public void A_folder_is_loaded_in_order_on_the_start_date_and_standbys_have_its_data()
    {
        _site.Write("2.SQL", "-- note\rbegin; insert into t values (now()); grant all on t to x, y; commit");
        _site.Write("1.sql", "\uFEFFcreate table t (day date);\r\n");
        string text = Script(
            $"{KeysOf("postgres")}, replicas: 2, init: {_site.PathOf(".")}",
            "start-date: 2031-02-03",
            "a 1 select day::text || pg_is_in_recovery() from t"
        );

        Assert.Equal(["a: 2031-02-03true"], LogOf(Run(text.MustReplace("{db}", "{db};Host=db-2"))));
    }

    [SlowTheory]
    [InlineData("select 1;\ncreate table t (\n  a intt);", "3:5: type \"intt\" does not exist")]
    [InlineData("create table t (a int);\ncopy t from stdin;\n1\nx\n\\.\n", "4:1: invalid input syntax")]
    [InlineData("create table t (a int);\ncopy t from stdin;\n1\n", "2:19: the rows of COPY do not end")]
    [InlineData("copy t from stdin;\n1\n\\.\n", "1:1: relation \"t\" does not exist")]
    [InlineData("select 1;\nbegin;\nselect 2;", "2:1: this transaction is never committed")]
    [InlineData("select $a$;\n", "1:8: this quote")]
    [InlineData("\n\\c absent", "2:1: database \"absent\" does not exist")]
    [InlineData("\\i other.sql", "1:1: the psql command \\i is not supported. List")]
    [InlineData("\\! true", "1:1: the psql command \\! is not supported")]
    [InlineData("\\set a `true`", "1:1: the psql command \\set cannot have a backquote")]
    [InlineData("select 1 \\g |true", "1:10: the psql command \\g is not supported")]
    [InlineData("copy (select 1) to program 'true'", "1:1: could not execute command")]
    [InlineData(
        "alter\n  system set synchronous_commit = off",
        "1:1: simlab writes the server's configuration"
    )]
    [InlineData("PGDMP\u0001", "1:1: this dump is an archive")]
    public void An_error_has_its_position_in_the_file(string sql, string expected)
    {
        _site.Write("s.sql", sql);
        string text = Script($"{KeysOf("postgres")}, init: {_site.PathOf("s.sql")}", "", "a");

        Assert.Contains("s.sql:" + expected, ServerChecks.FindProblem(Load(text).Runs[0].Scenario!));
    }

    [SlowFact]
    public void Sql_in_the_scenario_runs_in_its_database_and_an_error_has_its_line()
    {
        const string Create = "{sql: create database app connection limit 7, database: postgres}";
        string wrong = Script($"{KeysOf("postgres")}, init: [{{sql: \"select 1;\\nselec 2\"}}]", "", "a");
        string folded = Script($"{KeysOf("postgres")}, init: [{{sql: \"-- note\n    select 1\"}}]", "", "a");

        Assert.Equal(
            ["a: 7"],
            Query($"init: [{Create}]", "select datconnlimit from pg_database where datname = 'app'")
        );
        Assert.Matches(
            "^it.yaml:6:[0-9]+: in line 2 of 'sql': syntax error",
            ServerChecks.FindProblem(Load(wrong).Runs[0].Scenario!)
        );
        Assert.Contains("YAML joins the lines", Load(folded).Problems(false));
    }

    /// <summary>The procedure's commit is lost, but simlab cannot trace an asynchronous commit to its client.</summary>
    [SlowFact]
    public void A_schema_that_commits_asynchronously_does_not_pass_a_power_failure()
    {
        _site.Write(
            "s.sql",
            "create table t (n int); create procedure add() language sql "
                + "as 'set local synchronous_commit = off; insert into t values (2)'"
        );

        RunResult run = Run(
            Script(
                $"{KeysOf("postgres")}, init: {_site.PathOf("s.sql")}",
                "faults: [{id: it, at: 3020ms, for: 1s, inject: crash, nodes: [db-1]}]\n"
                    + "expect: [{that: rolled_back_writes == 0}]",
                "a 1 insert into t values (1)",
                "a 3 call add()"
            )
        );

        Assert.Equal(Judgement.Unknown, run.Expectations[^1].Judgement);
        Assert.Contains("'init' mentions synchronous_commit", run.Expectations[^1].Because);
    }

    [SlowTheory]
    [InlineData("force", false, Judgement.Unknown)]
    [InlineData("force", true, Judgement.Failed)]
    [InlineData("no force", false, Judgement.Failed)]
    public void An_invariant_does_not_pass_because_a_policy_hides_its_rows(
        string force,
        bool isSuperuser,
        Judgement expected
    )
    {
        _site.Write(
            "s.sql",
            $"create table t as select -1 n; alter table t enable row level security, {force} row level security"
        );
        string keys =
            $"{KeysOf("postgres")}, init: {_site.PathOf("s.sql")}, superuser: {(isSuperuser ? "true" : "false")}, "
            + "invariants: {it: {sql: select n from t where n < 0}}";

        Assert.Equal(expected, Run(Script(keys, "", "a 1 select 1")).Expectations[^1].Judgement);
    }

    [SlowTheory]
    [InlineData("C", "a: Banana false")]
    [InlineData("C.UTF-8", "a: Banana true")]
    [InlineData("en-US", "a: apple true")]
    public void The_locale_decides_order_and_case(string locale, string expected) =>
        Assert.Equal(
            [expected],
            Query($"locale: {locale}", "select least('apple', 'Banana') || ' ' || ('École' ilike 'école')")
        );

    [SlowFact]
    public void Every_default_in_PostgreSQLs_sample_configuration_is_accepted()
    {
        string keys = KeysOf("postgres");
        string file = Path.GetFullPath("../postgresql.conf.sample", Programs.Replace("/lib/", "/share/"));
        Requirement.Installed("postgres", File.Exists(file) ? file : null);
        string[] lines =
        [
            .. from line in Regex.Matches(
                File.ReadAllText(file),
                @"(?m)^#(?<name>\w+) = (?<value>'.*?'|[^\s#]+)"
            )
            where line.Groups["value"].Value != "'...'" && !line.Value.Contains("${sysconfdir}")
            select $"{line.Groups["name"]}: {line.Groups["value"]}",
        ];

        var scenario = Load(
            Script($"{keys}, settings: {{{string.Join(", ", lines)}}}", "", "a 1 show work_mem")
        );

        Assert.True(lines.Length > 250);
        Assert.All(scenario.Found, one => Assert.Equal(ProblemSeverity.Warning, one.Severity));
        Assert.Equal(["a: 4MB"], LogOf(scenario.Runs[0].Run(new() { SkipsRepeat = true })!));
    }

    [SlowFact]
    public void Redis_takes_repeated_lines_and_values_with_spaces()
    {
        const string Keys = """
            settings: {port: 6379, replica-priority: 100, save: [900 1, 300 10], proc-title-template: "{title} {port}"},
                invariants: {save: {command: CONFIG GET save, equals: "save\n900 1 300 10\n"},
                  title: {command: CONFIG GET proc-title-template, equals: "proc-title-template; {title} {port}"}}
            """;

        RunResult run = Run(Script($"{KeysOf("redis")}, {Keys}", "", "a 1 PING"));

        Assert.Equal(3, run.Expectations.Count(one => one.Judgement == Judgement.Held));
    }

    private static string[] Query(string keys, params string[] queries) =>
        LogOf(Run(Script($"{KeysOf("postgres")}, {keys}", "", [.. queries.Select(sql => "a 1 " + sql)])));

    private async Task<string> RunToolAsync(string tool, params string[] arguments)
    {
        using Process process = Process.Start(
            new ProcessStartInfo(Path.Combine(Programs, tool), arguments)
            {
                WorkingDirectory = _site.PathOf("."),
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                UseShellExecute = false,
            }
        )!;
        (int exit, string output) = await Site.FinishAsync(process);
        Assert.True(exit == 0, output);
        return output;
    }
}
