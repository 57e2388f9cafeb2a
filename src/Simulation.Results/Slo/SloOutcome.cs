using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Results.Slo;

/// <summary>The result of a service level objective (SLO).</summary>
/// <param name="Name">The objective's name.</param>
/// <param name="Good">The definition of a good operation, as written.</param>
/// <param name="Objective">The fraction of operations that must be good.</param>
/// <param name="Window">The compliance window.</param>
/// <param name="IsFilled">Whether the window is longer than the run, so that the rest is extrapolated from
/// the warm-up.</param>
/// <param name="BadCount">The number of bad operations after the warm-up.</param>
/// <param name="Count">The total number of operations counted.</param>
/// <param name="BudgetUsed">The fraction of the window's error budget used by the end of the run. May exceed
/// 100%.</param>
/// <param name="Alerts">The burn rate alerts, in file order.</param>
public sealed record SloOutcome(
    string Name,
    string Good,
    Ratio Objective,
    SimDuration Window,
    bool IsFilled,
    long BadCount,
    long Count,
    BudgetShare BudgetUsed,
    IReadOnlyList<AlertOutcome> Alerts
)
{
    /// <summary>The number of bad operations that use up the budget of the window that ends with the run.</summary>
    internal double AllowedBadCount { get; init; }
}

/// <summary>A fraction of an error budget, in millionths.</summary>
public readonly record struct BudgetShare(long Millionths)
{
    /// <summary>The fraction, where 1 is the whole budget. For reporting only.</summary>
    public double Value => Millionths / 1e6;
}

/// <summary>The firing history of a burn rate alert.</summary>
/// <param name="Name">The alert's name.</param>
/// <param name="Burn">The burn rate threshold, as written.</param>
/// <param name="Over">The windows over which the burn rate is evaluated.</param>
/// <param name="Spans">The periods in which the alert fired, in order. The last may still be open.</param>
public sealed record AlertOutcome(
    string Name,
    string Burn,
    IReadOnlyList<SimDuration> Over,
    IReadOnlyList<AlertSpan> Spans
);

/// <summary>A period in which an alert fired.</summary>
/// <param name="Fired">The time at which the alert started firing.</param>
/// <param name="Resolved">The time at which it resolved, or null if it was still firing at the end of the
/// run.</param>
public sealed record AlertSpan(SimTime Fired, SimTime? Resolved);
