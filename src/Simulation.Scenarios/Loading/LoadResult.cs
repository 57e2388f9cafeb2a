using Simulation.Language.Problems;

namespace Simulation.Scenarios.Loading;

/// <summary>The result of loading a scenario file.</summary>
/// <param name="Name">The scenario's name; empty when it could not be read.</param>
/// <param name="Cells">The cells to run, in matrix order. Empty if there are errors.</param>
/// <param name="Problems">All problems, sorted by position. Warnings do not prevent the cells from running.</param>
public sealed record LoadResult(
    string Name,
    IReadOnlyList<ScenarioCell> Cells,
    IReadOnlyList<Problem> Problems
)
{
    /// <summary>A description of each loaded user assembly and the kinds that it provides.</summary>
    public IReadOnlyList<string> Loaded { get; init; } = [];

    /// <summary>The hashes of those files in the same order, and of the files of the programs that it starts.</summary>
    public IReadOnlyList<string> LoadedHashes { get; init; } = [];

    /// <summary>Whether the scenario names any assembly, even one that was not loaded.</summary>
    public bool NamesUserCode { get; init; }
}
