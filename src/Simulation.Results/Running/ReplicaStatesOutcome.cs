namespace Simulation.Results.Running;

/// <summary>The abstract states that a run's replica groups were seen in, such as <c>two-leaders</c>.</summary>
/// <param name="Seen">The states that were seen, and how often a group entered each.</param>
/// <param name="Missed">The states that are defined for some group, but were not seen.</param>
/// <param name="AtFaults">The states in which faults began, such as <c>crash in leader-lost</c>.</param>
internal sealed record ReplicaStatesOutcome(
    IReadOnlyList<(string State, int Count)> Seen,
    IReadOnlyList<string> Missed,
    IReadOnlyList<string> AtFaults
);
