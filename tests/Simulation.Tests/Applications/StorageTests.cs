using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Applications.ApplicationScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Tests databases on nodes, the folders of nodes, and a shared localhost.</summary>
public sealed class StorageTests
{
    private const string Error = "SQLite Error 10: database 'db' on d: ";
    private const string TimedOut = Error + "the command timed out after 3 s.";
    private const string Database = "db: {kind: sqlite, runs-on: [d], idle-timeout: 2500ms}";
    private const string Cut = "at: 1500ms, for: 2500ms, inject: partition, groups: [[d], [a]]";

    private static readonly ILaboratory Lab = Laboratory.Create();

    [SlowTheory]
    [InlineData("pay", "to", 1)]
    [InlineData("pay", "from", 2)]
    [InlineData("pay-once", "from", 1)]
    [InlineData("pay-returning", "to", 1)]
    [InlineData("pay-returning", "from", 2)]
    public void Only_a_lost_commit_acknowledgement_makes_a_blind_retry_pay_twice(
        string program,
        string direction,
        int payments
    )
    {
        // The partition outlasts the command timeout, so that no retransmission gets through.
        string fault = $"at: 1500ms, for: 4s, inject: partition, groups: [[d], [a]], direction: {direction}";

        string[] log = LogOf(Run(fault, "db: {kind: sqlite, runs-on: [d]}", Program("a", program)), "a");

        Assert.Equal([TimedOut, $"payments: {payments}"], log);
    }

    [SlowFact]
    public void The_transaction_of_a_client_that_is_cut_off_is_rolled_back_and_cannot_continue()
    {
        RunResult run = Run(Cut, Database, Program("a", "hold"), Program("b", "insert"));

        const string Ended = Error + "the transaction was idle for 2.5s, and the transaction has ended.";
        Assert.Equal([Ended, Ended, "held: 0"], LogOf(run, "a"));
        Assert.Equal("rows: 1 in 0 ms", LogOf(run, "b")[0]);
        Assert.Contains(new HappeningCount("transaction-timed-out", 1), run.Happenings);
    }

    [SlowFact]
    public void A_crash_of_the_database_rolls_back_open_transactions()
    {
        RunResult run = Run("at: 1s, for: 1s, inject: crash, nodes: [d]", Database, Program("a", "hold"));

        string[] log = LogOf(run, "a");
        Assert.All(log[..2], line =>
            Assert.StartsWith(Error + "the server stopped", line, StringComparison.Ordinal)
        );
        Assert.DoesNotMatch("held: [1-9]", log[2]);
    }

    [SlowTheory]
    [InlineData("for: 1s, inject: crash", "rows: 3 in 0 ms")]
    [InlineData("inject: wipe, restart-after: 1s", "rows: 1 in 0 ms")]
    public void Committed_rows_survive_a_crash_but_not_a_wipe(string fault, string next)
    {
        string[] log = LogOf(Run($"at: 2500ms, {fault}, nodes: [d]", Database, Program("a", "insert")), "a");

        Assert.Equal("rows: 2 in 0 ms", log[1]);
        Assert.StartsWith(Error, log[2], StringComparison.Ordinal);
        Assert.Equal(next, log[3]);
    }

    [SlowFact]
    public void A_query_takes_one_round_trip()
    {
        RunResult run = Run(
            "at: 0s, for: 10s, inject: latency, nodes: [d], add: 100ms",
            Database,
            Program("a", "insert")
        );

        Assert.Equal("rows: 1 in 200 ms", LogOf(run, "a")[0]);
    }

    [SlowFact]
    public void Runs_in_which_transactions_wait_for_locks_repeat()
    {
        string[] components = [Database, Program("a", "hold"), Program("b", "insert")];

        Assert.Equal(Run(Cut, components).Fingerprint, Run(Cut, components).Fingerprint);
    }

