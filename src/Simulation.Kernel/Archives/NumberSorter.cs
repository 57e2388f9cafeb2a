using System.Runtime.InteropServices;

namespace Simulation.Kernel.Archives;

/// <summary>
/// An external merge sort for integers. Sorts runs that fit in memory, archives them and merges them at the
/// end.
/// </summary>
/// <remarks>Source: Knuth, The Art of Computer Programming 3, section 5.4, external sorting.</remarks>
internal sealed class NumberSorter
{
    private const int MaxRunLength = 1 << 18;
    private const int PageLength = 4_096;

    private readonly List<long> _buffer = [];
    private readonly List<PagedList<long>> _sortedRuns = [];
    private IReadOnlyList<long>? _sortedNumbers;
    private Archive? _archive;

    /// <summary>The number of values added.</summary>
    public int Count { get; private set; }

    /// <summary>Returns the numbers in ascending order.</summary>
    public static IReadOnlyList<long> Sort(IEnumerable<long> numbers) => Of(numbers).Sort();

    /// <summary>Creates a sorter that contains the given numbers.</summary>
    public static NumberSorter Of(IEnumerable<long> numbers)
    {
        var sorter = new NumberSorter();
        foreach (long number in numbers)
        {
            sorter.Add(number);
        }

        return sorter;
    }

    /// <summary>Adds a number. Must not be called after sorting.</summary>
    public void Add(long number)
    {
        Invariant.That(_sortedNumbers is null);
        if (_buffer.Count == MaxRunLength)
        {
            SpillBuffer();
        }

        _buffer.Add(number);
        Count++;
    }

    /// <summary>Returns the number at a zero-based index in ascending order.</summary>
    public long At(int place)
    {
        if (_sortedRuns.Count == 0)
        {
            return OrderStatistic.Select(CollectionsMarshal.AsSpan(_buffer), place);
        }

        SpillBuffer();
        return OrderStatistic.Select(_sortedRuns, place);
    }

    /// <summary>Returns all added numbers in ascending order.</summary>
    public IReadOnlyList<long> Sort()
    {
        if (_sortedRuns.Count == 0)
        {
            RadixSort.Sort(CollectionsMarshal.AsSpan(_buffer));
            return _buffer;
        }

        if (_sortedNumbers is null)
        {
            SpillBuffer();
            _sortedNumbers = WriteToArchive(MergeRuns());
        }

        return _sortedNumbers;
    }

    private void SpillBuffer()
    {
        if (_buffer.Count == 0)
        {
            return;
        }

        RadixSort.Sort(CollectionsMarshal.AsSpan(_buffer));
        _sortedRuns.Add(WriteToArchive(_buffer));
        _buffer.Clear();
    }

    private IEnumerable<long> MergeRuns()
    {
        var next = new PriorityQueue<IEnumerator<long>, long>();
        foreach (IEnumerator<long> part in _sortedRuns.Select(part => part.GetEnumerator()))
        {
            part.MoveNext();
            next.Enqueue(part, part.Current);
        }

        while (next.TryPeek(out IEnumerator<long>? part, out long least))
        {
            yield return least;
            if (part.MoveNext())
            {
                next.DequeueEnqueue(part, part.Current);
            }
            else
            {
                next.Dequeue();
                part.Dispose();
            }
        }
    }

    /// <summary>Archives ascending numbers with delta encoding.</summary>
    private PagedList<long> WriteToArchive(IEnumerable<long> ascending)
    {
        _archive ??= new Archive();
        var pages = new List<ArchivedBytes>();
        var writer = new PackedWriter();
        int count = 0;
        long last = 0;
        foreach (long number in ascending)
        {
            if (count > 0 && count % PageLength == 0)
            {
                pages.Add(_archive.Add(writer.Written));
                writer.Clear();
                last = 0;
            }

            writer.Number(unchecked(number - last));
            last = number;
            count++;
        }

        pages.Add(_archive.Add(writer.Written));
        return new PagedList<long>(count, PageLength, page =>
            Unpack(pages[page], Math.Min(PageLength, count - page * PageLength))
        );
    }

    private static long[] Unpack(ArchivedBytes page, int count)
    {
        var reader = new PackedReader(page.Read());
        long[] numbers = new long[count];
        long last = 0;
        for (int place = 0; place < count; place++)
        {
            last = unchecked(last + reader.Number());
            numbers[place] = last;
        }

        return numbers;
    }
}
