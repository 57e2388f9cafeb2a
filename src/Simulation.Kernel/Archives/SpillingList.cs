using System.Runtime.InteropServices;

namespace Simulation.Kernel.Archives;

/// <summary>A list that changes at its ends only. Given a codec, it keeps only its newest records in memory.</summary>
internal sealed class SpillingList<T>
{
    private const int PageLength = 256;

    /// <summary>With so many records in memory, the older half of them is packed.</summary>
    /// <remarks>So few that most die young: the garbage collector takes longer for a record than packing.</remarks>
    private const int RecentMax = 2 * PageLength;

    /// <summary>Only a list whose pages take more gets a file.</summary>
    private const int PackedMaxBytes = 1 << 20;

    private readonly List<T> _recent = [];
    private readonly List<ArchivedBytes> _pages = [];
    private (ArchivedBytes Page, T[] Records)? _unpacked;
    private Archive? _archive;
    private PackedWriter? _writer;

    /// <summary>How many records of the first page have been removed.</summary>
    private int _removed;

    /// <summary>How old records are packed; null keeps all in memory.</summary>
    public IRecordCodec<T>? Codec { get; set; }

    public int Count => PackedCount + _recent.Count;

    private int PackedCount => _pages.Count * PageLength - _removed;

    public T this[int index] =>
        index >= PackedCount
            ? _recent[index - PackedCount]
            : Unpack((index + _removed) / PageLength)[(index + _removed) % PageLength];

    public void Add(T record)
    {
        _recent.Add(record);
        if (_recent.Count >= RecentMax && Codec is not null)
        {
            PackOlderHalf(Codec);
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

    /// <summary>Becomes a copy of another list that has the same codec.</summary>
    public void CopyFrom(SpillingList<T> other)
    {
        _pages.Clear();
        _pages.AddRange(other._pages);
        _removed = other._removed;
        _recent.Clear();
        _recent.AddRange(other._recent);
    }

    private void PackOlderHalf(IRecordCodec<T> codec)
    {
        _archive ??= Archive.OnDisk(PackedMaxBytes);
        PackedWriter writer = _writer ??= new PackedWriter();
        for (int first = 0; first < RecentMax / 2; first += PageLength)
        {
            writer.Clear();
            foreach (T record in CollectionsMarshal.AsSpan(_recent).Slice(first, PageLength))
            {
                codec.Write(writer, record);
            }

            _pages.Add(_archive.Add(writer.Written));
        }

        _recent.RemoveRange(0, RecentMax / 2);
    }

    private T[] Unpack(int page)
    {
        if (_unpacked?.Page != _pages[page])
        {
            var reader = new PackedReader(_pages[page].Read());
            var records = new T[PageLength];
            for (int index = 0; index < records.Length; index++)
            {
                records[index] = Codec!.Read(ref reader);
            }

            _unpacked = (_pages[page], records);
        }

        return _unpacked!.Value.Records;
    }
}
