using System.Text.Json;
using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Reports.Playbacks;

namespace Simulation.Tests.Contracts;

/// <summary>
/// The bundled scenarios give the results recorded in <c>tests/data/fingerprints.tsv</c>. After a deliberate change
/// of behaviour, run <c>.ci/run update-fingerprints</c> and explain the change in the commit.
/// </summary>
public sealed class FingerprintTests
{
    /// <summary>Every run of every scenario, with its row. The row is null if the file lacks it.</summary>
    private static readonly Lazy<(string Scenario, ScenarioCell Cell, PinnedRun? Row)[]> Runs = new(LoadRuns);

    public static TheoryData<string> ComponentKinds =>
        [.. LabCatalog.Kinds.Components.Select(kind => kind.Name)];

    public static TheoryData<string> SelectedScenarios => [.. BundledRuns.Selected];

    [Fact]
    public void The_file_has_one_row_for_each_run_of_each_scenario() =>
        Assert.Equal(
            Runs.Value.Select(run => (run.Scenario, PinnedRun.CellOf(run.Cell.Cell), run.Cell.Seed)),
            FingerprintFile.Read().Select(row => (row.Scenario, row.Cell, row.Seed))
        );

    [Fact]
    public void Every_repeated_or_summarized_scenario_exists() =>
        Assert.Empty(BundledRuns.Repeated.Concat(BundledRuns.Summarized).Except(FingerprintFile.Scenarios));

    [Theory]
    [MemberData(nameof(ComponentKinds))]
    public void The_shortest_run_of_each_component_kind_has_its_recorded_fingerprint(string kind)
    {
        // Skip runs that need exclusive use of the thread pool. They are not deterministic in the test
        // process.
        (string scenario, ScenarioCell cell, PinnedRun? row) = Runs
            .Value.Where(run => run.Row is not null && run.Cell.Isolation == Isolation.None)
            .Where(run => run.Cell.Components.Any(component => component.Kind.Name == kind))
            .OrderBy(run => run.Row!.Events)
            .FirstOrDefault();
        Assert.True(row is not null, $"no row of fingerprints.tsv has a component of kind '{kind}'");

        Assert.Equal(row, RunInThisProcess(scenario, cell));
    }

    [SlowTheory]
    [LandingSample]
    [MemberData(nameof(SelectedScenarios))]
    public void The_shortest_run_of_each_scenario_has_its_recorded_fingerprint(string scenario)
    {
        (_, ScenarioCell cell, PinnedRun? row) = Runs
            .Value.Where(run => run.Scenario == scenario)
            .MinBy(run => run.Row?.Events);

        PinnedRun actual =
            cell.Isolation == Isolation.None
                ? RunInThisProcess(scenario, cell)
                : RunInOwnProcess(scenario, cell);

        Assert.Equal(row, actual);
    }

    [SlowTheory]
    [MemberData(nameof(SelectedScenarios))]
    public void Every_run_has_its_recorded_verdict_and_fingerprint(string scenario)
    {
        PinnedRun[] recorded = [.. FingerprintFile.Read().Where(row => row.Scenario == scenario)];

        BundledRun bundled = BundledRuns.Of(scenario);
        (ExitCode exit, IReadOnlyList<JsonElement> runs) = (bundled.Exit, bundled.Runs);

        // The verdicts are checked before an update, so that an update cannot accept a changed verdict.
        ExitCode expected = FailsOnPurpose(scenario) ? ExitCode.Failed : ExitCode.Held;
        Assert.True(
            exit == expected,
            $"{scenario} ends as {exit}, not {expected}\n{UnmetExpectations(runs)}"
        );
        AssertDeclared(
            scenario,
            from run in runs
            from workload in run.GetProperty("workloads").EnumerateArray()
            from failure in workload.GetProperty("failures").EnumerateArray()
            select failure.GetProperty("error").GetString()
        );
        PinnedRun[] actual = [.. runs.Select(run => RowOf(scenario, run))];
        string[] flipped =
        [
            .. from before in recorded
            join now in actual on (before.Cell, before.Seed) equals (now.Cell, now.Seed)
            where before.Verdict != now.Verdict
            select $"{scenario} {now.Cell} seed {now.Seed} was {before.Verdict} and is now {now.Verdict}",
        ];
        Assert.True(
            flipped.Length == 0,
            $"{string.Join('\n', flipped)}\nIf that is intended, edit the verdict in fingerprints.tsv by hand."
        );
        if (BundledRuns.IsUpdating)
        {
            Assert.True(
                !ChangedWithoutNewVersion(recorded, actual),
                $"A fingerprint of {scenario} has changed, so increase ModelVersion.Current. If you have only edited "
                    + "the scenario, delete its rows from fingerprints.tsv instead."
            );
            FingerprintFile.Replace(scenario, actual);
        }
        else
        {
            Assert.Equal(recorded, actual);
        }

        Assert.True(
            bundled.SummaryDifference is null,
            $"results/reports/{scenario} is out of date: run .ci/run update-results\n{bundled.SummaryDifference}"
        );
        Assert.All(bundled.Playbacks, playback => PlaybackContract.AssertDraws(playback, times: 3));
    }

