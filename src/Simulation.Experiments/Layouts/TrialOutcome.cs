using Simulation.Results.Running;

namespace Simulation.Experiments.Layouts;

/// <summary>What a search keeps of a trial's run. Durations are in nanoseconds.</summary>
/// <param name="Rejections">The reasons against the layout, with failures first.</param>
internal sealed record TrialOutcome(LayoutTrial Trial, IReadOnlyList<Rejection> Rejections)
{
    /// <summary>The RTO or its lower bound, or null. It is infinite if the outage did not end.</summary>
    public double? Rto { get; init; }

    public double? Rpo { get; init; }

    public double? LostWrites { get; init; }

    /// <summary>The value of <see cref="Requirements.Latency"/> without a fault, or the p99 during a loss.</summary>
    public double? Latency { get; init; }

    public CostOutcome? Cost { get; init; }

    /// <summary>The largest fraction of the harm that a limit allows, such as 0.5 for 99.5% against 99%.</summary>
    public double Usage { get; init; }
}
