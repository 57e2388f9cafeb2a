using System.Text.Json;
using Simulation.Catalogue;
using Simulation.Cli.Lab;
using Simulation.Cli.Serving;
using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Reports.Playbacks;
using Simulation.Scenarios.Loading;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;
using Simulation.Testing;
using Simulation.Tests.Cli;
using Simulation.Tests.Contracts;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Server;

/// <summary>Tests the recorded runs of the gallery. <c>.ci/run update-gallery</c> rewrites them.</summary>
public sealed class GalleryTests
{
    private const string Outdated = "the gallery is out of date: run .ci/run update-gallery";

    /// <summary>The examples and the exercises by their paths in <c>scenarios</c>, without the extension.</summary>
    private static readonly Dictionary<string, Example> Recorded = Example
        .All.Select(one => (one.Scenario, one))
        .Concat(ExerciseWhatIf.Pages.Select(one => ("exercises/" + one.Name, one.Start())))
        .ToDictionary();

    public static TheoryData<string> Scenarios => [.. Recorded.Keys];

    public static TheoryData<string> SelectedScenarios => [.. Recorded.Keys.Intersect(BundledRuns.Selected)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Each_recorded_run_has_its_current_scenario_and_fingerprint(string scenario)
    {
        Example example = Recorded[scenario];
        PinnedRun[] rows = [.. FingerprintFile.Read().Where(row => row.Scenario == scenario)];

        IEnumerable<(string, string)> expected = CellsOf(scenario)
            .Select(cell =>
                (
                    cell.WrittenText!,
                    rows.Single(row =>
                        row.Cell == PinnedRun.CellOf(cell.Cell) && row.Seed == cell.Seed
                    ).Fingerprint
                )
            );
        IEnumerable<(string, string)> recorded = example.Runs.Select(run =>
            (run.Written, JsonElement.Parse(run.Playback).GetProperty("fingerprint").GetString()!)
        );

        Assert.True(expected.SequenceEqual(recorded), Outdated);
    }

    [Fact]
    public void Each_leading_total_is_in_its_recording() =>
        Assert.All(Example.All.Where(one => one.LeadingTotal is not null), example =>
            Assert.Contains(
                example.LeadingTotal,
                from run in example.Runs
                from total in JsonElement.Parse(run.Playback).GetProperty("totals").EnumerateArray()
                select total.GetProperty("label").GetString()
            )
        );

    [SlowTheory]
    [MemberData(nameof(SelectedScenarios))]
    public async Task Each_recorded_playback_equals_that_of_simlab_run(string scenario)
    {
        Example example = Recorded[scenario];
        string path = Repository.PathOf("src", "Simulation.Server", "Gallery", "Recorded", example.FileName);
        ScenarioCell[] cells = [.. CellsOf(scenario)];
        using Site site = new();
        string[] command = ["run", scenario, "--seed", $"{cells[0].Seed}", "--events", "none"];

        // A process costs more than a small model does. Polly policies need one, for its thread pool.
        if (cells.All(cell => cell.Isolation == Isolation.None))
        {
            InProcessCli.Run("", [.. command, "--jobs", "1", "--out", site.PathOf("results")]);
        }
        else
        {
            await site.RunAsync(command);
        }

        // A result with only one run has no folder for each run.
        string latest = site.PathOf($"results/{example.Scenario}/latest");
        string[] folders = Directory.Exists($"{latest}/runs")
            ? Directory.GetDirectories($"{latest}/runs")
            : [latest];
        string actual = string.Concat(cells.Select(cell => LineOf(cell, folders)));
        Assert.True(Golden.ExpectedAt(path, actual) == actual, Outdated);
    }

    [SlowTheory]
    [InlineData("consistency-under-partition.0")]
    [InlineData("consistency-under-partition.3")]
    [InlineData("consistency-ladder.3")]
    [InlineData("grow-to-eight-shards.0")]
    public void A_rerun_repeats_the_totals_and_its_download_lacks_the_parts_of_other_designs(string key)
    {
        static string Field(string playback, string name) =>
            JsonElement.Parse(playback).GetProperty(name).GetRawText();
        ExampleRun recorded = Example.FindRun(key)!;
        ILaboratory laboratory = Laboratory.Create();

        Rerun rerun = WhatIf.Run(laboratory, new(recorded.Written, []), _ => { }, () => false);

        ScenarioCell download = TestScenario.Load(rerun.Scenario!)[0];
        Assert.Empty(Workbench.Load(laboratory, rerun.Scenario!).Found);
        Assert.Empty(download.Ignored);
        Assert.Equal(Field(recorded.Playback, "totals"), Field(rerun.Playback!, "totals"));
        Assert.All([rerun.Playback!, PlaybackJson.Write(TestScenario.Run(download))], playback =>
            Assert.Equal(Field(recorded.Playback, "fingerprint"), Field(playback, "fingerprint"))
        );
    }

    [SlowFact]
    public void Every_choice_of_the_menu_loads()
    {
        ILaboratory laboratory = Laboratory.Create();
        Exception?[] refusals =
        [
            .. from example in Example.All
            let request = new RerunRequest(example.Runs[0].Written, []) { IsExample = true }
            from offer in SettingsJson.Offered(new WhatIfScenario(laboratory, request))
            from value in offer.Choices
            select Record.Exception(() =>
                new WhatIfScenario(laboratory, request with { Changes = [new(offer.Control.Path, value)] })
            ),
        ];

        Assert.True(refusals.Length > 400, $"{refusals.Length}");
        Assert.Empty(refusals.OfType<Exception>().Select(one => one.Message));
    }

    [Fact]
    public void Each_written_reason_belongs_to_a_recorded_run() => Assert.All(ExampleReasons.All, reason =>
        {
            Example example = Example.Find(reason.Key.Scenario)!;
            Assert.Contains(example.Runs, run =>
                $"{System.Text.Json.JsonElement.Parse(example.Explain(run)).GetProperty("reasons")[0]}"
                == reason.Value
            );
        });

    [Fact]
    public async Task A_server_without_a_workbench_plays_every_example()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        string home = await folder.TextAsync("");

        foreach (Example example in Example.All)
        {
            string path = $"/examples/{example.Scenario}/play";
            string page = await folder.TextAsync(path);

            Assert.Contains($"href=\"{path}\"", home, StringComparison.Ordinal);
            Assert.Equal(example.Designs.Count, page.AsSpan().Count("<data "));
            Assert.DoesNotMatch(@"data-can-run|/new\b", page);
            Assert.Contains("<td>", page, StringComparison.Ordinal);
            Assert.DoesNotContain("<td>-</td>", page, StringComparison.Ordinal);
        }
    }

    private static IEnumerable<ScenarioCell> CellsOf(string scenario)
    {
        Example example = Recorded[scenario];

        // A stored script records the name under which its scenario was run.
        string path = Repository.PathOf("scenarios", scenario + ".yaml");
        ScenarioCell[] designs =
        [
            .. ScenarioLoader
                .Load(
                    scenario,
                    File.ReadAllText(path),
                    new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
                )
                .Cells.DistinctBy(cell => PinnedRun.CellOf(cell.Cell), StringComparer.Ordinal),
        ];
        return example.Designs.Select(index => designs[index]);
    }

    private static string LineOf(ScenarioCell cell, string[] folders)
    {
        string folder = folders.Single(one =>
            File.ReadAllText(Path.Combine(one, "scenario.resolved.yaml")) == cell.Resolved
        );
        string playback = File.ReadAllText(Path.Combine(folder, PlaybackJson.FileName)).TrimEnd();
        return $"{{\"written\":{JsonSerializer.Serialize(cell.WrittenText)},\"playback\":{playback}}}\n";
    }
}
