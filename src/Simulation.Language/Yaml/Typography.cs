using System.Globalization;

namespace Simulation.Language.Yaml;

/// <summary>
/// Detects the typographic quotes and Unicode spaces that come with text pasted from documents or web pages.
/// </summary>
internal static class Typography
{
    private const string TypographicQuotes = "\u201C\u201D\u201E\u201F\u2018\u2019\u201A\u201B\u00AB\u00BB";

    /// <summary>
    /// Returns the offset of a Unicode space before a key, after its colon or after a list dash. Returns null
    /// if there is none.
    /// </summary>
    /// <param name="line">A line of the file, or a value that should have been a key with its value.</param>
    public static int? FindUnicodeSpace(string line)
    {
        int start = 0;
        while (
            start < line.Length
            && (line[start] is ' ' or '-' or '{' or '"' or '\'' || IsUnicodeSpace(line[start]))
        )
        {
            if (IsUnicodeSpace(line[start]))
            {
                return start;
            }

            start++;
        }

        int end = start;
        while (
            end < line.Length
            && (char.IsAsciiLetterOrDigit(line[end]) || line[end] is '-' or '_' or '"' or '\'')
        )
        {
            end++;
        }

        bool isFollowed =
            end > start && end + 1 < line.Length && line[end] == ':' && IsUnicodeSpace(line[end + 1]);
        return isFollowed ? end + 1 : null;
    }

    /// <summary>
    /// Returns the word inside typographic quotes, which YAML does not strip. Null for any other text.
    /// </summary>
    public static string? StripQuotes(string text) =>
        text.Length > 2
        && TypographicQuotes.Contains(text[0], StringComparison.Ordinal)
        && TypographicQuotes.Contains(text[^1], StringComparison.Ordinal)
        && !text.Any(char.IsWhiteSpace)
            ? text[1..^1]
            : null;

    private static bool IsUnicodeSpace(char letter) =>
        letter is '\u200B' or '\u2060' or '\uFEFF'
        || (letter != ' ' && char.GetUnicodeCategory(letter) == UnicodeCategory.SpaceSeparator);
}
