using System.Text.RegularExpressions;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Parses the parts of a query that contain no expressions: selectors, label lists and durations.</summary>
internal abstract class SelectorParser(
    string text,
    IReadOnlyList<KnownSeries> knownSeries,
    LabelPatterns patterns
) : QueryCursor(text)
{
    protected const string NameLabel = "__name__";

    protected Query.Series? ParseSeries()
    {
        QueryToken name = Take();
        KnownSeries? known = knownSeries.FirstOrDefault(one => one.Name == name.Text);
        if (known is null)
        {
            ReportUnknown(name, "series", [.. knownSeries.Select(one => one.Name)]);
        }

        List<LabelFilter>? filters =
            NextToken.Text == "{" ? ParseList("{", "}", () => ParseFilter(known)) : [];
        return filters is null ? null : new Query.Series(name.Text, filters);
    }

    /// <summary>Parses label names in parentheses.</summary>
    protected List<string>? ParseLabels() => ParseList("(", ")", () => ParseLabelToken()?.Text);

    /// <summary>Parses a positive duration and returns it in milliseconds.</summary>
    protected long? ParseDuration()
    {
        QueryToken length = Take();
        if (length.Number is not { } seconds || seconds < 0.001m || !char.IsAsciiLetter(length.Text[^1]))
        {
            Report(length, $"'{length.Text}' is not a duration", "write 5m, 30s or 1h");
            return null;
        }

        if (seconds > QueryLimits.RangeDaysMax * 86_400m)
        {
            Report(
                length,
                $"the range '{length.Text}' is too long",
                $"the limit is {QueryLimits.RangeDaysMax}d"
            );
            return null;
        }

        return (long)(seconds * 1_000);
    }

    /// <summary>Compiles the regular expression in a token, or reports why it is refused.</summary>
    protected Regex? CompilePattern(QueryToken value)
    {
        if (!patterns.TryCompile(value.UnquotedText, out Regex? pattern, out string? error))
        {
            Report(value, error, "use RE2 syntax, as in code=~\"4..|5..\"");
        }

        return pattern;
    }

    /// <summary>Reports an error if a series is a scraped gauge. A recorded series may be a counter.</summary>
    protected void RequireCounter(QueryToken at, string series, string function)
    {
        if (knownSeries.Any(known => known is { IsCounter: false, Labels: not null } && known.Name == series))
        {
            IEnumerable<string> counters = knownSeries
                .Where(known => known.IsCounter)
                .Select(known => known.Name);
            Report(
                at,
                $"'{series}' is a gauge, but {function} needs a counter",
                $"counters are {string.Join(", ", counters)}"
            );
        }
    }

    /// <summary>Reports a label name that is empty or is <c>__name__</c>.</summary>
    protected void RequireLabelName(QueryToken at)
    {
        if (at.UnquotedText == NameLabel)
        {
            ReportUnsupported(at, $"the label '{NameLabel}'", "write the name of the series instead");
        }
        else if (at.UnquotedText.Length == 0)
        {
            Report(at, "a label name cannot be empty", null);
        }
    }

    private QueryToken? ParseLabelToken()
    {
        if (NextToken.Kind != QueryTokenKind.Word)
        {
            ReportExpected("a label");
            return null;
        }

        RequireLabelName(NextToken);
        return Take();
    }

    private LabelFilter? ParseFilter(KnownSeries? known)
    {
        if (ParseLabelToken() is not { Text: not NameLabel } label)
        {
            return null;
        }

        if (known?.Labels is { } labels && !labels.Contains(label.Text, StringComparer.Ordinal))
        {
            ReportUnknown(label, $"label of '{known.Name}'", labels);
        }

        if (NextToken.Text is not ("=" or "!=" or "=~" or "!~"))
        {
            ReportExpected("'=', '!=', '=~' or '!~'");
            return null;
        }

        string sign = Take().Text;
        if (NextToken.Kind is not (QueryTokenKind.Word or QueryTokenKind.Quoted))
        {
            ReportExpected($"a value of '{label.Text}'");
            return null;
        }

        QueryToken value = Take();
        Regex? pattern = sign[^1] == '~' ? CompilePattern(value) : null;
        return new LabelFilter(label.Text, value.UnquotedText, IsNegated: sign[0] == '!', pattern, value);
    }
}
