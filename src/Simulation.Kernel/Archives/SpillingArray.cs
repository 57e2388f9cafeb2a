using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Simulation.Kernel.Events;

namespace Simulation.Kernel.Archives;

/// <summary>
/// An array without an end that needs bounded memory: the pages that were used least recently go to an
/// <see cref="Archive"/>, and come back when asked for. Fast as long as accesses stay near each other.
/// </summary>
/// <param name="empty">What an element is before it is written.</param>
/// <param name="memoryMaxBytes">How much stays in memory.</param>
public sealed class SpillingArray<T>(T empty, int memoryMaxBytes = 16 << 20)
    where T : unmanaged
{
    /// <summary>How many neighbours leave memory and come back together.</summary>
    public const int PageLength = 1 << PageBits;

    private const int PageBits = 9;
    private const int LoadedMin = 16;

    private readonly int _loadedMax = Math.Max(LoadedMin, memoryMaxBytes / PageLength / Unsafe.SizeOf<T>());
    private readonly List<int> _loaded = [];
    private readonly Stack<T[]> _spare = [];
    private Page[] _pages = [];
    private Archive? _archive;
    private long _accesses;

    /// <summary>An element, to be changed in place; the reference outlives accesses to seven other pages.</summary>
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
            page.LastAccess = unchecked(++_accesses);
            return ref page.Elements![index & (PageLength - 1)];
        }
    }

    /// <summary>Says that an element will be asked for soon, so that the processor fetches many at once.</summary>
    public void Expect(int index)
    {
        int number = index >> PageBits;
        if (Prefetch.IsSupported && number < _pages.Length && _pages[number].Elements is { } elements)
        {
            Prefetch.Element(ref elements[index & (PageLength - 1)]);
        }
    }

    private void Load(int number)
    {
        if (number >= _pages.Length)
        {
            Array.Resize(ref _pages, Math.Max(number + 1, 2 * _pages.Length));
        }

        if (_loaded.Count == _loadedMax)
        {
            SpillOlderHalf();
        }

        T[] elements = _spare.TryPop(out T[]? spare) ? spare : new T[PageLength];
        Array.Fill(elements, empty);
        _pages[number].Spilled.CopyTo(MemoryMarshal.AsBytes(elements.AsSpan()));
        _pages[number].Elements = elements;
        _loaded.Add(number);
    }

    private void SpillOlderHalf()
    {
        _archive ??= Archive.OnDisk();
        _loaded.Sort((one, other) => _pages[one].LastAccess.CompareTo(_pages[other].LastAccess));
        foreach (int number in _loaded.Take(_loadedMax / 2))
        {
            ref Page page = ref _pages[number];
            ReadOnlySpan<byte> bytes = MemoryMarshal.AsBytes(page.Elements.AsSpan());
            page.Spilled = _archive.Replace(page.Spilled, bytes);
            _spare.Push(page.Elements!);
            page.Elements = null;
        }

        _loaded.RemoveRange(0, _loadedMax / 2);
    }

    private struct Page
    {
        public T[]? Elements;
        public ArchivedBytes Spilled;
        public long LastAccess;
    }
}
