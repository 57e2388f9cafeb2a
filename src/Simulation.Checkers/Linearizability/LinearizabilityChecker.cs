using Simulation.Checkers.Sessions;
using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers.Linearizability;

/// <summary>
/// Checks whether each operation could have taken effect atomically between its invocation and completion.
/// </summary>
/// <remarks>Source: Herlihy and Wing, "Linearizability: a correctness condition", TOPLAS 1990.</remarks>
internal static class LinearizabilityChecker
{
    private const int StepsPerRound = 4_096;

    /// <summary>
    /// Checks each key independently. Tries cheap necessary conditions, then specialized algorithms for
    /// unique values, then two interleaved searches. Reports the first non-linearizable key in order of first
    /// use.
    /// </summary>
    /// <param name="history">The operations that clients observed.</param>
    /// <param name="specification">The sequential specification. It must support every function in the
    /// history.</param>
    /// <param name="failedCas">The meaning of a failed compare-and-set.</param>
    /// <param name="configurationsMax">The maximum number of search steps for the whole history. At least
    /// 1.</param>
    public static Verdict Check(
        History history,
        Specification specification,
        FailedCas failedCas,
        long configurationsMax
    )
    {
        long budget = configurationsMax;
        string? undecided = null;
        UniqueRegisterCheck unique = new(specification is Register ? history.Operations.Count : 0);
        foreach (List<Operation> group in KeyPartitioner.GroupOperations(history.Operations, specification))
        {
            RunCancellation.ThrowIfRequested();
            if (specification is Register && unique.Holds(group))
            {
                continue;
            }

            ObjectHistory one = KeyPartitioner.Build(group, specification, failedCas);
            LinearizabilityResult finding = CheckObject(one, ref budget);
            if (finding.IsLinearizable == false)
            {
                return FailedWriteReads.Explain(
                    Counterexample.Explain(one, finding, history.HasTimes, failedCas),
                    history
                );
            }

            if (finding.IsLinearizable is null)
            {
                undecided ??= DescribeProgress(
                    one,
                    finding.FurthestEvent,
                    configurationsMax,
                    isBudgetSpent: budget <= 0
                );
            }
        }

        return undecided is null ? new Verdict.Holds() : new Verdict.Undecided(undecided);
    }

    /// <summary>Checks one object and subtracts the steps used from the budget.</summary>
    internal static LinearizabilityResult CheckObject(ObjectHistory history, ref long budget)
    {
        RunCancellation.ThrowIfRequested();
        LinearizabilityResult finding = ImpossibleReadCheck.Check(history);
        if (finding.IsLinearizable is null)
        {
            finding = ZoneCheck.Check(history);
        }

        if (finding.IsLinearizable is null && history.Specification is Container container)
        {
            finding = container.Order switch
            {
                ContainerOrder.FirstIn => QueueCheck.Check(history),
                ContainerOrder.LastIn => StackCheck.Check(history),
                _ => PriorityQueueCheck.Check(history),
            };
        }

        if (finding.IsLinearizable is null)
        {
            finding = GrowingSetCheck.Check(history);
        }

        return finding.IsLinearizable is null ? Search(history, ref budget) : finding;
    }

    /// <summary>Checks one object by search only, without the specialized algorithms.</summary>
    internal static LinearizabilityResult Search(ObjectHistory history, ref long budget)
    {
        SlotAssignment slots = SlotAssignment.Of(history);
        int width = Math.Max(slots.SlotCount, slots.OpenCount);
        return width <= NarrowMask.Capacity ? SearchInterleaved<NarrowMask>(history, slots, ref budget)
            : width <= WideMask.Capacity ? SearchInterleaved<WideMask>(history, slots, ref budget)
            : LinearizabilityResult.Unknown;
    }

    private static LinearizabilityResult SearchInterleaved<TMask>(
        ObjectHistory history,
        SlotAssignment slots,
        ref long budget
    )
        where TMask : struct, IMask<TMask>
    {
        StateTable states = new(history);
        Lookahead lookahead = new(history);
        FrontierSearch<TMask> frontier = new(history, slots, states, lookahead);
        DepthFirstSearch<TMask>? depthFirst = null;
        while (budget > 0 && !states.IsFull)
        {
            RunCancellation.ThrowIfRequested();
            long steps = Math.Min(StepsPerRound, budget);
            if (!frontier.HasGivenUp)
            {
                budget -= steps;
                if (frontier.Advance(ref steps) is { } found)
                {
                    budget += Math.Max(steps, 0);
                    return new LinearizabilityResult(found, null, frontier.FurthestEvent);
                }
            }

            depthFirst ??= new DepthFirstSearch<TMask>(history, slots, states, lookahead);
            if (depthFirst.HasGivenUp)
            {
                if (frontier.HasGivenUp)
                {
                    break;
                }

                continue;
            }

            steps = Math.Min(StepsPerRound, Math.Max(budget, 1));
            budget -= steps;
            if (depthFirst.Advance(ref steps) is { } answer)
            {
                budget += Math.Max(steps, 0);
                return new LinearizabilityResult(answer, null, depthFirst.FurthestEvent);
            }
        }

        return new LinearizabilityResult(
            null,
            null,
            Math.Max(frontier.FurthestEvent, depthFirst?.FurthestEvent ?? 0)
        );
    }

    private static string DescribeProgress(
        ObjectHistory history,
        int reached,
        long configurationsMax,
        bool isBudgetSpent
    )
    {
        int returned = 0;
        int returns = 0;
        for (int i = 0; i < history.Events.Length; i++)
        {
            returned += i < reached && history.Events[i] < 0 ? 1 : 0;
            returns += history.Events[i] < 0 ? 1 : 0;
        }

        string where = history.Key is null ? "" : $" on {history.Key}";
        string what = isBudgetSpent
            ? $"the budget of {configurationsMax} configurations ran out"
            : "the search would need too much memory";
        return $"{what}{where}; "
            + $"the first {returned} of {returns} completed operations are linearizable";
    }
}
