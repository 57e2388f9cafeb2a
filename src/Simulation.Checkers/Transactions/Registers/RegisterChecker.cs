namespace Simulation.Checkers.Transactions.Registers;

/// <summary>Checks read-write register transactions against all requested models.</summary>
/// <remarks>
/// If written values are unique per key, each read identifies its writer. Otherwise the checker tries every
/// matching of reads to writes, up to a limit.
/// </remarks>
internal static class RegisterChecker
{
    /// <summary>Returns one verdict per requested model, in the same order.</summary>
    public static IReadOnlyList<Verdict> Check(Inquiry inquiry, TransactionLog log)
    {
        if (log.IsListKey.Contains(true))
        {
            var undecided = new Verdict.Undecided("some keys hold lists, not registers");
            return [.. inquiry.Models.Select(_ => undecided)];
        }

        RegisterFacts facts = new(log);
        if (facts.AmbiguousReads.Count == 0)
        {
            return CheckMatching(facts, inquiry);
        }

        long matchings = 1;
        foreach (AmbiguousRead read in facts.AmbiguousReads)
        {
            matchings = Math.Min(matchings * read.Candidates.Length, ReadMatchings.MaxCount + 1L);
        }

        return matchings <= ReadMatchings.MaxCount
            ? CheckAllMatchings(facts, inquiry)
            : CheckCertainAnomalies(facts, inquiry);
    }

    private static IReadOnlyList<Verdict> CheckMatching(RegisterFacts facts, Inquiry inquiry) =>
        new RegisterModelChecker(facts, inquiry).CheckAll();

    /// <summary>
    /// Tries every matching. A model holds if any matching satisfies it, and is violated only if all violate
    /// it.
    /// </summary>
    private static IReadOnlyList<Verdict> CheckAllMatchings(RegisterFacts facts, Inquiry inquiry)
    {
        int[] choice = new int[facts.AmbiguousReads.Count];
        return ReadMatchings.CheckAll(
            inquiry,
            CheckChoice,
            () => TryAdvance(choice, facts),
            () => CheckCertainAnomalies(new RegisterFacts(facts.Log), inquiry)
        );

        IReadOnlyList<Verdict> CheckChoice(Inquiry open)
        {
            for (int i = 0; i < choice.Length; i++)
            {
                facts.ChooseWriter(facts.AmbiguousReads[i], choice[i]);
            }

            facts.Reindex();
            return CheckMatching(facts, open);
        }
    }

    private static bool TryAdvance(int[] choice, RegisterFacts facts)
    {
        for (int i = 0; i < choice.Length; i++)
        {
            if (++choice[i] < facts.AmbiguousReads[i].Candidates.Length)
            {
                return true;
            }

            choice[i] = 0;
        }

        return false;
    }

    private static IReadOnlyList<Verdict> CheckCertainAnomalies(RegisterFacts facts, Inquiry inquiry)
    {
        AmbiguousRead first = facts.AmbiguousReads[0];
        var undecided = new Verdict.Undecided(
            $"{facts.AmbiguousReads.Count} reads returned a value that several transactions wrote, "
                + $"starting with T{first.Reader}; there are too many ways to match reads to writes"
        );
        RegisterModelChecker checker = new(facts, inquiry);
        return [.. inquiry.Models.Select(model => checker.CheckSingleReads(model) ?? undecided)];
    }
}
