using Simulation.Language.Options;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Inlines the files of empirical distributions. The run id is a hash of the scenario text, so the text must
/// contain every input.
/// </summary>
internal static class EmpiricalTables
{
    private const string EmpiricalKey = "empirical";

    /// <summary>Returns the scenario with each readable <c>empirical</c> file replaced by its values.</summary>
    /// <param name="map">A valid scenario.</param>
    /// <param name="readFile">Reads a file beside the scenario; null when there is none.</param>
    public static YamlMap Inline(YamlMap map, Func<string, string?> readFile) =>
        map with
        {
            Entries = [.. map.Entries.Select(entry => entry with { Value = Inline(entry, readFile) })],
        };

    private static YamlNode Inline(YamlEntry entry, Func<string, string?> readFile) =>
        entry is { Key.Text: EmpiricalKey, Value: YamlScalar { IsNull: false } file }
        && DistributionBinder.PathsOf(file).Select(readFile).FirstOrDefault(one => one is not null)
            is { } table
            ? new YamlList(file.Span, [.. ParseValues(table, file)])
            : Inline(entry.Value, readFile);

    private static YamlNode Inline(YamlNode node, Func<string, string?> readFile) =>
        node switch
        {
            YamlMap map => Inline(map, readFile),
            YamlList list => list with { Items = [.. list.Items.Select(item => Inline(item, readFile))] },
            _ => node,
        };

    private static IEnumerable<YamlNode> ParseValues(string table, YamlScalar file) =>
        DistributionBinder.LinesOf(table).Select(line => new YamlScalar(file.Span, line, IsPlain: true));
}
