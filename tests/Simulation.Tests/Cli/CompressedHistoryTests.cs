using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Simulation.Histories.Writing;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests lean results whose history is compressed, or omitted with its hash.</summary>
public sealed class CompressedHistoryTests : IDisposable
{
    private const string Latest = "new/busy/latest";

    private readonly StoredProject _project = new();

    public void Dispose() => _project.Dispose();

    [Theory]
    [InlineData(100_000, true)]
    [InlineData(1_000_000, false)]
    public void A_history_past_the_limit_is_omitted_and_listed_with_its_hash(long bytesMax, bool isOmitted)
    {
        RunResult run = TestScenario.Run(TestScenario.Load(_project.Read("busy.yaml"))[0]);
        string hash = Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(HistoryJsonl.ToText(run.Workloads[0].Told)))
        );
        ResultsFolder folder = new(_project.Site.PathOf("new"), "busy", "test")
        {
            IsLean = _ => true,
            MayOmit = _ => true,
            LeanBytesMax = bytesMax,
        };

        folder.Complete(new Report([run]), new JsonMap());

        JsonElement manifest = JsonElement.Parse(_project.Read($"{Latest}/storage.json"));
        Assert.Equal("lean", manifest.Text("store"));
        Assert.Equal(
            isOmitted ? [$"history.jsonl {hash}", "events.jsonl.gz "] : ["events.jsonl.gz "],
            manifest
                .GetProperty("omitted")
                .EnumerateArray()
                .Select(file => $"{file.Text("file")} {file.Text("sha256")}")
        );
        Assert.Equal(
            (!isOmitted, isOmitted ? 1 : 0),
            (_project.Has($"{Latest}/history.jsonl.gz"), folder.Notes.Count)
        );
        Assert.Contains(
            "This result is lean",
            _project.Read($"{Latest}/summary.md"),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    public void A_compressed_history_survives_a_model_change()
    {
        _project.ExpectHere(0, "run @/busy.yaml --out @/new");
        string before = _project.ExpectHere(0, $"export @/{Latest} --to jepsen --file -");
        _project.ChangeModel(Latest);

        Assert.Equal(before, _project.ExpectHere(0, $"export @/{Latest} --to jepsen --file -"));
        _project.ExpectHere(0, $"check @/{Latest} --model linearizable");
        _project.ExpectHere(0, $"check @/{Latest}/history.jsonl --model linearizable");
    }

    [SlowFact]
    public void An_omitted_history_is_accepted_by_its_own_hash()
    {
        _project.ExpectHere(0, "run @/busy.yaml --out @/new");
        _project.ChangeFingerprint(Latest);
        string before = _project.ExpectHere(0, $"export @/{Latest} --to otlp --file -");
        File.Delete(_project.Site.PathOf($"{Latest}/history.jsonl.gz"));

        Assert.Equal(before, _project.ExpectHere(0, $"export @/{Latest} --to otlp --file -"));
        _project.ExpectHere(2, $"fill @/{Latest}");
        Assert.Equal(
            (true, false),
            (_project.Has($"{Latest}/history.jsonl"), _project.Has($"{Latest}/events.jsonl.gz"))
        );
    }

    [SlowFact]
    public async Task A_truncated_history_is_not_exported()
    {
        _project.ExpectHere(0, "run @/busy.yaml --out @/new");
        string file = _project.Site.PathOf($"{Latest}/history.jsonl.gz");
        await File.WriteAllBytesAsync(
            file,
            File.ReadAllBytes(file)[..50_000],
            TestContext.Current.CancellationToken
        );

        Assert.Empty(_project.ExpectHere(65, $"export @/{Latest} --to history --file -"));
    }

    [SlowFact]
    public void A_filled_result_has_the_files_of_a_full_one()
    {
        _project.ExpectHere(0, "run @/busy.yaml --out @/new");
        _project.ExpectHere(0, "run @/busy.yaml --out @/full --store full");

        _project.ExpectHere(0, "fill --out @/new");

        Assert.All(
            Directory
                .GetFiles(_project.Site.PathOf("full/busy/latest"))
                .Select(Path.GetFileName)
                .Except(["meta.json"]),
            file => Assert.Equal(_project.Read($"full/busy/latest/{file}"), _project.Read($"{Latest}/{file}"))
        );
    }
}
