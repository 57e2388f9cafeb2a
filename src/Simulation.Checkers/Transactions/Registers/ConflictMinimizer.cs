namespace Simulation.Checkers.Transactions.Registers;

/// <summary>Shrinks a set of transactions that violates an <see cref="OrderModel"/>.</summary>
/// <remarks>
/// Source: Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", TSE 2002. Each check
/// also returns a conflict set, which eliminates most of the history at once.
/// </remarks>
internal static class ConflictMinimizer
{
    private const long MaxSteps = 20_000_000;
    private const int MaxDeletions = 2_000;

    /// <summary>
    /// Returns a violating subset in ascending order. Unless a limit is reached, no single transaction can be
    /// removed from it.
    /// </summary>
    /// <param name="facts">The resolved reads and writes.</param>
    /// <param name="model">The violated model.</param>
    /// <param name="suspects">The starting set, if it violates the model by itself.</param>
    /// <param name="all">The fallback starting set, which must violate the model.</param>
    public static IReadOnlyList<int> Run(
        RegisterFacts facts,
        OrderModel model,
        IReadOnlyList<int> suspects,
        IReadOnlyList<int> all
    )
    {
        long steps = MaxSteps;
        IReadOnlyList<int> kept = Contradicts(facts, model, suspects, ref steps) ? suspects : all;
        int deletions = 0;
        int size = Math.Max(kept.Count / 4, 1);
        while (true)
        {
            bool isSmaller = false;
            for (
                int end = kept.Count;
                end > 0 && steps > 0 && deletions < MaxDeletions;
                end -= size, deletions++
            )
            {
                int start = Math.Max(end - size, 0);
                List<int> rest = [.. kept.Take(start), .. kept.Skip(end)];
                if (OrderCheck.Run(facts, model, rest, ref steps) is OrderResult.Unsatisfiable smaller)
                {
                    kept = Contradicts(facts, model, smaller.Conflict, ref steps) ? smaller.Conflict : rest;
                    end = Math.Min(start, kept.Count) + size;
                    isSmaller = true;
                }
            }

            if (steps <= 0 || deletions >= MaxDeletions || (size == 1 && !isSmaller))
            {
                return kept;
            }

            size = Math.Max(Math.Min(size / 2, kept.Count / 2), 1);
        }
    }

    private static bool Contradicts(
        RegisterFacts facts,
        OrderModel model,
        IReadOnlyList<int> transactions,
        ref long steps
    ) => OrderCheck.Run(facts, model, transactions, ref steps) is OrderResult.Unsatisfiable;
}
