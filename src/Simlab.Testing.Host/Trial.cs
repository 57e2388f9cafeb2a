using Simulation.Applications.Workers;
using Simulation.Cli.Lab;
using Simulation.Language.Problems;
using Simulation.Results.Problems;
using Simulation.Scenarios.Loading;

namespace Simlab.Testing.Host;

/// <summary>One matrix cell of a scenario with one seed.</summary>
/// <param name="Request">The request that makes a worker run the cell.</param>
internal sealed record Trial(ScenarioCell Cell, RunRequest Request)
{
    /// <summary>The seed, with the matrix values if there are any.</summary>
    public string Label =>
        $"seed {Cell.Seed}" + string.Concat(Cell.Cell.Select(value => $" {value.Key}={value.Value}"));

    /// <summary>Loads the trials of a scenario.</summary>
    /// <param name="file">The scenario's path.</param>
    /// <param name="text">The scenario, or null to read the file.</param>
    /// <param name="seed">The seed, or null for the scenario's own seeds.</param>
    /// <param name="sets">The parameter overrides.</param>
    /// <exception cref="InvalidTestException">The scenario has errors.</exception>
    public static IReadOnlyList<Trial> Load(
        string file,
        string? text,
        ulong? seed,
        IReadOnlyList<string> sets
    )
    {
        var files = new ScenarioFileReader(root: null);
        var texts = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            [file] = text
                ?? files.Read(file)
                ?? throw new InvalidTestException(files.RefusalOf(file) ?? $"Cannot read {file}."),
        };
        var options = new LoadOptions
        {
            ReadFile = path =>
                texts.GetValueOrDefault(path) ?? (files.Read(path) is { } read ? texts[path] = read : null),
            FileRefusal = files.RefusalOf,
            Kinds = TestBody.Kinds,
            Sets = sets,
            Seed = seed,
            IsLargeMeant = true,
            ExtensionsRefused = null,
        };
        LoadResult loaded = ScenarioLoader.Load(file, texts[file], options);
        if (loaded.Cells.Count == 0)
        {
            string heading = text is null
                ? "The scenario is not valid."
                : "The test body's declarations are not valid. They are shown here as a scenario.";
            throw new InvalidTestException(
                Redaction.Mask(
                    $"{heading}\n{ProblemRenderer.Render(loaded.Problems, texts.GetValueOrDefault)}"
                )
            );
        }

        var snapshot = ScenarioSnapshot.Of(file, texts, options, loaded);
        return
        [
            .. loaded.Cells.Select(
                (cell, index) => new Trial(cell, new RunRequest(snapshot, index, cell.Seed))
            ),
        ];
    }
}
