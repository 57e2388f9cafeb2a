namespace Simulation.Checkers.Transactions;

/// <summary>Combines the verdicts for the different ways of matching ambiguous reads to writes.</summary>
internal static class ReadMatchings
{
    /// <summary>The maximum number of matchings to try.</summary>
    public const int MaxCount = 1_024;

    /// <summary>The number of transactions that may be checked over all matchings under any budget.</summary>
    private const long MinSteps = 1_000_000;

    /// <summary>
    /// Tries matchings until every model holds, none is left or the budget runs out. Each costs one step per
    /// transaction.
    /// </summary>
    /// <param name="inquiry">The history, models and options.</param>
    /// <param name="check">Checks the current matching against some of the models.</param>
    /// <param name="tryAdvance">Moves to the next matching. Returns false after the last.</param>
    /// <param name="checkCertain">Returns the verdicts that do not depend on the matching.</param>
    public static IReadOnlyList<Verdict> CheckAll(
        Inquiry inquiry,
        Func<Inquiry, IReadOnlyList<Verdict>> check,
        Func<bool> tryAdvance,
        Func<IReadOnlyList<Verdict>> checkCertain
    )
    {
        var verdicts = new Verdict?[inquiry.Models.Count];
        long budget = Math.Max(inquiry.Options.ConfigurationsMax, MinSteps);
        while (budget > 0)
        {
            budget -= inquiry.History.Operations.Count;
            CheckAndMerge(verdicts, inquiry, check);
            if (Array.TrueForAll(verdicts, verdict => verdict is Verdict.Holds) || !tryAdvance())
            {
                return [.. verdicts.Select(verdict => verdict!)];
            }
        }

        return [.. verdicts.Zip(checkCertain(), (tried, certain) => tried as Verdict.Holds ?? certain)];
    }

    /// <summary>
    /// Checks another matching against the models that do not hold yet. A model holds if any matching
    /// satisfies it, and is violated only if all matchings violate it.
    /// </summary>
    /// <param name="verdicts">The best verdict so far for each model, or null.</param>
    /// <param name="inquiry">The history, models and options.</param>
    /// <param name="check">Checks the current matching against some of the models.</param>
    private static void CheckAndMerge(
        Verdict?[] verdicts,
        Inquiry inquiry,
        Func<Inquiry, IReadOnlyList<Verdict>> check
    )
    {
        int[] pending =
        [
            .. Enumerable.Range(0, verdicts.Length).Where(i => verdicts[i] is not Verdict.Holds),
        ];
        IReadOnlyList<Verdict> found = check(
            inquiry with
            {
                Models = [.. pending.Select(i => inquiry.Models[i])],
            }
        );
        for (int i = 0; i < pending.Length; i++)
        {
            verdicts[pending[i]] = MergeVerdicts(verdicts[pending[i]], found[i]);
        }
    }

    private static Verdict MergeVerdicts(Verdict? known, Verdict found) =>
        known is null || found is Verdict.Holds || (found is Verdict.Undecided && known is Verdict.Violated)
            ? found
            : known;
}
