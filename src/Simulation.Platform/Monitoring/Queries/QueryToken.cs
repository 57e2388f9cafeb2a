using System.Globalization;
using System.Text;
using Simulation.Kernel.Quantities;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>A token of a query, with its zero-based offset. The end token has empty text.</summary>
internal readonly record struct QueryToken(QueryTokenKind Kind, int Offset, string Text)
{
    private static readonly (string Unit, decimal Size)[] Units =
    [
        ("", 1m),
        ("%", 0.01m),
        ("ms", 0.001m),
        ("s", 1m),
        ("m", 60m),
        ("h", 3_600m),
        ("d", 86_400m),
        ("w", 604_800m),
        ("y", 31_536_000m),
    ];

    /// <summary>The text in lower case, because PromQL keywords ignore case.</summary>
    public string Keyword { get; } = Text.ToLowerInvariant();

    /// <summary>The value of a number literal in any notation, or null if the token is not one.</summary>
    public double? Value =>
        Keyword == "inf" ? double.PositiveInfinity
        : double.TryParse(Text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value) ? value
        : Keyword is ['0', 'x', .. string digits]
        && ulong.TryParse(
            digits,
            NumberStyles.AllowHexSpecifier,
            CultureInfo.InvariantCulture,
            out ulong whole
        )
            ? whole
        : (double?)Number;

    /// <summary>The exact value of a decimal number, a percentage or a duration in seconds, or else null.</summary>
    public decimal? Number
    {
        get
        {
            string text = Text;
            int digits = text.TakeWhile(letter => char.IsAsciiDigit(letter) || letter == '.').Count();
            foreach ((string unit, decimal size) in Units)
            {
                if (text[digits..] == unit && QuantityText.TryNumber(text[..digits], out decimal number))
                {
                    return number < decimal.MaxValue / Math.Max(1, size) ? number * size : null;
                }
            }

            return ParseDurationSeconds(text);
        }
    }

    /// <summary>
    /// The text without its quotes. A backslash escapes a backslash or the quote, except between backticks.
    /// </summary>
    public string UnquotedText
    {
        get
        {
            if (Kind != QueryTokenKind.Quoted)
            {
                return Text;
            }

            var value = new StringBuilder();
            for (int index = 1; index < Text.Length - 1; index++)
            {
                index += IsEscape(Text, index, Text[0]) ? 1 : 0;
                value.Append(Text[index]);
            }

            return value.ToString();
        }
    }

    /// <summary>Tokenizes a query. The result has exactly one end token, in last position.</summary>
    public static IReadOnlyList<QueryToken> Tokenize(string text)
    {
        var tokens = new List<QueryToken>();
        string bracket = "";
        int offset = 0;
        while (offset < text.Length)
        {
            if (char.IsWhiteSpace(text[offset]) || text[offset] == '#')
            {
                offset +=
                    text[offset] == '#' ? text.Skip(offset).TakeWhile(letter => letter != '\n').Count() : 1;
                continue;
            }

            QueryToken token = ReadToken(text, offset, bracket);
            tokens.Add(token);
            offset += token.Text.Length;
            bracket = token.Text is "{" or "}" or "[" or "]" ? token.Text : bracket;
        }

        tokens.Add(new QueryToken(QueryTokenKind.End, text.Length, ""));
        return tokens;
    }

    /// <summary>Parses a duration such as <c>1h30m</c>: whole numbers with units from longest to shortest.</summary>
    private static decimal? ParseDurationSeconds(string text)
    {
        decimal seconds = 0;
        decimal previousSize = decimal.MaxValue;
        int offset = 0;
        do
        {
            string digits = string.Concat(text[offset..].TakeWhile(char.IsAsciiDigit));
            string unit = string.Concat(text[(offset + digits.Length)..].TakeWhile(char.IsAsciiLetter));
            decimal size = unit == "" ? 0 : Array.Find(Units, known => known.Unit == unit).Size;
            if (
                size == 0
                || size >= previousSize
                || !long.TryParse(digits, CultureInfo.InvariantCulture, out long count)
            )
            {
                return null;
            }

            seconds += count * size;
            previousSize = size;
            offset += digits.Length + unit.Length;
        } while (offset < text.Length);

        return seconds;
    }

    /// <summary>Reads a token. What belongs to a word depends on the last square or curly bracket.</summary>
    private static QueryToken ReadToken(string text, int offset, string bracket)
    {
        char first = text[offset];
        if (first is '"' or '\'' or '`')
        {
            return ReadQuoted(text, offset);
        }

        bool isNumber = bracket != "{" && (char.IsAsciiDigit(first) || first == '.');
        int end = offset;
        while (end < text.Length && (isNumber ? IsNumberPart(text, end) : IsWordPart(text[end], bracket)))
        {
            end++;
        }

        if (end > offset)
        {
            return new QueryToken(
                isNumber ? QueryTokenKind.Number : QueryTokenKind.Word,
                offset,
                text[offset..end]
            );
        }

        string two = text.Substring(offset, Math.Min(2, text.Length - offset));
        return two is "==" or "!=" or ">=" or "<=" or "=~" or "!~"
                ? new QueryToken(QueryTokenKind.Symbol, offset, two)
            : "(){}[],=+-*/<>%^:@".Contains(first)
                ? new QueryToken(QueryTokenKind.Symbol, offset, text.Substring(offset, 1))
            : new QueryToken(QueryTokenKind.Stray, offset, text.Substring(offset, 1));
    }

    private static QueryToken ReadQuoted(string text, int offset)
    {
        char quote = text[offset];
        int end = offset + 1;
        while (end < text.Length && text[end] != quote)
        {
            end += IsEscape(text, end, quote) ? 2 : 1;
        }

        return end < text.Length
            ? new QueryToken(QueryTokenKind.Quoted, offset, text[offset..(end + 1)])
            : new QueryToken(QueryTokenKind.Stray, offset, text[offset..]);
    }

    private static bool IsEscape(string text, int index, char quote) =>
        quote != '`'
        && text[index] == '\\'
        && index + 1 < text.Length
        && (text[index + 1] == '\\' || text[index + 1] == quote);

    /// <summary>
    /// Returns whether a character continues a word. Label values may contain hyphens, as component names do.
    /// </summary>
    private static bool IsWordPart(char letter, string bracket) =>
        char.IsAsciiLetterOrDigit(letter)
        || letter is '_' or '.'
        || (bracket != "[" && letter == ':')
        || (bracket == "{" && letter is '-' or '@' or '+' or '%');

    /// <summary>
    /// Returns whether a character continues a number. A percent sign that an operand directly follows is the modulo
    /// operator.
    /// </summary>
    private static bool IsNumberPart(string text, int index) =>
        text[index] switch
        {
            '+' or '-' => index > 1
                && text[index - 1] is 'e' or 'E'
                && (char.IsAsciiDigit(text[index - 2]) || text[index - 2] == '.'),
            '%' => index + 1 == text.Length || !(text[index + 1] == '(' || IsWordPart(text[index + 1], "[")),
            char letter => IsWordPart(letter, "["),
        };
}

internal enum QueryTokenKind
{
    /// <summary>A name or a keyword.</summary>
    Word,

    /// <summary>A number with an optional unit.</summary>
    Number,

    /// <summary>A quoted string.</summary>
    Quoted,

    /// <summary>A bracket or an operator.</summary>
    Symbol,

    /// <summary>An invalid character or an unterminated string.</summary>
    Stray,

    /// <summary>The end of the text.</summary>
    End,
}
