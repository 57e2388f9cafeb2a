using System.Buffers;
using System.Globalization;

namespace Simulation.Histories.Reading;

/// <summary>Parses the unquoted tokens of JSON and EDN.</summary>
internal static class UnquotedToken
{
    private static readonly SearchValues<char> NumberCharacters = SearchValues.Create("0123456789+-.eE");

    /// <summary>
    /// Parses a number, boolean, keyword, symbol or nil. Returns null if the token is invalid.
    /// </summary>
    /// <param name="word">The token, without its delimiter.</param>
    /// <param name="isJson">True for JSON, false for EDN.</param>
    /// <param name="words">The pool that interns strings.</param>
    /// <param name="line">The token's line.</param>
    /// <param name="column">The token's first column.</param>
    public static Datum? Read(ReadOnlySpan<char> word, bool isJson, StringPool words, int line, int column)
    {
        if (!isJson && word.Length > 1 && word[0] == ':')
        {
            return new Datum(DatumKind.Keyword, line, column) { Text = words[word[1..]] };
        }

        if (word is [>= 'a' and <= 'z', ..])
        {
            return ReadName(words[word], isJson, line, column);
        }

        ReadOnlySpan<char> digits = word.EndsWith('N') && !isJson ? word[..^1] : word;
        if (
            long.TryParse(
                digits,
                NumberStyles.AllowLeadingSign,
                CultureInfo.InvariantCulture,
                out long number
            )
        )
        {
            return new Datum(DatumKind.Number, line, column) { Number = number };
        }

        string text = words[word];
        return ReadFraction(text, isJson, line, column) ?? ReadName(text, isJson, line, column);
    }

    private static Datum? ReadFraction(string word, bool isJson, int line, int column)
    {
        if (decimal.TryParse(word, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal value))
        {
            // Languages without an integer type may write integers as 3.0 or 1e9.
            return isJson && decimal.IsInteger(value) && value is >= long.MinValue and <= long.MaxValue
                ? new Datum(DatumKind.Number, line, column) { Number = (long)value }
                : new Datum(DatumKind.Decimal, line, column) { Text = Normalize(value, word) };
        }

        // Keep a number that overflows as text, so that different values still compare as different.
        return
            word.AsSpan().IndexOfAnyExcept(NumberCharacters) < 0
            && double.TryParse(word, CultureInfo.InvariantCulture, out _)
            ? new Datum(DatumKind.Decimal, line, column) { Text = word }
            : null;
    }

    private static Datum? ReadName(string word, bool isJson, int line, int column) =>
        word switch
        {
            "true" or "false" => new Datum(DatumKind.Flag, line, column) { Text = word },
            "null" when isJson => new Datum(DatumKind.Nil, line, column),
            "nil" when !isJson => new Datum(DatumKind.Nil, line, column),
            _ when isJson || word.Length == 0 => null,
            _ => new Datum(DatumKind.Symbol, line, column) { Text = word },
        };

    /// <summary>Removes trailing zeros, so that 1.5 and 1.50 are equal.</summary>
    private static string Normalize(decimal value, string word) =>
        decimal.IsInteger(value) ? word : value.ToString("G29", CultureInfo.InvariantCulture);
}
