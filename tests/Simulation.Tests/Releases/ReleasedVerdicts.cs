using Simulation.Components;
using Simulation.Reports;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;
using Simulation.Testing;
using Simulation.Tests.Contracts;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Releases;

/// <summary>
/// Compares a scenario's verdicts with those of each release. A run is simulated only if neither
/// <c>fingerprints.tsv</c> nor an earlier run determines its verdict.
/// </summary>
internal sealed class ReleasedVerdicts
{
    private readonly string _name;
    private readonly ScenarioVersion _current;
    private readonly List<(RunInput Input, string Verdict)> _known;

    private ReleasedVerdicts(string name)
    {
        (_name, _current) = (name, ScenarioVersion.Current(name));
        _known =
        [
            .. from cell in _current.Load().Cells
            join row in FingerprintFile.Read()
                on (name, PinnedRun.CellOf(cell.Cell), cell.Seed) equals (row.Scenario, row.Cell, row.Seed)
            select (RunInput.Of(cell), row.Verdict),
        ];
    }

    /// <summary>The released scenarios that need no real servers.</summary>
    public static IEnumerable<string> Scenarios =>
        Release.SubjectsOf("scenario").Where(name => !name.StartsWith("real/", StringComparison.Ordinal));

    public static void AssertKept(string name) =>
        Corrections.AssertListed("verdict", name, new ReleasedVerdicts(name).DifferencesFrom);

    /// <summary>Checks each released cell, and the current file with the parameters of that cell.</summary>
    private IEnumerable<string> DifferencesFrom(Release release)
    {
        if (release.Scenario(_name) is not { } released)
        {
            yield break;
        }

        foreach (ScenarioCell cell in released.Load().Cells)
        {
            string label = PinnedRun.CellOf(cell.Cell);
            string expected = release.VerdictOf(_name, label);
            ScenarioCell? bundled = _current
                .Load(released.ParametersOf(cell))
                .Cells.OrderBy(one => (PinnedRun.CellOf(one.Cell) != label, one.Seed != cell.Seed))
                .FirstOrDefault();
            foreach ((string file, ScenarioCell? run) in new[] { ("released", cell), ("current", bundled) })
            {
                string verdict = run is null ? "invalid" : VerdictOf(run);
                if (verdict != expected)
                {
                    yield return $"{file} file, {label}, seed {cell.Seed}: {expected} -> {verdict}";
                }
            }
        }
    }

    private string VerdictOf(ScenarioCell cell)
    {
        RunInput input = RunInput.Of(cell);
        foreach ((RunInput other, string verdict) in _known.Where(one => one.Input.System == input.System))
        {
            if (
                verdict == "held"
                    ? other.Expectations.IsSupersetOf(input.Expectations)
                    : other.Expectations.SetEquals(input.Expectations)
            )
            {
                return verdict;
            }
        }

        _known.Add((input, PinnedRun.VerdictOf(Simulate(cell))));
        return _known[^1].Verdict;
    }

    private static ExitCode Simulate(ScenarioCell cell)
    {
        if (cell.Isolation == Isolation.None)
        {
            return Verdicts.Exit([TestScenario.RunWithNamedModels(cell)]);
        }

        using Site site = new();
        site.Write("run.yaml", cell.Resolved);
        return (ExitCode)SimlabProgram.Run(["run", site.PathOf("run.yaml"), "--no-report"]).Exit;
    }

    /// <summary>The parts of a resolved scenario that determine its verdict.</summary>
    private sealed record RunInput(string System, HashSet<string> Expectations)
    {
        public static RunInput Of(ScenarioCell cell)
        {
            ScenarioDocument resolved = ScenarioDocument.Parse(cell.Resolved);
            IEnumerable<YamlNode> expectations = (resolved.Find("expect") as YamlList)?.Items ?? [];
            return new(
                resolved.Without("title", "description", "tags", "report", "expect").Text,
                [.. expectations.Select(one => new ScenarioDocument((YamlMap)one).Text)]
            );
        }
    }
}
