using Simulation.Checkers.Transactions.Graphs;
using Simulation.Checkers.Transactions.Solving;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>The result of checking an <see cref="OrderModel"/>.</summary>
internal closed record OrderResult
{
    private OrderResult() { }

    /// <summary>The writers of each key have an order that creates no forbidden cycle.</summary>
    public sealed record Satisfiable : OrderResult;

    /// <summary>No valid order exists.</summary>
    /// <param name="Conflict">The transactions involved in the conflict, in ascending order. In rare cases
    /// some are missing.</param>
    public sealed record Unsatisfiable(IReadOnlyList<int> Conflict) : OrderResult;

    /// <summary>The search exceeded its step or size limit.</summary>
    /// <param name="Reason">How far the search got.</param>
    public sealed record Unknown(string Reason) : OrderResult;
}

/// <summary>A complete search for an order of each key's writers that a model allows.</summary>
internal static class OrderCheck
{
    /// <summary>
    /// The session-order heuristic may use the budget divided by this number. The rest is for the exact
    /// search.
    /// </summary>
    private const int HeuristicBudgetDivisor = 4;

    /// <summary>Checks a set of transactions.</summary>
    /// <param name="facts">The resolved reads and writes.</param>
    /// <param name="model">The model to check.</param>
    /// <param name="transactions">The transactions, in ascending order.</param>
    /// <param name="steps">The remaining budget. The method subtracts the steps that it uses.</param>
    public static OrderResult Run(
        RegisterFacts facts,
        OrderModel model,
        IReadOnlyList<int> transactions,
        ref long steps
    )
    {
        Polygraph polygraph = new(facts, model, transactions);
        Pruning pruning = new(polygraph);
        return pruning.Run(ref steps) switch
        {
            PruningResult.Settled => new OrderResult.Satisfiable(),
            PruningResult.Contradiction => new OrderResult.Unsatisfiable(
                ConflictSet.Of(polygraph, pruning).Transactions
            ),
            PruningResult.Open => IsSatisfiableInSessionOrder(facts, model, transactions, ref steps)
                ? new OrderResult.Satisfiable()
                : Search(polygraph, pruning, ref steps),
            _ => TooLarge(transactions.Count, pruning.ForcedPairs.Count),
        };
    }

    /// <summary>Returns the result for a history that exceeds the limits of pruning.</summary>
    public static OrderResult.Unknown TooLarge(int transactions, int orderedPairs) =>
        new(
            $"ordering {transactions} transactions exceeds the search limits; "
                + $"{orderedPairs} pairs of writers were ordered"
        );

    /// <summary>
    /// A heuristic that looks for an order that also respects sessions. Most databases provide one, and the
    /// extra edges leave far fewer pairs to search.
    /// </summary>
    private static bool IsSatisfiableInSessionOrder(
        RegisterFacts facts,
        OrderModel model,
        IReadOnlyList<int> transactions,
        ref long steps
    )
    {
        if (model.Order != EdgeKinds.None || facts.Log.SessionCount == facts.Log.Count)
        {
            return false;
        }

        long allowance = steps / HeuristicBudgetDivisor;
        long left = allowance;
        OrderResult guess = Run(facts, model with { Order = EdgeKinds.Session }, transactions, ref left);
        steps -= allowance - left;
        return guess is OrderResult.Satisfiable;
    }

    private static OrderResult Search(Polygraph polygraph, Pruning pruning, ref long steps)
    {
        TopologicalOrder order = new(pruning.Graph, pruning.Components!);
        ConflictSet conflict = new(polygraph, pruning);
        WriterOrderChoices choices = new(polygraph, pruning.UnorderedPairs) { PathFound = conflict.AddPath };
        AcyclicitySearch search = new(order, choices) { CycleFound = conflict.AddCycle };
        return search.Run(ref steps) switch
        {
            SearchResult.Found => new OrderResult.Satisfiable(),
            SearchResult.Impossible => new OrderResult.Unsatisfiable(conflict.Transactions),
            _ => new OrderResult.Unknown(
                $"the budget ran out after {search.ConflictCount} conflicts, with {search.AssignedCount} of "
                    + $"{choices.Count} undetermined pairs of writers ordered"
            ),
        };
    }
}
