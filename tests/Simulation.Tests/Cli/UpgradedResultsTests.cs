using System.IO.Compression;
using System.Text.RegularExpressions;
using Simulation.Testing;
using static Simulation.Tests.Cli.StoredProject;

namespace Simulation.Tests.Cli;

/// <summary>Runs every command on the results of release f0f00816, before and after a model changes.</summary>
[Landing]
public sealed partial class UpgradedResultsTests : IDisposable
{
    private const string BuildCommand =
        "git worktree add --detach ../simlab-f0f00816 f0f0081629ef8c8c95425348475c2b631290ac47\n";

    private const string Out = "--out @/results";

    private readonly StoredProject _project = new();

    public void Dispose() => _project.Dispose();

    [SlowFact]
    public async Task A_full_result_gives_every_export_without_its_scenario()
    {
        File.Delete(_project.Site.PathOf($"{Full}/scenario.resolved.yaml"));

        foreach ((_, string format, _, string hash) in Exports.Where(one => one.Run == Full))
        {
            Assert.Equal(
                (format, hash),
                (format, HashOf(_project.ExpectHere(0, $"export 287239 --to {format} --file - {Out}")))
            );
        }

        await _project.ExpectAsync(0, $"export {Full} --to events");
        Assert.Equal(_project.Read($"{Full}/events.jsonl.gz"), _project.Read("events.jsonl.gz"));
    }

