using Simulation.Language.Yaml;

namespace Simulation.Experiments.Runs;

/// <summary>
/// Moves the long <c>empirical</c> lists of a scenario into files in memory. Most of an imported scenario is such
/// lists, and they load much faster as lines than as YAML.
/// </summary>
/// <param name="folder">The folder of the scenario, against which file names are resolved.</param>
internal sealed class TableExtractor(string folder)
{
    private const int ValuesMin = 20;

    /// <summary>The contents of the extracted files, by path.</summary>
    public Dictionary<string, string> Files { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns a map in which file names replace the lists.</summary>
    public YamlMap Extract(YamlMap map) =>
        map with
        {
            Entries = [.. map.Entries.Select(entry => entry with { Value = Extract(entry) })],
        };

    private YamlNode Extract(YamlEntry entry)
    {
        if (
            entry is not { Key.Text: "empirical", Value: YamlList { Items.Count: >= ValuesMin } list }
            || !list.Items.All(item => item is YamlScalar)
        )
        {
            return Extract(entry.Value);
        }

        string name = $"inline-table-{Files.Count}";
        Files[Path.Combine(folder, name)] = string.Join(
            '\n',
            list.Items.Cast<YamlScalar>().Select(value => value.Text)
        );
        return new YamlScalar(list.Span, name, IsPlain: true);
    }

    private YamlNode Extract(YamlNode node) =>
        node switch
        {
            YamlMap map => Extract(map),
            YamlList list => list with { Items = [.. list.Items.Select(Extract)] },
            _ => node,
        };
}
