using System.Runtime.InteropServices;

namespace Simulation.Kernel.Archives;

/// <summary>A list that changes at its ends only. Given a packer, it keeps only its newest records in memory.</summary>
internal sealed class SpillingList<T>
{
    private const int PageLength = 256;

    /// <summary>With so many records in memory, the oldest page of them is packed.</summary>
    /// <remarks>So few that most die young: the garbage collector takes longer for a record than packing.</remarks>
    private const int RecentMax = PageLength + 64;

    private readonly List<T> _recent = [];
    private readonly List<ArchivedBytes> _pages = [];
    private (ArchivedBytes Page, T[] Records)? _unpacked;

    /// <summary>How many records of the first page have been removed.</summary>
    private int _removed;

    /// <summary>How old records are packed; null keeps all in memory.</summary>
    public RecordPacker<T>? Packer { get; set; }

    public int Count => PackedCount + _recent.Count;

    private int PackedCount => _pages.Count * PageLength - _removed;

    public T this[int index] =>
        index >= PackedCount
            ? _recent[index - PackedCount]
            : Unpack((index + _removed) / PageLength)[(index + _removed) % PageLength];

    public void Add(T record)
    {
        _recent.Add(record);
        if (_recent.Count >= RecentMax && Packer is not null)
        {
            _pages.Add(Packer.Pack(CollectionsMarshal.AsSpan(_recent)[..PageLength]));
            _recent.RemoveRange(0, PageLength);
        }
    }

    /// <summary>Removes all but the first so many records.</summary>
    public void KeepFirst(int count)
    {
        if (count < PackedCount)
        {
            int page = (count + _removed) / PageLength;
            _recent.Clear();
            _recent.AddRange(Unpack(page).AsSpan(page == 0 ? _removed : 0));
            _pages.RemoveRange(page, _pages.Count - page);
            _removed = page == 0 ? 0 : _removed;
        }

        _recent.RemoveRange(count - PackedCount, Count - count);
    }

    /// <summary>Removes the first so many records.</summary>
    public void RemoveFirst(int count)
    {
        int packed = Math.Min(count, PackedCount);
        _pages.RemoveRange(0, (_removed + packed) / PageLength);
        _removed = (_removed + packed) % PageLength;
        _recent.RemoveRange(0, count - packed);
    }

    /// <summary>Becomes a copy of another list that has the same packer.</summary>
    public void CopyFrom(SpillingList<T> other)
    {
        _pages.Clear();
        _pages.AddRange(other._pages);
        _removed = other._removed;
        _recent.Clear();
        _recent.AddRange(other._recent);
    }

    private T[] Unpack(int page)
    {
        if (_unpacked?.Page != _pages[page])
        {
            _unpacked = (_pages[page], Packer!.Unpack(_pages[page], PageLength));
        }

        return _unpacked!.Value.Records;
    }
}
