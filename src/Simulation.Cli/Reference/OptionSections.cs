using System.Text;
using Simulation.Language.Options;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>
/// Formats an options record as Markdown, with a separate table for each nested record to keep keys short.
/// </summary>
internal static class OptionSections
{
    /// <summary>Returns the tables, ending in a line feed.</summary>
    /// <param name="name">The prefix for the headings of nested tables.</param>
    /// <param name="optionsType">The options record.</param>
    /// <param name="level">The Markdown heading level of nested tables.</param>
    public static string Format(string name, Type optionsType, int level) =>
        Format(name, OptionTable.Of(optionsType), level);

    /// <summary>Returns the tables of the given rows.</summary>
    public static string Format(string name, IReadOnlyList<OptionRow> rows, int level)
    {
        List<string> paths = [.. rows.Select(row => ParentPath(row.Key)).Distinct()];
        StringBuilder text = new();
        foreach (string path in paths)
        {
            if (path.Length > 0)
            {
                text.Append('\n')
                    .Append('#', level)
                    .Append(' ')
                    .Append(FormatHeading(name, path))
                    .Append("\n\n");
            }

            text.Append(BuildTable(name, paths, [.. rows.Where(row => ParentPath(row.Key) == path)]));
        }

        return text.ToString();
    }

    private static MarkdownTable BuildTable(string name, List<string> paths, List<OptionRow> rows)
    {
        MarkdownTable table = new("key", "description", "type", "default", "range");
        foreach (OptionRow row in rows)
        {
            string? inner = paths.FirstOrDefault(path => path.Length > 0 && IsInside(path, row.Key));
            table.Row(
                MarkdownTable.Code(row.Key[(row.Key.LastIndexOf('.') + 1)..]),
                row.Summary,
                inner is null
                    ? FormatAcceptedValues(row)
                    : $"[{row.Kind}](#{ToAnchor(FormatHeading(name, inner))})",
                FormatDefault(row, inner is not null),
                row.Range
            );
        }

        return table;
    }

    private static string FormatAcceptedValues(OptionRow row) =>
        row.Choices.Count == 0 ? row.Kind : "one of " + MarkdownTable.Codes(row.Choices);

    private static string FormatDefault(OptionRow row, bool isTabled) =>
        row.Default switch
        {
            "required" => "**required**",
            "{}" when isTabled => "",
            _ => MarkdownTable.Code(row.Default),
        };

    private static bool IsInside(string path, string key) =>
        path == key || path == key + "[]" || path == key + ".NAME";

    private static string FormatHeading(string name, string path) => $"{name}: `{path}`";

    private static string ParentPath(string key) => key.Contains('.') ? key[..key.LastIndexOf('.')] : "";

    /// <summary>Returns the anchor that GitHub generates for a heading.</summary>
    private static string ToAnchor(string heading) =>
        string.Concat(
            heading
                .ToLowerInvariant()
                .Where(letter => char.IsAsciiLetterOrDigit(letter) || letter is ' ' or '-' or '_')
                .Select(letter => letter == ' ' ? '-' : letter)
        );
}
