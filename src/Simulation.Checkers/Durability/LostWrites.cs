using Simulation.Histories;

namespace Simulation.Checkers.Durability;

/// <summary>Acknowledged writes that did not survive.</summary>
/// <param name="Acknowledged">How many writes were acknowledged.</param>
/// <param name="Lost">
/// Those that are neither final nor a predecessor of what is, in the order of invocation.
/// </param>
public sealed record LostWritesResult(int Acknowledged, IReadOnlyList<Operation> Lost)
{
    /// <summary>How many were lost.</summary>
    public int Count => Lost.Count;
}

/// <summary>
/// Finds acknowledged writes that a store forgot (white box). A write is kept if a live replica shows it at
/// the end, or if it was replaced, by way of acceptances, by one that is so shown; an acknowledged write that
/// conflict resolution threw away is lost like any other. If the run has an <see cref="GroundTruth.Aftermath"/>,
/// only the state after it counts.
/// </summary>
public static class LostWrites
{
    /// <summary>Judges the end of a run; linear in the changes.</summary>
    /// <param name="history">What clients were told.</param>
    /// <param name="truth">What replicas showed.</param>
    /// <param name="replicas">
    /// The replicas that are live at the end; null for all that ever showed anything.
    /// </param>
    /// <param name="startedAgain">
    /// The replicas that were live after the <see cref="GroundTruth.Aftermath"/>, if there is one; null for the same as
    /// at the end.
    /// </param>
    /// <param name="asked">The part of the history whose writes are told; null for all.</param>
    public static LostWritesResult Find(
        History history,
        GroundTruth truth,
        IReadOnlyCollection<int>? replicas = null,
        IReadOnlyCollection<int>? startedAgain = null,
        History? asked = null
    )
    {
        var fates = new WriteFates(history.Operations.Count, truth, replicas, startedAgain);
        foreach (Operation operation in (asked ?? history).Lend())
        {
            fates.Add(operation);
        }

        return new LostWritesResult(fates.Acknowledged, fates.Lost);
    }
}
