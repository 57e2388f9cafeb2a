using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Specials;

/// <summary>The final state of a set element.</summary>
internal enum ElementFate
{
    /// <summary>No read returned the element, and none was required to.</summary>
    NeverRead,

    /// <summary>Every read returned the element from some point on.</summary>
    Stable,

    /// <summary>The element was known to be in the set, but the last reads did not return it.</summary>
    Lost,
}

/// <summary>The history of an element that a client tried to add to a set.</summary>
/// <param name="Add">The first attempt to add it.</param>
/// <param name="Fate">The element's final state.</param>
/// <param name="Known">The time at which the element was known to be in the set, or null if it never was.
/// This is the earlier of the add's acknowledgement and the completion of the first read that returned
/// it.</param>
/// <param name="Latency">The time from <paramref name="Known"/> to the invocation of a read that missed the
/// element: the last such read if it is stable, or the first read after it disappeared if it is lost. Zero if
/// no read missed it, and null if it was never read.</param>
/// <param name="LastAbsent">The last invoked read that missed the element, or null if there is none.</param>
internal sealed record SetElement(
    Operation Add,
    ElementFate Fate,
    SimTime? Known,
    SimDuration? Latency,
    Operation? LastAbsent
) { }

/// <summary>Tracks every element of a set from its add to the last reads.</summary>
/// <remarks>Source: Jepsen's set-full checker.</remarks>
internal static class SetFullCheck
{
    /// <summary>
    /// Returns a verdict for each requested model. Lost, unexpected and duplicate elements are violations.
    /// </summary>
    internal static IReadOnlyList<Verdict> Check(Inquiry inquiry)
    {
        bool isSet = inquiry.History.Operations.All(one =>
            IsAdd(one) || one is { Function: Functions.Read, Result: { IsNil: true } or { IsList: true } }
        );
        if (!isSet)
        {
            return UniformVerdict.Undecided(
                inquiry,
                "the history has operations other than set adds and reads"
            );
        }

        if (FindUnexpectedElement(inquiry.History) is (Operation read, string headline))
        {
            return UniformVerdict.Violated(inquiry, "unexpected-element", headline, read);
        }

        IReadOnlyList<SetElement> elements = Measure(inquiry.History);
        SetElement? lost = elements.FirstOrDefault(element => element.Fate == ElementFate.Lost);
        if (lost is not null)
        {
            return UniformVerdict.Violated(
                inquiry,
                "lost-element",
                $"{elements.Count(element => element.Fate == ElementFate.Lost)} elements that were in the set "
                    + "are missing at the end",
                lost.Add,
                lost.LastAbsent!
            );
        }

        return elements.All(element => element.Fate == ElementFate.NeverRead)
            ? UniformVerdict.Undecided(inquiry, "no read returned any element")
            : UniformVerdict.Holds(inquiry);
    }

    /// <summary>Maelstrom checks its broadcast workload as a set, to which each broadcast adds a message.</summary>
    private static bool IsAdd(Operation operation) => operation.Function is Functions.Add or "broadcast";

    /// <summary>
    /// Returns the first read that contains a duplicate or an element that was never added.
    /// </summary>
    private static (Operation Read, string Headline)? FindUnexpectedElement(History history)
    {
        HashSet<(string, Value)> attempted =
        [
            .. history
                .Operations.Where(one => IsAdd(one) && one.Outcome != Outcome.Refused)
                .Select(one => (one.Key ?? "", one.Argument)),
        ];
        foreach (Operation read in history.Operations)
        {
            if (read is not { Function: Functions.Read, Outcome: Outcome.Succeeded })
            {
                continue;
            }

            HashSet<Value> seen = [];
            foreach (Value member in read.Result.AsList ?? [])
            {
                if (!attempted.Contains((read.Key ?? "", member)))
                {
                    return (read, $"a read returned {member}, which was never added");
                }

                if (!seen.Add(member))
                {
                    return (read, $"a read returned {member} twice");
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the history of each element, ordered by first add. Takes time proportional to elements times
    /// reads.
    /// </summary>
    public static IReadOnlyList<SetElement> Measure(History history)
    {
        List<SetElement> elements = [];
        foreach (IGrouping<string, Operation> set in history.Operations.GroupBy(one => one.Key ?? ""))
        {
            List<(Operation Operation, HashSet<Value> Members)> reads =
            [
                .. set.Where(one => one is { Function: Functions.Read, Outcome: Outcome.Succeeded })
                    .Select(one => (one, new HashSet<Value>(one.Result.AsList ?? []))),
            ];
            foreach (
                IGrouping<Value, Operation> adds in set.Where(one =>
                        IsAdd(one) && one.Outcome != Outcome.Refused
                    )
                    .GroupBy(one => one.Argument)
            )
            {
                elements.Add(TrackElement([.. adds], reads));
            }
        }

        elements.Sort((left, right) => left.Add.Index.CompareTo(right.Add.Index));
        return elements;
    }

    private static SetElement TrackElement(
        Operation[] adds,
        List<(Operation Operation, HashSet<Value> Members)> reads
    )
    {
        Operation? known = adds.Where(add => add.Outcome == Outcome.Succeeded)
            .MinBy(add => add.CompletedOrder);
        Operation? lastPresent = null;
        Operation? lastAbsent = null;
        Operation? firstMissing = null;
        foreach ((Operation read, HashSet<Value> members) in reads)
        {
            if (members.Contains(adds[0].Argument))
            {
                lastPresent = read;
                firstMissing = null;
                known = known is null || read.CompletedOrder < known.CompletedOrder ? read : known;
            }
            else
            {
                lastAbsent = read;
                firstMissing ??= read;
            }
        }

        bool isLost =
            known is not null
            && lastAbsent is not null
            && lastAbsent.InvokedOrder > known.CompletedOrder
            && (lastPresent is null || lastPresent.InvokedOrder < lastAbsent.InvokedOrder);
        ElementFate fate =
            isLost ? ElementFate.Lost
            : lastPresent is null ? ElementFate.NeverRead
            : ElementFate.Stable;
        return new SetElement(
            adds[0],
            fate,
            known?.Completed,
            fate == ElementFate.NeverRead ? null : Latency(known!, isLost ? firstMissing : lastAbsent),
            lastAbsent
        );
    }

    private static SimDuration Latency(Operation known, Operation? until) =>
        until is not null && until.InvokedOrder > known.CompletedOrder
            ? until.Invoked - known.Completed!.Value
            : SimDuration.Zero;
}
