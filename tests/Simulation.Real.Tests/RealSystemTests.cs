using System.Text.Json;
using Simulation.Language.Format;

namespace Simulation.Real.Tests;

/// <summary>Runs the same workloads in simulation and on locally installed servers.</summary>
public sealed class RealSystemTests
{
    private const string Scenario = """
        scenario: v1
        name: both
        duration: 4s
        topology: {regions: {here: {nodes: [n1]}}}
        components: {store: {COMPONENT}}
        workload: [{name: users, kind: KIND, target: store, clients: {here: 5}, rate: 50/s, keys: {count: 5}}]
        expect: [{that: history(users) is linearizable}]
        real: {store: {speaks: SPEAKS, nodes: {n1: {start: PROGRAM}}}}
        """;

    private const string Store = "kind: kv-store, protocol: raft, runs-on: [n1]";

    /// <summary>Each workload has its own server, and all workloads share one run.</summary>
    [SlowTheory]
    [InlineData(RealLanguage.Postgres, "cas-register; counter; set")]
    [InlineData(RealLanguage.Postgres, "queue, drain: 1s; unique-ids; queue, drain: 1s, value: 1KB")]
    [InlineData(
        RealLanguage.Redis,
        "cas-register; counter; set; queue, drain: 1s; unique-ids; set, value: 1KB"
    )]
    [InlineData(RealLanguage.Etcd, "cas-register; set; cas-register, value: 1KB")]
    public void Simulated_and_real_runs_have_the_same_load_and_verdicts(RealLanguage speaks, string loads)
    {
        string text = MergeScenarios([.. loads.Split("; ").Select(load => Text(speaks, load))]);

        RealReport report = RealRunProcess.Run(text);

        JsonElement[] runs = report.Runs;
        Assert.Equal(["simulated", "real"], runs.Select(World));
        Assert.Equal(LoadOf(runs[0]), LoadOf(runs[1]));
        Assert.True(report.Exit == 0, DescribeFailures(report));
        Assert.All(loads.Split("; "), (_, load) => Assert.InRange(Succeeded(runs[1], load), 100, 400));
    }

    /// <summary>Redis does not deduplicate requests, so a repeated increment counts twice.</summary>
    [SlowFact]
    public void Client_faults_cause_duplicate_requests()
    {
        const string Faults = """
            faults:
              - {id: twice, at: 1s, for: 1s, inject: duplicate-request, workload: users0, share: 50%}
              - {id: storm, at: 1s, for: 1s, inject: retry-storm, workload: users1, retries: 1}
              - {id: slow, at: 1s, for: 1s, inject: latency, add: 80ms, nodes: [n1]}
            expect:
            """;
        string counter = Text(RealLanguage.Redis, "counter").MustReplace("is linearizable", "is counter");

        RealReport report = RealRunProcess.Run(
            MergeScenarios([counter, counter, counter]).MustReplace("expect:", Faults)
        );

        Assert.Equal(
            ["history(users0)", "history(users1)"],
            report.FailedExpectations.Select(one => one.Split(' ')[0])
        );
    }

    [SlowFact]
    public void Killed_server_restarts_and_stays_linearizable()
    {
        string text = Text(RealLanguage.Postgres, "cas-register")
            .MustReplace("duration: 4s", "duration: 8s")
            .MustReplace(
                "expect:",
                "faults: [{id: kill, at: 2s, for: 1s, inject: crash, nodes: [n1]}]\nexpect:"
            );

        RealReport report = RealRunProcess.Run(text);

        Assert.True(report.Exit == 0, DescribeFailures(report));
        Assert.InRange(Succeeded(report.Runs[1]), 100, 380);
    }

    [SlowTheory]
    [InlineData(RealLanguage.Postgres)]
    [InlineData(RealLanguage.Redis)]
    public void Wiped_server_restarts_and_fails_linearizability(RealLanguage speaks)
    {
        string text = Text(speaks, "cas-register")
            .MustReplace("duration: 4s", "duration: 9s")
            .MustReplace(
                "expect:",
                "faults: [{id: gone, at: 2s, inject: wipe, restart-after: 1s, nodes: [n1]}]\nexpect:"
            );

        JsonElement real = RealRunProcess.Run(text).Runs[1];

        Assert.Equal("failed", real.GetProperty("expectations")[0].GetProperty("judgement").GetString());
        Assert.InRange(Succeeded(real), 130, 400);
    }

