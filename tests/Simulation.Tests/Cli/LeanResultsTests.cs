using System.IO.Compression;
using Simulation.Cli;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Format;

namespace Simulation.Tests.Cli;

public sealed class LeanResultsTests : IDisposable
{
    private const string Small = "100/s";
    private const string Large = "1100/s";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-lean-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Bundled_scenarios_store_lean_results()
    {
        Assert.All(BundledScenarios.Names, name =>
            Assert.Contains("\n  store: lean\n", BundledScenarios.Find(name), StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("", null, false)]
    [InlineData("report: {store: lean}", null, true)]
    [InlineData("report: {store: lean}", ResultStorage.Full, false)]
    [InlineData("", ResultStorage.Lean, true)]
    public void The_command_line_overrides_the_scenario(string key, ResultStorage? flag, bool isLean)
    {
        ScenarioSource source = new() { Path = "s.yaml", Text = Scenario("raft", Small) + key };

        Assert.Equal(isLean, new StorageChoice(flag, null).IsLean(Laboratory.Create().Load(source).Runs[0]));
    }

    [Theory]
    [InlineData("check FILE --model causal", false)]
    [InlineData("check -m causal FILE - -v", false)]
    [InlineData("check 7f3c91 --model causal", true)]
    [InlineData("check --model=causal 7f3c91", true)]
    [InlineData("check FILE --no-extensions 7f3c91 --model causal", true)]
    public void Check_prepares_to_simulate_only_if_an_argument_may_be_a_run(string line, bool simulates)
    {
        string file = typeof(LeanResultsTests).Assembly.Location;

        Assert.Equal(
            simulates,
            CommandLine.Simulates([.. line.Split(' ').Select(word => word == "FILE" ? file : word)])
        );
    }

    [SlowTheory]
    [InlineData("raft")]
    [InlineData("multi-leader")]
    public void A_lean_result_has_the_same_report_and_keeps_a_small_history_and_event_log(string protocol)
    {
        string full = Run(protocol, Small, "full");
        string lean = Run(protocol, Small, "lean");

        Assert.Contains("id=\"space-time\"", Read(full, "report.html"), StringComparison.Ordinal);
        Assert.All(["report.html", "result.json", "history.jsonl", "events.jsonl.gz"], file =>
            Assert.Equal(Read(full, file), Read(lean, file))
        );
    }

    [SlowFact]
    public void A_long_lean_run_keeps_the_start_of_its_events_and_replays_it_without_its_scenario()
    {
        string full = Run("raft", Large, "full");
        string lean = Run("raft", Large, "lean");
        FileInfo start = new(Path.Combine(lean, "events-of-start.jsonl.gz"));
        File.Delete(Path.Combine(lean, "scenario.resolved.yaml"));

        string[] replayed = Simlab("replay", lean, "--at", "3s").Output.Split("\n\n");

        Assert.False(File.Exists(Path.Combine(lean, "events.jsonl.gz")));
        Assert.InRange(start.Length, 1_000_000, 1_100_000);
        Assert.StartsWith(
            Decompress(start.OpenRead()),
            Decompress(File.OpenRead(Path.Combine(full, "events.jsonl.gz"))),
            StringComparison.Ordinal
        );
        Assert.Contains("It stores all events before", replayed[0], StringComparison.Ordinal);
        Assert.Equal(Simlab("replay", full, "--at", "3s").Output.Split("\n\n")[1], replayed[1].TrimEnd());
    }

    [SlowFact]
    public void A_compressed_history_and_recreated_events_equal_those_of_a_full_result()
    {
        string full = Run("multi-leader", Large, "full");
        string lean = Run("multi-leader", Large, "lean");
        string history = Path.Combine(lean, "history.jsonl");
        string events = Path.Combine(_folder, "events.gz");
        Simlab("export", lean, "--to", "events", "--file", events);

        (int Exit, string Output, string Error) stored = Simlab("check", full, "--model", "linearizable");
        (int Exit, string Output, string Error) byRun = Simlab("check", lean, "--model", "linearizable");
        (int Exit, string Output, string Error) byPath = Simlab("check", history, "--model", "linearizable");

        Assert.False(File.Exists(history));
        Assert.Equal(Read(full, "history.jsonl"), Decompress(File.OpenRead(history + ".gz")));
        Assert.Equal(1, stored.Exit);
        Assert.Equal((1, stored.Output.Replace(full, lean, StringComparison.Ordinal), ""), byRun);
        Assert.Equal(byRun, byPath);
        Assert.Equal(
            Read(full, "history.jsonl"),
            Simlab("export", lean, "--to", "history", "--file", "-").Output
        );
        Assert.Equal(
            Decompress(File.OpenRead(Path.Combine(full, "events.jsonl.gz"))),
            Decompress(File.OpenRead(events))
        );
    }

    [SlowFact]
    public void A_run_with_another_fingerprint_is_not_checked_or_exported()
    {
        string lean = Run("raft", Large, "lean");
        string events = Path.Combine(_folder, "events.gz");
        File.Delete(Path.Combine(lean, "history.jsonl.gz"));
        File.WriteAllText(
            Path.Combine(lean, "scenario.resolved.yaml"),
            Read(lean, "scenario.resolved.yaml").Replace(Large, Small, StringComparison.Ordinal)
        );

        (int Exit, string Output, string Error)[] results =
        [
            Simlab("check", lean, "--model", "linearizable"),
            Simlab("export", lean, "--to", "events", "--file", events),
        ];

        Assert.All(results, result => Assert.Equal((2, ""), (result.Exit, result.Output)));
        Assert.All(results, result =>
            Assert.Contains("its fingerprint is now", result.Error, StringComparison.Ordinal)
        );
        Assert.False(File.Exists(events));
    }

    [SlowFact]
    public void Stored_files_are_exported_even_if_the_fingerprint_has_changed()
    {
        string full = Run("raft", Small, "full");
        string events = Path.Combine(_folder, "events.gz");
        File.WriteAllText(
            Path.Combine(full, "scenario.resolved.yaml"),
            Read(full, "scenario.resolved.yaml").Replace(Small, Large, StringComparison.Ordinal)
        );

        Simlab("export", full, "--to", "events", "--file", events);

        Assert.Equal(File.ReadAllBytes(Path.Combine(full, "events.jsonl.gz")), File.ReadAllBytes(events));
        Assert.Equal(
            (0, Read(full, "history.jsonl"), ""),
            Simlab("export", full, "--to", "history", "--file", "-")
        );
    }

    [SlowFact]
    public void Workloads_that_share_data_count_once_towards_the_history_limit()
    {
        string file = Write("raft", "600/s");
        File.WriteAllText(
            file,
            File.ReadAllText(file)
                .Replace(
                    "workload: [",
                    "workload: [{name: audit, target: db, rate: 1/s}, ",
                    StringComparison.Ordinal
                )
        );

        Simlab("run", file, "--store", "lean", "--out", _folder);

        Assert.True(File.Exists(Path.Combine(_folder, "lean", "latest", "history-users.jsonl")));
    }

    [SlowFact]
    public void A_full_disk_loses_no_finished_run()
    {
        string disk = Path.Combine(_folder, "disk");
        using var mounted = Mount.SmallDisk(disk, "5m");

        (int exit, _, string error) = Simlab("run", Write("raft", Large), "--seeds", "3", "--out", disk);
        string latest = Path.Combine(disk, "lean", "latest");
        string[] runs = Directory.GetDirectories(Path.Combine(latest, "runs"));

        Assert.Equal(74, exit);
        Assert.Contains("omitted", error, StringComparison.Ordinal);
        Assert.Equal(3, runs.Length);
        Assert.All(runs.Append(latest), run =>
            Assert.EndsWith("</html>", Read(run, "report.html").TrimEnd(), StringComparison.Ordinal)
        );
        Assert.All(runs, run => Assert.Equal(0, Simlab("check", run, "--model", "linearizable").Exit));
    }

    private static string Scenario(string protocol, string rate) =>
        $$$"""
            scenario: v1
            name: lean
            duration: 10s
            topology: {regions: {a: {nodes: 2}, b: {nodes: 1}} }
            components: {db: {kind: kv-store, protocol: {{{protocol}}} }}
            workload: [{name: users, target: db, clients: {a: 10, b: 10}, rate: {{{rate}}}, keys: {count: 200}}]
            faults: [{id: slow, at: 3s, for: 2s, inject: latency, regions: [b], add: 10ms}]
            check: [{history: users, models: [linearizable]}]

            """;

    private static string Read(string folder, string file) => File.ReadAllText(Path.Combine(folder, file));

    private static string Decompress(Stream compressed)
    {
        using StreamReader reader = new(new GZipStream(compressed, CompressionMode.Decompress));
        return reader.ReadToEnd();
    }

    private static (int Exit, string Output, string Error) Simlab(params string[] words) =>
        InProcessCli.Run("", words);

    private string Write(string protocol, string rate)
    {
        string file = Path.Combine(_folder, "lean.yaml");
        File.WriteAllText(file, Scenario(protocol, rate));
        return file;
    }

    private string Run(string protocol, string rate, string store)
    {
        string root = Path.Combine(_folder, store);
        (int exit, _, string error) = Simlab("run", Write(protocol, rate), "--store", store, "--out", root);
        Assert.True(exit is 0 or 1, error);
        return Path.Combine(root, "lean", "latest");
    }
}
