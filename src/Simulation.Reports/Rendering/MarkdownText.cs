using System.Text;
using Simulation.Results.Problems;

namespace Simulation.Reports.Rendering;

/// <summary>Escapes user-supplied text for Markdown.</summary>
/// <remarks>
/// Source: CommonMark 0.31, "Backslash escapes" and "Code spans"; GitHub's table extension.
/// </remarks>
internal static class MarkdownText
{
    /// <summary>Escapes text and joins it into one line.</summary>
    public static string Of(string text)
    {
        string line = VisibleText.Of(text).ReplaceLineEndings(" ");
        StringBuilder safe = new(line.Length);
        for (int index = 0; index < line.Length; index++)
        {
            char letter = line[index];
            bool isInWord =
                index > 0
                && index + 1 < line.Length
                && char.IsLetterOrDigit(line[index - 1])
                && char.IsLetterOrDigit(line[index + 1]);
            safe.Append(
                letter switch
                {
                    '<' => "&lt;",
                    '&' => "&amp;",
                    '\\' or '`' or '*' or '[' or '|' => $"\\{letter}",
                    '~' when line.AsSpan().Count('~') > 1 => "\\~",
                    '_' when !isInWord => "\\_",
                    _ => letter.ToString(),
                }
            );
        }

        return safe.ToString();
    }

    /// <summary>Escapes text that starts a line, so that it cannot begin a heading, quotation or list.</summary>
    public static string Paragraph(string text)
    {
        string line = Of(text).TrimStart();
        int digits = line.TakeWhile(char.IsAsciiDigit).Count();
        bool isMarker =
            digits == 0
                ? line is ['#' or '>' or '+' or '~', ..] or ['-'] or ['-', ' ', ..] or ['-', '-', '-', ..]
                : line[digits..] is ['.' or ')'] or ['.' or ')', ' ', ..];
        return isMarker ? line.Insert(digits, "\\") : line;
    }

    /// <summary>Formats lines as a fenced code block, with enough backticks to enclose them.</summary>
    public static string CodeBlock(IEnumerable<string> lines)
    {
        string code = VisibleText.Of(string.Join('\n', lines));
        string fence = FenceFor(code, "```");
        return $"{fence}text\n{code}\n{fence}";
    }

    /// <summary>Formats text as inline code, with enough backticks to enclose it.</summary>
    /// <param name="text">The text. Line breaks become spaces.</param>
    /// <param name="isInTable">Whether to escape pipe characters for a table cell.</param>
    public static string CodeSpan(string text, bool isInTable = false)
    {
        string line = VisibleText.Of(text).ReplaceLineEndings(" ");
        string fence = FenceFor(line, "`");
        string apart = line.StartsWith('`') || line.EndsWith('`') ? " " : "";
        string code = $"{fence}{apart}{line}{apart}{fence}";
        return isInTable ? code.Replace("|", "\\|", StringComparison.Ordinal) : code;
    }

    private static string FenceFor(string code, string shortest) =>
        code.Contains(shortest, StringComparison.Ordinal) ? FenceFor(code, shortest + "`") : shortest;
}