    /// <summary>
    /// The generated load depends only on the seed and the faults, including faults that change the load.
    /// </summary>
    [SlowFact]
    public void Load_faults_generate_the_same_load_in_simulated_and_real_runs()
    {
        const string Faults = """
            faults:
              - {id: rush, at: 1s, for: 1s, inject: load-spike, workload: users, factor: 4}
              - {id: news, at: 2s, for: 1s, inject: hot-key, workload: users}
              - {id: rot, at: 2s, inject: bit-rot, nodes: [n1], share: 1%}
            expect:
            """;
        string text = Text(RealLanguage.Redis, "cas-register").MustReplace("expect:", Faults);

        RealReport report = RealRunProcess.Run(text, "--skip-impossible");

        Assert.True(report.Exit == 0, DescribeFailures(report));
        Assert.Equal(LoadOf(report.Runs[0]), LoadOf(report.Runs[1]));
        Assert.InRange(Succeeded(report.Runs[1]), 260, 500);
        Assert.Contains("skipped: not supported on real systems", report.Stdout);
    }

    /// <summary>The readers' history can be checked only together with the other workload's writes.</summary>
    [SlowFact]
    public void Workloads_on_one_system_share_a_history()
    {
        string text = Text(RealLanguage.Redis, "cas-register")
            .MustReplace(
                "workload: [",
                "workload: [{name: readers, target: store, clients: {here: 3}, rate: 50/s, keys: {count: 5}, "
                    + "mix: {read: 100%}}, "
            )
            .MustReplace("expect: [", "expect: [{that: history(readers) is linearizable}, ");

        RealReport report = RealRunProcess.Run(text);

        Assert.True(report.Exit == 0, DescribeFailures(report));
        Assert.Equal(LoadOf(report.Runs[0]), LoadOf(report.Runs[1]));
    }

    [SlowFact]
    public void PostgreSQL_provides_its_configured_isolation_levels()
    {
        static string Database(string kind, string isolation) =>
            Text(RealLanguage.Postgres, kind)
                .MustReplace(Store, $"kind: database, isolation: {isolation}, runs-on: [n1]")
                .MustReplace("is linearizable", "is " + isolation);
        string text = MergeScenarios([
            Database("list-append", "serializable"),
            Database("rw-register", "snapshot-isolation"),
            Database("multi-register", "serializable"),
        ]);

        RealReport report = RealRunProcess.Run(text);

        Assert.True(report.Exit == 0, DescribeFailures(report));
        Assert.Equal(LoadOf(report.Runs[0]), LoadOf(report.Runs[1]));
    }

    /// <summary>The planted bug is a server that acknowledges writes before they are durable.</summary>
    [SlowFact]
    public void Loss_of_acknowledged_writes_is_detected()
    {
        string text = File.ReadAllText(
            Testing.Repository.PathOf("scenarios", "real", "real-postgres-forgets.yaml")
        );
        Server.Program(RealLanguage.Postgres);

        RealReport report = RealRunProcess.Run(text);

        Assert.Equal(1, report.Exit);
        Assert.Contains("stale", report.Stdout);
    }

    /// <summary>
    /// Merges the components, workloads, expectations and real systems of several scenarios.
    /// </summary>
    private static string MergeScenarios(string[] texts)
    {
        const int SharedLines = 4;
        string[][] lines =
        [
            .. texts.Select(
                (text, index) =>
                    text.MustReplace("users", $"users{index}")
                        .MustReplace("{store:", $"{{store{index}:")
                        .MustReplace("target: store", $"target: store{index}")
                        .Split('\n')
            ),
        ];
        string Merge(string first, int line)
        {
            int start = first.IndexOfAny(['{', '[']) + 1;
            return first[..start] + string.Join(", ", lines.Select(one => one[line][start..^1])) + first[^1];
        }

        return string.Join(
            '\n',
            lines[0].Select((first, line) => line < SharedLines ? first : Merge(first, line))
        );
    }

    private static string Text(RealLanguage speaks, string kind) =>
        Scenario
            .Replace("COMPONENT", Store)
            .Replace("KIND", kind)
            .MustReplace("is linearizable", kind == "unique-ids" ? "is unique-ids" : "is linearizable")
            .MustReplace("keys: {count: 5}", kind == "unique-ids" ? "keys: {count: 1}" : "keys: {count: 5}")
            .Replace("SPEAKS", Kernel.Options.KebabCase.Of(speaks.ToString()))
            .Replace("PROGRAM", Server.Program(speaks));

    /// <summary>Describes the expectations that did not hold.</summary>
    private static string DescribeFailures(RealReport report) =>
        $"exit {report.Exit}: "
        + string.Join(
            "; ",
            report
                .Runs.SelectMany(run => run.GetProperty("expectations").EnumerateArray())
                .Where(one => one.GetProperty("judgement").GetString() != "held")
                .Select(one => $"{one.GetProperty("that")} {one.GetProperty("because")}")
        );

    private static string World(JsonElement run) => run.GetProperty("cell").GetProperty("world").GetString()!;

    private static string LoadOf(JsonElement run) => run.GetProperty("load_fingerprint").GetString()!;

    private static int Succeeded(JsonElement run, int workload = 0) =>
        run.GetProperty("workloads")[workload].GetProperty("windows")[0].GetProperty("succeeded").GetInt32();
}
