using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Simulation.Kernel.Archives;

/// <summary>
/// An unbounded array with bounded memory use. The least recently used pages are moved to an
/// <see cref="Archive"/> and reloaded on access, so the array is fast only if accesses have good locality.
/// </summary>
/// <param name="empty">The initial value of each element.</param>
/// <param name="memoryMaxBytes">The maximum number of bytes kept in memory.</param>
internal sealed class SpillingArray<T>(T empty, int memoryMaxBytes = 16 << 20)
    where T : unmanaged
{
    /// <summary>The number of elements that are evicted and reloaded together.</summary>
    public const int PageLength = 1 << PageBits;

    private const int PageBits = 9;
    private const int MinLoadedPages = 16;

    private readonly int _maxLoadedPages = Math.Max(
        MinLoadedPages,
        memoryMaxBytes / PageLength / Unsafe.SizeOf<T>()
    );
    private readonly List<int> _loadedPages = [];
    private readonly Stack<T[]> _spareBuffers = [];
    private Page[] _pages = [];
    private Archive? _archive;
    private long _accessCount;

    /// <summary>A reference to an element. It stays valid across accesses to up to seven other pages.</summary>
    public ref T this[int index]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get
        {
            int number = index >> PageBits;
            if ((uint)number >= (uint)_pages.Length || _pages[number].Elements is null)
            {
                Load(number);
            }

            ref Page page = ref _pages[number];
            page.LastAccess = unchecked(++_accessCount);
            return ref page.Elements![index & (PageLength - 1)];
        }
    }

    private void Load(int number)
    {
        if (number >= _pages.Length)
        {
            Array.Resize(ref _pages, Math.Max(number + 1, 2 * _pages.Length));
        }

        if (_loadedPages.Count == _maxLoadedPages)
        {
            SpillOlderHalf();
        }

        T[] elements = _spareBuffers.TryPop(out T[]? spare) ? spare : new T[PageLength];
        Array.Fill(elements, empty);
        _pages[number].Spilled.CopyTo(MemoryMarshal.AsBytes(elements.AsSpan()));
        _pages[number].Elements = elements;
        _loadedPages.Add(number);
    }

    private void SpillOlderHalf()
    {
        _archive ??= Archive.OnDisk();
        _loadedPages.Sort((one, other) => _pages[one].LastAccess.CompareTo(_pages[other].LastAccess));
        foreach (int number in _loadedPages.Take(_maxLoadedPages / 2))
        {
            ref Page page = ref _pages[number];
            ReadOnlySpan<byte> bytes = MemoryMarshal.AsBytes(page.Elements.AsSpan());
            page.Spilled = _archive.Replace(page.Spilled, bytes);
            _spareBuffers.Push(page.Elements!);
            page.Elements = null;
        }

        _loadedPages.RemoveRange(0, _maxLoadedPages / 2);
    }

    private struct Page
    {
        public T[]? Elements;
        public ArchivedBytes Spilled;
        public long LastAccess;
    }
}
