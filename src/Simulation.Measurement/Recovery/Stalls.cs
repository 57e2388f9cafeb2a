using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Measurement.Recovery;

/// <summary>
/// Finds the requests that succeeded only because their client outwaited an outage. Such a request took far longer
/// than those before it and longer than those after it. In a system that is merely slower, its neighbours are slow too.
/// </summary>
/// <param name="table">The requests.</param>
/// <param name="faults">The start of each fault, in order.</param>
internal sealed class Stalls(RequestTable table, SimTime[] faults)
{
    /// <summary>The longest wait that is never an outage.</summary>
    private static readonly SimDuration WaitMax = 2.Seconds;

    /// <summary>The default timeout. Once a stall has begun, requests that wait longer prolong it.</summary>
    private static readonly SimDuration WaitInStallMax = 1.Seconds;

    private const int SampleSize = 100;
    private const double FactorBefore = 4;

    /// <summary>How much longer than any recent gap between answers a silence is.</summary>
    private const int SilenceFactor = 2;

    /// <summary>The requests after a stall wait for its backlog, so this factor is small.</summary>
    private const double FactorAfter = 1.25;

    /// <summary>The periods in which a stalled request was waiting, in order.</summary>
    private List<(SimTime Start, SimTime End)> Periods => field ??= FindPeriods();

    /// <summary>Returns whether a request was answered without waiting for the end of a stall.</summary>
    public bool IsServed(TimedRequest request) =>
        request.IsAnswered && (request.Latency <= WaitInStallMax || !IsInStall(request.Invoked));

    /// <summary>Returns when the last stall ended that began in a period, or the period's start if none did.</summary>
    public SimTime LastEndOf(SimTime start, SimTime end) =>
        Periods
            .Where(one => start <= one.Start && one.Start < end)
            .Select(one => one.End)
            .LastOrDefault(start);

    /// <summary>
    /// Returns the start of a fault, or of the stalled request that it caught. A closed loop may send no other.
    /// </summary>
    public SimTime OnsetOf(SimTime fault) =>
        Periods
            .Where(one => one.Start < fault && fault + WaitMax < one.End)
            .Where(one =>
                !faults.Any(other => other < fault && other < one.End && one.Start < other + WaitMax)
            )
            .Select(one => one.Start)
            .FirstOrDefault(fault);

    private bool IsInStall(SimTime sent) => Periods.Exists(one => one.Start <= sent && sent < one.End);

    private List<(SimTime Start, SimTime End)> FindPeriods()
    {
        List<(SimTime Start, SimTime End)> periods = [];
        PriorityQueue<TimedRequest, SimTime> inFlight = new();
        Queue<TimedRequest> recent = [];
        SimDuration beforeStall = SimDuration.Zero;
        foreach (
            TimedRequest request in table
                .InvokedIn(SimTime.Zero, SimTime.MaxValue)
                .Where(one => one.IsAnswered)
        )
        {
            while (inFlight.TryPeek(out _, out SimTime ended) && ended <= request.Invoked)
            {
                recent.Enqueue(inFlight.Dequeue());
                if (recent.Count > SampleSize)
                {
                    recent.Dequeue();
                }
            }

            if (request.Latency > WaitInStallMax && !(periods is [.., var last] && request.Ended <= last.End))
            {
                if (
                    periods is [.., var open]
                    && request.Invoked <= open.End + WaitMax
                    && (IsSlowerThan(request, [beforeStall], FactorBefore) || IsStalled(request, recent))
                )
                {
                    periods[^1] = (open.Start, request.Ended);
                }
                else if (recent.Count > 0 && IsStalled(request, recent))
                {
                    periods.Add((request.Invoked, request.Ended));
                    beforeStall = recent.Max(one => one.Latency);
                }
            }

            // One stall must not hide the next.
            if (!(periods is [.., var latest] && request.Invoked < latest.End))
            {
                inFlight.Enqueue(request, request.Ended);
            }
        }

        return periods;
    }

    /// <summary>In a system that is already slow, a stall adds little to a latency, but no answer arrives.</summary>
    private bool IsStalled(TimedRequest request, Queue<TimedRequest> recent)
    {
        SimDuration usual = recent.Max(one => one.Latency);
        bool isFarSlower = IsSlowerThan(request, [usual], FactorBefore);
        return request.Latency > WaitMax
            && (isFarSlower || request.Latency > usual + WaitMax)
            && IsSlowerThan(request, LatenciesAfter(request), FactorAfter)
            && (isFarSlower || SpansSilence(request, recent));
    }

    private bool SpansSilence(TimedRequest request, Queue<TimedRequest> recent)
    {
        SimDuration silence = LongestGap(
            table
                .InvokedIn(recent.Min(one => one.Invoked), request.Ended)
                .Where(one => one.IsAnswered && request.Invoked <= one.Ended && one.Ended <= request.Ended)
                .Select(one => one.Ended)
                .Append(request.Invoked)
        );
        return recent.Count > 1
            && silence
                > SimDuration.Max(WaitMax, LongestGap(recent.Select(one => one.Ended)) * SilenceFactor);
    }

    private static SimDuration LongestGap(IEnumerable<SimTime> times)
    {
        SimTime[] sorted = [.. times.Order()];
        return sorted.Zip(sorted.Skip(1), (one, next) => next - one).DefaultIfEmpty().Max();
    }

    private static bool IsSlowerThan(
        TimedRequest request,
        IEnumerable<SimDuration> latencies,
        double factor
    ) => latencies.All(latency => latency.Nanoseconds * factor < request.Latency.Nanoseconds);

    /// <summary>
    /// Returns the latencies of the next requests that ended before another fault began. If there are none, those that
    /// were sent in the second half of the wait count.
    /// </summary>
    private SimDuration[] LatenciesAfter(TimedRequest slow)
    {
        SimDuration[] Sample(SimTime start, SimTime end, SimTime endedBy) =>
            [
                .. table
                    .InvokedIn(start, end)
                    .Take(SampleSize)
                    .Where(one => one.IsAnswered && one.Ended <= endedBy)
                    .Select(one => one.Latency),
            ];

        SimTime next = faults.FirstOrDefault(start => start > slow.Ended, SimTime.MaxValue);
        return Sample(slow.Ended, next, next) is [_, ..] later
            ? later
            : Sample(slow.Invoked + (slow.Latency / 2), slow.Ended, SimTime.MaxValue);
    }
}
