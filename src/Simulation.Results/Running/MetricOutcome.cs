namespace Simulation.Results.Running;

/// <summary>One measurement of a run.</summary>
/// <param name="Name">The dotted name, such as <c>network.sent</c>.</param>
/// <param name="Value">The value, in the given unit.</param>
/// <param name="Unit"><c>count</c>, <c>ns</c>, <c>bytes</c> or <c>ratio</c>.</param>
/// <param name="Samples">The number of samples behind the value, or 1 for a counter.</param>
public sealed record MetricOutcome(string Name, double Value, string Unit, long Samples);
