using System.Buffers;
using Simulation.Language.Problems;

namespace Simulation.Language.Yaml;

/// <summary>Checks a file for invalid characters before it is parsed.</summary>
internal static class RawText
{
    private const char ReplacementChar = '\uFFFD';

    private static readonly SearchValues<char> InvalidCharacters = SearchValues.Create([
        .. Enumerable.Range(0, 0xA0).Select(code => (char)code).Append(ReplacementChar).Where(IsInvalid),
    ]);

    /// <summary>
    /// Reports the first control character or invalid UTF-8 sequence. Returns whether there is one.
    /// </summary>
    public static bool ReportInvalidCharacter(string file, string text, ProblemList problems)
    {
        int index = text.AsSpan().IndexOfAny(InvalidCharacters);
        if (index < 0)
        {
            return false;
        }

        int line = text.AsSpan(0, index).Count('\n') + 1;
        int column = index - text.LastIndexOf('\n', Math.Max(0, index - 1), index);
        problems.Error(
            ProblemCode.Syntax,
            new SourceSpan(file, line, column, 1),
            text[index] == ReplacementChar
                ? "the file is not valid UTF-8"
                : "the file contains a control character",
            "save the file as UTF-8 text"
        );
        return true;
    }

    private static bool StartsScript(ReadOnlySpan<char> line) =>
        (
            line.StartsWith("script:", StringComparison.Ordinal)
            || line.StartsWith("source:", StringComparison.Ordinal)
        ) && line.ContainsAny('|', '>');

    private static bool IsInvalid(char letter) =>
        letter == ReplacementChar
        || (char.IsControl(letter) && letter is not ('\t' or '\n' or '\r' or '\u0085'));

    /// <summary>Reports the lines that are indented with tabs. Returns whether there are any.</summary>
    public static bool ReportTabs(string file, string text, ProblemList problems)
    {
        bool isFound = false;
        int lineNumber = 0;
        int scriptIndent = int.MaxValue;

        // Indentation has no meaning in JSON.
        if (!text.Contains('\t', StringComparison.Ordinal) || text.AsSpan().TrimStart() is ['{', ..])
        {
            return false;
        }

        foreach (Range range in text.AsSpan().Split('\n'))
        {
            ReadOnlySpan<char> line = text.AsSpan(range);
            lineNumber++;
            int content = 0;
            while (content < line.Length && line[content] is ' ' or '\t')
            {
                content++;
            }

            int tab = line[..content].IndexOf('\t');
            bool isBlank = line[content..].TrimEnd('\r').IsEmpty || line[content] == '#';
            if (isBlank || (tab < 0 ? content : tab) > scriptIndent)
            {
                // After the block's own indentation, a tab is part of the script.
                continue;
            }

            scriptIndent = StartsScript(line[content..]) ? content : int.MaxValue;
            if (tab >= 0)
            {
                isFound = true;
                problems.Error(
                    ProblemCode.Tab,
                    new SourceSpan(file, lineNumber, tab + 1, 1),
                    "the line is indented with a tab",
                    "use spaces"
                );
            }
        }

        return isFound;
    }
}
