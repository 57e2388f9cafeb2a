using Simulation.Reports.Comparisons;
using Simulation.Results.Running;

namespace Simulation.Experiments.Comparisons;

/// <summary>One argument of <c>simlab compare</c>, with the metrics of its runs.</summary>
/// <param name="Name">The argument as the user typed it.</param>
/// <param name="ResultPath">The stored <c>result.json</c>, or null for a scenario file.</param>
internal sealed record ComparedInput(string Name, string? ResultPath)
{
    /// <summary>The runs, in matrix order. Empty until a scenario file has been run.</summary>
    public IReadOnlyList<MeasuredRun> Runs { get; init; } = [];

    /// <summary>The version of the models that ran it, or null for a stored result that recorded none.</summary>
    public int? Models { get; init; } = ModelVersion.Current;

    public bool IsStored => ResultPath is not null;
}
