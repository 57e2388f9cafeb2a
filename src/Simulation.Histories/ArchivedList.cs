using System.Collections;
using Simulation.Kernel.Archives;

namespace Simulation.Histories;

/// <summary>A list that only grows, and that is packed page by page once it is long.</summary>
/// <typeparam name="T">What is easily made anew from a few numbers and names.</typeparam>
internal abstract class ArchivedList<T> : IReadOnlyList<T>
    where T : struct
{
    /// <summary>A list of no more elements than this stays as it is.</summary>
    private const int ShortMax = 1 << 16;

    private readonly GrowingList<T> _elements = new();
    private readonly List<ArchivedBytes> _pages = [];
    private readonly PackedWriter _writer = new();
    private Archive? _archive;

    /// <inheritdoc/>
    public int Count => _elements.Count;

    /// <inheritdoc/>
    public T this[int index] =>
        index / PageLength < _pages.Count
            ? Unpack(index / PageLength, new T[PageLength])[index % PageLength]
            : _elements[index];

    private static int PageLength => GrowingList<T>.PieceLength;

    /// <summary>Adds an element behind all others.</summary>
    public void Add(in T element)
    {
        _elements.Add(element);
        if (_elements.Count > ShortMax && _elements.Count % PageLength == 0)
        {
            _archive ??= new Archive();
            while (_pages.Count < _elements.Count / PageLength)
            {
                Pack(_archive, _pages.Count);
            }
        }
    }

    /// <inheritdoc/>
    public IEnumerator<T> GetEnumerator()
    {
        var elements = new T[_pages.Count > 0 ? PageLength : 0];
        for (int page = 0; page < _pages.Count; page++)
        {
            foreach (T element in Unpack(page, elements))
            {
                yield return element;
            }
        }

        for (int index = _pages.Count * PageLength; index < _elements.Count; index++)
        {
            yield return _elements[index];
        }
    }

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Writes an element, as what it has that the one before had not.</summary>
    protected abstract void Write(PackedWriter writer, in T before, in T element);

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    protected abstract T Read(ref PackedReader reader, in T before);

    private void Pack(Archive archive, int page)
    {
        _writer.Clear();
        T before = default;
        foreach (ref readonly T element in _elements.Release(page))
        {
            Write(_writer, before, element);
            before = element;
        }

        _pages.Add(archive.Add(_writer.Written));
    }

    private T[] Unpack(int page, T[] elements)
    {
        var reader = new PackedReader(_pages[page].Read());
        T before = default;
        for (int place = 0; place < elements.Length; place++)
        {
            before = elements[place] = Read(ref reader, before);
        }

        return elements;
    }
}
