using Simulation.Language.Matrix;
using Simulation.Language.Options;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>Writes the keys in which a layout differs from the file, in the form of a design.</summary>
internal static class DesignText
{
    /// <summary>The blocks that a layout changes, each with the depth of the keys that are written whole.</summary>
    private static readonly (string Key, int Depth)[] Blocks =
    [
        ("components", 2),
        ("topology", 3),
        ("workload", 2),
        ("faults", 2),
    ];

    /// <summary>Returns the lines of YAML. There are none if the file already has the layout.</summary>
    public static string[] Of(ScenarioCell written, ScenarioCell layout) =>
        [
            .. from block in Blocks
            let changes = Changes(
                written.Stages!.Source[block.Key],
                layout.Stages!.Source[block.Key],
                block.Depth
            )
            where changes is YamlMap
            from line in ((YamlMap)changes)
                .Entries.Select(one =>
                    $"  {ResolvedYamlWriter.WriteFlow(one.Key)}: {ResolvedYamlWriter.WriteFlow(one.Value)}"
                )
                .Prepend($"{block.Key}:")
            select line,
        ];

    /// <summary>Returns the design whose keys the lines change, or null if the file has no designs.</summary>
    public static string? NameOf(ScenarioCell written) =>
        written.Stages!.Parameters.FirstOrDefault(one => one.Name == Designs.Selector)?.Value.Text;

    private static YamlNode? Changes(YamlNode? before, YamlNode? after, int depth)
    {
        if (after is null || OptionWriter.AreSame(before, after))
        {
            return null;
        }

        if (depth == 0 || after is YamlScalar)
        {
            return after;
        }

        YamlEntry[] entries =
        [
            .. from child in ScenarioDocument
                .NamesIn(after)
                .GroupBy(one => one.Index, (_, same) => same.Last())
            let old = ChildOf(before, child.Name)
            let value = Changes(old, ScenarioDocument.ChildAt(after, child.Index), depth - 1)
            where value is not null
            select new YamlEntry(new(after.Span, child.Name, IsPlain: false), value),
        ];
        return entries is [] ? null : new YamlMap(after.Span, entries);
    }

    private static YamlNode? ChildOf(YamlNode? parent, string name) =>
        parent is not null && ScenarioDocument.Deepest(parent, name) is (var child, "") ? child : null;
}
