using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Recovery;

/// <summary>One activation of a fault, as a possible cause of outages.</summary>
/// <param name="Start">When it began.</param>
/// <param name="End">When it was over, or <see cref="SimTime.MaxValue"/>.</param>
internal readonly record struct Strike(SimTime Start, SimTime End);

/// <summary>
/// Finds the instant at which clients were served again after a fault. A stalled request counts as failed.
/// </summary>
/// <param name="table">The clients' requests.</param>
/// <param name="usualLatency">The usual latency of those requests.</param>
/// <param name="end">When the load ended.</param>
/// <param name="strikes">The activations of all faults that took place, ordered by their start.</param>
internal sealed class RecoveryTime(
    RequestTable table,
    UsualLatency usualLatency,
    SimTime end,
    Strike[] strikes
)
{
    /// <summary>The short period in which at most 1% of the requests may fail after a recovery.</summary>
    public static readonly SimDuration QuietPeriod = 5.Seconds;

    /// <summary>The time after its start within which a fault that is over can still begin an outage.</summary>
    public static readonly SimDuration OnsetWindow = 60.Seconds;

    /// <summary>The long period in which at most 1% may fail, so that a gap between failures is no recovery.</summary>
    private static readonly SimDuration SustainedPeriod = 60.Seconds;

    private static readonly SimDuration EdgePeriod = 1.Seconds;
    private const int RequestsPerAllowedFailure = 100;

    /// <summary>The fewest failures that begin an outage after the <see cref="OnsetWindow"/>.</summary>
    private const int LateFailuresMin = 3;

    /// <summary>If an outage's failure rate predicts this many failures, all are absent once in 1,000 runs.</summary>
    private const int MissingFailuresMin = 7;

    private readonly SimTime[] _starts = [.. strikes.Select(one => one.Start).Distinct()];
    private readonly SimTime[] _ends = [.. strikes.Select(one => one.End).Distinct().Order()];
    private readonly Stalls _stalls = new(table, [.. strikes.Select(one => one.Start)]);
    private readonly Dictionary<Strike, SimTime?> _restoreTimes = [];
    private readonly Dictionary<SimTime, bool> _isRisingSince = [];

    /// <summary>Returns the start of a fault, or of an earlier request that it ended. By default, the former.</summary>
    public Func<SimTime, SimTime> OnsetOf { get; init; } = start => start;

    /// <summary>
    /// Returns the time of the first response after a fault's last outage, or of the last response to a client that had
    /// to wait. Returns the fault's start if there was no outage, and null if it lasted to the end of the run.
    /// </summary>
    public SimTime? RestoreTimeOf(Strike fault)
    {
        if (_restoreTimes.TryGetValue(fault, out SimTime? restored))
        {
            return restored;
        }

        restored = fault.Start;
        SimTime? start = OutageStart(
            fault,
            OnsetOf(fault.Start).NotAfter(_stalls.OnsetOf(fault.Start)),
            isFirst: true
        );
        while (start is not null)
        {
            restored = OutageEnd(start.Value)?.NotBefore(fault.Start);
            start = restored is { } time
                ? OutageStart(fault, time.NotBefore(start.Value + EdgePeriod), isFirst: false)
                : null;
        }

        return _restoreTimes[fault] = restored;
    }

    /// <summary>
    /// Returns the time until which a fault's outage is known to have lasted, if it has no restore time. Returns null
    /// if the fault never ends, requests were still failing and nothing suggests a recovery.
    /// </summary>
    public SimTime? FindCutOff(Strike fault, bool mayRecover)
    {
        // The last failures are not part of the outage if the quiet period would allow them.
        SimTime quietStart = new(Math.Max(0, end.Nanoseconds - QuietPeriod.Nanoseconds));
        int allowed = (table.CountBefore(end) - table.CountBefore(quietStart)) / RequestsPerAllowedFailure;
        Queue<(SimTime Sent, long Requests, long Failures)> lastFailures = [];
        (long requests, long failures) = (0, 0);
        foreach (TimedRequest request in table.InvokedIn(fault.Start, end).SkipWhile(IsServed))
        {
            requests++;
            if (!IsServed(request))
            {
                lastFailures.Enqueue((request.Invoked, requests, ++failures));
                if (lastFailures.Count > allowed + 1)
                {
                    lastFailures.Dequeue();
                }
            }
        }

        if (lastFailures.Count <= allowed)
        {
            return fault.Start;
        }

        (SimTime Sent, long Requests, long Failures) outage = lastFailures.Peek();
        double expectedFailures = (double)(requests - outage.Requests) * outage.Failures / outage.Requests;
        bool hasResumed = expectedFailures >= allowed + MissingFailuresMin;
        return hasResumed || mayRecover || fault.End != SimTime.MaxValue ? outage.Sent : null;
    }

    /// <summary>Returns whether latency was rising at the end, while a fault could still begin an outage.</summary>
    public bool IsOutageAhead(Strike fault, SimTime restored)
    {
        if (OnsetEnd(fault) <= end || restored >= end)
        {
            return false;
        }

        // A later fault can raise the latency in one step, which is no trend.
        SimTime since = _starts
            .Concat(_ends)
            .Where(time => time < end && end - time >= QuietPeriod)
            .Append(restored)
            .Max();
        return _isRisingSince.TryGetValue(since, out bool isRising)
            ? isRising
            : _isRisingSince[since] = LatencyTrend.IsRising(table, since, end);
    }

    private bool IsServed(TimedRequest request) => _stalls.IsServed(request);

    private static SimTime OnsetEnd(Strike fault) => fault.End.NotBefore(fault.Start + OnsetWindow);

    private static SimTime FirstAtOrAfter(SimTime[] times, SimTime from) =>
        (Array.BinarySearch(times, from) is var found && found < 0 ? ~found : found) is var index
        && index < times.Length
            ? times[index]
            : SimTime.MaxValue;

    /// <summary>
    /// Returns when the first failed request of a fault's next outage was sent, or null if there is none. A later fault
    /// gets the outages that begin in its own time.
    /// </summary>
    private SimTime? OutageStart(Strike fault, SimTime from, bool isFirst)
    {
        SimTime until = isFirst ? OnsetEnd(fault) : fault.End;
        SimTime? Search(SimTime limit) =>
            FirstFailure(from, limit.NotAfter(until), isFirst ? fault.Start : null);

        foreach (
            Strike later in strikes.SkipWhile(one => one.Start <= fault.Start).TakeWhile(_ => from < until)
        )
        {
            if (later.Start < fault.Start + QuietPeriod && !TakesOver(later, fault))
            {
                continue;
            }

            if (Search(EdgeOf(later.Start)) is { } start)
            {
                return start;
            }

            if (OnsetEnd(later) >= until || RestoreTimeOf(later) is not { } restored)
            {
                return null;
            }

            from = from.NotBefore(OnsetEnd(later)).NotBefore(restored);
        }

        return Search(until);
    }

    /// <summary>Returns whether clients were served after a fault, and failed as soon as the next one struck.</summary>
    private bool TakesOver(Strike later, Strike fault)
    {
        if (later.Start < fault.Start + EdgePeriod)
        {
            return false;
        }

        SimTime edge = EdgeOf(later.Start);
        return table.InvokedIn(fault.Start, edge).Any(IsServed)
            && table
                .InvokedIn(edge, later.Start + EdgePeriod)
                .Concat(table.InvokedIn(later.Start, end).Take(1))
                .Any(one => !IsServed(one));
    }

    /// <summary>
    /// Returns the start of a fault, or when the first request was sent that was in flight at that time and failed. A
    /// request that had already taken twice as long as usual was in trouble before the fault.
    /// </summary>
    private SimTime EdgeOf(SimTime fault)
    {
        SimTime earliest = new(Math.Max(0, fault.Nanoseconds - usualLatency.LimitAt(fault).Nanoseconds));
        return table
            .InvokedIn(earliest, fault)
            .Where(one => !IsServed(one) && one.Ended >= fault)
            .Min(one => (SimTime?)one.Invoked)
            ?? fault;
    }

    /// <summary>
    /// Returns when the first failed request of a period was sent that begins an outage. The longer after the fault it
    /// was sent, the more failures must follow it.
    /// </summary>
    /// <param name="faultStart">The start of the fault, or null if clients have already recovered from it once.</param>
    private SimTime? FirstFailure(SimTime from, SimTime until, SimTime? faultStart)
    {
        using var quiet = new FailureCount(table, IsServed, from, until);
        using var sustained = new FailureCount(table, IsServed, from, until);
        foreach (TimedRequest operation in table.InvokedIn(from, until))
        {
            SimTime sent = operation.Invoked;
            quiet.ExtendTo(sent + QuietPeriod);
            sustained.ExtendTo(sent + SustainedPeriod);
            bool isLasting =
                sent < faultStart + OnsetWindow
                || sustained is { IsHealthy: false, Failures: >= LateFailuresMin };
            if (!IsServed(operation) && (sent < faultStart + QuietPeriod || (!quiet.IsHealthy && isLasting)))
            {
                return sent;
            }

            quiet.Remove(operation);
            sustained.Remove(operation);
        }

        return null;
    }

    /// <summary>Returns when clients were served again after a failed request, or null if they never were.</summary>
    private SimTime? OutageEnd(SimTime start)
    {
        (SimTime nextFault, SimTime edge) = (start, start);
        using var quiet = new FailureCount(table, IsServed, start, SimTime.MaxValue);
        using var sustained = new FailureCount(table, IsServed, start, SimTime.MaxValue);
        foreach (TimedRequest candidate in table.InvokedIn(start, SimTime.MaxValue))
        {
            (SimTime since, SimTime quietEnd) = (candidate.Invoked, candidate.Invoked + QuietPeriod);
            if (quietEnd > end)
            {
                return null;
            }

            if (nextFault < quietEnd)
            {
                nextFault = FirstAtOrAfter(_starts, quietEnd);
                edge = nextFault < end ? EdgeOf(nextFault) : nextFault;
            }

            quiet.ExtendTo(quietEnd);
            sustained.ExtendTo(
                (since + SustainedPeriod)
                    .NotAfter(edge)
                    .NotAfter(FirstAtOrAfter(_ends, quietEnd))
                    .NotBefore(quietEnd)
            );
            if (IsServed(candidate) && quiet.IsHealthy && sustained.IsHealthy)
            {
                return FirstServedAt([.. table.InvokedIn(since, quietEnd)], since)
                    ?.NotBefore(_stalls.LastEndOf(start, since));
            }

            quiet.Remove(candidate);
            sustained.Remove(candidate);
        }

        return null;
    }

    /// <summary>
    /// Returns when the affected clients were served again. In a partial outage the others never stopped
    /// getting responses, so this looks for requests that took over twice the longest latency at the end of the
    /// quiet period.
    /// </summary>
    private SimTime? FirstServedAt(TimedRequest[] quiet, SimTime since)
    {
        TimedRequest[] answered = [.. quiet.Where(IsServed)];
        SimDuration usual = answered
            .Where(operation => operation.Invoked >= since + QuietPeriod - EdgePeriod)
            .Select(operation => operation.Latency)
            .Aggregate(SimDuration.Zero, (longest, length) => length > longest ? length : longest);
        TimedRequest[] first = [.. answered.TakeWhile(operation => operation.Invoked < since + EdgePeriod)];
        return first.Where(operation => operation.Latency > usual * 2).Max(operation => operation.Completed)
            ?? first.Min(operation => operation.Completed);
    }

    /// <summary>Counts requests and failures in a window that slides forward over a history.</summary>
    private sealed class FailureCount : IDisposable
    {
        private readonly IEnumerator<TimedRequest> _upcomingOperations;
        private readonly Func<TimedRequest, bool> _isServed;
        private readonly SimTime _until;
        private bool _hasMore;
        private long _requestCount;

        /// <summary>Creates an empty window.</summary>
        /// <param name="until">The time from which failures are those of another fault.</param>
        public FailureCount(
            RequestTable table,
            Func<TimedRequest, bool> isServed,
            SimTime start,
            SimTime until
        )
        {
            (_isServed, _until) = (isServed, until);
            _upcomingOperations = table.InvokedIn(start, SimTime.MaxValue).GetEnumerator();
            _hasMore = _upcomingOperations.MoveNext();
        }

        public long Failures { get; private set; }

        public bool IsHealthy => Failures * RequestsPerAllowedFailure <= _requestCount;

        public void ExtendTo(SimTime end)
        {
            for (
                ;
                _hasMore && _upcomingOperations.Current.Invoked < end;
                _hasMore = _upcomingOperations.MoveNext()
            )
            {
                _requestCount++;
                Failures +=
                    !_isServed(_upcomingOperations.Current) && _upcomingOperations.Current.Invoked < _until
                        ? 1
                        : 0;
            }
        }

        public void Remove(TimedRequest oldest)
        {
            _requestCount--;
            Failures -= _isServed(oldest) ? 0 : 1;
        }

        public void Dispose() => _upcomingOperations.Dispose();
    }
}
