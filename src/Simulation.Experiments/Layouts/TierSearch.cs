using Simulation.Components;
using Simulation.Experiments.Variations;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Layouts;

/// <summary>A component that is still saturated in the largest layout that was tried.</summary>
internal sealed record LoadLimit(BusyPart Part, Proposal Proposal, Rejection Rejection);

/// <summary>
/// Sizes each tier. It grows a wide layout until that survives, and then shrinks one tier at a time. So each tier is
/// minimal given the others, but the sum need not be. Only the result must meet a limit on the cost.
/// </summary>
internal sealed class TierSearch(
    LayoutSpace space,
    TierStarts starts,
    LayoutTester tester,
    FailureProbe probe,
    SearchLedger ledger
)
{
    public const int DoublingsMax = 5;

    /// <summary>The most times that a tier grows a little, because a later trial needs that.</summary>
    private const int MarginStepsMax = 6;

    /// <summary>How often each tier was doubled. The load is the same for each start, so this carries over.</summary>
    private readonly Dictionary<Tier, int> _doublings = [];

    /// <summary>The tiers whose growth has not helped.</summary>
    private readonly HashSet<Tier> _exhausted = [];

    /// <summary>The tiers whose callers leave servers idle. More servers can then be worse.</summary>
    private readonly HashSet<Tier> _uneven = [];

    /// <summary>The first layout with a caveat, if it precedes the first without one, and that one.</summary>
    public List<Survivor> Survivors { get; } = [];

    /// <summary>What limits the load, or null if nothing was saturated.</summary>
    public LoadLimit? Limit { get; private set; }

    /// <summary>Whether a scalable tier cannot carry the load at any size that is tried.</summary>
    public bool IsOverloaded { get; private set; }

    public bool HasGrown => _doublings.Count > 0;

    /// <summary>Tries starts until one leads to a layout without a caveat.</summary>
    /// <param name="onFound">Receives each survivor at once, in case the search is stopped.</param>
    public void FindSmallest(Action<Survivor> onFound)
    {
        Proposal? listedStart = null;
        foreach (Proposal start in starts.All().TakeWhile(_ => !IsOverloaded && !ledger.ReachedLimit))
        {
            // Once a layout with a caveat is listed, only one change at a time may remove that caveat.
            bool isNear =
                listedStart is null
                || start.Setting == listedStart.Setting
                || start.With(null).Equals(listedStart.With(null));
            if (!isNear || Grow(start, waived: null) is not { } wide || Size(wide) is not { } survivor)
            {
                continue;
            }

            listedStart = start;
            Survivors.Add(survivor);
            onFound(survivor);
            if (survivor.Caveats.Count == 0)
            {
                return;
            }
        }
    }

    /// <summary>Returns a layout that meets all expectations but one, or null.</summary>
    public Proposal? FindWithout(PlannedExpectation expectation)
    {
        bool Counts(Rejection rejection) => !rejection.IsAbout(expectation);
        foreach (Proposal start in starts.All().TakeWhile(_ => !ledger.ReachedLimit))
        {
            if (
                Grow(start, expectation) is not { } wide
                || tester.RecordOf(wide).Caveats is not []
                || !PassesAtAnyCost(wide, Counts)
            )
            {
                continue;
            }

            Proposal[] sizes = [Shrink(wide, TrialDepth.Losses, Counts).Proposal, wide];
            if (
                Array.Find(sizes, one => tester.RunUntilRejected(one, TrialDepth.All, Counts) is null) is
                { } found
            )
            {
                return found;
            }
        }

        return null;
    }

    private static Proposal Resize(Proposal proposal, TierSize wide, int total) =>
        proposal.WithSize(TierSize.Spread(wide.Tier, [.. wide.Counts.Keys], total));

    private bool PassesAtAnyCost(Proposal proposal, Predicate<Rejection> counts) =>
        tester.RunUntilRejected(proposal, TrialDepth.All, one => !one.IsOfCost && counts(one)) is null;

    /// <summary>Doubles the tiers that lack capacity until each place can be lost, or returns null.</summary>
    private Proposal? Grow(Proposal start, PlannedExpectation? waived)
    {
        while (true)
        {
            Proposal proposal = start
                .Sizes.Where(size => _doublings.ContainsKey(size.Tier))
                .Aggregate(start, (grown, size) => Resize(grown, size, size.Total << _doublings[size.Tier]));
            if (!ledger.Screen(proposal))
            {
                return null;
            }

            if (
                tester.RunUntilRejected(proposal, TrialDepth.Losses, one =>
                    !one.IsOfCost && !one.IsAbout(waived)
                )
                is not { } rejection
            )
            {
                Limit = null;
                return proposal;
            }

            // The limit belongs to the largest size of its tier, which may not be saturated.
            if (
                Limit?.Part.Tier is { IsScalable: true } tier
                && proposal.SizeOf(tier).Total > Limit.Proposal.SizeOf(tier).Total
            )
            {
                Limit = null;
            }

            if (waived is null)
            {
                ledger.RuledOut.TryAdd(proposal, rejection);
            }

            if (!rejection.IsOfService || !TryDouble(proposal, rejection))
            {
                return null;
            }
        }
    }

    /// <summary>Doubles the tiers whose capacity may explain a failure. Returns false if there is none.</summary>
    private bool TryDouble(Proposal proposal, Rejection rejection)
    {
        Tier[] growable =
        [
            .. space.Tiers.Where(one => one is { IsScalable: true, IsFixed: false }).Except(_exhausted),
        ];
        BusyPart? busy = probe.FindBusyPart(proposal, rejection);
        if (busy is { IsSaturated: true } && !(Limit?.Proposal.Size > proposal.Size))
        {
            Limit = new(busy, proposal, rejection);
        }

        if (busy is { IsContended: true, HasIdleServers: true, Tier: { } uneven })
        {
            _uneven.Add(uneven);
        }

        Tier[] wanted = busy switch
        {
            // A caller may use only its nearest server, so more servers help only with more callers.
            { IsContended: true, HasIdleServers: true } when growable.Contains(busy.Tier) => growable,
            { IsContended: true } when growable.Contains(busy.Tier) => [busy.Tier!],

            // Only a larger cache takes load from a store.
            { IsSaturated: true } => Array.FindAll(growable, tier =>
                tier.Components.Any(one => one.Kind.Part == ComponentPart.Cache)
            ),

            // If it fails without load too, more servers will not help.
            _ when growable is [] || !probe.PassesWithoutLoad(proposal, rejection) => [],
            _ => growable.Contains(busy?.Tier) ? [busy!.Tier!] : growable,
        };
        if (Array.Exists(wanted, tier => _doublings.GetValueOrDefault(tier) == DoublingsMax))
        {
            IsOverloaded = busy is { IsSaturated: true } && wanted.Contains(busy.Tier);
            _exhausted.UnionWith(wanted);
            Array.ForEach(wanted, tier => _doublings.Remove(tier));
            return false;
        }

        Array.ForEach(wanted, tier => _doublings[tier] = _doublings.GetValueOrDefault(tier) + 1);
        return wanted.Length > 0;
    }

    /// <summary>Shrinks a layout that survives each loss, and returns the result if it passes all trials.</summary>
    private Survivor? Size(Proposal wide)
    {
        bool allowsCaveats = Survivors.Count == 0;
        if (!allowsCaveats && tester.RecordOf(wide).Caveats.Length > 0)
        {
            return null;
        }

        if (
            !allowsCaveats
            && tester.RunUntilRejected(wide, TrialDepth.All, one => !one.IsOfMargin && !one.IsOfCost)
                is { } same
        )
        {
            ledger.RuledOut.TryAdd(wide, same);
            return null;
        }

        Survivor small = AddMargin(Shrink(wide, TrialDepth.Losses, _ => true), wide);

        // A trial that the shrinking left out may need a larger tier. A caveat of the wide layout remains at any size.
        Predicate<Rejection>[] strictestFirst = [_ => true, one => !one.IsCaveat];
        foreach (Predicate<Rejection> counts in strictestFirst)
        {
            if (PassesAtAnyCost(small.Proposal, counts))
            {
                break;
            }

            if (PassesAtAnyCost(wide, counts))
            {
                small = Shrink(wide, TrialDepth.All, counts);
                break;
            }
        }

        return ledger.Confirm(small.Proposal, allowsCaveats) is { } confirmed
            ? confirmed with
            {
                Smaller = small.Smaller,
            }
            : ledger.Confirm(wide, allowsCaveats);
    }

    /// <summary>Adds servers to the busiest tier until all trials pass, or returns the layout as it is.</summary>
    private Survivor AddMargin(Survivor small, Proposal wide)
    {
        Dictionary<Tier, (Proposal, Rejection)> smaller = new(small.Smaller);
        Proposal proposal = small.Proposal;
        for (int step = 0; step <= MarginStepsMax && ledger.Screen(proposal); step++)
        {
            if (
                tester.RunUntilRejected(proposal, TrialDepth.All, one => one.IsOfMargin || !one.IsCaveat)
                is not { } rejection
            )
            {
                return new(proposal, []) { Smaller = smaller };
            }

            ledger.RuledOut.TryAdd(proposal, rejection);
            BusyPart? busy = rejection.IsOfService ? probe.FindBusyPart(proposal, rejection) : null;
            if (busy is not { IsContended: true, Tier: { IsScalable: true, IsFixed: false } tier })
            {
                break;
            }

            // The margin is 5% of the load.
            int total = proposal.SizeOf(tier).Total;
            smaller[tier] = (proposal, rejection);
            proposal = Resize(proposal, wide.SizeOf(tier), total + Math.Max(1, total / 20));
        }

        return small;
    }

    /// <summary>Returns a layout in which no single tier can be smaller and pass the trials of a depth.</summary>
    private Survivor Shrink(Proposal wide, TrialDepth depth, Predicate<Rejection> counts)
    {
        Dictionary<Tier, (Proposal, Rejection)> smaller = [];
        Proposal best = wide;
        bool Accept(Proposal proposal, Tier? changed)
        {
            if (!ledger.Screen(proposal))
            {
                return false;
            }

            if (
                tester.RunUntilRejected(proposal, depth, one => !one.IsOfCost && counts(one))
                is not { } rejection
            )
            {
                best = proposal;
                return true;
            }

            ledger.RuledOut.TryAdd(proposal, rejection);
            if (changed is not null)
            {
                smaller[changed] = (proposal, rejection);
            }

            return false;
        }

        foreach (TierSize size in wide.Sizes.Where(one => one.Tier.IsScalable))
        {
            // Most tiers need only a spare, so the minimum comes first.
            (int fails, int passes) = (size.Tier.Minimum - 1, size.Total);
            int Next() => _uneven.Contains(size.Tier) ? fails + 1 : (fails + passes) / 2;
            for (int total = size.Tier.Minimum; passes - fails > 1; total = Next())
            {
                (fails, passes) = Accept(Resize(best, size, total), size.Tier)
                    ? (fails, total)
                    : (total, passes);
            }
        }

        Edit[] shards = space.Shards.FirstOrDefault(one => one[^1] == wide.Setting) ?? [];
        _ = Array.Exists(shards, count => Accept(best.With(count), changed: null));

        // More members can be worse for a store, so its shapes are not bisected.
        foreach (TierSize size in wide.Sizes.Where(one => !one.Tier.IsScalable))
        {
            TierSize[] shapes =
            [
                .. starts.ShapesOf(size.Tier, best.Setting).Where(one => one.Total < size.Total),
            ];
            _ = Array.Exists(shapes, shape => Accept(best.WithSize(shape), size.Tier));
        }

        return new(best, []) { Smaller = smaller };
    }
}
