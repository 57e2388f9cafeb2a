using Simulation.Server.Lab;
using Simulation.Testing;
using Simulation.Tests.Server;

namespace Simulation.Tests.Cli;

/// <summary>Opens results that the released simlab wrote, which record no version.</summary>
[Landing]
public sealed class ReleasedResultsTests : IDisposable
{
    private const string Differs = "this is not the run that was stored";

    private readonly string _root = Directory.CreateTempSubdirectory("simlab-released-").FullName;

    public ReleasedResultsTests()
    {
        string data = Repository.PathOf("tests", "data", "released-results");
        foreach (string file in Directory.EnumerateFiles(data, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(_root, Path.GetRelativePath(data, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    private string Failing => Path.Combine(_root, "failing", "c6d738");

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [SlowTheory]
    [InlineData("list runs --out ROOT", 0, "4 runs, exit 0: the scenario has no expectations")]
    [InlineData("report c6d738 --out ROOT", 0, "availability")]
    [InlineData("compare 69ebda 69ebda --out ROOT", 0, "4 seeds")]
    [InlineData("replay 480bee --allow-changed --out ROOT", 0, "seeded")]
    [InlineData("export 480bee --to jepsen --file - --out ROOT", 0, ":type :invoke")]
    [InlineData(
        "check RUN/../../seeded/69ebda/runs/a9b8e7-seeded-seed-3/history.jsonl --model linearizable",
        0,
        "linearizable"
    )]
    [InlineData("check RUN/history.jsonl --model linearizable", 2, "6 ok, 0 fail, 7 info")]
    public void Every_command_opens_released_results(string line, int expected, string text)
    {
        (int exit, string output, string error) = Simlab(line);

        Assert.True(exit == expected, error);
        Assert.Contains(text, output, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("replay RUN --allow-changed")]
    [InlineData("replay RUN --at 1s --allow-changed")]
    [InlineData("replay RUN --at 1s --step --allow-changed")]
    [InlineData("export RUN --to openmetrics --file - --allow-changed")]
    [InlineData("shrink RUN --jobs 1 --time-limit 1ms --file - --allow-changed")]
    [InlineData("run RUN/scenario.resolved.yaml --out ROOT")]
    public void A_different_result_is_reported_with_the_version_that_stored_it(string line)
    {
        ChangeFingerprint();

        (_, string output, string error) = Simlab(line);

        Assert.NotEmpty(output);
        Assert.Contains(Differs, error, StringComparison.Ordinal);
        Assert.Contains("Stored by simlab: an earlier version", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Check_reports_a_verdict_that_contradicts_the_stored_one()
    {
        // The stored history reads no written key, so it would get no verdict.
        Edit("history.jsonl", "\"k9\",\"value\":null", "\"k0\",\"value\":1");
        Edit("result.json", "\"judgement\": \"held\"", "\"judgement\": \"failed\"");
        Edit("meta.json", "\"host\"", "\"version\": \"0.9\", \"host\"");

        (_, _, string error) = Simlab("check RUN/history.jsonl --model linearizable");

        Assert.Contains(
            "failed linearizable, unlike this check. Stored by simlab: 0.9.",
            error,
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public void A_result_of_this_build_replays_without_a_warning_until_its_scenario_is_edited()
    {
        string scenario = Path.Combine(_root, "failing.yaml");
        File.Move(Path.Combine(Failing, "scenario.resolved.yaml"), scenario);
        Directory.Delete(Failing, recursive: true);
        Simlab($"run {scenario} --out ROOT");
        string version = File.ReadAllText(Path.Combine(Failing, "meta.json"));
        (_, _, string unchanged) = Simlab("replay RUN --at 1s");
        Edit("scenario.resolved.yaml", "5/s", "6/s");
        (_, _, string edited) = Simlab("replay RUN --at 1s --allow-changed");

        Assert.Contains("(build ", version, StringComparison.Ordinal);
        Assert.Empty(unchanged);
        Assert.Contains(Differs, edited, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_server_lists_released_results_and_shows_the_replay_warning()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        await folder.ServeAsync(new ServerOptions { Root = _root, States = new ChangedReplay() });

        string key = (await folder.KeysAsync("table?verdict=failed")).Single();

        Assert.Equal(2, (await folder.KeysAsync()).Count);
        Assert.Contains(
            "records",
            await folder.TextAsync($"runs/{key}/trace?way=last"),
            StringComparison.Ordinal
        );
        Assert.Contains(Differs, await folder.TextAsync($"runs/{key}/nodes"), StringComparison.Ordinal);
    }

    private void ChangeFingerprint() => Edit("result.json", "\"fingerprint\": \"", "\"fingerprint\": \"0");

    private void Edit(string file, string old, string changed)
    {
        string path = Path.Combine(Failing, file);
        string text = File.ReadAllText(path);
        Assert.Contains(old, text, StringComparison.Ordinal);
        File.WriteAllText(path, text.Replace(old, changed, StringComparison.Ordinal));
    }

    private (int Exit, string Output, string Error) Simlab(string line)
    {
        string[] words =
        [
            .. line.Split(' ')
                .Select(word =>
                    word == "ROOT" ? _root : word.Replace("RUN", Failing, StringComparison.Ordinal)
                ),
        ];

        // The shrink command starts child processes from the running executable.
        return words[0] == "shrink" ? SimlabProgram.Run(words) : InProcessCli.Run("", words);
    }

    private sealed class ChangedReplay : INodeStates
    {
        public Task<IReadOnlyList<NodeState>> AtAsync(
            string folder,
            long nanoseconds,
            CancellationToken cancel
        ) => throw new NotSupportedException();

        public Task<ReplayedNodes> ReplayAsync(string folder, long nanoseconds, CancellationToken cancel) =>
            Task.FromResult(new ReplayedNodes([], Differs));
    }
}
