using Simulation.Language.Problems;
using YamlDotNet.Core;

namespace Simulation.Language.Yaml;

/// <summary>Turns YAML parser failures into problems that describe the file's contents.</summary>
internal sealed class SyntaxProblems(string file, string text, ProblemList problems)
{
    /// <summary>The message for maps and lists that are nested too deeply.</summary>
    public const string TooDeepMessage = "the nesting is too deep";

    private const string CodeFence = "```";

    private string[] Lines => field ??= text.Split('\n');

    /// <summary>Reports the cause of a parser failure.</summary>
    /// <param name="message">The parser's error message.</param>
    /// <param name="at">The position of the failure.</param>
    /// <param name="open">The last bracket that is still open, or null.</param>
    public void Report(string message, Mark at, (char Bracket, Mark At)? open)
    {
        if (ReportUnicodeSpaces((int)at.Line))
        {
            return;
        }

        if (
            open is not null
            && CharacterAt(at) == '{'
            && at.Column > 1
            && Lines[at.Line - 1][(int)at.Column - 2] == '$'
        )
        {
            problems.Error(
                ProblemCode.Unclosed,
                SpanAt(at),
                "a parameter inside {} or [] needs quotes",
                "write \"${name}\""
            );
            return;
        }

        bool isQuote = message.Contains("quoted", StringComparison.Ordinal);
        if (open is var (bracket, opened) && !isQuote && message != TooDeepMessage)
        {
            problems.Error(
                ProblemCode.Unclosed,
                SpanAt(opened),
                $"'{bracket}' opened at {opened.Line}:{opened.Column} is never closed",
                $"close it with '{(bracket == '[' ? ']' : '}')}'"
            );
            return;
        }

        (string description, string? suggestion) = CharacterAt(at) switch
        {
            { } letter and (']' or '}') => ($"unmatched '{letter}'", "remove it, or add the opening bracket"),
            '`' => (
                "backticks are Markdown syntax, not YAML",
                $"remove the {CodeFence} lines and all text outside them"
            ),
            _ => ParserMessages.Reword(message.Trim().TrimEnd('.')),
        };
        problems.Error(ProblemCode.Syntax, SpanAt(at), description, suggestion);
    }

    /// <summary>Reports a Unicode space that YAML does not treat as whitespace.</summary>
    public void ReportUnicodeSpace(SourceSpan where) =>
        problems.Error(
            ProblemCode.Syntax,
            where,
            "YAML does not treat a no-break space as whitespace",
            "write a plain space"
        );

    /// <summary>
    /// Reports the Unicode spaces up to the line of the failure. Returns true if one is close enough to be its
    /// cause.
    /// </summary>
    private bool ReportUnicodeSpaces(int lineMax)
    {
        const int Near = 3;
        int last = int.MinValue;
        for (int line = 1; line <= Math.Min(lineMax, Lines.Length); line++)
        {
            if (Typography.FindUnicodeSpace(Lines[line - 1]) is { } offset)
            {
                ReportUnicodeSpace(new SourceSpan(file, line, offset + 1, 1));
                last = line;
            }
        }

        return last > lineMax - Near;
    }

    private char? CharacterAt(Mark at)
    {
        int line = (int)at.Line - 1;
        int column = (int)at.Column - 1;
        return line >= 0 && line < Lines.Length && column >= 0 && column < Lines[line].Length
            ? Lines[line][column]
            : null;
    }

    private SourceSpan SpanAt(Mark at) =>
        new(file, Math.Max(1, (int)at.Line), Math.Max(1, (int)at.Column), 1);
}
