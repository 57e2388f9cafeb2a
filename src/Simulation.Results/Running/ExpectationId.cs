namespace Simulation.Results.Running;

/// <summary>
/// Identifies an expectation in all runs of one design. The same text with two windows has two ids.
/// </summary>
/// <param name="Index">
/// The position among the design's expectations. A derived scenario that keeps their order keeps their ids.
/// </param>
internal readonly record struct ExpectationId(int Index);
