using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers;

/// <summary>The entry point for checking a history against consistency models.</summary>
internal static class Judge
{
    private const string NoChecker = "";

    /// <summary>
    /// Checks a history against a consistency model. If the history cannot be checked, returns an unknown
    /// verdict with the reason instead of throwing.
    /// </summary>
    /// <param name="history">The operations that clients observed.</param>
    /// <param name="model">A name or alias in <see cref="ConsistencyModels.All"/>.</param>
    /// <param name="options">The search budget and the semantics of the operations.</param>
    public static Verdict Check(History history, string model, JudgeOptions options) =>
        ConsistencyModels.Find(model) is { } known
            ? CheckAll(history, [known], options)[0].Verdict
            : new Verdict.Undecided($"unknown consistency model '{model}'");

    /// <summary>
    /// Checks a history against several models. Each checker runs at most once, in catalogue order, and skips
    /// models whose verdict follows from earlier verdicts.
    /// </summary>
    /// <returns>One verdict per model, in the requested order.</returns>
    public static IReadOnlyList<ModelVerdict> CheckAll(
        History history,
        IReadOnlyList<ConsistencyModel> models,
        JudgeOptions options
    )
    {
        if (history.WhyUncheckable is { } reason)
        {
            return [.. models.Select(model => new ModelVerdict(model, new Verdict.Undecided(reason)))];
        }

        options = options with { Notes = options.Notes ?? new JudgeNotes() };
        var verdicts = new Verdict?[models.Count];
        SingleKeyHistory? single = Staleness.QueryStaleness.HasQueries(history)
            ? new SingleKeyHistory(history)
            : null;
        IEnumerable<string> checkers = CheckerCatalog.All.Select(checker => checker.Name);
        foreach (string checker in checkers.Append(NoChecker))
        {
            PropagateVerdicts(models, verdicts);
            int[] pending =
            [
                .. Enumerable
                    .Range(0, models.Count)
                    .Where(index => (models[index].Checker ?? NoChecker) == checker)
                    .Where(index => verdicts[index] is null),
            ];
            if (pending.Length > 0)
            {
                string[] names = [.. pending.Select(index => models[index].Name)];
                SingleKeyHistory? part = checker == CheckerCatalog.FreshQueries ? null : single;
                IReadOnlyList<Verdict> found = RunChecker(
                    checker,
                    new Inquiry(part?.History ?? history, names, options)
                );
                for (int i = 0; i < pending.Length; i++)
                {
                    verdicts[pending[i]] = part?.MapToOriginal(found[i]) ?? found[i];
                }
            }
        }

        PropagateVerdicts(models, verdicts);
        return [.. models.Select((model, index) => new ModelVerdict(model, verdicts[index]!))];
    }

    private static IReadOnlyList<Verdict> RunChecker(string name, Inquiry inquiry)
    {
        if (CheckerCatalog.Find(name) is not { } checker)
        {
            return
            [
                .. inquiry.Models.Select(model => new Verdict.Undecided($"the model {model} has no checker")),
            ];
        }

        if (!inquiry.Options.Axioms.IsNone && name != CheckerCatalog.Transactions)
        {
            var unsupported = new Verdict.Undecided(
                "axioms can be added or removed only for transactional models; for single "
                    + "operations, check each guarantee as its own model"
            );
            return [.. inquiry.Models.Select(_ => unsupported)];
        }

        RunCancellation.ThrowIfRequested();
        try
        {
            return DeleteReductions.Check(checker, inquiry);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            RunCancellation.ThrowIfRequested();

            // Report a crashed checker as unknown, so that a bug in simlab is never mistaken for a verdict.
            var undecided = new Verdict.Undecided($"the checker {checker.Name} failed: {failure.Message}");
            return [.. inquiry.Models.Select(_ => undecided)];
        }
    }

    /// <summary>Propagates passes to weaker models and violations to stronger models.</summary>
    private static void PropagateVerdicts(IReadOnlyList<ConsistencyModel> models, Verdict?[] verdicts)
    {
        Verdict?[] known = [.. verdicts];
        for (int i = 0; i < models.Count; i++)
        {
            for (int j = 0; j < models.Count && verdicts[i] is null or Verdict.Undecided; j++)
            {
                bool isImplied =
                    (known[j] is Verdict.Holds && ConsistencyModels.Implies(models[j], models[i]))
                    || (known[j] is Verdict.Violated && ConsistencyModels.Implies(models[i], models[j]));
                verdicts[i] = isImplied ? known[j] : verdicts[i];
            }
        }
    }
}

/// <summary>The verdict for one consistency model.</summary>
internal sealed record ModelVerdict(ConsistencyModel Model, Verdict Verdict);
