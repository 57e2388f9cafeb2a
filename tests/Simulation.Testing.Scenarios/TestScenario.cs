using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Testing;

/// <summary>Runs scenarios inside a test.</summary>
public static class TestScenario
{
    /// <summary>
    /// Loads scenario text and returns its cells. Throws with the rendered problems if it is invalid.
    /// </summary>
    public static IReadOnlyList<ScenarioCell> Load(string text, params string[] sets)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
                Sets = sets,

                // One template serves many modes, each of which leaves some of its keys idle.
                IsDerived = true,
            }
        );
        return loaded.Cells.Count > 0
            ? loaded.Cells
            : throw new InvalidDataException(ProblemRenderer.Render(loaded.Problems, _ => text));
    }

    /// <summary>Loads a file from <c>scenarios</c> and returns its cells.</summary>
    public static IReadOnlyList<ScenarioCell> LoadFile(string file, params string[] sets) =>
        Load(File.ReadAllText(Repository.PathOf("scenarios", file)), sets);

    /// <summary>Returns whether a message reports a spare component, which a fixture for many cases may have.</summary>
    public static bool IsAboutUncalledComponent(string message) =>
        message.EndsWith("no workload or component calls it", StringComparison.Ordinal);

    /// <summary>Returns the error messages for scenario text.</summary>
    public static string[] Problems(string text) =>
        [
            .. ScenarioLoader
                .Load(
                    "test.yaml",
                    text,
                    new LoadOptions
                    {
                        Kinds = LabCatalog.Kinds,
                        ReadFile = _ => null,
                        IsDerived = true,
                    }
                )
                .Problems.Where(problem => problem.Severity == ProblemSeverity.Error)
                .Select(problem => problem.Message),
        ];

    /// <summary>
    /// Runs a cell and checks only the models that it names. The others are slow with many sessions.
    /// </summary>
    public static RunResult RunWithNamedModels(ScenarioCell cell) =>
        ScenarioRunner.Run(cell, new RunOptions { NamesObserved = false });

    /// <summary>Runs a cell and also determines the strongest consistency model observed.</summary>
    public static RunResult Run(ScenarioCell cell) => ScenarioRunner.Run(cell, new RunOptions());

    /// <summary>Fails the test if any expectation of the run failed or is unknown.</summary>
    /// <param name="run">The completed run.</param>
    /// <param name="context">Identifies the run in the failure message.</param>
    public static void AssertHeld(RunResult run, string context = "")
    {
        string failures = FaultScenario.UnmetExpectations(run);
        if (failures.Length > 0)
        {
            throw new InvalidOperationException($"Expectations did not hold. {context}\n{failures}");
        }
    }
}
