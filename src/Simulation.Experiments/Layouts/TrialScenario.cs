using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>The times of a derived scenario that decide the windows of its expectations.</summary>
/// <param name="FaultId">The fault that takes the place of the file's own outages, or null if there is none.</param>
/// <param name="AveragedUntil">
/// The time until which a ratio or a percentile is measured, so that a longer run does not dilute the outage.
/// Null if the run has the file's own times.
/// </param>
internal sealed record TrialTimes(string? FaultId, SimTime? AveragedUntil);

/// <summary>A scenario that was derived from a design.</summary>
/// <param name="Sources">The design's expectation behind each entry of its <c>expect</c>.</param>
internal sealed record TrialScenario(ScenarioDocument Document, IReadOnlyList<PlannedExpectation> Sources)
{
    /// <summary>Returns the design's expectation behind a check, or null if the check is implied.</summary>
    public PlannedExpectation? SourceOf(ExpectationId? derived) =>
        derived is { } id ? Sources.ElementAtOrDefault(id.Index) : null;
}
