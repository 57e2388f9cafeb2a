using Simulation.Language.Format;
using Simulation.Language.Problems;

namespace Simulation.Language.Yaml;

/// <summary>Resolves the aliases and merge keys of one YAML document, and limits how far they expand.</summary>
internal sealed class Anchors(ProblemList problems)
{
    /// <summary>The prefix of top-level keys that only hold anchors, as in a Compose file.</summary>
    public const string DefinitionPrefix = "x-";

    private readonly Dictionary<string, YamlNode> _nodesByAnchor = new(StringComparer.Ordinal);
    private long _expandedCharacters;

    /// <summary>The number of anchor definitions read so far.</summary>
    public int DefinitionCount { get; private set; }

    private bool IsOverLimit => _expandedCharacters > ScenarioLimits.AliasCharacters.Most;

    /// <summary>Returns whether a top-level key is reserved for the user's own definitions.</summary>
    public static bool IsDefinitionKey(YamlNode key) =>
        key is YamlScalar word && word.Text.StartsWith(DefinitionPrefix, StringComparison.Ordinal);

    /// <summary>Defines an anchor. A later definition with the same name replaces an earlier one.</summary>
    public void Define(string name, YamlNode node)
    {
        _nodesByAnchor[name] = node;
        DefinitionCount++;
    }

    /// <summary>Returns the node that an alias refers to, or null after reporting a problem.</summary>
    /// <param name="name">The anchor's name.</param>
    /// <param name="where">The position of the alias.</param>
    /// <param name="depthLeft">The number of nesting levels that the node may add.</param>
    public YamlNode? Resolve(string name, SourceSpan where, int depthLeft)
    {
        if (!_nodesByAnchor.TryGetValue(name, out YamlNode? node))
        {
            problems.Error(
                ProblemCode.Unsupported,
                where,
                $"the alias '*{name}' has no anchor before it",
                Suggestion.DidYouMean(name, _nodesByAnchor.Keys)
                    ?? $"mark an earlier value in this file with &{name}, or put the text in quotes"
            );
            return null;
        }

        if (IsOverLimit)
        {
            return null;
        }

        int depth = MeasureExpansion(node);
        if (IsOverLimit)
        {
            problems.Error(
                ProblemCode.Unsupported,
                where,
                $"aliases expand to more than {ScenarioLimits.AliasCharacters.Most} characters",
                ScenarioLimits.AliasCharacters.Instead
            );
            return null;
        }

        if (depth > depthLeft)
        {
            problems.Error(ProblemCode.Syntax, where, SyntaxProblems.TooDeepMessage);
            return null;
        }

        return node;
    }

    /// <summary>
    /// Returns the entries that a merge key adds. The map's own keys win, and then those of earlier sources.
    /// </summary>
    /// <param name="sources">The value of <c>&lt;&lt;</c>: a map or a list of maps.</param>
    /// <param name="ownKeys">The keys that the map sets itself.</param>
    public IReadOnlyList<YamlEntry> Merge(YamlNode sources, IEnumerable<string> ownKeys)
    {
        var keys = new HashSet<string>(ownKeys, StringComparer.Ordinal);
        var entries = new List<YamlEntry>();
        foreach (YamlNode source in sources is YamlList list ? list.Items : [sources])
        {
            if (source is YamlMap map)
            {
                entries.AddRange(map.Entries.Where(entry => keys.Add(entry.Key.Text)));
            }
            else
            {
                problems.Error(
                    ProblemCode.WrongShape,
                    source.Span,
                    $"'<<' merges maps, not {source.Shape}",
                    "write <<: *name, where &name marks a map"
                );
            }
        }

        return entries;
    }

    /// <summary>Adds the node's size to the expansion and returns its nesting depth.</summary>
    private int MeasureExpansion(YamlNode node)
    {
        _expandedCharacters += 1 + (node is YamlScalar scalar ? scalar.Text.Length : 0);
        IEnumerable<YamlNode> children = node switch
        {
            YamlList list => list.Items,
            YamlMap map => map.Entries.SelectMany(entry => (YamlNode[])[entry.Key, entry.Value]),
            _ => [],
        };
        return node is YamlScalar
            ? 0
            : 1 + children.TakeWhile(_ => !IsOverLimit).Select(MeasureExpansion).DefaultIfEmpty().Max();
    }
}
