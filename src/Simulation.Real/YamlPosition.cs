using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Real;

/// <summary>Finds the source position of a key in a scenario.</summary>
internal static class YamlPosition
{
    /// <summary>Returns the position of a key's value, or of its nearest existing parent.</summary>
    /// <param name="path">The keys, outermost first. A list entry is selected by its name or ID.</param>
    public static SourceSpan Of(ScenarioCell cell, params ReadOnlySpan<string> path)
    {
        SourceSpan position = cell.Written?.Span ?? SourceSpan.Outside(cell.File);
        YamlNode? node = cell.Written;
        foreach (string key in path)
        {
            node = node switch
            {
                YamlMap map => map[key],
                YamlList list => list.Items.OfType<YamlMap>().FirstOrDefault(map => HasName(map, key)),
                _ => null,
            };
            if (node is null)
            {
                return position;
            }

            position = node.Span;
        }

        return position;
    }

    private static bool HasName(YamlMap map, string name) =>
        map["name"] is YamlScalar { Text: var actualName } && actualName == name
        || map["id"] is YamlScalar { Text: var id } && id == name;
}
