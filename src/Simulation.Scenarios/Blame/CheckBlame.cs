using Simulation.Results.Running;

namespace Simulation.Scenarios.Blame;

/// <summary>Finds the faults that one failed check needs. Every set of faults is in file order.</summary>
internal sealed class CheckBlame(FaultRepeats repeats, ExpectationOutcome check)
{
    /// <summary>The number of seeds that measure the effect of chance, including the run's own.</summary>
    private const int SeedCount = 8;

    /// <summary>How many more of those seeds must fail with a fault than without it.</summary>
    private const int ExtraFailuresMin = 5;

    /// <summary>Tests one fault with one repeat, so the effect of chance is an estimate.</summary>
    public BlameOutcome Test(string fault)
    {
        RepeatOutcome repeat = repeats.Without(fault);
        ExpectationOutcome without = repeat.VerdictOn(check);
        if (without.Judgement == Judgement.Failed)
        {
            string others =
                repeats.Faults.Length > 1 ? " The other faults were not tested; --blame all tests them." : "";
            return new(
                BlameVerdict.NotNeeded,
                $"Also happens without fault {fault}{Compare(without)}.{others}"
            )
            {
                Contributor = Differs(without) ? fault : null,
            };
        }

        string passes = $"Passes without fault {fault}{ValueOf(without)}, but";
        string? doubt =
            without.Judgement == Judgement.Unknown
                ? $"The repeat without fault {fault} {repeat.Problem ?? "had no verdict"}"
            : repeat.Displaced is { } other ? $"{passes} {other} may then have missed its role or trigger"
            : VerdictWith(repeats.Faults).Amount?.DiffersFrom(without.Amount) != true
                ? $"{passes} that may be chance"
            : null;
        return doubt is null
            ? new(BlameVerdict.Needed, $"Needs fault {fault}: passes without it{ValueOf(without)}.")
            {
                Needs =
                [
                    [fault],
                ],
            }
            : new(BlameVerdict.Inconclusive, $"{doubt}; --blame all tests more.");
    }

    /// <summary>Finds minimal sets of faults with which the check fails, and confirms them with other seeds.</summary>
    public BlameOutcome TestAll()
    {
        ExpectationOutcome healthy = VerdictWith([]);
        if (healthy.Judgement != Judgement.Held)
        {
            return healthy.Judgement == Judgement.Failed
                ? new(BlameVerdict.NotNeeded, $"Also happens without any fault{Compare(healthy)}.")
                {
                    Contributor = repeats.Faults is [var only] && Differs(healthy) ? only : null,
                }
                : new(
                    BlameVerdict.Inconclusive,
                    $"The repeat without faults {repeats.With([]).Problem ?? "had no verdict"}."
                );
        }

        List<string[]> minimal = FindMinimalSets();
        string[][] proven = [.. minimal.Where(set => set.All(fault => ExceedsChance(set, fault)))];
        string[] spare = Except(repeats.Faults, minimal.SelectMany(set => set));
        string rest = spare.Length == 0 ? "" : $" Also happens without {Join(spare)}.";
        if (proven.Length == 0)
        {
            string doubtful = minimal[0].First(fault => !ExceedsChance(minimal[0], fault));
            return new(
                BlameVerdict.Inconclusive,
                $"Fails with {Join(minimal[0])} and passes without faults{ValueOf(healthy)}, but seeds differ "
                    + $"as much as removing {doubtful} does.{rest}"
            );
        }

        string needs = proven switch
        {
            [[var fault]] => $"fault {fault}",
            [[_, _] pair] => $"both {Join(pair)}",
            [var set] => $"all of {Join(set)}",
            _ => string.Join(" or ", proven.Select(set => string.Join(" with ", set)))
                + ", each of which is enough",
        };
        return new(BlameVerdict.Needed, $"Needs {needs}: passes without faults{ValueOf(healthy)}.{rest}")
        {
            Needs = proven,
        };
    }

