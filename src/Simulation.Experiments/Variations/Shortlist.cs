using Simulation.Reports.Variations;

namespace Simulation.Experiments.Variations;

/// <summary>Runs candidates within a budget, and lists the smallest one of each family that passes.</summary>
/// <param name="runsMax">The most candidates to run. The attempts to break a passing one do not count.</param>
internal sealed class Shortlist(DesignRuns runs, Challenger challenger, int runsMax)
{
    private readonly OrderedDictionary<string, Attempt> _attempts = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, PassingChange> _bestByFamily = new(StringComparer.Ordinal);

    /// <summary>The changes that a larger one has replaced, and that would do for exactly the written load.</summary>
    private readonly List<PassingChange> _withoutMargin = [];

    public IReadOnlyCollection<Attempt> Attempts => _attempts.Values;

    public IEnumerable<PassingChange> Listed => _bestByFamily.Values.Concat(_withoutMargin);

    /// <summary>The candidates that were tried and are not listed, with the reasons.</summary>
    public IEnumerable<DroppedChange> Dropped =>
        Attempts
            .Where(attempt => !Listed.Any(one => one.Changes.SequenceEqual(attempt.Candidate.Changes)))
            .Select(attempt => attempt.Drop ?? WhyUnlisted(attempt.Candidate));

    public int RunCount { get; private set; }

    /// <summary>Whether the budget left a candidate untried.</summary>
    public bool ReachedLimit { get; private set; }

    /// <summary>The number of families that have a listed change.</summary>
    public int FamilyCount => _bestByFamily.Count;

    /// <summary>The number of listed changes without a caveat.</summary>
    public int SoundCount => _bestByFamily.Values.Count(one => one.Caveats.Count == 0);

    public bool HasTried(Candidate candidate) => _attempts.ContainsKey(candidate.Key);

    /// <summary>Runs candidates in order, each with its seed, until the limit is reached.</summary>
    /// <param name="mayEndEarly">Whether the caller needs no summary of a run that fails.</param>
    public Attempt[] Try((Candidate, ulong)[] candidates, bool mayEndEarly = false)
    {
        List<Attempt> done = [];
        while (done.Count < candidates.Length && RunCount < runsMax)
        {
            int count = Math.Min(DesignRuns.BatchSize, runsMax - RunCount);
            foreach (
                Attempt attempt in runs.Run(
                    [.. candidates.Skip(done.Count).Take(count)],
                    mayEndEarly: mayEndEarly
                )
            )
            {
                done.Add(attempt);
                _attempts[attempt.Candidate.Key] = attempt;
                RunCount += attempt.HasRun ? 1 : 0;
            }
        }

        ReachedLimit |= done.Count < candidates.Length;
        return [.. done];
    }

    /// <summary>Tries to break the smallest passing change of each family, and the next one if it breaks.</summary>
    /// <param name="isFull">Returns whether no further family is to be listed.</param>
    public void Challenge(IEnumerable<Attempt> attempts, Func<bool> isFull)
    {
        IEnumerable<Candidate> passing = attempts
            .Where(one => one.Drop is null)
            .Select(one => one.Candidate)
            .GroupBy(one => one.Family, StringComparer.Ordinal)
            .SelectMany(family => family.OrderBy(one => one.Size));
        foreach (Candidate candidate in passing)
        {
            PassingChange? smaller = _bestByFamily.GetValueOrDefault(candidate.Family);
            bool isNeeded = smaller is null ? !isFull() : smaller.Caveats.Count > 0;
            if (!isNeeded || Challenge(candidate) is not { } change)
            {
                continue;
            }

            // A larger change is worth its size only if it has no caveat.
            if (smaller is null || change.Caveats.Count == 0)
            {
                _bestByFamily[candidate.Family] = change;
                if (smaller is { Caveats: [{ Kind: CaveatKind.NoMargin }] })
                {
                    _withoutMargin.Add(smaller);
                }
            }
        }
    }

    /// <summary>Returns a candidate with the outcome of its trials, or null if it fails with another seed.</summary>
    private PassingChange? Challenge(Candidate candidate)
    {
        Attempt[] seeds = runs.Run(
            [.. runs.Written.Select(one => (candidate, one.Seed))],
            hasHeadlines: true
        );
        if (Array.Find(seeds, one => one.Drop is not null) is { } failed)
        {
            _attempts[candidate.Key] = failed;
            return null;
        }

        return challenger.Challenge(candidate, [.. seeds.Select(one => one.Summary!)]);
    }

    private DroppedChange WhyUnlisted(Candidate candidate) =>
        new(
            candidate.Changes,
            DropKind.NotChallenged,
            _bestByFamily.ContainsKey(candidate.Family)
                ? "another value is listed"
                : "passes once, but was not challenged"
        );
}
