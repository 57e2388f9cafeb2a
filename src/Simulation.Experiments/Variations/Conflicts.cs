using Simulation.Reports.Variations;
using Simulation.Results.Running;

namespace Simulation.Experiments.Variations;

/// <summary>Finds the expectations that the tried changes meet only at each other's expense.</summary>
internal static class Conflicts
{
    /// <summary>The most changes that are run with all seeds for one expectation.</summary>
    private const int ConfirmedMax = 4;

    /// <summary>
    /// Returns, for each expectation, the simplest change that passes without it. Returns nothing unless there are two
    /// such expectations, because one that nothing meets is no conflict.
    /// </summary>
    /// <param name="attempts">The changes that were tried, with settings before layouts.</param>
    public static NearMiss[] Find(DesignRuns runs, IEnumerable<Attempt> attempts)
    {
        Attempt[] near =
        [
            .. attempts
                .Prepend(new(Candidate.AsWritten, runs.Written[0], null))
                .Where(one => one.Summary is { } run && Unmet(run) is [{ Judgement: Judgement.Failed }]),
        ];
        CheckResult[] failed = Array.ConvertAll(near, one => Unmet(one.Summary!)[0]);
        IGrouping<CheckResult, Attempt>[] byExpectation =
        [
            .. near.GroupBy(one => failed.First(Unmet(one.Summary!)[0].IsSameCheckAs)),
        ];
        if (byExpectation.Length < 2)
        {
            return [];
        }

        NearMiss[] misses = [.. byExpectation.SelectMany(one => Confirm(runs, one).Take(1))];
        return misses.Length < 2 ? [] : misses;
    }

    private static CheckResult[] Unmet(RunSummary run) =>
        [.. run.Checks.Select(one => one.Result).Where(one => one.Judgement != Judgement.Held)];

    /// <summary>Returns the attempts that meet all other expectations with every seed.</summary>
    private static IEnumerable<NearMiss> Confirm(DesignRuns runs, IGrouping<CheckResult, Attempt> attempts)
    {
        foreach (Attempt attempt in attempts.Take(ConfirmedMax))
        {
            Candidate candidate = attempt.Candidate;
            IEnumerable<RunSummary?> seeds =
                candidate == Candidate.AsWritten
                    ? runs.Written
                    : runs.Run([.. runs.Written.Select(one => (candidate, one.Seed))])
                        .Select(one => one.Summary);
            if (seeds.All(run => run is not null && Unmet(run).All(attempts.Key.IsSameCheckAs)))
            {
                yield return new(candidate.Changes, Unmet(attempt.Summary!)[0])
                {
                    Description = candidate.Layout?.Description,
                };
            }
        }
    }
}
