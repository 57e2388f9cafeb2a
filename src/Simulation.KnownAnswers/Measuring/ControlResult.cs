namespace Simulation.KnownAnswers.Measuring;

/// <summary>The result of running a deliberately wrong model through a case's measurement and tolerance.</summary>
/// <param name="Description">What is wrong with the model.</param>
/// <param name="Value">The measured value, or NaN if the wrong model gives none.</param>
/// <param name="IsRejected">Whether the value is outside the tolerance, as it should be.</param>
internal sealed record ControlResult(string Description, double Value, bool IsRejected);
