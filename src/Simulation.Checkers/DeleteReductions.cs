using Simulation.Checkers.Specifications;
using Simulation.Histories;

namespace Simulation.Checkers;

/// <summary>
/// Checks register histories with deletes. A read of an absent key may have observed any delete, which leaves too
/// many matchings to search, so simpler histories are checked first. Each of them proves only one verdict.
/// </summary>
internal static class DeleteReductions
{
    /// <summary>The most pairs of an absent read and a delete of its key that a checker may list.</summary>
    private const long PairsMax = 5_000_000;

    /// <summary>Runs a checker, and returns one verdict per requested model.</summary>
    public static IReadOnlyList<Verdict> Check(CheckerKind checker, Inquiry inquiry)
    {
        History history = inquiry.History;
        bool matchesReads = checker.Name is "sessions" or "sequential";
        if (
            !(matchesReads || checker.Name is "linearizability" or "bounded-staleness")
            || !history.Has(Functions.Delete)
            || (inquiry.Options.Specification ?? SpecificationCatalog.For(history)) is not Register
            || (inquiry.Options.FailedCas ?? history.FailedCas) == FailedCas.ObservedDifference
        )
        {
            return checker.Check(inquiry);
        }

        return CheckRegisters(checker, inquiry, matchesReads);
    }

    private static Verdict[] CheckRegisters(CheckerKind checker, Inquiry inquiry, bool matchesReads)
    {
        History history = inquiry.History;
        var deletesByKey = history
            .Operations.Where(operation => operation.Function == Functions.Delete)
            .CountBy(delete => delete.Key ?? "", StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        int CandidatesOf(Operation operation) =>
            operation is { Function: Functions.Read, Result.IsAbsent: true }
                ? deletesByKey.GetValueOrDefault(operation.Key ?? "")
                : 0;

        IReadOnlyList<Verdict> CheckWith(
            Func<Operation, Operation> change,
            params IReadOnlyList<string> models
        ) =>
            checker.Check(
                new Inquiry(
                    history with
                    {
                        Operations = history.Operations.Select(change).ToArray(),
                    },
                    models,
                    inquiry.Options
                )
            );

        // A violation remains one if reads, or all operations on other keys, are added.
        Verdict? FindViolation(string model, Func<Operation, bool> isKept) =>
            CheckWith(one => isKept(one) ? one : one with { Outcome = Outcome.Refused }, model)[0]
            as Verdict.Violated;

        Verdict Decide(string model, Verdict? identified) =>
            identified as Verdict.Holds
            ?? FindViolation(model, one => CandidatesOf(one) == 0)
            ?? (
                identified is Verdict.Violated { Operations: [_, ..] suspects }
                    ? FindViolation(model, one =>
                        suspects.Any(suspect =>
                            CandidatesOf(one) == 0 ? suspect.Key == one.Key : suspect.Index == one.Index
                        )
                    )
                    : null
            )
            ?? (
                matchesReads && history.Operations.Sum(one => (long)CandidatesOf(one)) > PairsMax
                    ? new Verdict.Undecided("reads of absent keys can be matched to deletes in too many ways")
                    : checker.Check(inquiry with { Models = [model] })[0]
            );

        // A model holds if it does for any matching, such as the one that the simulated store reported.
        IReadOnlyList<Verdict>? verdicts = history.Operations.Any(one => one.Argument.TombstoneId is not null)
            ? CheckWith(Identify, inquiry.Models)
            : null;
        return [.. inquiry.Models.Select((model, index) => Decide(model, verdicts?[index]))];
    }

    /// <summary>Turns a delete into a write of a unique value, and lets its readers return that value.</summary>
    private static Operation Identify(Operation operation) =>
        operation switch
        {
            { Function: Functions.Delete } => operation with
            {
                Function = Functions.Write,
                Argument = Identify(operation.Argument),
            },
            { Function: Functions.Cas, Argument.Items: [Value expected, Value written] } => operation with
            {
                Argument = Value.Of(Identify(expected), written),
            },
            _ => operation with { Result = Identify(operation.Result) },
        };

    private static Value Identify(Value value) =>
        value.TombstoneId is { } id ? Value.Of(FormattableString.Invariant($"tombstone {id}")) : value;
}
