using Simulation.Components;
using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Applies changes to the cells of a scenario. Each change must fit at least one cell.</summary>
internal sealed class ChangeSet(IReadOnlyList<Change> changes, ProblemList problems)
{
    /// <summary>Why each change did not fit the first cell, or null if it fitted any cell.</summary>
    private readonly OrderedDictionary<Change, Problem?> _missByChange = [];

    /// <summary>The errors about the changes that fitted no cell.</summary>
    public IEnumerable<Problem> Misses => _missByChange.Values.OfType<Problem>();

    /// <summary>Returns the scenario of a cell with the changes, of which a later one takes precedence.</summary>
    public YamlMap ApplyTo(YamlMap scenario, IReadOnlyList<Parameter> parameters, KindCatalog kinds)
    {
        foreach (Change change in changes)
        {
            ChangeEditor editor = new(
                change,
                kinds,
                new ParameterSubstitution(parameters, new()).Apply,
                problems
            );
            scenario = editor.ApplyTo(scenario);
            _missByChange[change] = editor.Miss is null
                ? null
                : _missByChange.GetValueOrDefault(change, editor.Miss);

            // An error about a value quotes it.
            ScenarioSecrets.Register(scenario, []);
        }

        return scenario;
    }
}
