using System.IO.Compression;
using System.Text.Json;

namespace Simulation.Tests.Cli;

public sealed class DefaultStorageTests : IDisposable
{
    private const string Events = "events.jsonl.gz";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-storage-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_small_run_has_the_files_of_a_full_one() =>
        Assert.Equal(
            FilesOf(Run("full", Scenario("20/s"), "--seed=1", "--store=full").Result),
            FilesOf(Run("default", Scenario("20/s"), "--seed=1").Result)
        );

    [SlowFact]
    public void A_large_run_cuts_its_log_keeps_its_history_and_exports_every_event()
    {
        string full = Run("full", Scenario("3000/s"), "--seed=1", "--store=full").Result;
        (string cut, string notes) = Run("default", Scenario("3000/s"), "--seed=1");
        string exported = Path.Combine(_folder, Events);

        InProcessCli.Run("", ["export", cut, "--to", "events", "--file", exported]);

        Assert.Equal(Path.GetFileName(full), Path.GetFileName(cut));
        Assert.Contains("--store full", notes, StringComparison.Ordinal);
        Assert.False(File.Exists(Path.Combine(cut, Events)));
        Assert.InRange(
            new FileInfo(Path.Combine(cut, "events-of-start.jsonl.gz")).Length,
            4_190_000,
            4_300_000
        );
        Assert.Equal(FilesOf(full)["history.jsonl"], FilesOf(cut)["history.jsonl"]);
        Assert.True(Decompress(Path.Combine(full, Events)).SequenceEqual(Decompress(exported)));
    }

    [Fact]
    public void Later_seeds_keep_their_history_and_get_their_events_from_fill()
    {
        string result = Run("default", Scenario("20/s"), "--seeds=3").Result;
        string[] before = SeedsWith(result, Events);

        InProcessCli.Run("", ["fill", result]);

        Assert.Equal(["1"], before);
        Assert.Equal(["1", "2", "3"], SeedsWith(result, "history.jsonl"));
        Assert.Equal(["1", "2", "3"], SeedsWith(result, Events));
    }

    [Theory]
    [InlineData("--store=full", "")]
    [InlineData("--events=all", "")]
    [InlineData("--blame=none", "report: {store: full}")]
    public void Every_seed_keeps_its_events_on_request(string flag, string key) =>
        Assert.Equal(
            ["1", "2"],
            SeedsWith(Run("full", Scenario("20/s") + key, "--seeds=2", flag).Result, Events)
        );

    /// <summary>About half of the seeds send more requests than the mean, and the others fewer.</summary>
    [Fact]
    public void The_first_seed_with_each_failure_keeps_its_events_with_any_number_of_jobs()
    {
        string scenario = Scenario("20/s") + "expect: [{that: operations < 180}, {that: operations >= 180}]";

        string result = Run("one", scenario, "--seeds=8", "--jobs=1").Result;

        using var json = JsonDocument.Parse(File.ReadAllText(Path.Combine(result, "result.json")));
        string[] firsts =
        [
            .. json
                .RootElement.GetProperty("runs")
                .EnumerateArray()
                .DistinctBy(run => run.GetProperty("expectations")[0].GetProperty("judgement").GetString())
                .Select(run => run.GetProperty("seed").ToString()),
        ];
        Assert.Equal(2, firsts.Length);
        Assert.Equal(firsts, SeedsWith(result, Events));
        Assert.Equal(FilesOf(result), FilesOf(Run("four", scenario, "--seeds=8", "--jobs=4").Result));
    }

    private static string Scenario(string rate) =>
        $$$"""
            scenario: v1
            name: stored
            duration: 10s
            warmup: 1s
            topology: {regions: {a: {nodes: 2}, b: {nodes: 1}} }
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, target: db, clients: {a: 5, b: 5}, rate: {{{rate}}}, keys: {count: 200}}]
            faults: [{id: slow, at: 3s, for: 2s, inject: latency, regions: [b], add: 10ms}]

            """;

    private static string[] SeedsWith(string result, string file) =>
        [
            .. Directory
                .GetDirectories(Path.Combine(result, "runs"))
                .Where(run => File.Exists(Path.Combine(run, file)))
                .Select(run => run.Split('-')[^1])
                .Order(StringComparer.Ordinal),
        ];

    private static Dictionary<string, string> FilesOf(string result) =>
        Directory
            .GetFiles(result, "*", SearchOption.AllDirectories)
            .Where(file => Path.GetFileName(file) != "meta.json")
            .ToDictionary(
                file => Path.GetRelativePath(result, file),
                file =>
                    Convert.ToHexString(
                        System.Security.Cryptography.SHA256.HashData(File.ReadAllBytes(file))
                    ),
                StringComparer.Ordinal
            );

    private static IEnumerable<string> Decompress(string file)
    {
        using StreamReader reader = new(new GZipStream(File.OpenRead(file), CompressionMode.Decompress));
        while (reader.ReadLine() is { } line)
        {
            yield return line;
        }
    }

    private (string Result, string Notes) Run(string name, string scenario, params string[] flags)
    {
        (string file, string root) = (Path.Combine(_folder, "stored.yaml"), Path.Combine(_folder, name));
        File.WriteAllText(file, scenario);
        (int exit, _, string error) = InProcessCli.Run("", ["run", file, "--out", root, .. flags]);
        Assert.True(exit is 0 or 1, error);
        return (Directory.ResolveLinkTarget(Path.Combine(root, "stored", "latest"), true)!.FullName, error);
    }
}
