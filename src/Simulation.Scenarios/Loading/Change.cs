using Simulation.Language.Matrix;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>A new value for one key of the scenario as it was written, before any product is expanded.</summary>
/// <param name="Path">The key's path, as in <see cref="ScenarioDocument"/>.</param>
/// <param name="Value">The value. A null scalar removes the key.</param>
internal sealed record Change(string Path, YamlNode Value)
{
    /// <summary>The top-level keys whose contents a change can address.</summary>
    public static IReadOnlyList<string> Sections { get; } = ["components", "workload", "topology", "faults"];

    /// <summary>The top-level keys that a change can set.</summary>
    public static IReadOnlyList<string> TopLevelKeys { get; } = ["duration", "warmup"];

    public bool IsRemoval => Value is YamlScalar { IsNull: true };

    /// <summary>Separates the arguments of <c>--set</c>. A declared parameter takes precedence over a path.</summary>
    public static (string[] OfParameters, Change[] Changes) Separate(
        IEnumerable<string> sets,
        IReadOnlyList<Parameter> declared,
        ProblemList problems
    )
    {
        (List<string> ofParameters, List<Change> changes) = ([], []);
        foreach (string set in sets)
        {
            if (
                set.Split('=', 2) is not [var key, var text]
                || declared.Any(one => one.Name == key)
                || !(key.Contains('.', StringComparison.Ordinal) || TopLevelKeys.Contains(key))
            )
            {
                ofParameters.Add(set);
            }
            else if (key.Split('.', 2) is ["params", var name])
            {
                ofParameters.Add($"{name}={text}");
            }
            else if (Parse(key, text, problems) is { } change)
            {
                changes.Add(change);
            }
        }

        return ([.. ofParameters], [.. changes]);
    }

    /// <summary>Reads a list, a map or a quoted string as YAML, and takes any other text as it is.</summary>
    private static Change? Parse(string path, string text, ProblemList problems)
    {
        // The position omits the value, which may be a secret.
        var where = SourceSpan.OfFlag("--set " + path);
        string[] keys = path.Split('.');
        if (keys.Contains("") || (keys.Length > 1 && !Sections.Contains(keys[0])))
        {
            problems.Error(
                ProblemCode.BadOverride,
                where,
                $"'{path}' is neither a parameter nor the path of a key under {string.Join(", ", Sections)}",
                !keys.Contains("") && Suggestion.Nearest(keys[0], Sections) is { } section
                    ? $"did you mean '{section}{path[keys[0].Length..]}'?"
                    : "write a path such as components.db.shards; 'simlab validate --settings' lists them"
            );
            return null;
        }

        if (text is not ['[' or '{' or '"' or '\'', ..])
        {
            return new(path, new YamlScalar(where, text, IsPlain: text.Length > 0));
        }

        ProblemList found = new();
        if (
            YamlReader.Read(where.File, $"{ScenarioDocument.Quote(keys[^1])}: {text}", found)
                is YamlMap { Entries: [var only] }
            && !found.HasErrors
        )
        {
            return new(path, MoveTo(where, only.Value));
        }

        problems.Error(
            ProblemCode.BadOverride,
            where,
            "the value is not valid YAML",
            "write a list as [a, b] and a map as {key: value}, and quote the argument for the shell"
        );
        return null;
    }

    private static YamlNode MoveTo(SourceSpan span, YamlNode node) =>
        node switch
        {
            YamlList list => new YamlList(span, [.. list.Items.Select(item => MoveTo(span, item))]),
            YamlMap map => new YamlMap(
                span,
                [
                    .. map.Entries.Select(one => new YamlEntry(
                        one.Key with
                        {
                            Span = span,
                        },
                        MoveTo(span, one.Value)
                    )),
                ]
            ),
            _ => node with { Span = span },
        };
}
