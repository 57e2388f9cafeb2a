using Simulation.Language.Yaml;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Testing;

/// <summary>Repeats the trials of a bundled swarm that once found a bug.</summary>
public static class RareFaults
{
    /// <summary>Runs a bundled scenario with the faults of a file in <c>tests/data/rare-faults</c>.</summary>
    public static RunResult Run(string scenario, string faults, int seed, params string[] sets)
    {
        var document = ScenarioDocument.Parse(
            File.ReadAllText(Repository.PathOf("scenarios", scenario + ".yaml"))
        );
        string text = document
            .Without("swarm")
            .Without(
                document.Find("matrix") is YamlMap { Entries: [{ Key.Text: "seed" }] }
                    ? "matrix"
                    : "matrix.seed"
            )
            .With("seed", $"{seed}")
            .With(
                "faults",
                File.ReadAllText(Repository.PathOf("tests", "data", "rare-faults", faults + ".yaml"))
            )
            .Text;
        return TestScenario.Run(TestScenario.Load(text, sets).Single());
    }
}
