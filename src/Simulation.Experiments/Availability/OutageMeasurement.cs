using Simulation.Experiments.Surveys;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Results.Recovery;
using Simulation.Results.Running;

namespace Simulation.Experiments.Availability;

/// <summary>What one workload saw in an <see cref="OutageRun"/>.</summary>
internal sealed record OutageMeasurement(Impact Impact)
{
    /// <summary>The number of requests that must show whether an outage has ended.</summary>
    private const int RequestsMin = 20;

    /// <summary>The reason why the impact may be higher than measured, or null.</summary>
    public string? Gap { get; init; }

    /// <summary>The impact if the outage ends right after the run, or null if it is known to last.</summary>
    public Impact? Least { get; init; }

    /// <summary>Whether nothing was measured.</summary>
    public bool IsMissing { get; init; }

    /// <summary>Whether requests still failed at the end of the run.</summary>
    public bool IsStillDown { get; init; }

    /// <summary>Whether the run accounts for every acknowledged write.</summary>
    public bool AreWritesKnown { get; init; }

    /// <summary>Returns the placeholder for a run that shows nothing.</summary>
    public static OutageMeasurement Missing(string reason) =>
        new(Impact.None) { Gap = reason, IsMissing = true };

    /// <summary>Returns the mean of the runs that show something, with the first gap of any run.</summary>
    public static OutageMeasurement MeanOf(IReadOnlyList<OutageMeasurement> all) =>
        all.All(one => one.IsMissing)
            ? all[0]
            : new(Impact.MeanOf([.. all.Where(one => !one.IsMissing).Select(one => one.Impact)]))
            {
                Gap = all.Select(one => one.Gap).FirstOrDefault(gap => gap is not null),
                AreWritesKnown = all.All(one => one.AreWritesKnown),
            };

    /// <summary>Measures a run without a fault.</summary>
    /// <param name="think">The mean think time of a closed-loop workload, or null for an open loop.</param>
    public static OutageMeasurement OfBaseline(
        WorkloadOutcome workload,
        SimDuration? think,
        SurveySchedule times
    )
    {
        Period all = Period.Of(
            workload,
            workload.Requests.Decided(),
            think,
            times.Start,
            times.Repair + times.Recovery
        );
        return new(new Impact(all.FailedShare, 0) { WritesPerSecond = all.Destroyed / all.Seconds })
        {
            Gap = all.Requests < RequestsMin ? TooFew(all) : null,
            AreWritesKnown = AreKnown(workload),
        };
    }

    /// <summary>Measures a run with a fault, and subtracts the baseline.</summary>
    /// <param name="think">The mean think time of a closed-loop workload, or null for an open loop.</param>
    public static OutageMeasurement Of(
        WorkloadOutcome workload,
        SimDuration? think,
        OutageRun run,
        SurveySchedule times,
        Impact baseline
    )
    {
        SimDuration repair = run.RepairIn(times);
        SimDuration end = repair + times.Recovery;
        History requests = workload.Requests.Decided(SimTime.Zero + times.Repair, SimTime.Zero + repair);
        Period LastQuarter(SimDuration start, SimDuration length) =>
            Period.Of(workload, requests, think, start + length - (length / 4), start + length);
        double ExcessWrites(SimDuration start, SimDuration until) =>
            DestroyedIn(workload, start, until) - (baseline.WritesPerSecond * (until - start).TotalSeconds);

        SimDuration onset = workload.Requests.OnsetOf(SimTime.Zero + times.Start) - SimTime.Zero;
        Period all = Period.Of(workload, requests, think, onset, end);
        Period steady = LastQuarter(times.Start, times.Window);
        Period? between = run.Earlier is null ? null : LastQuarter(times.Repair, run.Stagger);
        Period last = LastQuarter(repair, times.Recovery);
        Impact lasting = steady.ImpactOver(baseline);
        Impact? remainder = between?.ImpactOver(baseline);
        double share = run.IsWhole ? Math.Floor(lasting.Share) : lasting.Share;
        double down = (times.Repair - times.Start).TotalSeconds;
        double rest = (repair - times.Repair).TotalSeconds;

        // A failure destroys writes from before its start. Those of an earlier failure's start do not count.
        SimDuration from = run.Earlier is null ? SimDuration.Zero : times.Start - (run.Delay / 4);
        bool destroysOld = run.Earlier is not null && ExcessWrites(from, times.Start - (run.Delay / 8)) > 0;
        double writes = ExcessWrites(from, end) - (remainder?.WritesIn(rest) ?? 0);
        double seconds =
            ((all.FailedShare - baseline.Share) * all.Seconds) - (remainder?.DowntimeIn(rest) ?? 0);
        bool isStillDown = last.ExcessOver(baseline.Share) > 0;
        return new(
            new Impact(share, Math.Max(0, seconds) - (share * down))
            {
                Writes = writes - lasting.WritesIn(down),
                WritesPerSecond = lasting.WritesPerSecond,
                Remainder = remainder,
                DestroysOldWrites = destroysOld,
            }
        )
        {
            IsStillDown = isStillDown,
            AreWritesKnown = AreKnown(workload) && !destroysOld,
            Gap =
                workload.Requests.IsOfJob ? null
                : isStillDown ? $"requests still fail {times.Recovery} after the repair; raise --recover-for"
                : !run.IsWhole && steady.Requests < RequestsMin ? TooFew(steady) + " or --fault-for"
                : between is { Requests: < RequestsMin } few ? TooFew(few) + " or --fault-for"
                : last.Requests < RequestsMin ? TooFew(last) + " or --recover-for"
                : null,
        };
    }

