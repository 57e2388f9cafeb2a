using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures the longest period without a successful operation, apart from time without load.</summary>
internal sealed class LongestOutage
{
    /// <summary>Fewer failures in less than <see cref="OpenOutageMin"/> at the end of a load may be chance.</summary>
    private const int OpenFailuresMin = 5;

    private static readonly SimDuration OpenOutageMin = 1.Seconds;

    private readonly WorkloadRecord[] _records;
    private readonly IReadOnlyList<long> _starts;
    private readonly IReadOnlyList<long> _successEnds;
    private readonly IReadOnlyList<long> _failureStarts;
    private readonly IReadOnlyList<long> _failureEnds;

    private LongestOutage(RunEvidence run, MetricQuery query)
    {
        (
            NumberSorter starts,
            NumberSorter successEnds,
            NumberSorter failureStarts,
            NumberSorter failureEnds
        ) = (new(), new(), new(), new());
        foreach (TimedRequest request in run.InvokedOperations(query))
        {
            starts.Add(request.Invoked.Nanoseconds);
            (request.IsAnswered ? successEnds : failureEnds).Add(
                (request.Completed ?? request.Invoked).Nanoseconds
            );
            if (!request.IsAnswered)
            {
                failureStarts.Add(request.Invoked.Nanoseconds);
            }
        }

        _records = [.. run.RecordsOf(query)];
        (_starts, _successEnds) = (starts.Sort(), successEnds.Sort());
        (_failureStarts, _failureEnds) = (failureStarts.Sort(), failureEnds.Sort());
    }

    /// <summary>Returns the duration, or a lower bound if the load or the run ended during the outage.</summary>
    public static MetricReading? Measure(RunEvidence run, MetricQuery query)
    {
        (SimDuration? longest, string? whyOpen) = (null, null);
        foreach (Window part in query.Window.Parts)
        {
            LongestOutage outages = new(run, query with { Window = part });
            if (outages._starts.Count > 0)
            {
                (SimDuration length, string? reason) = outages.Measure(
                    run.Facts,
                    part with
                    {
                        HasFixedEnd = query.Window.HasFixedEnd,
                    }
                );
                (longest, whyOpen) = (longest > length ? longest : length, whyOpen ?? reason);
            }
        }

        return longest is not { } known ? null
            : whyOpen is null ? new MetricReading.Length(known)
            : new MetricReading.AtLeast(new MetricReading.Length(known), whyOpen);
    }

    /// <summary>Returns the number of sorted times that are before a limit.</summary>
    private static int CountBefore(IReadOnlyList<long> times, long limit)
    {
        (int low, int high) = (0, times.Count);
        while (low < high)
        {
            int middle = low + ((high - low) / 2);
            (low, high) = times[middle] < limit ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private (SimDuration Length, string? WhyOpen) Measure(RunFacts facts, Window window)
    {
        SimTime last = _records.Min(record => facts.LoadPeriodOf(record).Start).NotBefore(window.Start);
        SimTime end = _records.Max(record => facts.LoadPeriodOf(record).End).NotAfter(window.End);
        (SimDuration longest, SimTime longestEnd) = (SimDuration.Zero, window.Start);
        foreach (long success in _successEnds)
        {
            SimTime next = new SimTime(success).NotAfter(window.End);
            if (next - last > longest && OutageIn(last, next) is var length && length > longest)
            {
                (longest, longestEnd) = (length, next);
            }

            last = next;
        }

        SimDuration final = end > last ? OutageIn(last, end) : SimDuration.Zero;
        bool isOpen = end > last && HasFailure(last, end);

        bool isChance = final < OpenOutageMin && CountFailures(last, end) < OpenFailuresMin;

        // A shorter outage than an earlier one is taken for its repetition, unless a new fault has begun since.
        bool isRepetition =
            final <= longest
            && !facts.Faults.Any(one => !one.TouchedNothing && one.Start >= longestEnd && one.Start < end);
        string? whyOpen = isOpen
            ? WhyOpen(facts, window, end, mayBeLongest: !isChance && !isRepetition)
            : null;
        return (final > longest ? final : longest, whyOpen);
    }

    /// <summary>Returns what cut off the last outage, or null if that leaves the longest outage certain.</summary>
    private string? WhyOpen(RunFacts facts, Window window, SimTime loadEnd, bool mayBeLongest)
    {
        bool reachesRunEnd = loadEnd >= _records[0].End;
        if (reachesRunEnd && facts.StoppedBecause is not null)
        {
            return "The run stopped during an outage. Remove the stop condition, or limit the check with 'during'.";
        }

        if (mayBeLongest && reachesRunEnd && !window.HasFixedEnd)
        {
            return "The run ended during an outage. Extend the run, or limit the check to a time range with 'during'.";
        }

        return mayBeLongest && loadEnd < window.End
            ? "The load ended during an outage. Let it run longer, or limit the check to the time of the load."
            : null;
    }

    /// <summary>
    /// Returns the outage between two successes. That is all of the time if an operation failed, a client was down or
    /// an operation waited for most of it. Otherwise the clients were idle, and only the wait counts.
    /// </summary>
    private SimDuration OutageIn(SimTime start, SimTime end)
    {
        int sent = CountBefore(_starts, start.Nanoseconds + 1);
        int ended =
            CountBefore(_successEnds, start.Nanoseconds + 1)
            + CountBefore(_failureEnds, start.Nanoseconds + 1);
        SimTime waitStart =
            sent > ended ? start
            : sent < _starts.Count ? new SimTime(_starts[sent]).NotAfter(end)
            : end;
        bool isOutage =
            (end - waitStart) * 2 >= end - start
            || HasFailure(start, end)
            || _records.Any(record => record.HasClientOutageIn(start, end));
        return end - (isOutage ? start : waitStart);
    }

    private bool HasFailure(SimTime start, SimTime end) => CountFailures(start, end) > 0;

    private int CountFailures(SimTime start, SimTime end) =>
        CountBefore(_failureStarts, end.Nanoseconds) - CountBefore(_failureEnds, start.Nanoseconds + 1);
}
