using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The requests of a <see cref="RequestTable"/> that were sent in some periods and have some kinds.</summary>
/// <param name="table">All requests.</param>
/// <param name="periods">Periods that do not overlap, in order. Their ends are exclusive.</param>
internal sealed class RequestSelection(RequestTable table, (SimTime Start, SimTime End)[] periods)
{
    private RequestSelection? Unfiltered { get; init; }

    private Func<RequestKind, bool>? Filter { get; init; }

    /// <summary>The requests, in the order in which they were sent.</summary>
    public IEnumerable<TimedRequest> Requests
    {
        get
        {
            foreach ((SimTime start, SimTime end) in periods)
            {
                foreach (TimedRequest request in RequestsIn(start, end))
                {
                    yield return request;
                }
            }
        }
    }

    /// <summary>The successes that count toward the throughput of each period.</summary>
    public IReadOnlyList<WindowThroughput> Throughput =>
        field ??= Array.ConvertAll(periods, period => new WindowThroughput(
            RequestsIn(SimTime.Zero, period.End),
            period.Start,
            period.End
        ));

    /// <summary>The counts of each kind, by its number. All selections of the same periods share them.</summary>
    private KindCounts Counts => field ??= Unfiltered?.Counts ?? CountKinds();

    /// <summary>Returns the latencies of the answered requests of some selections, in ascending nanoseconds.</summary>
    public static IReadOnlyList<long> SortLatencies(params IReadOnlyList<RequestSelection> selections)
    {
        IReadOnlyList<long> Sort()
        {
            NumberSorter latencies = new();
            foreach (RequestSelection selection in selections)
            {
                selection.AddLatencies(latencies);
            }

            return latencies.Sort();
        }

        return selections is [var only] ? only.Remember(Sort) : Sort();
    }

    public bool HasPeriods((SimTime Start, SimTime End)[] others) => periods.AsSpan().SequenceEqual(others);

    /// <summary>Narrows the selection to some kinds, such as the reads. Counting them needs no further pass.</summary>
    public RequestSelection Where(Func<RequestKind, bool> includes) =>
        new(table, periods)
        {
            Unfiltered = Unfiltered ?? this,
            Filter = kind => Includes(kind) && includes(kind),
        };

    /// <summary>Counts the requests by their outcome.</summary>
    public RequestTally Count()
    {
        RequestTally tally = default;
        foreach (RequestKind kind in table.Kinds)
        {
            int sent = Counts.Sent[kind.Number];
            if (sent > 0 && Includes(kind))
            {
                int If(bool applies) => applies ? sent : 0;
                tally += new RequestTally(
                    Answered: If(kind.IsAnswered),
                    Served: Counts.Served[kind.Number],
                    Refused: If(!kind.IsAnswered && kind.Outcome == Outcome.Refused),
                    Lost: If(!kind.IsAnswered && kind.Outcome != Outcome.Refused),
                    Aborted: If(kind.Has(RequestTraits.Aborted))
                );
            }
        }

        return tally;
    }

    private bool Includes(RequestKind kind) => Filter?.Invoke(kind) != false;

    private IEnumerable<TimedRequest> RequestsIn(SimTime start, SimTime end) =>
        Filter is null
            ? table.InvokedIn(start, end)
            : table.InvokedIn(start, end).Where(one => Filter(one.Kind));

    private IReadOnlyList<long> Remember(Func<IReadOnlyList<long>> sort) =>
        Filter is null && periods is [var (start, end)] ? table.RememberLatencies(start, end, sort) : sort();

    private void AddLatencies(NumberSorter latencies)
    {
        foreach ((SimTime start, SimTime end) in periods)
        {
            foreach (ArraySegment<TimedRequest> page in table.PagesIn(start, end))
            {
                foreach (TimedRequest request in page.AsSpan())
                {
                    if (request.IsAnswered && Includes(request.Kind))
                    {
                        latencies.Add(request.Latency.Nanoseconds);
                    }
                }
            }
        }
    }

    private KindCounts CountKinds()
    {
        KindCounts counts = new(new int[table.Kinds.Count], new int[table.Kinds.Count]);
        for (int period = 0; period < periods.Length; period++)
        {
            foreach (
                ArraySegment<TimedRequest> page in table.PagesIn(periods[period].Start, periods[period].End)
            )
            {
                foreach (TimedRequest request in page.AsSpan())
                {
                    counts.Sent[request.Kind.Number]++;
                    counts.Served[request.Kind.Number] +=
                        request.IsAnswered && IsInside(request.Ended, period) ? 1 : 0;
                }
            }
        }

        return counts;
    }

    /// <summary>Returns whether a time is in a period or a later one.</summary>
    private bool IsInside(SimTime time, int period)
    {
        while (period < periods.Length && periods[period].End <= time)
        {
            period++;
        }

        return period < periods.Length && periods[period].Start <= time;
    }

    private sealed record KindCounts(int[] Sent, int[] Served);
}

/// <summary>The outcomes of the requests that were sent in a window.</summary>
/// <param name="Answered">The requests that got a definite response.</param>
/// <param name="Served">The answered requests whose response also arrived in the window.</param>
/// <param name="Refused">The failed requests that definitely had no effect.</param>
/// <param name="Lost">The failed requests whose outcome is indeterminate.</param>
/// <param name="Aborted">The aborted transactions, which also count as answered or refused.</param>
internal readonly record struct RequestTally(int Answered, int Served, int Refused, int Lost, int Aborted)
{
    public int Failed => Refused + Lost;

    public int Sent => Answered + Failed;

    public static RequestTally operator +(RequestTally one, RequestTally other) =>
        new(
            one.Answered + other.Answered,
            one.Served + other.Served,
            one.Refused + other.Refused,
            one.Lost + other.Lost,
            one.Aborted + other.Aborted
        );
}