    private static string TooFew(Period period) =>
        $"fewer than {RequestsMin} requests in {Figures.Length(period.Length)} show the effect; raise the load";

    private static bool AreKnown(WorkloadOutcome workload) =>
        workload.AreAllLossesKnown && workload.LostWrites.All(write => workload.KindOf(write) is not null);

    private static int DestroyedIn(WorkloadOutcome workload, SimDuration start, SimDuration end) =>
        workload.LostWrites.Count(write =>
            write.Invoked >= SimTime.Zero + start
            && write.Invoked < SimTime.Zero + end
            && workload.KindOf(write) == LossKind.Destroyed
        );

    /// <summary>The requests that started in a period.</summary>
    /// <param name="FailedShare">The fraction of the period that failed requests represent.</param>
    private readonly record struct Period(SimDuration Length, int Requests, double FailedShare, int Destroyed)
    {
        public double Seconds => Length.TotalSeconds;

        /// <summary>
        /// Weights a request by the time since the previous one. In a closed loop, the weight is its client's cycle,
        /// because a client that waits for a timeout sends fewer requests.
        /// </summary>
        public static Period Of(
            WorkloadOutcome workload,
            History decided,
            SimDuration? think,
            SimDuration start,
            SimDuration end
        )
        {
            (double failed, double total, int requests) = (0, 0, 0);
            SimTime previous = SimTime.Zero + start;
            bool areRuns = workload.Requests.CountsRuns;
            foreach (Operation one in decided.InvokedIn(previous, SimTime.Zero + end))
            {
                SimDuration weight = think is { } pause
                    ? ((areRuns ? RequestLog.EndOfRun(one) : one.Completed) ?? (SimTime.Zero + end))
                        - one.Invoked
                        + pause
                    : one.Invoked - previous;
                total += weight.TotalSeconds;
                failed += one.IsAnswered ? 0 : weight.TotalSeconds;
                (previous, requests) = (one.Invoked, requests + 1);
            }

            return new(
                end - start,
                requests,
                total > 0 ? failed / total : 0,
                DestroyedIn(workload, start, end)
            );
        }

        /// <summary>Returns the errors and destroyed writes beyond the baseline, as if they lasted.</summary>
        public Impact ImpactOver(Impact baseline) =>
            new(ExcessOver(baseline.Share), 0)
            {
                WritesPerSecond = Math.Max(0, (Destroyed / Seconds) - baseline.WritesPerSecond),
            };

        /// <summary>Returns the failed fraction of the usual successes, or zero if it may be noise.</summary>
        public double ExcessOver(double usual) =>
            FailedShare - usual > 4 * Math.Sqrt(usual * (1 - usual) / Math.Max(1, Requests))
                ? (FailedShare - usual) / (1 - usual)
                : 0;
    }
}
