using Simulation.Applications.Servers;
using Simulation.Applications.Servers.Native;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Applications.ApplicationScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Scenarios in which the test application uses a real server, which is always named <c>db</c>.</summary>
internal static class ServerScenarios
{
    /// <summary>
    /// The test collection in which the scenarios run one at a time, so that they share warm workers.
    /// </summary>
    public const string Collection = "real servers";

    /// <summary>The folders of a second PostgreSQL version and of Valkey, in the format of PATH.</summary>
    private const string OtherServersVariable = "SIMLAB_OTHER_SERVERS";

    private static readonly ILaboratory Lab = Laboratory.Create();

    /// <summary>
    /// Returns the path of a server, given <c>postgres</c>, <c>redis</c> or either with <c>other-</c>.
    /// </summary>
    public static string ProgramOf(string server)
    {
        Requirement.Linux("a real server");
        bool isPostgres = KindOf(server) == "postgres";
        Requirement.Installed(KindOf(server), Keeper.Compiler);
        if (server == KindOf(server))
        {
            string? installed = (
                isPostgres ? PostgresEngine.Instance : (ServerEngine)RedisEngine.Instance
            ).Find(null);
            Requirement.Installed(server, installed);
            return installed;
        }

        string? other = (Environment.GetEnvironmentVariable(OtherServersVariable) ?? "")
            .Split(':', StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.Combine(folder, isPostgres ? "postgres" : "valkey-server"))
            .FirstOrDefault(File.Exists);
        Assert.SkipWhen(other is null, $"{OtherServersVariable} names no folder with this server");
        return other;
    }

    /// <summary>Returns the keys that select a server.</summary>
    public static string KeysOf(string server) => $"kind: {KindOf(server)}, program: {ProgramOf(server)}";

    /// <summary>
    /// Returns a scenario in which the application runs steps. See <c>ServerCases.RunScriptAsync</c>.
    /// </summary>
    public static string Script(string server, string rest, params string[] steps) =>
        $$"""
            scenario: v1
            name: it
            seed: 2
            duration: 10s
            components:
              db: { {{server}} }
              app:
                kind: dotnet
                app: {{App}}
                thread-switches: []
                args: [script, "{db}", {{string.Join(", ", steps.Select(Quote))}}]
            workload: []
            {{rest}}

            """;

    /// <summary>Returns a scenario in which each write of a workload adds a row or a list element.</summary>
    public static string Orders(string server, string keys, string rest, int seconds = 50) =>
        $$"""
            scenario: v1
            name: it
            seed: 2
            duration: {{seconds}}s
            components:
              db:
                { {{KeysOf(server)}}, {{keys}},
                  stored: {{(
                KindOf(server) == "redis" ? "{command: LRANGE orders 0 -1}" : "{sql: table orders}"
            )}} }
              app: {kind: dotnet, app: {{App}}, args: [orders, "{db}"], write: {post: "/{value}"} }
            workload: [{name: buyers, target: app, rate: 4/s, starts: 1s, keys: {count: 1}, mix: {write: 100%} }]
            expect: [{that: lost_writes == 0}, {that: rolled_back_writes == 0}, {that: duplicates == 0}]
            {{rest}}

            """;

    public static LoadedScenario Load(string text, string? refusal = null) =>
        Lab.Load(
            new ScenarioSource
            {
                Path = "it.yaml",
                Text = text,
                ExtensionsRefused = refusal,
            }
        );

    public static RunResult Run(string text)
    {
        LoadedScenario scenario = Load(text);
        Assert.Equal("", scenario.Problems(false));
        RunResult result = scenario.Runs[0].Run(new RunWishes { SkipsRepeat = true })!;
        Assert.Empty(result.Offences);
        return result;
    }

    /// <summary>Returns the application's log lines.</summary>
    public static string[] LogOf(RunResult run) => [.. LinesOf(run).Select(line => line.Text)];

    /// <summary>Returns the time in seconds at which the application first logged a line.</summary>
    public static double TimeOf(RunResult run, string text)
    {
        Assert.Contains(text, LogOf(run));
        return LinesOf(run).First(line => line.Text == text).Time.TotalSeconds;
    }

    private static IEnumerable<ApplicationLogLine> LinesOf(RunResult run)
    {
        Assert.Null(run.Expectations.FirstOrDefault(one => one.Judgement == Judgement.Unknown)?.Because);
        return run.Applications!.Log.Where(line => line.Process.StartsWith("app@", StringComparison.Ordinal));
    }

    private static string KindOf(string server) => server.Split('-')[^1];

    private static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
