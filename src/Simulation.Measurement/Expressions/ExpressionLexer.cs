namespace Simulation.Measurement.Expressions;

/// <summary>A token of an expression.</summary>
/// <param name="Kind">The token's kind.</param>
/// <param name="Offset">The zero-based start offset.</param>
/// <param name="Text">The token's text. Empty for the end token.</param>
internal readonly record struct ExpressionToken(ExpressionTokenKind Kind, int Offset, string Text);

internal enum ExpressionTokenKind
{
    /// <summary>A name, keyword or quantity.</summary>
    Word,

    /// <summary>A bracket, comma, equals sign or comparison.</summary>
    Symbol,

    /// <summary>A character that is not valid in expressions.</summary>
    Stray,

    /// <summary>The end of the text.</summary>
    End,
}

/// <summary>Splits an expression into tokens. An invalid character becomes a stray token, not an error.</summary>
internal static class ExpressionLexer
{
    /// <summary>Returns the tokens in order, followed by one end token.</summary>
    public static IReadOnlyList<ExpressionToken> Tokenize(string text)
    {
        var tokens = new List<ExpressionToken>();
        int offset = 0;
        while (offset < text.Length)
        {
            if (char.IsWhiteSpace(text[offset]))
            {
                offset++;
                continue;
            }
            ExpressionTokenKind kind = ScanToken(text, offset, out int length);
            tokens.Add(new ExpressionToken(kind, offset, text.Substring(offset, length)));
            offset += length;
        }
        tokens.Add(new ExpressionToken(ExpressionTokenKind.End, text.Length, ""));
        return tokens;
    }

    private static ExpressionTokenKind ScanToken(string text, int offset, out int length)
    {
        length = 1;
        char first = text[offset];
        if (first == '/' && (offset + 1 == text.Length || char.IsWhiteSpace(text[offset + 1])))
        {
            return ExpressionTokenKind.Symbol;
        }
        if (IsWordPart(first))
        {
            while (offset + length < text.Length && IsWordPart(text[offset + length]))
            {
                length++;
            }
            return ExpressionTokenKind.Word;
        }
        if (first is '<' or '>' or '=' or '!')
        {
            length = offset + 1 < text.Length && text[offset + 1] == '=' ? 2 : 1;
            return ExpressionTokenKind.Symbol;
        }
        return first is '(' or ')' or '{' or '}' or ','
            ? ExpressionTokenKind.Symbol
            : ExpressionTokenKind.Stray;
    }

    private static bool IsWordPart(char letter) =>
        char.IsAsciiLetterOrDigit(letter)
        || letter is '_' or '-' or '.' or '%' or '/' or '$' or '@' or '\u00B5' or '\u03BC';
}
