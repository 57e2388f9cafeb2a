using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>
/// Decides how many requests a suspected fault is responsible for. It assumes that a cause goes on at the rate that it
/// has when no fault is suspected, and blames the fault only for a significant excess.
/// </summary>
/// <param name="tallies">All tallies of one workload.</param>
/// <param name="loadSeconds">The time for which the workload ran.</param>
/// <param name="requestCount">The number of its requests.</param>
/// <param name="firstFault">The time of the first fault.</param>
internal sealed class FaultBlame(
    List<CauseTally> tallies,
    double loadSeconds,
    long requestCount,
    SimTime firstFault
)
{
    /// <summary>The fraction of all requests that may be slow by chance.</summary>
    private const double SlowByChance = 0.01;

    /// <summary>The excess from which a fault is blamed for all of a tally.</summary>
    private const double WholeShareMin = 0.9;

    /// <summary>Returns the outcomes, in which the requests that are no excess have no fault.</summary>
    public IEnumerable<CauseOutcome> Divide(Func<CauseTally, CauseOutcome> toOutcome, FaultFootprints faults)
    {
        List<CauseOutcome> outcomes = [];
        foreach (CauseTally tally in tallies.Where(one => one.Failed + one.Slow > 0))
        {
            CauseOutcome outcome = toOutcome(tally);
            (double failedShare, double slowShare) =
                tally is { IsCertain: true, Fault: not null } ? (1, 1)
                : tally.HasSuspect ? ExcessOf(tally)
                : (0, 0);
            (int failed, int slow) = (
                (int)Math.Round(failedShare * tally.Failed),
                (int)Math.Round(slowShare * tally.Slow)
            );
            CauseOutcome blamed = outcome with { Failed = failed, Slow = slow };
            CauseOutcome rest = outcome with
            {
                Fault = null,
                Slowdown = null,
                Failed = tally.Failed - failed,
                Slow = tally.Slow - slow,
            };
            if (tally.Direct is { } direct)
            {
                rest = rest with
                {
                    Component = direct.Component,
                    Cause = direct.Cause,
                    Description = direct.Cause,
                    Condition = null,
                };
            }

            bool isRestUnexplained = tally.Direct?.IsUnexplained ?? tally.IsUnexplained;
            outcomes.Add(tally.IsUnexplained ? WithDetail(blamed, "slow or no reply") : blamed);
            outcomes.Add(isRestUnexplained ? WithDetail(rest, "no reply in time") : rest);
        }

        return outcomes
            .Where(outcome => outcome.Failed + outcome.Slow > 0)
            .GroupBy(outcome => outcome.Cause.WithoutShard(), (_, same) => BlameMisses([.. same], faults))
            .SelectMany(same => same)
            .GroupBy(outcome => (outcome.Cause, outcome.Fault), (_, same) => Merge([.. same]));
    }

    /// <summary>
    /// Blames a fault at a cache for the queues that its misses caused, if the first of them formed with that fault.
    /// The misses outlast the fault, so no other fault is suspected for later queues.
    /// </summary>
    private static IEnumerable<CauseOutcome> BlameMisses(CauseOutcome[] same, FaultFootprints faults)
    {
        SimTime first = same.Min(one => one.First);
        return
            same.Select(one => one.Overload?.Rise?.Cache).OfType<string>().FirstOrDefault() is { } cache
            && faults.FindOnly(first - ConditionFinder.Aftermath, first, one => one.Affects(cache))
                is { } fault
            ? same.Select(one => one with { Fault = one.Fault ?? fault.Id })
            : same;
    }

    private static CauseOutcome WithDetail(CauseOutcome outcome, string detail) =>
        outcome with
        {
            Cause = outcome.Cause with { State = detail },
            Description = outcome.Cause with { State = detail },
        };

    private static CauseOutcome Merge(List<CauseOutcome> same) =>
        same.MaxBy(one => (one.Failed, one.Slow))! with
        {
            Failed = same.Sum(one => one.Failed),
            Slow = same.Sum(one => one.Slow),
            First = same.Min(one => one.First),
            Last = same.Max(one => one.Last),
            Failures = same.FindAll(one => one.Failed > 0) is [_, ..] failed
                ? (failed.Min(one => one.Failures!.Value.First), failed.Max(one => one.Failures!.Value.Last))
                : null,
        };

    /// <summary>Returns the fraction of a count that is above the usual one, or 0 if chance can explain it.</summary>
    private static double Excess(int count, double usual, double expected, double variance) =>
        count <= expected + 3 * Math.Sqrt(variance) + expected / 4 ? 0
        : 1 - usual / count >= WholeShareMin ? 1
        : 1 - usual / count;

    private static double SecondsOf(IEnumerable<CauseTally> same) =>
        (same.Max(one => one.Last) - same.Min(one => one.First)).TotalSeconds;

    /// <summary>Returns the fractions of the failed and slow requests that would not occur without the fault.</summary>
    private (double Failed, double Slow) ExcessOf(CauseTally tally)
    {
        ILookup<string?, CauseTally> family = tallies
            .Where(one => one.Family == tally.Family && (one.Fault is null || one.Failed + one.Slow > 0))
            .ToLookup(one => one.Fault, StringComparer.Ordinal);
        double during = SecondsOf(family[tally.Fault]);
        double blamed = family.Where(same => same.Key is not null).Sum(SecondsOf);
        double scale = during / Math.Max(loadSeconds - blamed, firstFault.TotalSeconds / 2 + 1e-3);
        if (family[null].Any(one => one.First < tally.First && one.Last > tally.Last))
        {
            // The cause occurred before and after, perhaps only in a part of the run.
            scale = Math.Max(scale, during / SecondsOf(family[null]));
        }

        double usualFailed = scale * family[null].Sum(one => one.Failed + one.FailedInWarmup);
        double usualSlow = scale * family[null].Sum(one => one.Slow);
        double failed = Excess(
            family[tally.Fault].Sum(one => one.Failed),
            usualFailed,
            usualFailed,
            usualFailed * (1 + scale)
        );

        // Slow requests need less evidence if the fault has also made requests fail.
        int slowCount = family[tally.Fault].Sum(one => one.Slow);
        double byChance =
            failed > 0 || IsPartOfOutage(tally)
                ? 0
                : Math.Max(1, SlowByChance * requestCount * during / loadSeconds);
        double expected = Math.Max(usualSlow, byChance);
        return (failed, Excess(slowCount, usualSlow, expected, expected));
    }

    /// <summary>Returns whether the requests waited on a known condition while their fault made others fail.</summary>
    private bool IsPartOfOutage(CauseTally tally) =>
        tally.HasCondition
        && tallies.Exists(other =>
            other is { IsCertain: true, Failed: > 0 }
            && other.Fault == tally.Fault
            && other.First <= tally.Last
            && other.Last >= tally.First
        );
}