    [SlowTheory]
    [InlineData("for: 1s, inject: crash", "2 2 2 True")]
    [InlineData("inject: wipe, restart-after: 1s", "1 1 1 True")]
    public void A_node_has_its_own_files_which_survive_a_crash_but_not_a_wipe_or_the_run(
        string fault,
        string second
    )
    {
        RunResult run = Run(
            $"at: 2s, {fault}, nodes: [a]",
            $"app: {{kind: dotnet, app: {App}, runs-on: [a, b], args: [storage, files, '{{folder}}']}}"
        );

        string[] log = LogOf(run, "a");
        Assert.Equal(["1 1 1 True", second], [log[0], log[2]]);
        Assert.Equal("1 1 1 True", LogOf(run, "b")[0]);
        Assert.False(Directory.Exists(log[1]));
    }

    [SlowTheory]
    [InlineData("shared", "", "version 1")]
    [InlineData("own-first", "", "version 1")]
    [InlineData("node", "", "Connection refused")]
    [InlineData("shared", "at: 1s, for: 11s, inject: partition, groups: [[a], [b]]", "^$")]
    public void A_shared_localhost_reaches_the_node_that_listens_on_the_port(
        string scope,
        string fault,
        string expected
    )
    {
        RunResult run = Run(
            fault,
            $"server: {{kind: dotnet, app: {App}, runs-on: [b], args: [serve], "
                + "env: {ASPNETCORE_URLS: 'http://localhost:5001'}}",
            $"client: {{kind: dotnet, app: {App}, runs-on: [a], args: [client, 'http://localhost:5001'], "
                + $"localhost: {scope}}}"
        );

        Assert.Matches(expected, string.Join('\n', LogOf(run, "a")));
    }

    [Theory]
    [InlineData("runs-on: [lab]", "runs on one node, but 'runs-on' selects 3")]
    [InlineData("remote: true", "add runs-on: [NODE]")]
    [InlineData("remote: false, runs-on: [d]", "is always remote")]
    [InlineData("idle-timeout: 1s", "applies only to a database on a node")]
    public void Contradictory_database_options_are_errors(string keys, string problem) =>
        Assert.Contains(
            problem,
            Load(Scenario("", [$"db: {{kind: sqlite, {keys}}}", Program("a", "insert")])).Problems(false),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("true", true)]
    [InlineData("false", false)]
    public void Without_a_topology_only_a_remote_database_gets_a_node(string remote, bool hasNode)
    {
        string text = Alone("args: [idle]")
            .MustReplace("workload:", $"  db: {{kind: sqlite, remote: {remote}}}\nworkload:");

        LoadedScenario scenario = Load(
            text + "faults: [{id: it, at: 1s, for: 1s, inject: crash, nodes: [db-1]}]"
        );

        Assert.Equal(hasNode, scenario.Problems(false).Length == 0);
    }

    private static string Program(string node, string name) =>
        $"{name}: {{kind: dotnet, app: {App}, runs-on: [{node}], args: [storage, {name}, '{{db}}']}}";

    private static string Scenario(string fault, string[] components) =>
        $$"""
            scenario: v1
            name: it
            duration: 12s
            topology: {regions: {lab: {nodes: [a, b, d]} } }
            components: { {{string.Join(", ", components)}} }
            workload: []
            faults: [{{(fault.Length == 0 ? "" : $"{{id: it, {fault}}}")}}]
            """;

    private static LoadedScenario Load(string text) =>
        Lab.Load(
            new ScenarioSource
            {
                Path = "it.yaml",
                Text = text,
                ExtensionsRefused = null,
            }
        );

    private static RunResult Run(string fault, params string[] components)
    {
        LoadedScenario scenario = Load(Scenario(fault, components));
        Assert.Equal("", scenario.Problems(false));
        RunResult result = scenario.Runs[0].Run(new RunWishes())!;
        Assert.Empty(result.Offences);
        return result;
    }

    private static string[] LogOf(RunResult run, string node) =>
        [
            .. from line in run.Applications!.Log
            where line.Process.EndsWith("@" + node, StringComparison.Ordinal)
            select line.Text,
        ];
}
