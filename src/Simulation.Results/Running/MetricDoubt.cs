namespace Simulation.Scenarios.Running;

/// <summary>A reason why good values of some metrics are no evidence, so that no gate may pass on them.</summary>
/// <param name="Metrics">The metrics, by their names in <c>expect</c>.</param>
/// <param name="Because">The reason and the remedy, in full sentences.</param>
/// <param name="IsModelGap">True for a gap of the model, and false if nothing could have raised the value.</param>
internal sealed record MetricDoubt(IReadOnlyList<string> Metrics, string Because, bool IsModelGap)
{
    /// <summary>Returns whether an expression such as <c>p99(latency)</c> or a column's name uses a metric.</summary>
    public bool BearsOn(string expression) =>
        expression.Split(' ')[0] is "p50" or "p99"
            ? Metrics.Contains("latency", StringComparer.Ordinal)
            : expression
                .Replace('-', '_')
                .Split(' ', '(', ')', ',')
                .Intersect(Metrics, StringComparer.Ordinal)
                .Any();
}
