using System.Runtime.InteropServices;
using Simulation.Checkers.Sessions;
using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Convergence;

/// <summary>
/// Checks convergence from the client history. For each object, the clients' final reads that began after the
/// last update completed must return the same value. A difference may only be replication in flight, so it is a
/// violation only if it outlasts the time allowed for convergence, or if the replicas are known never to converge.
/// The verdict is also unknown if there are no such reads, or if an indeterminate update could explain a difference.
/// </summary>
/// <remarks>
/// Sources: Vogels, CACM 2009 (eventual); Shapiro et al., SSS 2011 (strong eventual). Only the ground truth
/// can confirm strong eventual consistency, because clients do not know which updates a replica has received.
/// </remarks>
internal static class EventualCheck
{
    private static readonly SimDuration DefaultConvergenceTime = 10.Seconds;

    /// <summary>Returns one verdict per requested model, in linear time.</summary>
    public static IReadOnlyList<Verdict> Check(Inquiry inquiry)
    {
        Verdict eventual = (inquiry.Options.Specification ?? SpecificationCatalog.For(inquiry.History))
            is { } specification
            ? CheckFinalReads(inquiry.History, specification, inquiry.Options)
            : new Verdict.Undecided(
                "no specification defines which of these operations are reads and which are updates"
            );
        return
        [
            .. inquiry.Models.Select(model =>
                model == "strong-eventual" && eventual is Verdict.Holds
                    ? new Verdict.Undecided("clients cannot see which updates a replica had received")
                    : eventual
            ),
        ];
    }

    private static Verdict CheckFinalReads(History history, Specification specification, JudgeOptions options)
    {
        bool hasAgreed = false;
        Verdict? inconclusive = null;
        foreach ((OperationEffect[] final, SimTime updated) in FinalOperations(history, specification))
        {
            Verdict? verdict = CheckObject(history, specification, options, final, updated);
            if (verdict is Verdict.Violated)
            {
                return verdict;
            }

            hasAgreed |= verdict is Verdict.Holds;
            inconclusive ??= verdict as Verdict.Undecided;
        }

        return inconclusive
            ?? (
                hasAgreed
                    ? new Verdict.Holds()
                    : new Verdict.Undecided("no two clients read the same key after its last update")
                    {
                        LacksEvidence = true,
                    }
            );
    }

    /// <summary>Checks the final operations on one object. Returns null unless two clients read it.</summary>
    private static Verdict? CheckObject(
        History history,
        Specification specification,
        JudgeOptions options,
        OperationEffect[] final,
        SimTime updated
    )
    {
        OperationEffect[] last =
        [
            .. final
                .Where(entry => entry.IsRead)
                .GroupBy(entry => entry.Operation.Process)
                .Select(reads => reads.Last())
                .OrderBy(entry => entry.Operation.Index),
        ];
        if (FindDifferent(last) is not { } differing)
        {
            return last.Length > 1 ? new Verdict.Holds() : null;
        }

        SimDuration? allowed = options.StalenessMax
            ?? (options.DivergedKeys is null ? DefaultConvergenceTime : null);
        bool isDiverged = options.DivergedKeys?.Contains(last[0].Operation.Key ?? "") == true;
        OperationEffect[] settled = Array.FindAll(last, read =>
            isDiverged || (history.HasTimes ? read.Operation.Invoked - updated : SimDuration.Zero) >= allowed
        );
        if (FindDifferent(settled) is not { } proof)
        {
            return new Verdict.Undecided(
                "the final reads of two clients differ, but the last update may still have been replicating "
                    + $"(max-age limits that time): {Describe(differing, history)}"
            );
        }

        string when = isDiverged
            ? "after the last update, and the replicas never converge"
            : $"at least {allowed} after the last update";
        return LateUpdates.CanExplain(
            specification,
            settled,
            [.. final.Where(entry => entry.IsIndeterminate)]
        )
            ? new Verdict.Undecided(
                "the final reads of two clients differ, but an indeterminate update may have "
                    + $"taken effect between them: {Describe(proof, history)}"
            )
            : new Verdict.Violated(
                "divergent-at-the-end",
                $"the final reads of two clients differ {when}: {Describe(proof, history)}",
                proof
            );
    }

    private static string Describe(Operation[] reads, History history) =>
        string.Join("; ", reads.Select(read => OperationFormatter.Describe(read, history.HasTimes)));

    /// <summary>Returns two reads with different results, or null if all agree.</summary>
    private static Operation[]? FindDifferent(OperationEffect[] reads) =>
        Array.FindIndex(reads, read => read.Effect.Expected != reads[0].Effect.Expected) is >= 0 and int other
            ? [reads[0].Operation, reads[other].Operation]
            : null;

    /// <summary>
    /// Returns the indeterminate updates and the whole-object reads after the last update, grouped by object
    /// in order of first use, with the time at which that update completed. The result is small even for a
    /// long history.
    /// </summary>
    private static IEnumerable<(OperationEffect[] Final, SimTime Updated)> FinalOperations(
        History history,
        Specification specification
    )
    {
        Dictionary<(string, Value), (int Number, int LastUpdate, SimTime Updated)> objects = [];
        foreach (Operation operation in history.Operations)
        {
            OperationEffect entry = WithEffect(operation);
            if (entry.IsRelevant)
            {
                ref (int Number, int LastUpdate, SimTime Updated) one =
                    ref CollectionsMarshal.GetValueRefOrAddDefault(
                        objects,
                        ObjectOf(operation),
                        out bool isKnown
                    );
                one = isKnown ? one : (objects.Count, -1, operation.Invoked);
                if (!entry.IsRead && !entry.IsIndeterminate && operation.CompletedOrder > one.LastUpdate)
                {
                    one = (one.Number, operation.CompletedOrder, operation.Completed ?? operation.Invoked);
                }
            }
        }

        return history
            .Operations.Select(WithEffect)
            .Where(entry =>
                entry.IsRelevant
                && (
                    entry.IsRead
                        ? entry.Operation.InvokedOrder > objects[ObjectOf(entry.Operation)].LastUpdate
                        : entry.IsIndeterminate
                )
            )
            .GroupBy(entry => ObjectOf(entry.Operation))
            .OrderBy(one => objects[one.Key].Number)
            .Select(one => (one.ToArray(), objects[one.Key].Updated));

        OperationEffect WithEffect(Operation operation) =>
            new(operation, specification.EffectOf(operation, FailedCas.DidNotHappen));

        (string, Value) ObjectOf(Operation operation) =>
            (operation.Key ?? "", specification.HasParts ? specification.PartOf(operation) : Value.Nil);
    }
}

/// <summary>An operation and its effect on the object.</summary>
internal readonly record struct OperationEffect(Operation Operation, Effect Effect)
{
    /// <summary>Whether the operation reads the whole object or may have changed it.</summary>
    public bool IsRelevant => Effect.Kind is not (EffectKind.None or EffectKind.Observes);

    public bool IsRead => Effect.Kind == EffectKind.Reads;

    /// <summary>Whether the operation may take effect at any later time, or never.</summary>
    public bool IsIndeterminate => Operation.Outcome == Outcome.Lost;
}
