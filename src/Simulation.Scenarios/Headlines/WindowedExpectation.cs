using Simulation.Measurement.Expressions;

namespace Simulation.Scenarios.Headlines;

/// <summary>An expectation of any design, with its window in this run.</summary>
/// <param name="Expectation">The parsed expectation.</param>
/// <param name="Window">The window, or null if it is empty in this run.</param>
/// <param name="Part">The description of the window, or an empty string for the whole run.</param>
internal sealed record WindowedExpectation(Expectation Expectation, Window? Window, string Part)
{
    /// <summary>The label of a row of <c>report.table</c>, or null for an entry of <c>expect</c>.</summary>
    public string? Label { get; init; }
}
