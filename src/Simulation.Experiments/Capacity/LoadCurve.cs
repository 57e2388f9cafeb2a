using Simulation.Experiments.Runs;
using Simulation.Reports.Capacity;

namespace Simulation.Experiments.Capacity;

/// <summary>
/// Measures loads between a light one and the capacity. A search jumps over them, and latency is not linear there.
/// </summary>
internal sealed class LoadCurve(LoadBracket bracket, LoadCriterion criterion, Func<double, DerivedRun> runAt)
    : ILoadSearch
{
    private readonly double[] _rates =
    [
        .. new[] { 0.5, 0.8 }
            .Select(fraction => CapacityText.Round(fraction * bracket.Low!.Rate))
            .Except(bracket.Points.Select(point => point.Rate)),
    ];

    /// <inheritdoc/>
    public bool IsComplete { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyList<DerivedRun> NextRuns() => [.. _rates.Select(runAt)];

    /// <inheritdoc/>
    public void Record(IReadOnlyList<DerivedOutcome<LoadSample>> outcomes)
    {
        IsComplete = true;
        foreach ((double rate, DerivedOutcome<LoadSample> outcome) in _rates.Zip(outcomes))
        {
            // One short run does not overturn the capacity.
            if (outcome.Value is { } sample && criterion.ViolationOf(sample.Load) is null)
            {
                bracket.Add(new(rate, sample.Load, Violation: null));
            }
        }
    }
}
