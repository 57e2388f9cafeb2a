using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Matrix;

/// <summary>A key of <c>params:</c> with its current value.</summary>
/// <param name="Name">The name used in <c>${name}</c>.</param>
/// <param name="Key">The YAML key that declares the parameter.</param>
/// <param name="Value">Its default, an override, or a cell's value.</param>
/// <param name="IsPinned">Whether the command line set the value, which overrides the matrix.</param>
internal sealed record Parameter(string Name, YamlScalar Key, YamlScalar Value, bool IsPinned)
{
    /// <summary>
    /// Returns the parameters that a scenario declares, and reports those that are not single values.
    /// </summary>
    public static IReadOnlyList<Parameter> Declared(YamlMap scenario, ProblemList problems)
    {
        if (scenario["params"] is not { } node || node is YamlScalar { IsNull: true })
        {
            return [];
        }

        if (node is not YamlMap map)
        {
            problems.Error(ProblemCode.WrongShape, node.Span, $"'params' needs a map, not {node.Shape}");
            return [];
        }

        var parameters = new List<Parameter>();
        foreach (YamlEntry entry in map.Entries)
        {
            if (entry.Value is not YamlScalar { IsNull: false } value)
            {
                problems.Error(
                    ProblemCode.BadParameter,
                    entry.Value.Span,
                    $"parameter '{entry.Key.Text}' needs a single value, not {entry.Value.Shape}",
                    entry.Value is YamlMap ? "to compare whole components, use 'designs'" : null
                );
                continue;
            }

            parameters.Add(new Parameter(entry.Key.Text, entry.Key, value, false));
        }

        return parameters;
    }
}
