using System.Text;
using System.Text.RegularExpressions;
using Simulation.Reports.Documents;

namespace Simulation.Cli.Invocation;

/// <summary>
/// Wraps terminal output at spaces. In a row of columns, which are separated by two or more spaces, continuation
/// lines align with the last column that has room. Words, commands, YAML examples, source excerpts and lines that
/// tools parse are never split, even if they exceed the width.
/// </summary>
internal static partial class LineWrapper
{
    /// <summary>The narrowest column in which text is wrapped.</summary>
    private const int ColumnWidthMin = 24;

    /// <summary>Wraps each line of the text. A null width disables wrapping.</summary>
    public static string Wrap(string text, int? width)
    {
        if (width is not { } columns)
        {
            return text;
        }

        StringBuilder wrapped = new();
        bool isYaml = false;
        foreach (string line in text.Split('\n'))
        {
            isYaml = isYaml ? line.Length > 0 : line.Length > 0 && IsYamlStart(line);
            foreach (Row row in isYaml ? [new Row(0, 0, line.Length)] : SplitIntoRows(line, columns, -1))
            {
                wrapped.Append(' ', row.Indent).Append(line, row.Start, row.End - row.Start).Append('\n');
            }
        }

        return wrapped.ToString(0, wrapped.Length - 1);
    }

    /// <summary>Wraps styled lines and keeps their styles. A null width disables wrapping.</summary>
    public static IReadOnlyList<Line> Wrap(IReadOnlyList<Line> lines, int? width) =>
        width is not { } columns
            ? lines
            :
            [
                .. lines.SelectMany(line =>
                    SplitIntoRows(line.ToString(), columns, line.Indent).Select(row => Slice(line, row))
                ),
            ];

    private static Line Slice(Line line, Row row)
    {
        List<Span> spans = [new Span(new string(' ', row.Indent))];
        int offset = 0;
        foreach (Span span in line.Spans)
        {
            int start = Math.Clamp(row.Start - offset, 0, span.Text.Length);
            int end = Math.Clamp(row.End - offset, 0, span.Text.Length);
            if (start < end)
            {
                spans.Add(span with { Text = span.Text[start..end] });
            }

            offset += span.Text.Length;
        }

        return new Line(spans);
    }

    /// <summary>Splits a line into rows. A negative indent is inferred from the line's columns.</summary>
    private static List<Row> SplitIntoRows(string line, int width, int indent)
    {
        if (line.Length <= width || VerbatimLineRegex().IsMatch(line))
        {
            return [new Row(0, 0, line.Length)];
        }

        MatchCollection words = WordRegex().Matches(line);
        indent = indent < 0 ? HangingIndent(line, words, width) : indent;
        List<Row> rows = [];
        Row row = new(0, 0, 0);
        foreach (Match word in words)
        {
            int column = row.Indent + word.Index - row.Start;
            if (row.End > row.Start && column > indent && column + WidthNeeded(line, word) > width)
            {
                rows.Add(row);
                row = new Row(indent, word.Index, word.Index);
            }

            row = row with { End = word.Index + word.Length };
        }

        rows.Add(row);
        return rows;
    }

    /// <summary>The first word of a column needs room for the whole column, which then moves as a unit.</summary>
    private static int WidthNeeded(string line, Match word)
    {
        int gap = line.IndexOf("  ", word.Index + word.Length, StringComparison.Ordinal);
        return StartsColumn(line, word.Index) ? (gap < 0 ? line.Length : gap) - word.Index : word.Length;
    }

    private static bool StartsColumn(string line, int index) => line.AsSpan(0, index).EndsWith("  ");

    private static int HangingIndent(string line, MatchCollection words, int width)
    {
        int margin = line.Length - line.TrimStart(' ').Length;
        int[] starts =
        [
            .. words.Select(word => word.Index).Where(index => index > margin && StartsColumn(line, index)),
        ];
        int bullet = line.AsSpan(margin).StartsWith("- ") ? 2 : 0;
        int fallback = margin + (starts.Length == 0 ? bullet : 4);
        return Math.Min(
            starts.LastOrDefault(start => start <= width - ColumnWidthMin, fallback),
            Math.Max(width - ColumnWidthMin, 0)
        );
    }

    /// <summary>A YAML example starts with a top-level key and ends at the next empty line.</summary>
    private static bool IsYamlStart(string line) =>
        line.IndexOf(':') is > 0 and var colon
        && !line.AsSpan(0, colon).ContainsAnyExceptInRange('a', 'z')
        && line.AsSpan(colon) is ":" or ": |" or [':', ' ', '{' or '[', ..];

    /// <summary>Matches a file:line:column message, a GitHub annotation or a numbered source line.</summary>
    [GeneratedRegex(@"^(\S.*?:\d+:\d+: |::| *\d+ \| )")]
    private static partial Regex VerbatimLineRegex();

    /// <summary>Matches text that must stay on one line: a caret marker, a command to copy, or a word.</summary>
    [GeneratedRegex(
        @"\| +\^+|'simlab [^']*'\S*|(?<=^|: |  )(source <|cat \S+ \||simlab (run|replay|shrink|sweep|survey|"
            + @"compare|real|check|new|worker|coordinator|bench|calibrate|import|capacity|vary|"
            + @"validate\S*|export|fill|report|serve) |git worktree |dotnet build |\.\./simlab-\S+ export ).*|[^ ]+"
    )]
    private static partial Regex WordRegex();

    /// <summary>One output line: an indentation followed by a range of the original line.</summary>
    private readonly record struct Row(int Indent, int Start, int End);
}
