using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>
/// The times and kinds of a workload's requests, from one pass over its history. Expectations, stored measurements and
/// reports all count these. A long table is archived, so its memory use is flat. Concurrent reads are safe.
/// </summary>
internal sealed class RequestTable
{
    private const int PageLength = 512;
    private const int PagesInMemoryMax = 128;
    private const int ArchivedBytesInMemoryMax = 1 << 20;
    private const int SelectionsMax = 16;

    private readonly List<RequestKind> _kinds = [];
    private readonly List<Page> _pages = [];
    private Archive? _archive;
    private UnpackedPage? _latestPage;

    /// <summary>The latest selections, which remember their counts. A race between threads costs only time.</summary>
    private RequestSelection[] _selections = [];

    /// <summary>The latencies of the longest range so far. Those of every window would take too much memory.</summary>
    private SortedRange? _sorted;

    /// <summary>Reads the requests.</summary>
    /// <param name="requests">The operations in order of invocation. They may be lent.</param>
    /// <param name="regionOfProcess">The region of each process, by its number.</param>
    public RequestTable(IEnumerable<Operation> requests, IReadOnlyList<string> regionOfProcess)
    {
        List<TimedRequest> page = [];
        PackedWriter writer = new();
        foreach (Operation request in requests)
        {
            string region =
                (uint)request.Process < regionOfProcess.Count ? regionOfProcess[request.Process] : "";
            page.Add(new(request.Invoked, request.Completed ?? SimTime.MaxValue, KindOf(request, region)));
            if (page.Count == PageLength)
            {
                AddPage(page, writer);
            }
        }

        if (page.Count > 0)
        {
            AddPage(page, writer);
        }
    }

    public int Count { get; private set; }

    /// <summary>The kinds, in order of their first request.</summary>
    public IReadOnlyList<RequestKind> Kinds => _kinds;

    /// <summary>Selects the requests that were sent in a period. The end is exclusive.</summary>
    public RequestSelection In(SimTime start, SimTime end) => In([(start, end)]);

    /// <summary>Selects the requests that were sent in some periods. Equal periods are counted only once.</summary>
    /// <param name="periods">Periods that do not overlap, in order.</param>
    public RequestSelection In(IEnumerable<(SimTime Start, SimTime End)> periods)
    {
        (SimTime Start, SimTime End)[] key = [.. periods];
        RequestSelection? selection = Array.Find(_selections, one => one.HasPeriods(key));
        if (selection is null)
        {
            selection = new(this, key);
            _selections = [selection, .. _selections.Take(SelectionsMax - 1)];
        }

        return selection;
    }

    /// <summary>Returns the requests that were sent in a period, in that order.</summary>
    public IEnumerable<TimedRequest> InvokedIn(SimTime start, SimTime end)
    {
        foreach (ArraySegment<TimedRequest> page in PagesIn(start, end))
        {
            foreach (TimedRequest request in page)
            {
                yield return request;
            }
        }
    }

    /// <summary>Returns the same requests as <see cref="InvokedIn"/> in pieces, for fast loops.</summary>
    public IEnumerable<ArraySegment<TimedRequest>> PagesIn(SimTime start, SimTime end)
    {
        for (
            int page = Math.Max(0, CountPagesBefore(start) - 1);
            page < _pages.Count && _pages[page].Start < end;
            page++
        )
        {
            TimedRequest[] requests = Read(page);
            int first = CountBefore(requests, start);
            yield return new(requests, first, Math.Max(0, CountBefore(requests, end) - first));
        }
    }

    /// <summary>Returns the number of requests that were sent before a time.</summary>
    public int CountBefore(SimTime time) =>
        CountPagesBefore(time) - 1 is >= 0 and var page
            ? (page * PageLength) + CountBefore(Read(page), time)
            : 0;

    /// <summary>Returns the sorted latencies of a period. They are sorted only once for the whole run.</summary>
    public IReadOnlyList<long> RememberLatencies(SimTime start, SimTime end, Func<IReadOnlyList<long>> sort)
    {
        (int first, int last, SortedRange? known) = (CountBefore(start), CountBefore(end), _sorted);
        if (known is not null && (known.First, known.End) == (first, last))
        {
            return known.Latencies;
        }

        IReadOnlyList<long> sorted = sort();
        _sorted = known?.End - known?.First >= last - first ? known : new(first, last, sorted);
        return sorted;
    }

    private static int CountBefore(TimedRequest[] requests, SimTime time)
    {
        (int low, int high) = (0, requests.Length);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = requests[middle].Invoked < time ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private int CountPagesBefore(SimTime time)
    {
        (int low, int high) = (0, _pages.Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = _pages[middle].Start < time ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private RequestKind KindOf(Operation request, string region)
    {
        RequestTraits traits = RequestKind.TraitsOf(request);
        foreach (RequestKind kind in _kinds)
        {
            if (
                kind.Traits == traits
                && kind.Outcome == request.Outcome
                && kind.Function == request.Function
                && kind.Region == region
            )
            {
                return kind;
            }
        }

        _kinds.Add(new(_kinds.Count, request.Function, region, request.Outcome, traits));
        return _kinds[^1];
    }

    /// <summary>Moves some requests into a new page.</summary>
    private void AddPage(List<TimedRequest> requests, PackedWriter writer)
    {
        SimTime start = requests[0].Invoked;
        _pages.Add(
            _pages.Count < PagesInMemoryMax
                ? new(start, [.. requests], default)
                : new(start, null, Pack(requests, writer))
        );
        Count += requests.Count;
        requests.Clear();
    }

    private ArchivedBytes Pack(List<TimedRequest> requests, PackedWriter writer)
    {
        writer.Clear();
        SimTime previous = requests[0].Invoked;
        foreach (TimedRequest request in requests)
        {
            writer.Number((request.Invoked - previous).Nanoseconds);
            writer.Number(request.Ended.Nanoseconds - request.Invoked.Nanoseconds);
            writer.Count((ulong)request.Kind.Number);
            previous = request.Invoked;
        }

        return (_archive ??= Archive.OnDisk(ArchivedBytesInMemoryMax)).Add(writer.Written);
    }

    private TimedRequest[] Read(int page) =>
        _pages[page].Requests
        ?? (
            _latestPage is { } latest && latest.Number == page ? latest : _latestPage = Unpack(page)
        ).Requests;

    private UnpackedPage Unpack(int page)
    {
        var requests = new TimedRequest[Math.Min(PageLength, Count - (page * PageLength))];
        PackedReader reader = new(_pages[page].Packed.Read());
        long invoked = _pages[page].Start.Nanoseconds;
        for (int index = 0; index < requests.Length; index++)
        {
            invoked += reader.Number();
            requests[index] = new(new(invoked), new(invoked + reader.Number()), _kinds[(int)reader.Count()]);
        }

        return new(page, requests);
    }

    /// <summary>Consecutive requests, which are either in memory or packed.</summary>
    private sealed record Page(SimTime Start, TimedRequest[]? Requests, ArchivedBytes Packed);

    private sealed record UnpackedPage(int Number, TimedRequest[] Requests);

    private sealed record SortedRange(int First, int End, IReadOnlyList<long> Latencies);
}
