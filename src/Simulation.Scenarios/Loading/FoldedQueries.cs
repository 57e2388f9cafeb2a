using Simulation.Language.Matrix;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Marks the queries of servers in which YAML has folded lines of code into a line comment.</summary>
/// <param name="textOf">Returns the text of a scenario file.</param>
internal sealed class FoldedQueries(IReadOnlyList<Parameter> parameters, Func<string, string?> textOf)
{
    /// <summary>
    /// The end of a marked query. It is part of the text, so that stored and derived scenarios keep it.
    /// </summary>
    public const string Mark = " -- (folded by YAML)";

    /// <summary>The paths of the maps that have a query. An asterisk matches any key.</summary>
    private static readonly string[][] Paths =
    [
        ["components", "*", "stored"],
        ["components", "*", "invariants", "*"],
        ["components", "*", "init"],
    ];

    /// <summary>Returns a scenario, whose parameters are not yet substituted, with such queries marked.</summary>
    public YamlMap MarkIn(YamlMap scenario) => Paths.Aggregate(scenario, MarkAt);

    private YamlMap MarkAt(YamlMap map, string[] path) =>
        map with
        {
            Entries = [.. map.Entries.Select(entry => MarkAt(entry, path))],
        };

    private YamlEntry MarkAt(YamlEntry entry, string[] path) =>
        (path, entry.Key.Text, entry.Value) switch
        {
            ([var step, ..], var key, YamlMap map) when step == "*" || step == key => entry with
            {
                Value = MarkAt(map, path[1..]),
            },
            ([var step], var key, YamlList list) when step == key => entry with
            {
                Value = list with
                {
                    Items = [.. list.Items.Select(item => item is YamlMap map ? MarkAt(map, []) : item)],
                },
            },
            ([], "sql" or "command", YamlScalar query)
                when PartsOf(query).Any(part => HidesCode(part, entry.Key.Text == "sql")) => entry with
            {
                Value = query with { Text = query.Text.TrimEnd() + Mark },
            },
            _ => entry,
        };

    private IEnumerable<YamlScalar> PartsOf(YamlScalar query) =>
        parameters
            .Where(one => query.Text.Contains($"${{{one.Name}}}", StringComparison.Ordinal))
            .Select(one => one.Value)
            .Prepend(query);

    private bool HidesCode(YamlScalar query, bool isSql)
    {
        string text = query.Text;
        if (!text.Contains("--", StringComparison.Ordinal) || textOf(query.Span.File) is not { } file)
        {
            return false;
        }

        int[] codeLines =
        [
            .. new ScalarPositions(query, file.ReplaceLineEndings("\n"))
                .LineStartsIn(text)
                .Where(start => text.AsSpan(start) is not ['-', '-', ..]),
        ];
        bool isLua = text.TrimStart().StartsWith("EVAL", StringComparison.OrdinalIgnoreCase);
        for (
            int start = 0;
            start >= 0 && start < text.Length;
            start = isSql ? SqlLexer.EndOfToken(text, start) : start + 1
        )
        {
            if (
                text.AsSpan(start) is ['-', '-', .. var rest]
                && (isSql || (isLua && rest is not ['[', '[', ..]))
            )
            {
                int next = ~Array.BinarySearch(codeLines, start);
                if (next < codeLines.Length && codeLines[next] < SqlLexer.EndOfLine(text, start))
                {
                    return true;
                }
            }
        }

        return false;
    }
}
