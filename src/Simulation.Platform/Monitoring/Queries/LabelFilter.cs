using System.Text.RegularExpressions;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>A PromQL label matcher: <c>=</c>, <c>!=</c>, <c>=~</c> or <c>!~</c>.</summary>
/// <param name="Name">The label name.</param>
/// <param name="Value">The value or regular expression, without quotes.</param>
/// <param name="IsNegated">Whether the operator is <c>!=</c> or <c>!~</c>.</param>
/// <param name="Pattern">The anchored regular expression, or null for <c>=</c> and <c>!=</c>.</param>
/// <param name="Token">The position of the value in the query.</param>
internal sealed record LabelFilter(
    string Name,
    string Value,
    bool IsNegated,
    Regex? Pattern,
    QueryToken Token
)
{
    /// <summary>Whether the operator is <c>=</c>.</summary>
    public bool IsEqualityMatch => !IsNegated && Pattern is null;

    /// <summary>Returns whether the matcher selects a label value. A missing label has the empty value.</summary>
    public bool Accepts(string value) => Matches(value) != IsNegated;

    /// <summary>Returns whether a label value matches <see cref="Value"/>, ignoring negation.</summary>
    public bool Matches(string value) => Pattern?.IsMatch(value) ?? value == Value;
}
