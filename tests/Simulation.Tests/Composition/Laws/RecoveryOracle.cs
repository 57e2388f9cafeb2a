namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// Computes the RTO as the topic <c>recovery</c> defines it, for runs that are shorter than a minute. It does not
/// divide failures between faults that overlap, or that start within 5 s of each other. It leaves stalls to
/// <c>StallLawTests</c>, so it has no answer if a reply took over 2 s.
/// </summary>
/// <param name="scenario">The scenario that ran.</param>
/// <param name="requests">The requests of one workload, in the order in which they were sent.</param>
/// <param name="isScripted">Whether the requests are runs of a function.</param>
/// <param name="isRecovering">Whether the run ended during a failover or restart, which no history shows.</param>
/// <param name="loadEnd">When the workload stops sending requests.</param>
internal sealed class RecoveryOracle(
    MetricScenario scenario,
    List<ExportedCall> requests,
    bool isScripted,
    bool isRecovering,
    long loadEnd
)
{
    private const long Quiet = 5 * Period.Second;
    private const long Minute = 60 * Period.Second;

    private readonly Period[] _faults =
    [
        .. scenario
            .Faults.SelectMany(fault => fault.Periods)
            .Where(period => period.Start < scenario.Duration),
    ];

    private bool MayHaveStalled =>
        requests.Exists(one => one.IsSuccess && one.Ended - one.Sent > 2 * Period.Second);

    /// <summary>Returns the worst RTO of a window's faults, or null if the oracle cannot determine it.</summary>
    public static Reading? WorstIn(MetricWindow window, MetricScenario scenario, RecoveryOracle[] workloads)
    {
        Period span = new(window.Periods[0].Start, window.Periods[^1].End);
        Period[] faults =
        [
            .. (window.Fault?.Periods ?? scenario.Faults.SelectMany(fault => fault.Periods))
                .Where(period => period.Start < scenario.Duration)
                .OrderBy(period => period.Start),
        ];
        List<Reading> counted = [];
        foreach (Period fault in faults)
        {
            bool isOfWarmup = fault.Start < span.Start && span.Start == scenario.Warmup;
            bool isNext = fault == Array.Find(faults, one => one.Start >= span.Start);
            if (!isOfWarmup && !isNext && !span.Contains(fault.Start))
            {
                continue;
            }

            Reading?[] times =
            [
                .. workloads.Select(workload =>
                    workload.MayHaveStalled ? null : workload.RecoveryTime(fault)
                ),
            ];
            if (times.Contains(null))
            {
                return null;
            }

            Reading worst = new(
                times.Max(time => time!.Value.Value),
                times.Any(time => time!.Value.IsLowerBound)
            );

            // A fault that met no request leaves the RTO open, unless an earlier repetition met one.
            bool isIgnored = worst.Value is null && counted.Count > 0 && workloads[0].IsRepetition(fault);
            if (isOfWarmup ? fault.Start + worst.Value > span.Start : !isIgnored)
            {
                counted.Add(worst);
            }
        }

        double? longest = counted.Max(time => time.Value);
        return longest is null or double.PositiveInfinity
            ? new(longest)
            : new(longest, counted.Exists(time => time.IsLowerBound || time.Value is null));
    }

    private Reading? RecoveryTime(Period fault)
    {
        long next = FirstFrom(fault.Start + 1, _faults.Select(one => one.Start));
        List<ExportedCall> failures = requests.FindAll(request =>
            !request.IsSuccess && (request.Sent >= fault.Start || (isScripted && request.Ended > fault.Start))
        );
        if (failures.Count == 0)
        {
            return new(
                requests.Exists(request => request.Sent >= fault.Start) ? 0 : null,
                IsSlowingSince(fault.Start)
            );
        }

        if (
            next < fault.Start + Quiet
            || Array.Exists(_faults, other => other != fault && other.Contains(fault.Start))
        )
        {
            return null;
        }

        long until = OnsetOf(next);
        ExportedCall? first = failures.Find(failure =>
            failure.Sent < until && (failure.Sent < fault.Start + Quiet || !IsHealthy(failure, Quiet, until))
        );
        long end = fault.Start;
        while (first is not null)
        {
            long start = first.Sent;
            if (
                requests.Find(one => one.Sent >= start && one.IsSuccess && EndsOutage(one))
                is not { } recovered
            )
            {
                return CutOff(fault, failures);
            }

            end = Math.Max(fault.Start, ReplyTime(recovered.Sent));
            Period rest = new(Math.Max(end, start + Period.Second), Math.Min(fault.End, until));
            first = failures.Find(failure => rest.Contains(failure.Sent) && IsRelapse(failure, rest.End));
        }

        return new(end - fault.Start, IsSlowingSince(end));
    }

    /// <summary>Returns whether the run ended in its slowest quarter since a time, with a grown queue.</summary>
    private bool IsSlowingSince(long served)
    {
        long start = _faults
            .SelectMany(one => (long[])[one.Start, one.End])
            .Where(time => time <= scenario.Duration - Quiet)
            .Append(served)
            .Max();
        long quarter = (scenario.Duration - start) / 4;
        List<ExportedCall>[] answers =
        [
            .. Enumerable
                .Range(0, 4)
                .Select(index =>
                    SentIn(new(start + (index * quarter), start + ((index + 1) * quarter)))
                        .FindAll(one => one.IsSuccess)
                ),
        ];
        if (loadEnd < scenario.Duration || answers[3].Count == 0)
        {
            return false;
        }

        double[] latency =
        [
            .. answers.Where(part => part.Count > 0).Select(part => part.Average(one => one.Latency)),
        ];
        double inFlight = (latency[^1] - latency.Min()) * answers[3].Count / quarter;
        return latency[^1] >= latency.Max()
            && inFlight >= 5
            && 16 * inFlight * inFlight >= answers.Sum(part => part.Count);
    }

    /// <summary>Returns whether a failure after a recovery begins another outage.</summary>
    private bool IsRelapse(ExportedCall failure, long until) =>
        !IsHealthy(failure, Quiet, until)
        && !IsHealthy(failure, Minute, until)
        && SentIn(new(failure.Sent, until)).Count(request => !request.IsSuccess) >= 3;

    private bool EndsOutage(ExportedCall success)
    {
        long time = success.Sent;
        long start = FirstFrom(time + Quiet, _faults.Select(one => one.Start));
        long heal = FirstFrom(time + Quiet, _faults.Select(one => one.End));
        return time + Quiet <= scenario.Duration
            && IsHealthy(success, Quiet)
            && IsHealthy(success, Math.Max(Quiet, Math.Min(Minute, Math.Min(OnsetOf(start), heal) - time)));
    }

    /// <summary>Returns the start of a fault, or when the first request was sent that it failed in flight.</summary>
    private long OnsetOf(long start)
    {
        long usual = ExportedCall.SlowestAnswerBefore(start, SentIn(new(0, start)));
        return SentIn(new(start - (2 * usual), start)).Find(one => !one.IsSuccess && one.Ended >= start)?.Sent
            ?? start;
    }

    /// <summary>Returns when the requests of the first second that had to wait, or else any, were answered.</summary>
    private long ReplyTime(long recovered)
    {
        List<ExportedCall> SuccessesOfSecond(int second) =>
            requests.FindAll(one =>
                one.IsSuccess && one.Sent >= recovered && (one.Sent - recovered) / Period.Second == second
            );
        long usual = SuccessesOfSecond(4).Select(one => one.Latency).DefaultIfEmpty().Max();
        return SuccessesOfSecond(0).Where(one => one.Latency > 2 * usual).Max(one => (long?)one.Ended)
            ?? SuccessesOfSecond(0).Min(one => one.Ended);
    }

    /// <summary>Returns the RTO of an outage that was not seen to end.</summary>
    private Reading? CutOff(Period fault, List<ExportedCall> failures)
    {
        if (IsRepetition(fault))
        {
            return null;
        }

        int tolerated = requests.Count(one => one.Sent >= scenario.Duration - Quiet) / 100;
        failures = [.. failures.Where(one => one.Sent >= fault.Start).SkipLast(tolerated)];
        if (failures.Count == 0)
        {
            return new(0, IsLowerBound: true);
        }

        Period outage = new(failures[0].Sent, failures[^1].Sent + 1);
        double failureRate = (double)failures.Count / SentIn(outage).Count;
        bool hasResumed = failureRate * requests.Count(one => one.Sent >= outage.End) >= tolerated + 7;
        return fault.End == long.MaxValue && !hasResumed && !isRecovering && loadEnd >= scenario.Duration
            ? Reading.Never
            : new(failures[^1].Sent - fault.Start, IsLowerBound: true);
    }

    /// <summary>Returns whether at most 1% of the requests failed in a period that starts with one of them.</summary>
    /// <param name="first">That request. Others may have been sent before it at the same instant.</param>
    /// <param name="length">The length of the period.</param>
    /// <param name="until">The time from which failures are those of another fault.</param>
    private bool IsHealthy(ExportedCall first, long length, long until = long.MaxValue)
    {
        List<ExportedCall> sent =
        [
            .. SentIn(new(first.Sent, first.Sent + length)).SkipWhile(one => one != first),
        ];
        return 100 * sent.Count(request => !request.IsSuccess && request.Sent < until) <= sent.Count;
    }

    private bool IsRepetition(Period fault) =>
        scenario.Faults.Any(one => one.Periods.Skip(1).Contains(fault));

    private List<ExportedCall> SentIn(Period period) =>
        requests.FindAll(request => period.Contains(request.Sent));

    private static long FirstFrom(long time, IEnumerable<long> times) =>
        times.Where(one => one >= time).DefaultIfEmpty(long.MaxValue).Min();
}
