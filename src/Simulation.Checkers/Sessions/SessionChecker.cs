using Simulation.Checkers.Linearizability;
using Simulation.Checkers.Sequential;
using Simulation.Checkers.Specifications;
using Simulation.Histories;

namespace Simulation.Checkers.Sessions;

/// <summary>Checks the four session guarantees, PRAM and the causal models on register histories.</summary>
internal static class SessionChecker
{
    private static readonly Guarantee[] SessionGuarantees =
    [
        Guarantee.ReadYourWrites,
        Guarantee.MonotonicReads,
        Guarantee.MonotonicWrites,
        Guarantee.WritesFollowReads,
    ];

    /// <summary>Returns one verdict per requested model.</summary>
    public static IReadOnlyList<Verdict> Check(Inquiry inquiry) =>
        RetryIgnoringFailedCas(inquiry, CheckModels);

    /// <summary>
    /// Runs a check, and retries unknown verdicts with failed compare-and-sets ignored. These operations make
    /// a history ambiguous because they do not report the value that they saw. A violation found without them
    /// is still a violation.
    /// </summary>
    public static IReadOnlyList<Verdict> RetryIgnoringFailedCas(
        Inquiry inquiry,
        Func<Inquiry, IReadOnlyList<Verdict>> check
    )
    {
        IReadOnlyList<Verdict> found = check(inquiry);
        if (
            FailedCasOf(inquiry) != FailedCas.ObservedDifference
            || !found.Any(verdict => verdict is Verdict.Undecided)
        )
        {
            return found;
        }

        JudgeOptions options = inquiry.Options with { FailedCas = FailedCas.DidNotHappen };
        return
        [
            .. found.Zip(check(inquiry with { Options = options }), (verdict, plain) =>
                verdict is Verdict.Undecided && plain is Verdict.Violated ? plain : verdict
            ),
        ];
    }

    private static IReadOnlyList<Verdict> CheckModels(Inquiry inquiry)
    {
        if (LogsOf(inquiry, out string? reason) is not { } logs)
        {
            return SequentialObjectSearch.CheckAll(inquiry, reason!);
        }

        if (logs.ThinAirRead is { } thinAir)
        {
            Verdict verdict = SessionCounterexample.ExplainThinAirRead(thinAir, inquiry.History);
            return [.. inquiry.Models.Select(_ => verdict)];
        }

        if (IsKnownLinearizable(inquiry, logs) || IsKnownSequential(logs))
        {
            return [.. inquiry.Models.Select(_ => new Verdict.Holds())];
        }

        SortedDictionary<Guarantee, Verdict> known = [];
        if (
            inquiry.Models.Contains("causal")
            && Decide(inquiry, logs, Guarantee.CausalMemory, known) is Verdict.Holds holds
        )
        {
            // The views of causal memory also satisfy PRAM and every session guarantee.
            Array.ForEach([.. SessionGuarantees, Guarantee.Pram], guarantee => known.Add(guarantee, holds));
        }

        return
        [
            .. inquiry.Models.Select(model =>
                GuaranteesOf(model)
                    .Select(guarantee => Decide(inquiry, logs, guarantee, known))
                    .Aggregate(
                        (one, other) => one is Verdict.Violated || other is Verdict.Holds ? one : other
                    )
            ),
        ];
    }

    /// <summary>
    /// A fast path that returns true if the history is linearizable, which implies all of these models. It
    /// searches only if values repeat, because success then avoids matching reads to writes.
    /// </summary>
    public static bool IsKnownLinearizable(Inquiry inquiry, SessionLogCandidates logs) =>
        LinearizabilityChecker.Check(
            inquiry.History,
            (inquiry.Options.Specification ?? SpecificationCatalog.For(inquiry.History))!,
            FailedCasOf(inquiry),
            logs.MatchingCount > 1 ? inquiry.Options.ConfigurationsMax : 1
        ) is Verdict.Holds;

    /// <summary>
    /// A fast path that returns true if completion order is sequentially consistent, which implies every
    /// session guarantee.
    /// </summary>
    private static bool IsKnownSequential(SessionLogCandidates logs) =>
        logs.MatchingCount == 1
        && CompletionOrderCheck.IsSequential(logs.LikeliestLog, logs.LikeliestLog.CandidateOrder);

    /// <summary>
    /// Extracts the reads and writes. Returns null and a reason if the history is not a register history.
    /// </summary>
    public static SessionLogCandidates? LogsOf(Inquiry inquiry, out string? reason)
    {
        Specification? specification = inquiry.Options.Specification
            ?? SpecificationCatalog.For(inquiry.History);
        SessionLogCandidates? logs = specification is null
            ? null
            : (inquiry.Options.Notes ?? new JudgeNotes()).SessionLogsOf(
                inquiry.History,
                specification,
                FailedCasOf(inquiry)
            );
        reason = logs is null ? "the history contains operations other than register reads and writes" : null;
        return logs;
    }

    /// <summary>
    /// Returns the meaning of a failed compare-and-set from the options, or else from the history.
    /// </summary>
    public static FailedCas FailedCasOf(Inquiry inquiry) =>
        inquiry.Options.FailedCas ?? inquiry.History.FailedCas;

    private static Guarantee[] GuaranteesOf(string model) =>
        model switch
        {
            "read-your-writes" => [Guarantee.ReadYourWrites],
            "monotonic-reads" => [Guarantee.MonotonicReads],
            "monotonic-writes" => [Guarantee.MonotonicWrites],
            "writes-follow-reads" => [Guarantee.WritesFollowReads],
            "session" => SessionGuarantees,
            "pram" => [Guarantee.Pram],
            "causal" => [Guarantee.CausalMemory],
            "causal-convergence" => [Guarantee.CausalConvergence],
            _ => throw new Kernel.InvariantViolation($"the session checker does not support {model}"),
        };

    private static Verdict Decide(
        Inquiry inquiry,
        SessionLogCandidates logs,
        Guarantee guarantee,
        SortedDictionary<Guarantee, Verdict> known
    )
    {
        if (!known.TryGetValue(guarantee, out Verdict? verdict))
        {
            verdict = Decide(inquiry, logs, guarantee);
            known.Add(guarantee, verdict);
        }

        return verdict;
    }

    private static Verdict Decide(Inquiry inquiry, SessionLogCandidates logs, Guarantee guarantee)
    {
        SessionDecision decision = default;
        SessionLog? violating = null;
        long budget = inquiry.Options.ConfigurationsMax;
        int matchings = logs.AffordableMatchings(budget);
        foreach (SessionLog log in logs.EnumerateLogs().Take(matchings))
        {
            decision = SessionDecision.Of(log, guarantee, new WorkBudget(log, budget / matchings));
            if (decision.UnknownBecause is { } reason)
            {
                return new Verdict.Undecided(reason);
            }

            if (decision.Holds)
            {
                return new Verdict.Holds();
            }

            violating = log;
            if (logs.IsFutile(matchings, log, decision.Conflict!))
            {
                break;
            }
        }

        if (matchings < logs.MatchingCount)
        {
            return new Verdict.Undecided(
                $"written values are not unique, so reads can be matched to writes in at least "
                    + $"{logs.MatchingCount} "
                    + $"ways; the {matchings} most likely matches violate the model"
            );
        }

        SessionViolationKind violation = SessionViolationKind.Of(guarantee);
        return SessionCounterexample.Explain(
            inquiry,
            violation,
            violating!,
            decision,
            isUnambiguous: matchings == 1
        );
    }
}
