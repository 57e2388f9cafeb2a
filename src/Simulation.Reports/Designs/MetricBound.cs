namespace Simulation.Reports.Designs;

/// <summary>A <c>--fail-on</c> rule of the form <c>METRIC &gt; LIMIT</c> or <c>METRIC &lt; LIMIT</c>.</summary>
/// <param name="Metric">The metric as written.</param>
/// <param name="IsUpper">Whether values above the limit fail, as opposed to those below it.</param>
/// <param name="Limit">The limit as written.</param>
internal sealed record MetricBound(string Metric, bool IsUpper, string Limit)
{
    /// <summary>Splits a rule without checking its parts. Returns null if it has another form.</summary>
    public static MetricBound? Parse(string text) =>
        text.Split(['<', '>'], StringSplitOptions.TrimEntries) is [[_, ..] metric, [not '=', ..] limit]
            ? new(metric, text.Contains('>', StringComparison.Ordinal), limit)
            : null;

    /// <summary>Returns whether a value is past the limit, which is given in the same unit.</summary>
    public bool IsBrokenBy(double value, double limit) => IsUpper ? value > limit : value < limit;

    /// <summary>Returns the text that <see cref="Parse"/> accepts.</summary>
    public override string ToString() => $"{Metric} {(IsUpper ? '>' : '<')} {Limit}";
}
