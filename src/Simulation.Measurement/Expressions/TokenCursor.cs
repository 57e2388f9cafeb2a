using Simulation.Language.Problems;

namespace Simulation.Measurement.Expressions;

/// <summary>Iterates over the tokens of one expression and collects its errors.</summary>
internal sealed class TokenCursor(string text)
{
    private readonly IReadOnlyList<ExpressionToken> _tokens = ExpressionLexer.Tokenize(text);
    private readonly List<ExpressionProblem> _problems = [];
    private int _index;

    /// <summary>The next token. The cursor never advances past the end token.</summary>
    public ExpressionToken Next => _tokens[_index];

    /// <summary>The errors so far, in text order.</summary>
    public IReadOnlyList<ExpressionProblem> Problems => _problems;

    /// <summary>The token that follows <see cref="Next"/> without whitespace, or an empty string.</summary>
    public string AdjacentText =>
        _index + 1 < _tokens.Count && _tokens[_index + 1].Offset == Next.Offset + Next.Text.Length
            ? _tokens[_index + 1].Text
            : "";

    /// <summary>Whether only one token is left.</summary>
    public bool IsLastWord => _index + 2 == _tokens.Count;

    /// <summary>Whether a key and an equals sign come next.</summary>
    public bool IsFilterNext => _index + 1 < _tokens.Count && _tokens[_index + 1].Text == "=";

    /// <summary>Whether a word and a closing bracket come next.</summary>
    public bool IsSingleArgumentNext =>
        Next.Kind == ExpressionTokenKind.Word
        && _index + 1 < _tokens.Count
        && _tokens[_index + 1].Text == ")";

    /// <summary>Whether the next token has this text.</summary>
    public bool IsNext(string expected) => Next.Text == expected;

    /// <summary>Reads the next token.</summary>
    public ExpressionToken Take()
    {
        ExpressionToken token = Next;
        _index = Math.Min(_index + 1, _tokens.Count - 1);
        return token;
    }

    /// <summary>Reads the next token if it has this text.</summary>
    public bool TakeIf(string expected)
    {
        if (!IsNext(expected))
        {
            return false;
        }
        Take();
        return true;
    }

    /// <summary>Consumes the next token if it has this text, and reports an error otherwise.</summary>
    public bool Expect(string expected) => TakeIf(expected) || ReportExpected($"'{expected}'");

    /// <summary>Consumes the next token if it is a word, and reports an error otherwise.</summary>
    /// <param name="what">The expected word's description for the error message, such as <c>a metric</c>.</param>
    /// <param name="word">The next token, even if it is not a word.</param>
    public bool ExpectWord(string what, out ExpressionToken word)
    {
        word = Next;
        if (word.Kind != ExpressionTokenKind.Word)
        {
            return ReportExpected(what);
        }
        Take();
        return true;
    }

    /// <summary>Reports that another token was expected here. Always returns false.</summary>
    public bool ReportExpected(string expected, string? suggestion = null)
    {
        string found = Next.Kind == ExpressionTokenKind.End ? "the expression ends" : $"found '{Next.Text}'";
        Report(Next, $"expected {expected}, but {found}", suggestion, ExpressionProblemKind.Grammar);
        return false;
    }

    public void Report(
        ExpressionToken token,
        string message,
        string? suggestion,
        ExpressionProblemKind kind
    ) =>
        _problems.Add(
            new ExpressionProblem(token.Offset, Math.Max(1, token.Text.Length), message, suggestion)
            {
                Kind = kind,
            }
        );

    /// <summary>Reports an unknown name and suggests the closest candidate.</summary>
    public void ReportName(ExpressionToken token, string message, IEnumerable<string> candidates) =>
        Report(token, message, Suggestion.DidYouMean(token.Text, candidates), ExpressionProblemKind.Name);

    /// <summary>Reports a metric that does not exist.</summary>
    public void ReportUnknownMetric(ExpressionToken token, IEnumerable<string> candidates)
    {
        string[] names = [.. candidates];
        string suggestion = Suggestion.DidYouMean(token.Text, names)
            ?? Suggestion.OrList(token.Text, names, "metrics");
        Report(token, $"unknown metric '{token.Text}'", suggestion, ExpressionProblemKind.Name);
        _problems[^1] = _problems[^1] with { IsUnknownMetric = true };
    }
}