    [SlowTheory]
    [InlineData(WithoutHistory, "export RUN --to jepsen --file @/new")]
    [InlineData(WithoutHistory, "export RUN --to history --file -")]
    [InlineData(WithoutHistory, "check RUN --model linearizable")]
    [InlineData(WithoutHistory, "check RUN/history.jsonl --model linearizable")]
    [InlineData(SharedLean, "export RUN --to otlp --file @/new")]
    [InlineData(Failing, "export RUN --to events --file @/new")]
    [InlineData(Failing, "export RUN --to shiviz --file @/new")]
    [InlineData(Failing, "shrink RUN --jobs 1 --time-limit 1ms --file @/new")]
    public void A_changed_run_is_refused_unless_it_is_allowed(string run, string line)
    {
        _project.ChangeModel(run);
        line = line.Replace("RUN", "@/" + run, StringComparison.Ordinal);

        // The shrink command starts child processes from the running executable.
        (int, string, string) Run(string command) =>
            command.StartsWith("shrink", StringComparison.Ordinal)
                ? SimlabProgram.Run(
                    command.Replace("@/", "", StringComparison.Ordinal).Split(' '),
                    _project.Site.PathOf("")
                )
                : _project.RunHere(command);

        (int exit, string output, string error) = Run(line);
        bool hasWritten = _project.Has("new");
        (int allowed, _, string warning) = Run(line + " --allow-changed");

        Assert.Equal((2, "", false), (exit, output, hasWritten));
        Assert.Contains(BuildCommand, error, StringComparison.Ordinal);
        Assert.Contains("It ran on .NET 10.", error, StringComparison.Ordinal);
        Assert.Equal(0, allowed);
        Assert.Contains("this is not the run that was stored", warning, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("replay RUN -o json")]
    [InlineData("replay RUN/scenario.resolved.yaml --at 1s -o json")]
    public void A_changed_run_is_replayed_from_its_events_unless_the_change_is_allowed(string line)
    {
        _project.ChangeModel(Full);
        line = line.Replace("RUN", "@/" + Full, StringComparison.Ordinal);

        string stored = _project.ExpectHere(0, line);
        string allowed = _project.ExpectHere(0, line + " --allow-changed");

        Assert.Contains("\"records\": \"stored\"", stored, StringComparison.Ordinal);
        Assert.Contains("\"records\": \"different-run\"", allowed, StringComparison.Ordinal);
        Assert.Contains("this is not the run that was stored", allowed, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("list runs", 0)]
    [InlineData("report 287239", 0)]
    [InlineData("report d45d9a --format junit", 0)]
    [InlineData("compare d45d9a", 0)]
    [InlineData("check 287239 --model linearizable", 0)]
    [InlineData("export 98a336 --to otlp --file -", 0)]
    public void A_command_that_only_reads_gives_the_same_output_after_a_model_change(string line, int exit)
    {
        string before = _project.ExpectHere(exit, $"{line} {Out}");
        _project.ChangeModel(Full);
        _project.ChangeModel(Failing);
        _project.ChangeModel("results/designs/d45d9a/runs/60a883-multi-leader-seed-1");

        Assert.NotEmpty(before);
        Assert.Equal(before, _project.ExpectHere(exit, $"{line} {Out}"));
    }

    [SlowFact]
    public async Task Fill_leaves_a_changed_run_alone_and_fills_the_others()
    {
        _project.ChangeModel(WithoutHistory);
        List<(string, string)> before = _project.Snapshot(WithoutHistory);
        await _project.ExpectAsync(0, "run register.yaml --seed 77 --store lean");

        (int exit, _, string error) = await _project.RunAsync("fill abc4fd results/register/latest");

        Assert.Equal(2, exit);
        Assert.Equal(before, _project.Snapshot(WithoutHistory));
        Assert.Contains(BuildCommand, error, StringComparison.Ordinal);
        Assert.Contains("--to history --workload users --file ", error, StringComparison.Ordinal);
        Assert.True(_project.Has("results/register/latest/events.jsonl.gz"));
    }

    [SlowFact]
    public async Task A_run_keeps_a_result_with_another_fingerprint_and_is_verified_in_its_own_folder()
    {
        _project.ChangeFingerprint(Full);
        List<(string, string)> before = _project.Snapshot(Full);

        (int exit, _, string error) = await _project.RunAsync("run register.yaml --verify-determinism");
        await _project.ExpectAsync(0, "run register.yaml");

        Assert.Equal(0, exit);
        Assert.Contains("287239-2", error, StringComparison.Ordinal);
        Assert.Equal(before, _project.Snapshot(Full));
        Assert.False(_project.Has($"{Full}-3"));
        Assert.Equal(
            _project.Read($"{Full}-2/result.json"),
            _project.Read("results/register/latest/result.json")
        );
        Assert.Equal(
            _project.Read($"{Full}/result.json"),
            await _project.ExpectAsync(0, "report 287239-1 --format json")
        );
    }

    [SlowFact]
    public void An_id_selects_the_newest_of_its_results()
    {
        _project.ChangeFingerprint(Failing);
        _project.ChangeFingerprint("results/designs/d45d9a");
        _project.Edit("results/designs/d45d9a/meta.json", "\"written_at\": \"2", "\"written_at\": \"1");

        _project.ExpectHere(1, $"run @/designs.yaml {Out}");

        Assert.Matches("d45d9a-1 .*\n *d45d9a-2 ", _project.ExpectHere(0, $"list runs {Out}"));
        const string Label = "(from a different run)";
        Assert.DoesNotContain(
            Label,
            _project.ExpectHere(1, $"replay 98a336 {Out}"),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            Label,
            _project.ExpectHere(1, $"replay d45d9a/raft {Out}"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            Label,
            _project.ExpectHere(1, $"replay d45d9a-1/raft {Out}"),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public async Task A_lean_run_keeps_the_files_of_a_full_one()
    {
        const string Run = "new/register/latest";
        _project.ExpectHere(0, "run @/register.yaml --out @/new");
        string events = _project.Read($"{Run}/events.jsonl.gz");

        await _project.ExpectAsync(
            0,
            "run register.yaml --out new --store lean --events scenes --verify-determinism"
        );

        Assert.Equal(events, _project.Read($"{Run}/events.jsonl.gz"));
        Assert.Contains(
            "\"store\": \"full\"",
            _project.Read($"{Run}/storage.json"),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("is lean", _project.Read($"{Run}/summary.md"), StringComparison.Ordinal);
    }

    [SlowFact]
    public async Task A_sweep_runs_again_and_keeps_the_stored_trials()
    {
        string table = _project.Read("results/designs/sweep-60353d068ec2.csv");

        (int exit, _, string error) = await _project.RunAsync("sweep designs.yaml --seeds 1..3 --jobs 1");
        using HttpClient client = await _project.Site.ServeAsync();

        Assert.Equal(1, exit);
        Assert.Contains("from another version of simlab (1.0.0+f0f00816", error, StringComparison.Ordinal);
        Assert.Equal(table, _project.Read("results/designs/sweep-60353d068ec2.csv"));
        Assert.Contains(
            "3 trials failed",
            await client.GetStringAsync("sweeps/60353d068ec2/causes", TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public async Task The_server_shows_and_downloads_a_changed_run_and_labels_its_node_states()
    {
        CancellationToken cancel = TestContext.Current.CancellationToken;
        _project.ChangeModel(Full);
        _project.Site.Write("results/register/latest", "287239\r\n");
        using HttpClient client = await _project.Site.ServeAsync();

        string key = Assert
            .Single(KeyRegex().Matches(await client.GetStringAsync("table?name=register", cancel)))
            .Value;
        using ZipArchive zip = new(
            new MemoryStream(await client.GetByteArrayAsync($"runs/{key}/zip", cancel))
        );
        using HttpResponseMessage nodes = await client.GetAsync($"runs/{key}/nodes?at=1000", cancel);

        Assert.Contains(zip.Entries, entry => entry.Name == "history.jsonl");
        Assert.Contains(
            "\"time\"",
            await client.GetStringAsync($"runs/{key}/trace?way=last", cancel),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "These states are from a different run",
            await nodes.Content.ReadAsStringAsync(cancel),
            StringComparison.Ordinal
        );
    }

    [SlowTheory]
    [InlineData("report results/register/latest")]
    [InlineData("check results/register/latest/history.jsonl --model linearizable")]
    [InlineData("export results/register/latest/ --to csv --file -")]
    [InlineData("replay results/register/latest --at 1s --allow-changed")]
    [InlineData("compare results/designs/latest")]
    [InlineData("compare results/register/latest/result.json results/register/latest")]
    [InlineData("run results/register/latest/scenario.resolved.yaml --no-report")]
    [InlineData("check results/designs/latest/runs/98a336-raft-seed-1 --model monotonic-reads")]
    public async Task Latest_works_as_a_text_file(string line)
    {
        _project.Site.Write("results/register/latest", "287239\r\n");
        _project.Site.Write("results/designs/latest", "d45d9a");

        Assert.NotEmpty(await _project.ExpectAsync(0, line));
    }

    [GeneratedRegex("(?<=name=\"run\" value=\")[0-9a-f]+")]
    private static partial Regex KeyRegex();
}
