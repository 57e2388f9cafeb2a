using Simulation.Histories;

namespace Simulation.Checkers.Durability;

/// <summary>Acknowledged writes that did not survive.</summary>
/// <param name="Acknowledged">The number of acknowledged writes.</param>
/// <param name="Lost">The acknowledged writes that are neither in the final state nor predecessors of a write
/// that is, in invocation order.</param>
internal sealed record LostWritesResult(int Acknowledged, IReadOnlyList<Operation> Lost)
{
    /// <summary>The number of lost writes.</summary>
    public int Count => Lost.Count;
}

/// <summary>
/// Uses the ground truth to find acknowledged writes that a store lost. A write survives if a live replica
/// holds it at the end, or holds a write that the store ordered after it. Both destroyed writes and concurrent
/// overwrites are lost. In a store that merges updates, a replica must have the update itself.
/// If the run has a settling phase (<see cref="GroundTruth.Aftermath"/>), only the state after it counts.
/// </summary>
internal static class LostWrites
{
    /// <summary>
    /// Finds the writes that are lost at the end of a run, in time linear in the number of changes.
    /// </summary>
    /// <param name="history">The client operations.</param>
    /// <param name="truth">The writes that each replica applied.</param>
    /// <param name="replicas">The replicas that are live at the end, or null for all replicas.</param>
    /// <param name="startedAgain">The replicas that are live after the settling phase, or null to use
    /// <paramref name="replicas"/>.</param>
    /// <param name="asked">The part of the history to report on, or null for all of it.</param>
    public static LostWritesResult Find(
        History history,
        GroundTruth truth,
        IReadOnlyCollection<int>? replicas = null,
        IReadOnlyCollection<int>? startedAgain = null,
        History? asked = null
    )
    {
        var fates = new WriteFates(history.Operations.Count, truth, replicas, startedAgain)
        {
            Calls = WriteFates.CallsOf(history),
        };
        foreach (Operation operation in (asked ?? history).Lend())
        {
            fates.Add(operation);
        }

        return new LostWritesResult(fates.Acknowledged, fates.Lost);
    }
}
