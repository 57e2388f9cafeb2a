using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>
/// Counts one workload's successes in a window. A system that keeps up is credited with the requests that were sent in
/// the window, so its latency costs it no throughput. One that falls behind is credited only with those that it
/// finished in the window. The trend of the latencies shows which is the case.
/// </summary>
internal sealed class WindowThroughput
{
    /// <summary>The number of standard errors by which the mean latencies of two groups may differ by chance.</summary>
    private const int LatencyNoiseMax = 5;

    /// <summary>The number of standard deviations by which the halves of a steady load may differ by chance.</summary>
    private const int CountNoiseMax = 3;

    /// <summary>The fewest groups into which the requests of a window are divided, so that a trend can show.</summary>
    private const int GroupsMin = 12;

    /// <summary>The successes that were sent before the window's end, in that order. Times are nanoseconds.</summary>
    private readonly IEnumerable<(long Sent, long Replied)> _successes;
    private readonly long _start;
    private readonly long _end;
    private readonly long _total;
    private readonly long _inFlight;
    private readonly long _finishedInSecondHalf;

    /// <summary>Counts the successes. It reads them several times, because a history may not fit in memory.</summary>
    /// <param name="operations">The operations from the start of the run to the window's end, in order.</param>
    /// <param name="start">The start of the window.</param>
    /// <param name="end">The end of the window.</param>
    public WindowThroughput(IEnumerable<TimedRequest> operations, SimTime start, SimTime end)
    {
        (_start, _end) = (start.Nanoseconds, end.Nanoseconds);
        _successes = operations
            .Where(one => one.IsAnswered && !one.Kind.Has(RequestTraits.Aborted))
            .Select(one => (one.Invoked.Nanoseconds, one.Ended.Nanoseconds));
        long finished = 0;
        foreach ((long sent, long replied) in _successes)
        {
            _total++;
            Sent += sent >= _start ? 1 : 0;
            _inFlight += replied >= _end ? 1 : 0;
            finished += replied >= _start && replied < _end ? 1 : 0;
            _finishedInSecondHalf += replied >= _start + ((_end - _start) / 2) && replied < _end ? 1 : 0;
        }

        Counted = finished < Sent && FallsBehind() ? finished : Sent;
    }

    /// <summary>The number of successes that were sent in the window, without aborted transactions.</summary>
    public long Sent { get; }

    /// <summary>The number of successes that count toward the throughput. It is at most <see cref="Sent"/>.</summary>
    public long Counted { get; }

    /// <summary>Whether <see cref="Counted"/> leaves out successes because they finished too late.</summary>
    public bool HasFallenBehind => Counted < Sent;

    /// <summary>The mean time between the successes that were sent in the window, in nanoseconds.</summary>
    private double Interval => (double)(_end - _start) / Sent;

    private bool FallsBehind()
    {
        // The more the latencies vary, the more of them are averaged. A constant service time needs no averaging.
        double noise = LatencyNoiseMax * MeasureNoise();
        double needed = noise * noise / (Interval * Interval);
        long size = (long)Math.Max(1, Math.Min(needed, (Sent + _inFlight) / GroupsMin));
        double tolerance = Math.Max(Interval / 2, noise / Math.Sqrt(size));

        (double fastest, double slowestInFlight) = (double.MaxValue, 0);
        SlowStreak streak = default;
        foreach ((long sent, double latency, bool isInFlight) in Groups(size))
        {
            fastest = Math.Min(fastest, latency);
            slowestInFlight = Math.Max(slowestInFlight, isInFlight ? latency : 0);
            streak = latency > fastest + tolerance ? streak.Add(sent, latency, size) : default;
        }

        double changeMin = Math.Min(tolerance, Math.Max(0, streak.Last - fastest) / 4);
        bool isLasting = (streak.Groups - 2) * size >= _inFlight;

        // A latency that rose in one step and then stayed level is no queue.
        if (isLasting && streak.Peak - Math.Min(streak.First, streak.Last) <= changeMin)
        {
            return false;
        }

        // In a stall, requests wait and replies become rare.
        double missing = Sent - (2 * _finishedInSecondHalf);
        if (
            slowestInFlight > fastest + tolerance
            && missing > Math.Min(CountNoiseMax * Math.Sqrt(Sent), Sent / 2.0)
        )
        {
            return true;
        }

        // A queue makes the latency grow, or fall as it drains. It also falls within a batch, but that does not last.
        double change = streak.Last - streak.First;
        bool hasQueue = change > changeMin || (isLasting && -change > changeMin);

        // Chance also forms short queues below capacity. The system then works them off faster than the load arrives.
        return hasQueue && (streak.Start <= _start || MeasureReplyInterval(streak.Start) > Interval);
    }

    /// <summary>
    /// Returns the root mean square of the drops in latency from one request to the next. In a queue, the latency drops
    /// only after a longer gap between two requests than usual, so that part does not count.
    /// </summary>
    private double MeasureNoise()
    {
        double sum = 0;
        (long Sent, long Replied)? previous = null;
        foreach ((long sent, long replied) in _successes)
        {
            if (previous is { } before)
            {
                double drop = Math.Max(0, before.Replied + Math.Min(sent - before.Sent, Interval) - replied);
                sum += drop * drop;
            }

            previous = (sent, replied);
        }

        return Math.Sqrt(sum / _total);
    }

    /// <summary>Returns the mean time between the replies from an instant until the last one.</summary>
    private double MeasureReplyInterval(long since)
    {
        IEnumerable<long> replies = _successes.Select(one => one.Replied).Where(time => time >= since);
        return (double)(replies.Max() - since) / replies.LongCount();
    }

    /// <summary>Returns the first send time and the mean latency of each group. The last group is complete.</summary>
    private IEnumerable<(long Sent, double Latency, bool IsInFlight)> Groups(long size)
    {
        (long count, long first, double sum, bool isInFlight) = (0, 0, 0, false);
        foreach ((long sent, long replied) in _successes.Skip((int)(_total % size)))
        {
            first = count++ == 0 ? sent : first;
            sum += replied - sent;
            isInFlight |= replied >= _end;
            if (count == size)
            {
                yield return (first, sum / size, isInFlight);
                (count, sum, isInFlight) = (0, 0, false);
            }
        }
    }

    /// <summary>Consecutive slow groups, with the time of their first request and their mean latencies.</summary>
    private readonly record struct SlowStreak(long Start, long Groups, double First, double Peak, double Last)
    {
        /// <summary>Adds a group. A step in latency can fall within the first one, so the second replaces it.</summary>
        public SlowStreak Add(long sent, double latency, long size) =>
            Groups == 0 ? new(sent, 1, latency, latency, latency)
            : Groups == 1 && size > 1 ? new(Start, 2, latency, latency, latency)
            : new(Start, Groups + 1, First, Math.Max(Peak, latency), latency);
    }
}
