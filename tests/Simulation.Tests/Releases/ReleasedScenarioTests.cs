using System.Globalization;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Problems;
using Simulation.Scenarios.Yaml;
using Simulation.Testing;

namespace Simulation.Tests.Releases;

/// <summary>The bundled scenarios of each release still load, and their keys and parameters have an effect.</summary>
[Landing]
public sealed class ReleasedScenarioTests
{
    private static readonly string[] RefusedByRelease = File.ReadAllLines(
        Repository.PathOf("tests", "data", "releases", "refused-values.txt")
    );

    public static TheoryData<string> Scenarios => [.. Release.SubjectsOf("scenario")];

    public static TheoryData<string> Swarms => [.. Release.SubjectsOf("swarm")];

    [Fact]
    public void Every_correction_belongs_to_a_check_and_names_a_wrong_result() =>
        Assert.All(Corrections.Lines, fields =>
        {
            Assert.True(fields is [_, _, _, _, [_, ..]], "a line needs five fields");
            IEnumerable<string> subjects = fields[0] switch
            {
                "load" or "set" => Release.SubjectsOf("scenario"),
                "verdict" => ReleasedVerdicts.Scenarios,
                "scenario" or "commit" => [],
                var kind => Release.SubjectsOf(kind),
            };
            Assert.Contains(fields[1], subjects, StringComparer.Ordinal);
        });

    [SlowTheory]
    [MemberData(nameof(Scenarios))]
    public void A_released_file_loads_without_a_warning(string name) =>
        Corrections.AssertListed("load", name, release =>
            release.Scenario(name)?.Load().Problems.Select(Describe) ?? []
        );

    /// <summary>A value can contradict other cells, so the released file's warnings do not count.</summary>
    [SlowTheory]
    [MemberData(nameof(Scenarios))]
    public void The_current_file_takes_every_released_parameter_value(string name)
    {
        ScenarioVersion current = ScenarioVersion.Current(name);
        IEnumerable<string> NewProblems(ScenarioVersion released) =>
            from set in released.ParameterValues
            from problem in current.Load(set).Problems.Select(Describe)
            where
                !released
                    .Load(set)
                    .Problems.Any(one =>
                        Describe(one) == problem
                        && (
                            one.Severity == ProblemSeverity.Warning
                            || RefusedByRelease.Contains($"{name} {set}")
                        )
                    )
            select $"{set}: {problem}";

        Corrections.AssertListed("set", name, release =>
            release.Scenario(name) is { } released ? NewProblems(released) : []
        );
    }

    [SlowTheory]
    [LandingSample]
    [InlineData("hello-partition")]
    [InlineData("orders-outbox-kafka")]
    [InlineData("swarm-of-queues")]
    [InlineData("negative/mesh-retries-outside-budget")]
    public void A_sample_of_the_released_runs_keeps_its_verdicts(string name) =>
        ReleasedVerdicts.AssertKept(name);

    /// <summary>The current file draws the last release's faults, and earlier ones with --swarm-version.</summary>
    [SlowTheory]
    [MemberData(nameof(Swarms))]
    public void A_seed_draws_the_released_faults(string name)
    {
        IEnumerable<string> DifferencesFrom(Release release)
        {
            if (release.Scenario(name) is not { } released)
            {
                yield break;
            }

            string[] expected = release.ValuesOf("swarm", name);
            if (!Draw(released, null).SetEquals(expected))
            {
                yield return "the released file draws other faults";
            }

            int version = int.Parse(
                released.Document.TextAt("swarm.version") ?? "1",
                CultureInfo.InvariantCulture
            );
            if (
                !Draw(ScenarioVersion.Current(name), release == Release.All[^1] ? null : version)
                    .SetEquals(expected)
            )
            {
                yield return "the current file draws other faults";
            }
        }

        Corrections.AssertListed("swarm", name, DifferencesFrom);
    }

    private static string Describe(Problem problem) => $"{problem.Severity}: {problem.Message}";

    /// <summary>Returns the id and start of each timed fault, for the recorded seed.</summary>
    private static HashSet<string> Draw(ScenarioVersion scenario, int? version)
    {
        LoadOptions options = new()
        {
            ReadFile = _ => null,
            Seed = 3,
            IsSwarm = version is not null,
            SwarmVersion = version,
        };
        return
        [
            .. from cell in ScenarioLoader.Load("test.yaml", scenario.Text, options).Cells
            from YamlMap fault in ((YamlList)ScenarioDocument.Parse(cell.Resolved).Find("faults")!).Items
            where fault.Keys.ElementAt(1) == "at"
            select $"{((YamlScalar)fault["id"]!).Text}@{((YamlScalar)fault["at"]!).Text}",
        ];
    }
}