    [Fact]
    public void Every_row_has_the_current_version_of_the_models() =>
        Assert.All(FingerprintFile.Read(), row => Assert.Equal(ModelVersion.Current, row.Models));

    [Fact]
    public void An_update_needs_a_new_version_to_change_a_fingerprint()
    {
        PinnedRun before = FingerprintFile.Read()[0];
        PinnedRun after = before with { Fingerprint = "0" };

        Assert.True(ChangedWithoutNewVersion([before], [after]));
        Assert.False(ChangedWithoutNewVersion([before], [before, after with { Seed = before.Seed + 1 }]));
        Assert.False(ChangedWithoutNewVersion([before], [after with { Models = before.Models + 1 }]));
    }

    private static bool ChangedWithoutNewVersion(PinnedRun[] recorded, PinnedRun[] actual) =>
        actual.Any(now =>
            recorded.Any(before =>
                (before.Cell, before.Seed) == (now.Cell, now.Seed)
                && before.Models >= now.Models
                && before != now
            )
        );

    /// <summary>Asserts that each error has a class, unless the scenario's own script raises it.</summary>
    private static void AssertDeclared(string scenario, IEnumerable<string> errors)
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", scenario + ".yaml"));
        Assert.All(errors, error =>
            Assert.True(
                FailureReason.Find(error) is not null
                    || text.Contains($"fail(\"{error}\"", StringComparison.Ordinal),
                $"declare '{error}' in KnownError"
            )
        );
    }

    private static bool FailsOnPurpose(string scenario) =>
        scenario == "hello-partition" || Path.GetDirectoryName(scenario) is "negative" or "exercises";

    private static (string, ScenarioCell, PinnedRun?)[] LoadRuns()
    {
        var rows = FingerprintFile.Read().ToDictionary(row => (row.Scenario, row.Cell, row.Seed));
        return
        [
            .. from scenario in FingerprintFile.Scenarios
            from cell in TestScenario.LoadFile(scenario + ".yaml")
            select (
                scenario,
                cell,
                rows.GetValueOrDefault((scenario, PinnedRun.CellOf(cell.Cell), cell.Seed))
            ),
        ];
    }

    private static PinnedRun RunInThisProcess(string scenario, ScenarioCell cell)
    {
        RunResult result = TestScenario.RunWithNamedModels(cell);
        AssertDeclared(
            scenario,
            result.Workloads.SelectMany(one => one.Failures, (_, failure) => failure.Error)
        );
        PlaybackContract.AssertMatches(result);
        return new PinnedRun(
            scenario,
            PinnedRun.CellOf(result.Cell),
            result.Seed,
            PinnedRun.VerdictOf(Verdicts.Exit([result])),
            result.EventCount,
            $"{result.Fingerprint:x16}"
        );
    }

    private static PinnedRun RunInOwnProcess(string scenario, ScenarioCell cell)
    {
        (int exit, string output, string error) = SimlabProgram.Run(
            [
                "run",
                $"scenarios/{scenario}.yaml",
                "--output=json",
                "--no-report",
                $"--seed={cell.Seed}",
                .. cell
                    .Cell.Where(value => value.Key != "seed")
                    .Select(value => $"--set={value.Key}={value.Value}"),
            ],
            Repository.Root
        );
        Assert.True(output.StartsWith('{'), $"{scenario} exits with {exit}: {error}");
        JsonElement run = Assert.Single(JsonElement.Parse(output).GetProperty("runs").EnumerateArray());
        // A parameter that --set has fixed is no longer part of the matrix.
        return RowOf(scenario, run) with { Cell = PinnedRun.CellOf(cell.Cell) };
    }

    private static PinnedRun RowOf(string scenario, JsonElement run) =>
        new(
            scenario,
            CellOf(run),
            run.GetProperty("seed").GetUInt64(),
            PinnedRun.VerdictOf((ExitCode)run.GetProperty("exit").GetInt32()),
            run.GetProperty("events").GetInt64(),
            run.GetProperty("fingerprint").GetString()!
        );

    private static string CellOf(JsonElement run) =>
        PinnedRun.CellOf(
            run.GetProperty("cell")
                .EnumerateObject()
                .Select(value => new CellValue(value.Name, value.Value.GetString()!))
        );

    private static string UnmetExpectations(IEnumerable<JsonElement> runs) =>
        string.Join(
            '\n',
            from run in runs
            from expectation in run.GetProperty("expectations").EnumerateArray()
            where expectation.GetProperty("judgement").GetString() != "held"
            select $"{CellOf(run)} seed {run.GetProperty("seed")}: {expectation.GetProperty("that")}: "
                + expectation.GetProperty("because")
        );
}
