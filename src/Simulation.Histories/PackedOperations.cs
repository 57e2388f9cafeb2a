using System.Collections;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>A read-only view of a long history's operations that deserializes one page at a time.</summary>
internal sealed class PackedOperations : IReadOnlyList<Operation>
{
    private readonly OperationArchive _archive;
    private readonly Operation[]?[] _unpackedPages;
    private readonly bool[]? _processFilter;

    /// <summary>
    /// The index of each page's first operation, followed by the total count. Computed lazily.
    /// </summary>
    private int[]? _pageStarts;
    private Page? _cachedPage;

    /// <summary>Creates a view of recorded operations.</summary>
    /// <param name="archive">The archived pages.</param>
    /// <param name="unpacked">Every page, with null for those in the archive.</param>
    /// <param name="processes">Whether to include each process, or null to include all.</param>
    public PackedOperations(OperationArchive archive, Operation[]?[] unpacked, bool[]? processes = null)
    {
        _archive = archive;
        _unpackedPages = unpacked;
        _processFilter = processes;
    }

    /// <inheritdoc/>
    public int Count => PageStarts[^1];

    private int[] PageStarts => _pageStarts ??= ComputePageStarts();

    /// <inheritdoc/>
    public Operation this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            Page page = PageOf(index);
            return page.Operations[index - page.Start];
        }
    }

    /// <summary>
    /// Returns the operations from an index on. Each enumerator holds its own page, so several can advance in turn
    /// without deserializing a page again.
    /// </summary>
    public IEnumerable<Operation> From(int index)
    {
        while (index < Count)
        {
            (int start, Operation[] operations) = PageOf(index);
            while (index - start < operations.Length)
            {
                yield return operations[index++ - start];
            }
        }
    }

    /// <summary>Returns false only if no operation has the function. Deserializes nothing.</summary>
    public bool MayHaveFunction(string function) =>
        _archive.HasFunction(function)
        || _unpackedPages.Any(page => page?.Any(operation => operation.Function == function) == true);

    /// <summary>
    /// Returns the index range of the last page that starts before a time. Earlier operations were invoked before
    /// that time, and later ones were not.
    /// </summary>
    public (int Start, int End) PageAround(SimTime time)
    {
        (int low, int high) = (0, _unpackedPages.Length);
        while (low < high)
        {
            int middle = low + (high - low) / 2;
            SimTime start = _unpackedPages[middle]?[0].Invoked ?? _archive.StartOf(middle);
            (low, high) = start < time ? (middle + 1, high) : (low, middle);
        }

        return (PageStarts[Math.Max(low - 1, 0)], PageStarts[low]);
    }

    /// <summary>Returns a view restricted to the given processes.</summary>
    public PackedOperations FilterByProcess(bool[] processes) =>
        new(
            _archive,
            _unpackedPages,
            _processFilter is null
                ? processes
                : [.. processes.Zip(_processFilter, (one, other) => one && other)]
        );

    /// <inheritdoc cref="History.Lend"/>
    public IEnumerable<Operation> Lend()
    {
        var buffer = new Operation[OperationArchive.PageLength];
        var lists = new ListSlab();
        int[] starts = new int[_unpackedPages.Length + 1];
        for (int page = 0; page < _unpackedPages.Length; page++)
        {
            ArraySegment<Operation> operations = _unpackedPages[page] is null
                ? _archive.UnpackIntoBuffer(page, _processFilter, buffer, lists)
                : Unpack(page);
            starts[page + 1] = starts[page] + operations.Count;
            foreach (Operation operation in operations)
            {
                yield return operation;
            }
        }

        _pageStarts = starts;
    }

    /// <inheritdoc/>
    public IEnumerator<Operation> GetEnumerator()
    {
        for (int page = 0; page < _unpackedPages.Length; page++)
        {
            foreach (Operation operation in Unpack(page))
            {
                yield return operation;
            }
        }
    }

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private int[] ComputePageStarts()
    {
        int[] starts = new int[_unpackedPages.Length + 1];
        for (int page = 0; page < _unpackedPages.Length; page++)
        {
            int count = _unpackedPages[page] is null
                ? _archive.CountOperations(page, _processFilter)
                : Unpack(page).Length;
            starts[page + 1] = starts[page] + count;
        }

        return starts;
    }

    private Page PageOf(int index)
    {
        if (_cachedPage is { } page && index >= page.Start && index - page.Start < page.Operations.Length)
        {
            return page;
        }

        int found = Array.BinarySearch(PageStarts, index);
        int number = found < 0 ? ~found - 1 : found;
        while (PageStarts[number + 1] == index)
        {
            number++;
        }

        return _cachedPage = new Page(PageStarts[number], Unpack(number));
    }

    private Operation[] Unpack(int page) =>
        _unpackedPages[page] is { } operations
            ? Array.FindAll(operations, operation => _processFilter?[operation.Process] != false)
            : _archive.Unpack(page, _processFilter);

    private sealed record Page(int Start, Operation[] Operations);
}