    private static string ValueOf(ExpectationOutcome outcome) =>
        outcome.Was.Length == 0 ? ""
        : char.IsAsciiDigit(outcome.Was[0]) ? $" (was {outcome.Was})"
        : $" ({outcome.Was})";

    private static string Join(string[] faults) =>
        faults is [var only] ? only : $"{string.Join(", ", faults[..^1])} and {faults[^1]}";

    private static string[] Except(string[] faults, params IEnumerable<string> removed) =>
        [.. faults.Except(removed, StringComparer.Ordinal)];

    /// <summary>Describes a failure that remains, which the removed faults can still have changed.</summary>
    private string Compare(ExpectationOutcome without) =>
        (Differs(without) ? ", but to a clearly different extent" : "") + ValueOf(without);

    private bool Differs(ExpectationOutcome without) => check.Amount?.DiffersFrom(without.Amount) == true;

    /// <summary>If a fault may have missed its role or trigger, a pass counts only if it holds as written.</summary>
    private ExpectationOutcome VerdictWith(string[] faults)
    {
        RepeatOutcome repeat = repeats.With(faults);
        ExpectationOutcome verdict = repeat.VerdictOn(check);
        return
            verdict.Judgement != Judgement.Failed
            && repeat.Displaced is not null
            && repeats.AsWritten(faults, seedOffset: 0).VerdictOn(check)
                is { Judgement: Judgement.Failed } failed
            ? failed
            : verdict;
    }

    private bool FailsWith(string[] faults) => VerdictWith(faults).Judgement == Judgement.Failed;

    private List<string[]> FindMinimalSets()
    {
        string[] all = repeats.Faults;
        List<string[]> sets = [Minimize(all)];
        bool TryAdd(string[] faults)
        {
            bool isNew = sets.TrueForAll(known => Except(known, faults).Length > 0) && FailsWith(faults);
            if (isNew)
            {
                sets.Add(Minimize(faults));
            }

            return isNew;
        }

        // Another set lacks a member of the first. Further ones may lack every known fault that has a substitute.
        string[] essential = [.. sets[0].Where(fault => !FailsWith(Except(all, fault)))];
        Array.ForEach(sets[0], fault => TryAdd(Except(all, fault)));
        bool hasMore = true;
        while (hasMore)
        {
            hasMore = TryAdd(Except(all, sets.SelectMany(set => Except(set, essential))));
        }

        return [.. sets.OrderBy(set => (Array.IndexOf(all, set[0]), Array.IndexOf(all, set[^1])))];
    }

    private string[] Minimize(string[] faults) =>
        faults.Select(fault => Except(faults, fault)).FirstOrDefault(FailsWith) is { } fewer
            ? Minimize(fewer)
            : faults;

    /// <summary>Returns whether removing a fault from a set changes more than another seed does.</summary>
    private bool ExceedsChance(string[] set, string fault)
    {
        ExpectationOutcome[] without = VerdictsBySeed(Except(set, fault));
        NoisyValue? amount = VerdictWith(set).Amount;
        double?[] values = [.. without.Select(one => one.Amount?.Value)];
        int failures = without.Count(one => one.Judgement != Judgement.Held);
        double? difference = amount?.Value - values[0];
        bool exceedsSpread = difference is null or 0
            ? failures == 0
            : Math.Abs(difference.Value) > values.Max() - values.Min();

        // Beside other faults, even a harmless one can decide a race with large consequences.
        return exceedsSpread
            && without[0].Judgement == Judgement.Held
            && (
                (set.Length == 1 && amount?.DiffersFrom(without[0].Amount) == true)
                || VerdictsBySeed(set).Count(one => one.Judgement == Judgement.Failed) - failures
                    >= ExtraFailuresMin
            );
    }

    private ExpectationOutcome[] VerdictsBySeed(string[] faults) =>
        [
            VerdictWith(faults),
            .. Enumerable
                .Range(1, SeedCount - 1)
                .Select(offset => repeats.AsWritten(faults, offset).VerdictOn(check)),
        ];
}
