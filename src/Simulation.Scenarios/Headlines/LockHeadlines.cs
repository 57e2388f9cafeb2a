using Simulation.Checkers;
using Simulation.Checkers.Specials;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Headlines;

/// <summary>The headlines that show whether a workload's locks were safe, with or without expectations.</summary>
internal static class LockHeadlines
{
    /// <summary>Returns the headlines of a lock workload.</summary>
    /// <param name="record">The workload's recorded data.</param>
    /// <param name="isFenced">Whether the guarded store checks tokens.</param>
    /// <param name="hasMissedFault">Whether a fault of the run did not take place.</param>
    /// <param name="client">Creates the workload's headlines.</param>
    public static IEnumerable<HeadlineOutcome> Measure(
        WorkloadRecord record,
        bool isFenced,
        bool hasMissedFault,
        ClientHeadlines client
    )
    {
        var locks = new LockSummary(record.Checked);
        string safety = (locks.MutualExclusion, locks.Fencing) switch
        {
            (_, Verdict.Violated) => "no: stale write",
            (Verdict.Violated, Verdict.Holds) when isFenced => "only by fencing",
            (Verdict.Violated, _) => "no: two holders",
            _ when hasMissedFault => "unknown: a fault is missing",
            (Verdict.Holds, _) => "yes, in this run",
            _ => "unknown: no contention",
        };
        return
        [
            client.Create("is the lock safe?", "lock_safety", MetricUnit.Count, value: null) with
            {
                Text = safety,
                IsVerdict = true,
            },
            client.Count("grants of a held lock", "lock_overlaps", locks.Overlaps) with
            {
                IsAnomaly = true,
            },
            .. record.History.Has(Functions.GuardedWrite)
                ?
                [
                    client.Count("stale writes accepted", "stale_writes", locks.StaleWrites) with
                    {
                        IsAnomaly = true,
                    },
                ]
                : (HeadlineOutcome[])[],
            client.Count("writes refused by fencing", "fenced_writes", locks.FencedWrites),
            client.Count("locks granted", "lock_grants", locks.Grants),
            client.Create(
                "longest time between grants",
                "lock_gap",
                MetricUnit.Duration,
                locks.LongestGap?.Nanoseconds
            ),
        ];
    }
}
