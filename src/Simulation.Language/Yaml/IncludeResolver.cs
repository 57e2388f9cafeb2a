using Simulation.Language.Format;
using Simulation.Language.Problems;

namespace Simulation.Language.Yaml;

/// <summary>
/// Replaces <c>include: [file.yaml#fragment]</c> with the fragments' contents. Maps are merged key by key. The
/// including file takes precedence, and then later fragments over earlier ones.
/// </summary>
/// <param name="readFile">Returns a file's text, or null if it cannot be read.</param>
/// <param name="problems">The list that receives errors.</param>
internal sealed class IncludeResolver(Func<string, string?> readFile, ProblemList problems)
{
    private const string IncludeKey = "include";

    private readonly List<string> _includeStack = [];
    private readonly Dictionary<string, YamlNode?> _rootsByFile = new(StringComparer.Ordinal);
    private int _includeCount;

    /// <summary>Returns why a path was refused, or null if the file does not exist.</summary>
    internal Func<string, string?> FileRefusal { get; init; } = _ => null;

    /// <summary>Returns the map with all includes merged in and the <c>include</c> key removed.</summary>
    public YamlMap Resolve(YamlMap map)
    {
        if (map[IncludeKey] is not { } node)
        {
            return map;
        }

        YamlMap merged = map.Without(IncludeKey);
        IReadOnlyList<YamlNode> items = node is YamlList list ? list.Items : [node];
        foreach (YamlNode item in items.Reverse())
        {
            if (item is not YamlScalar { IsNull: false } reference)
            {
                problems.Error(
                    ProblemCode.WrongShape,
                    item.Span,
                    $"'include' needs a list of strings, not {item.Shape}",
                    "write [file.yaml#fragment]"
                );
            }
            else if (ReadFragment(reference) is { } fragment)
            {
                WarnAboutReplacedBlocks(merged, fragment, reference);
                merged = Merge(merged, fragment);
            }
        }

        return merged;
    }

    private YamlMap? ReadFragment(YamlScalar reference)
    {
        if (++_includeCount > ScenarioLimits.Includes.Most)
        {
            ReportTooMany(reference);
            return null;
        }

        string[] parts = reference.Text.Split('#', 2);
        string file = ResolvePath(reference.Span.File, parts[0]);
        string name = parts.Length == 2 ? file + "#" + parts[1] : file;
        if (_includeStack.Contains(name, StringComparer.Ordinal))
        {
            problems.Error(
                ProblemCode.IncludeCycle,
                reference.Span,
                $"'{reference.Text}' includes itself",
                string.Join(" -> ", _includeStack.SkipWhile(step => step != name).Append(name))
            );
            return null;
        }

        if (readFile(file) is not { } text)
        {
            string why = FileRefusal(file) ?? $"file '{file}' not found";
            problems.Error(ProblemCode.IncludeMissing, reference.Span, why);
            return null;
        }

        if (!_rootsByFile.TryGetValue(file, out YamlNode? root))
        {
            root = YamlReader.Read(file, text, problems);
            _rootsByFile.Add(file, root);
        }

        if (root is null)
        {
            return null;
        }

        YamlNode? found = parts.Length == 2 ? (root as YamlMap)?[parts[1]] : root;
        if (found is not YamlMap fragment)
        {
            IEnumerable<string> names = root is YamlMap map ? map.Keys : [];
            problems.Error(
                ProblemCode.IncludeFragment,
                reference.Span,
                $"'{file}' has no map '{(parts.Length == 2 ? parts[1] : "")}'",
                Suggestion.DidYouMean(parts.Length == 2 ? parts[1] : "", names)
            );
            return null;
        }

        _includeStack.Add(name);
        YamlMap resolved = Resolve(fragment);
        _includeStack.RemoveAt(_includeStack.Count - 1);
        return resolved;
    }

    /// <summary>Reports only the first include past the limit.</summary>
    private void ReportTooMany(YamlScalar reference)
    {
        if (_includeCount == ScenarioLimits.Includes.Most + 1)
        {
            problems.Error(
                ProblemCode.IncludeCycle,
                reference.Span,
                $"more than {ScenarioLimits.Includes.Most} files are included, directly or indirectly",
                ScenarioLimits.Includes.Instead
            );
        }
    }

    /// <summary>Warns if included faults or checks are lost, or if a blank key hides an included value.</summary>
    private void WarnAboutReplacedBlocks(YamlMap winner, YamlMap fragment, YamlScalar reference)
    {
        foreach ((YamlScalar key, YamlNode value) in winner.Entries)
        {
            bool losesItems =
                key.Text is "faults" or "expect" or "check"
                && (value, fragment[key.Text])
                    is (YamlList { Items.Count: > 0 }, YamlList { Items.Count: > 0 } included)
                && included.Span != value.Span;
            if (losesItems || (value is YamlScalar { IsBlank: true } && fragment[key.Text] is not null))
            {
                problems.Warning(
                    ProblemCode.Ambiguous,
                    key.Span,
                    $"'{key.Text}' replaces the '{key.Text}' of '{reference.Text}', and does not add to it",
                    $"write '{key.Text}' in only one of the files"
                );
            }
        }
    }

    private static YamlMap Merge(YamlMap winner, YamlMap other) =>
        winner with
        {
            Entries =
            [
                .. winner.Entries.Select(entry =>
                    (entry.Value, other[entry.Key.Text]) is (YamlMap own, YamlMap included)
                        ? entry with
                        {
                            Value = Merge(own, included),
                        }
                        : entry
                ),
                .. other.Entries.Where(entry => winner[entry.Key.Text] is null),
            ],
        };

    /// <summary>Resolves a path relative to a file's folder and removes <c>.</c> and <c>..</c> segments.</summary>
    private static string ResolvePath(string file, string path)
    {
        if (path.StartsWith('/'))
        {
            return path;
        }

        var steps = new List<string>(file.Split('/')[..^1]);
        foreach (string step in path.Split('/').Where(step => step is not ("" or ".")))
        {
            if (step == ".." && steps.Count > 0 && steps[^1] is not ("" or ".."))
            {
                steps.RemoveAt(steps.Count - 1);
            }
            else
            {
                steps.Add(step);
            }
        }

        return string.Join('/', steps);
    }
}
