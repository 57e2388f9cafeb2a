using System.Globalization;

namespace Simulation.Reports.Comparisons;

/// <summary>A <c>--fail-on</c> rule, which defines a regression.</summary>
/// <param name="Measure">The metric's name, or null for any metric.</param>
/// <param name="By">The threshold as a fraction of the baseline's mean, such as 0.05. Zero accepts any
/// significant change.</param>
internal sealed record FailureRule(string? Measure, double By)
{
    /// <summary>Examples of the syntax that <see cref="ParseAnyMetric"/> accepts.</summary>
    public const string Form = "'p99 worse', 'p99 worse by 5%' or 'any worse'";

    /// <summary>
    /// The forbidden change, either higher or lower. Null for the direction in which the metric gets worse.
    /// </summary>
    internal Told? Direction { get; init; }

    /// <summary>The limit on a design's mean, or null if the rule compares the design with the baseline.</summary>
    internal Designs.MetricBound? Bound { get; init; }

    /// <summary>
    /// Parses <c>METRIC worse|higher|lower [by N%]</c> or a bound without checking the metric.
    /// Returns null if invalid.
    /// </summary>
    internal static FailureRule? ParseAnyMetric(string text)
    {
        if (Designs.MetricBound.Parse(text) is { } bound)
        {
            return new FailureRule(bound.Metric, 0)
            {
                Bound = bound,
                Direction = bound.IsUpper ? Told.Higher : Told.Lower,
            };
        }

        string[] words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        double percent = 0;
        if (words is [.. var rest, "by", [.. var number, '%']])
        {
            bool isNumber = double.TryParse(
                number,
                NumberStyles.Float,
                CultureInfo.InvariantCulture,
                out percent
            );
            words = isNumber && double.IsFinite(percent) && percent >= 0 ? rest : [];
        }

        if (words is not [_, .., "worse" or "higher" or "lower"])
        {
            return null;
        }

        string name = string.Join(' ', words[..^1]);
        return new FailureRule(name == "any" ? null : Designs.Measure.Find(name)?.Name ?? name, percent / 100)
        {
            Direction = words[^1] switch
            {
                "higher" => Told.Higher,
                "lower" => Told.Lower,
                _ => null,
            },
        };
    }

    /// <summary>Returns whether a metric moved in the forbidden direction, by any amount.</summary>
    internal bool Forbids(Designs.Measure measure, double before, double after) =>
        (Direction is { } direction ? direction == Told.Lower : measure.IsMoreBetter)
            ? after < before
            : after > before;
}
