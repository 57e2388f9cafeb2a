using Simulation.Histories;

namespace Simulation.Results.Running;

/// <summary>The kinds of wrong data, in the order in which reports explain them.</summary>
internal enum WrongDataKind
{
    DestroyedWrite,
    WrongTotal,
    OverwrittenWrite,
    StaleRead,
    FailedCheck,
}

/// <summary>The operations of one workload that went wrong in the same way.</summary>
/// <param name="Component">The component that holds the data.</param>
/// <param name="Mechanism">The name of that way, such as <c>failover</c>, or the anomaly of a failed check.</param>
/// <param name="Summary">One line with the amount and the period.</param>
/// <param name="Evidence">What was observed about the examples, one line for each step.</param>
/// <param name="Examples">The operations that the evidence describes.</param>
internal sealed record WrongDataOutcome(
    WrongDataKind Kind,
    string Workload,
    string Component,
    string Mechanism,
    string Summary,
    IReadOnlyList<string> Evidence,
    IReadOnlyList<Operation> Examples
)
{
    /// <summary>The number of operations.</summary>
    public int Count { get; init; }

    /// <summary>Whether <see cref="Count"/> is extrapolated from a sample.</summary>
    public bool IsEstimate { get; init; }

    /// <summary>For each traced write, the term of the leader that took it, reduced to that instant.</summary>
    public IReadOnlyList<LeaderTerm> Losses { get; init; } = [];

    /// <summary>The ids of the faults that the evidence names. They are not tested as causes.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];
}
