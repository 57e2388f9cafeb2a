using System.IO.Compression;
using System.Text.Json;
using System.Text.RegularExpressions;
using Simulation.Kernel.Time;
using Simulation.Reports.Files;
using Simulation.Server.Runs;
using static Simulation.Tests.Cli.StoredProject;

namespace Simulation.Tests.Cli;

/// <summary>Runs every reader on the results of every release, which today's model does not repeat.</summary>
[Landing]
public sealed partial class ChangedModelTests
{
    private const string Scenario = "scenario.resolved.yaml";
    private const string Label = "(from a different run)";

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void The_replayed_events_equal_the_stored_ones(string release)
    {
        using StoredProject project = Changed(release);
        foreach (string run in project.ReleasedRuns)
        {
            string file = Path.GetFileName(Directory.GetFiles(run, "events*").Single());
            foreach (long time in (long[])[400_000_000, 2_610_000_000, 3_990_000_000])
            {
                JsonElement replay = Replay(0, run, "--at", $"{time}ns");

                Assert.Equal(
                    ReadLog(run, file).Where(one => one.Number("time") <= time).TakeLast(40).Select(Format),
                    Lines(replay, "records").Select(Normalize)
                );
                Assert.Equal(("stored", "different-run"), SourcesOf(replay));
                Assert.Equal(file != "events.jsonl.gz", replay.TryGetProperty("gaps", out _));
            }
        }
    }

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void The_first_failure_is_shown_as_the_release_showed_it_whatever_the_scenario(string release)
    {
        using StoredProject project = Changed(release);
        string run = project.RunIn("full");
        JsonElement released = JsonElement.Parse(project.Read("replay.json"));

        JsonElement changed = Replay(1, run);
        project.Edit($"{run}/{Scenario}", "kv-store", "no-such-kind");
        JsonElement invalid = Replay(1, run);
        Expect(65, "replay", run, "--allow-changed");
        File.Delete($"{run}/{Scenario}");
        JsonElement missing = Replay(1, run);

        foreach (string key in (string[])["records", "after", "until_ns", "run", "scenario", "format"])
        {
            Assert.All([changed, invalid, missing], one =>
                Assert.Equal($"{released.GetProperty(key)}", $"{one.GetProperty(key)}")
            );
        }

        Assert.All([invalid, missing], one => Assert.Equal(("stored", "none"), SourcesOf(one)));
        Assert.Contains(
            Lines(released, "records")[^1],
            Expect(1, "replay", run, "--step"),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public void The_terminal_labels_a_different_run_and_names_gaps()
    {
        using StoredProject project = Changed("34a67d38");
        string run = project.RunIn("lean");

        string text = Expect(0, "replay", run, "--at", "3990ms", "--focus", "n3", "--key", "k0");
        string steps = Expect(1, "replay", run, "--step");

        Assert.Equal(
            [$"Nodes {Label}", $"Key k0 on each replica {Label}"],
            text.Split('\n').Where(line => line.Contains(Label, StringComparison.Ordinal))
        );
        Assert.All(text.Split("\n\n")[1].Split('\n')[1..], line =>
            Assert.Contains("n3", line, StringComparison.Ordinal)
        );
        Assert.Contains(Label, steps, StringComparison.Ordinal);
        Assert.All([text, steps], one =>
            Assert.Contains("It stores some events from", one, StringComparison.Ordinal)
        );
    }

    [SlowFact]
    public async Task A_lean_result_keeps_its_events_and_the_node_states_at_the_first_failure()
    {
        using StoredProject project = new("34a67d38");
        JsonElement simulated = Replay(1, project.Site.PathOf("stale.yaml"));
        Expect(
            1,
            "run",
            project.Site.PathOf("stale.yaml"),
            "--store",
            "lean",
            "--out",
            project.Site.PathOf("results")
        );
        string run = project.RunIn("stale");
        project.Edit($"{run}/{Scenario}", "30/s", "41/s");

        JsonElement stored = Replay(1, run);
        File.Delete($"{run}/{Scenario}");
        using HttpClient client = await project.Site.ServeAsync();
        JsonElement served = JsonElement.Parse(
            await GetAsync(client, run, $"nodes?at={stored.Number("until_ns")}")
        );

        Assert.Equal(("stored", "stored"), SourcesOf(stored));
        Assert.All(["records", "after", "nodes"], key =>
            Assert.Equal(Lines(simulated, key), Lines(stored, key))
        );
        Assert.Equal(StatesOf(simulated), StatesOf(served));
        Assert.False(served.TryGetProperty("warning", out _));
    }

    [SlowTheory]
    [InlineData("expect: [{that: history(users) is not linearizable}]")]
    [InlineData("check: [{history: users, models: [linearizable], severity: warn}]")]
    public void A_tolerated_violation_is_not_the_first_failure(string check)
    {
        using StoredProject project = new("34a67d38");
        project.Edit("stale.yaml", "expect: [{that: history(users) is linearizable}]", check);
        Expect(0, "run", project.Site.PathOf("stale.yaml"), "--out", project.Site.PathOf("results"));
        project.Edit($"{project.RunIn("stale")}/{Scenario}", "30/s", "41/s");

        Assert.Null(Replay(0, project.RunIn("stale")).Number("until_ns"));
    }

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void Reports_checks_and_exports_use_the_stored_data(string release)
    {
        using StoredProject project = Changed(release);
        string full = project.RunIn("full");
        foreach (string run in project.ReleasedRuns)
        {
            string Export(string format) => Expect(0, "export", run, "--to", format, "--file", "-");

            Assert.Equal(
                ((string[])["summary.md", "result.json", "junit.xml", "metrics.csv"]).Select(file =>
                    project.Read($"{run}/{file}")
                ),
                ((string[])["md", "json", "junit", "csv"]).Select(format =>
                    Expect(0, "report", run, "--format", format)
                )
            );
            Assert.Equal(project.ReleasedHistory, Export("jepsen"));
            Assert.Equal(project.Read($"{run}/history.jsonl"), Export("history"));
            Assert.Equal(project.Read($"{run}/metrics.csv"), Export("csv"));
            Assert.All(["otlp", "otlp-request", "chrome-trace"], format =>
                Assert.Contains("k0", Export(format), StringComparison.Ordinal)
            );
            bool hasMetrics = project.Has($"{run}/openmetrics.txt");
            Assert.Equal(
                hasMetrics ? project.Read($"{run}/openmetrics.txt") : "",
                Expect(hasMetrics ? 0 : 2, "export", run, "--to", "openmetrics", "--file", "-")
            );
            Expect(1, "check", run, "--model", "linearizable");
        }

        Expect(0, "export", full, "--to", "events", "--file", project.Site.PathOf("events"));
        Assert.Equal(project.Read($"{full}/events.jsonl.gz"), project.Read("events"));
        Assert.Contains(
            "db@n1",
            Expect(0, "export", full, "--to", "shiviz", "--file", "-"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "2 designs",
            Expect(0, "compare", full, project.ReleasedRuns[^1]),
            StringComparison.Ordinal
        );
        Assert.Equal(
            project.ReleasedRuns.Length,
            Expect(0, "list", "runs", "--out", project.Site.PathOf("results")).AsSpan().Count("exit 1")
        );
    }

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public void Shrink_fill_and_exports_of_missing_data_refuse_and_write_nothing(string release)
    {
        using StoredProject project = Changed(release);
        (string lean, string file) = (project.ReleasedRuns[^1], project.Site.PathOf("new"));
        Expect(0, "fill", project.RunIn("full"));
        File.Delete($"{lean}/events.jsonl.gz");
        List<(string, string)> before = project.Snapshot("");

        Expect(2, "export", lean, "--to", "events", "--file", file);
        Expect(2, "export", lean, "--to", "shiviz", "--file", file);
        Expect(2, "shrink", project.RunIn("full"), "--jobs", "1", "--file", file);
        Expect(2, "fill", lean);

        Assert.Equal(before, project.Snapshot(""));
    }

    [SlowTheory]
    [MemberData(nameof(Releases), MemberType = typeof(StoredProject))]
    public async Task The_server_returns_the_stored_events_and_labels_the_node_states(string release)
    {
        using StoredProject project = Changed(release);
        string full = project.RunIn("full");
        Copy(full, project.Site.PathOf("results/copy/abc"));
        project.Site.Write($"{full}/report.html", "<html></html>");
        using HttpClient client = await project.Site.ServeAsync();
        foreach (string run in project.ReleasedRuns)
        {
            string file = Path.GetFileName(Directory.GetFiles(run, "events*").Single());
            JsonElement trace = JsonElement.Parse(await GetAsync(client, run, "trace?way=last&count=500"));

            Assert.Equal(
                ReadLog(run, file).TakeLast(500).Select(Format),
                trace.GetProperty("records").EnumerateArray().Select(Format)
            );
            Assert.Equal(file != "events.jsonl.gz", trace.TryGetProperty("gaps", out _));
            Assert.Contains("down: crash", await GetAsync(client, run, "step"), StringComparison.Ordinal);
            Assert.Contains(file, await GetAsync(client, run, "zip"), StringComparison.Ordinal);
        }

        JsonElement nodes = JsonElement.Parse(await GetAsync(client, full, "nodes?at=500000000"));
        string compared = await client.GetStringAsync(
            $"compare?run={KeyOf(full)}&run={KeyOf(project.RunIn("copy"))}",
            TestContext.Current.CancellationToken
        );
        Assert.NotEmpty(StatesOf(nodes));
        Assert.Contains("from a different run", nodes.Text("warning"), StringComparison.Ordinal);
        Assert.Contains("availability", compared, StringComparison.Ordinal);
        Assert.Equal("<html></html>", await GetAsync(client, full, "report"));
    }

    /// <summary>Copies a release's results, and requires that today's simulation gives other fingerprints.</summary>
    private static StoredProject Changed(string release)
    {
        StoredProject project = new(release);
        foreach (string run in project.ReleasedRuns)
        {
            string today = InProcessCli
                .Run("", "run", $"{run}/{Scenario}", "--no-report", "-o", "json")
                .Output;
            Assert.NotEqual(FingerprintOf(project.Read($"{run}/result.json")), FingerprintOf(today));
        }

        return project;
    }

    private static string FingerprintOf(string result) =>
        JsonElement.Parse(result).GetProperty("runs")[0].Text("fingerprint");

    private static JsonElement Replay(int exit, params string[] words) =>
        JsonElement.Parse(Expect(exit, ["replay", .. words, "-o", "json"]));

    private static string KeyOf(string run) =>
        SafeFolder.KeyOf($"{Directory.GetParent(run)!.Name}/{Path.GetFileName(run)}");

    private static Task<string> GetAsync(HttpClient client, string run, string route) =>
        client.GetStringAsync($"runs/{KeyOf(run)}/{route}", TestContext.Current.CancellationToken);

    private static string[] Lines(JsonElement replay, string key) =>
        [.. replay.GetProperty(key).EnumerateArray().Select(one => $"{one}")];

    private static IEnumerable<(string, string)> StatesOf(JsonElement answer) =>
        answer.GetProperty("nodes").EnumerateArray().Select(one => (one.Text("name"), one.Text("state")));

    private static (string Records, string Nodes) SourcesOf(JsonElement replay) =>
        (replay.GetProperty("sources").Text("records"), replay.GetProperty("sources").Text("nodes"));

    /// <summary>Reads an event log without simlab's readers.</summary>
    private static JsonElement[] ReadLog(string run, string file)
    {
        using StreamReader text = new(
            new GZipStream(File.OpenRead($"{run}/{file}"), CompressionMode.Decompress)
        );
        return [.. text.ReadToEnd().TrimEnd().Split('\n').Select(line => JsonElement.Parse(line))];
    }

    private static string Format(JsonElement record) =>
        Normalize(
            new SimTime(record.GetProperty("time").GetInt64())
                + string.Concat(
                    ((string[])["kind", "source", "target", "detail"]).Select(key =>
                        record.TryGetProperty(key, out JsonElement value) ? value.GetString() : ""
                    )
                )
        );

    private static string Normalize(string line) => LayoutRegex().Replace(line, "").ToUpperInvariant();

    [GeneratedRegex("[ >-]")]
    private static partial Regex LayoutRegex();
}
