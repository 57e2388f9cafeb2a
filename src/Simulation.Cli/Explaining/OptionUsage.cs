using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Language.Options;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Explaining;

/// <summary>Describes a component, fault or other map by the way in which the bundled scenarios use it.</summary>
/// <param name="isComplete">Whether to describe every option, instead of only naming the less used ones.</param>
internal sealed class OptionUsage(bool isComplete)
{
    private const int CommonCount = 10;
    private const int CommonLinesMax = 24;
    private const int ExampleLinesMax = 10;

    /// <summary>The length up to which all options are described.</summary>
    private const int ShortListLinesMax = 40;

    private readonly Dictionary<string, YamlMap> _parsed = new(StringComparer.Ordinal);

    /// <summary>Describes a component or fault kind.</summary>
    /// <param name="section">The top-level key, which is <c>components</c> or <c>faults</c>.</param>
    /// <param name="kind">The kind's name.</param>
    /// <param name="rows">All its options.</param>
    public string OfKind(string section, string kind, IReadOnlyList<OptionRow> rows) =>
        Format(kind, rows, UsesOf([$"{section}[{kind}]"], $": {kind}", rows));

    /// <summary>Describes the keys below a scenario key.</summary>
    public string OfKey(ScenarioKey key, IReadOnlyList<ScenarioKey> children)
    {
        OptionRow[] rows =
        [
            .. children.Select(child => new OptionRow(child.Name, "", "", "", child.Summary, [])),
        ];
        return rows.Length == 0
            ? ""
            : Format(
                key.ShortPath,
                rows,
                [.. UsesOf(key.Path.Split('.'), $"{key.Name}:", rows).Where(use => use.Options.Length > 0)]
            );
    }

    private string Format(string name, IReadOnlyList<OptionRow> rows, List<Use> uses)
    {
        OptionRow[] ranked =
        [
            .. rows.Where(row =>
                    !rows.Any(other => other.Key.StartsWith(row.Key + ".", StringComparison.Ordinal))
                )
                .OrderByDescending(row => row.Default == "required" && !row.Key.Contains('.'))
                .ThenByDescending(row => uses.Count(use => use.Options.Contains(row)))
                .Take(CommonCount),
        ];
        Use? best = uses.MinBy(use =>
            (
                Math.Max(use.Lines.Length, ExampleLinesMax),
                use.Lines.Length - (3 * use.Options.Intersect(ranked).Count())
            )
        );
        string example = best is null
            ? ""
            : $"\nExample, from the scenario {best.Scenario}:\n"
                + string.Concat(best.Lines.Select(line => $"    {line}\n"));
        if (LineCount(rows) <= ShortListLinesMax)
        {
            return example + Section("Options", [.. ranked.Union(rows)]);
        }

        OptionRow[] common =
        [
            .. ranked.TakeWhile((_, index) => LineCount(ranked.Take(index)) < CommonLinesMax),
        ];
        OptionRow[] others = [.. rows.Except(common)];
        return example
            + Section(best is null ? "Options" : "Most used options", common)
            + (isComplete ? Section("Other options", others) : ListNames(name, others));
    }

    private static int LineCount(IEnumerable<OptionRow> rows) =>
        ExplanationLayout.LineCount(OptionLines.Format(rows));

    private static string Section(string title, OptionRow[] rows) =>
        rows.Length == 0 ? "" : $"\n{title}:\n{OptionLines.Format(rows)}";

    private static string ListNames(string owner, OptionRow[] rows)
    {
        string[] names =
        [
            .. rows.Select(row => row.Key.Split('.', '[')[0]).Distinct().Order(StringComparer.Ordinal),
        ];
        return names.Length == 0
            ? ""
            : $"\nOther options:\n  {string.Join(", ", names)}\n\n"
                + $"'simlab explain {owner}.{names[0]}' describes one option, and -v describes all.\n";
    }

    /// <summary>Returns the maps at a key's path. Only the scenarios that contain the marker are parsed.</summary>
    private List<Use> UsesOf(string[] path, string marker, IReadOnlyList<OptionRow> rows) =>
        [
            .. from name in BundledScenarios.Names
            let text = BundledScenarios.Find(name)!
            where text.Contains(marker, StringComparison.Ordinal)
            from map in MapsAt(Parse(name, text), path)
            select new Use(
                name,
                ResolvedYamlWriter.Write(map).TrimEnd().Split('\n'),
                [.. rows.Where(row => Sets(map, row.Key.Split('.')))]
            ),
        ];

    /// <summary>Returns a scenario with the defaults of its parameters.</summary>
    private YamlMap Parse(string name, string text)
    {
        if (_parsed.TryGetValue(name, out YamlMap? root))
        {
            return root;
        }

        foreach (
            YamlEntry parameter in (ScenarioDocument.Parse(text).Find("params") as YamlMap)?.Entries ?? []
        )
        {
            text = text.Replace(
                "${" + parameter.Key.Text + "}",
                ((YamlScalar)parameter.Value).Text,
                StringComparison.Ordinal
            );
        }

        return _parsed[name] = ScenarioDocument.Parse(text).Root;
    }

    /// <summary>Follows a path such as <c>components[database].partition</c>, through each item of a list.</summary>
    private static IEnumerable<YamlMap> MapsAt(YamlNode? node, string[] path) =>
        node switch
        {
            YamlList list => list.Items.SelectMany(item => MapsAt(item, path)),
            YamlMap map when path.Length == 0 => [map],
            YamlMap map when path[0].Split('[', ']') is [var key, var kind, _] => ChildrenOf(map[key])
                .OfType<YamlMap>()
                .Where(entry => ((entry["inject"] ?? entry["kind"]) as YamlScalar)?.Text == kind)
                .SelectMany(entry => MapsAt(entry, path[1..])),
            YamlMap map => MapsAt(map[path[0]], path[1..]),
            _ => [],
        };

    /// <summary>Returns whether a node has a value at an option's path, such as <c>deployments.NAME.hpa</c>.</summary>
    private static bool Sets(YamlNode? node, string[] path) =>
        path switch
        {
            [] => node is not null,
            ["NAME", .. var rest] => ChildrenOf(node).Any(child => Sets(child, rest)),
            [[.. var key, '[', ']'], .. var rest] => Sets(node, [key, "NAME", .. rest]),
            [var key, .. var rest] => node is YamlMap map && Sets(map[key], rest),
        };

    private static IEnumerable<YamlNode> ChildrenOf(YamlNode? node) =>
        (node as YamlMap)?.Entries.Select(entry => entry.Value) ?? (node as YamlList)?.Items ?? [];

    /// <summary>A map of a bundled scenario, with its YAML and the options that it sets.</summary>
    private sealed record Use(string Scenario, string[] Lines, OptionRow[] Options);
}
