using Simulation.Language.Matrix;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>The forms that a scenario has while it is loaded, which show where each value came from.</summary>
/// <param name="Source">The scenario with its parameters.</param>
/// <param name="Translated">The scenario with standard keys in place of the vendors' names.</param>
/// <param name="Expanded">The scenario with the keys of its products.</param>
internal sealed record ScenarioStages(YamlMap Source, YamlMap Translated, YamlMap Expanded)
{
    /// <summary><see cref="Translated"/> with named nodes in place of <c>servers</c>.</summary>
    public YamlMap Placed { get; init; } = Translated;

    /// <summary>The parameters with the cell's values.</summary>
    public IReadOnlyList<Parameter> Parameters { get; init; } = [];
}
