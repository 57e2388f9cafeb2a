using Simulation.Kernel.Options;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>The parser's position in the tokens of a query, and the errors found so far.</summary>
internal abstract class QueryCursor(string text)
{
    private readonly IReadOnlyList<QueryToken> _tokens = QueryToken.Tokenize(text);
    private readonly List<TextMistake> _mistakes = [];
    private int _index;

    protected IReadOnlyList<TextMistake> Mistakes => _mistakes;

    protected QueryToken NextToken => _tokens[_index];

    protected QueryToken TokenAfterNext => _tokens[Math.Min(_index + 1, _tokens.Count - 1)];

    protected QueryToken Take()
    {
        QueryToken token = NextToken;
        _index = Math.Min(_index + 1, _tokens.Count - 1);
        return token;
    }

    protected bool TakeIf(string expected)
    {
        if (NextToken.Keyword != expected)
        {
            return false;
        }

        Take();
        return true;
    }

    protected bool Expect(string expected)
    {
        if (TakeIf(expected))
        {
            return true;
        }

        ReportExpected($"'{expected}'");
        return false;
    }

    /// <summary>Parses items separated by commas between brackets. Returns null if any is invalid.</summary>
    protected List<T>? ParseList<T>(string open, string close, Func<T?> parseItem)
        where T : class
    {
        if (!Expect(open))
        {
            return null;
        }

        var items = new List<T>();
        while (NextToken.Text != close)
        {
            if (parseItem() is not { } item)
            {
                return null;
            }

            items.Add(item);
            if (!TakeIf(","))
            {
                break;
            }
        }

        return Expect(close) ? items : null;
    }

    /// <summary>Reports valid PromQL that is not supported, and returns null.</summary>
    protected Query? ReportUnsupported(QueryToken token, string feature, string? suggestion)
    {
        Report(token, $"{feature} is PromQL that simlab does not support", suggestion);
        return null;
    }

    /// <summary>Reports that the next token is not the expected one, and returns null.</summary>
    protected Query? ReportExpected(string expected)
    {
        string found = NextToken.Kind == QueryTokenKind.End ? "the query ends" : $"found '{NextToken.Text}'";
        Report(NextToken, $"expected {expected}, {found}", null);
        return null;
    }

    protected Query? ReportUnknown(QueryToken word, string what, IReadOnlyList<string> known)
    {
        Report(word, $"no {what} is called '{word.Text}'", Spelling.Instead(word.Text, known));
        return null;
    }

    protected void Report(QueryToken token, string message, string? suggestion) =>
        _mistakes.Add(new TextMistake(token.Offset, Math.Max(1, token.Text.Length), message, suggestion));
}
