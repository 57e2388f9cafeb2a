using Simulation.Experiments.Lab;
using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Files;
using Simulation.Results.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Comparisons;

/// <summary>Lists the values of a resolved or written scenario that can change its metrics.</summary>
internal static class ScenarioSettings
{
    private static readonly string[] IgnoredKeys =
    [
        "name",
        "title",
        "description",
        "seed",
        "expect",
        "check",
        "reached",
        "report",
        "matrix",
    ];

    /// <summary>Returns a stored run that reads its settings when they are needed.</summary>
    /// <param name="readFile">Returns the text of a file in the run's folder, or null if it is missing.</param>
    public static MeasuredRun AddStored(MeasuredRun run, Func<string, string?> readFile) =>
        run with
        {
            ReadSettings = () => Of(readFile(StoredResult.ScenarioFile)),
            ReadWrittenSettings = () => Of(readFile(ResultsFolder.WrittenFile)),
        };

    /// <summary>Returns the values by their dotted paths in file order, or null if the text is no scenario.</summary>
    public static IReadOnlyDictionary<string, string>? Of(string? text)
    {
        if (
            text is null
            || YamlReader.Read("scenario", Redaction.WithReferences(text), new ProblemList())
                is not YamlMap root
        )
        {
            return null;
        }

        root = Substitute(root);
        OrderedDictionary<string, string> settings = new(StringComparer.Ordinal);
        foreach (
            (string path, string value) in Flatten(
                "",
                IgnoredKeys.Aggregate(root, (map, key) => map.Without(key))
            )
        )
        {
            // A table separates a value from its name, which a secret may need in order to be recognized.
            string labelled = $"{path.Split('.')[^1]}={value}";
            settings[path.TrimStart('.')] =
                Redaction.IsSensitive(labelled) && !Redaction.IsSensitive(value) ? labelled : value;
        }

        return settings;
    }

    /// <summary>Puts each parameter's value where it is used. Those that only the script reads remain.</summary>
    private static YamlMap Substitute(YamlMap root)
    {
        IReadOnlyList<Parameter> parameters = Parameter.Declared(root, new ProblemList());
        ScenarioSecrets.Register(root, parameters);
        if (root.EntryOf("params") is not { Value: YamlMap declared } entry)
        {
            return root;
        }

        ParameterSubstitution substitution = new(parameters, new ProblemList());
        YamlMap plain = substitution.ApplyToMap(root.Without("params").Without(ScriptReader.Key));
        ScenarioSecrets.Register(plain, []);
        plain = root.EntryOf(ScriptReader.Key) is { } script ? plain.With(script.Key, script.Value) : plain;
        YamlEntry[] unused = [.. declared.Entries.Where(one => !substitution.IsUsed(one.Key.Text))];
        return unused.Length == 0 ? plain : plain.With(entry.Key, new YamlMap(declared.Span, unused));
    }

    private static IEnumerable<(string Path, string Value)> Flatten(string path, YamlNode node) =>
        node switch
        {
            _ when path is ".script.file" or ".script.line" or ".script.indent" => [],
            YamlScalar code when path == ".script.source" => [(path, $"version {RunId.Of(code.Text)}")],
            YamlScalar value => [(path, value.Text)],
            YamlList list when list.Items.All(item => item is YamlScalar) =>
            [
                (path, $"[{string.Join(", ", list.Items.Cast<YamlScalar>().Select(item => item.Text))}]"),
            ],
            YamlList list => list.Items.SelectMany(
                (item, index) => Flatten($"{path}.{NameOf(item, index)}", item)
            ),
            YamlMap { Entries.Count: > 0 } map => map.Entries.SelectMany(entry =>
                Flatten($"{path}.{entry.Key.Text}", entry.Value)
            ),
            _ => [(path, "{}")],
        };

    private static string NameOf(YamlNode item, int index) =>
        item is YamlMap map && (map["name"] ?? map["id"]) is YamlScalar name ? name.Text : $"{index}";
}
