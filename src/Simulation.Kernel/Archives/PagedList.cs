using System.Collections;

namespace Simulation.Kernel.Archives;

/// <summary>
/// A read-only list that loads its elements on demand, so enumeration holds only one page in memory. Reading
/// an element twice returns equal values, but not necessarily the same object.
/// </summary>
/// <param name="count">The number of elements.</param>
/// <param name="pageLength">The number of elements per page. The last page may have fewer.</param>
/// <param name="unpack">Loads the page with the given index. May be called from several threads.</param>
internal sealed class PagedList<T>(int count, int pageLength, Func<int, T[]> unpack) : IReadOnlyList<T>
{
    private Page? _cachedPage;

    /// <inheritdoc/>
    public int Count => count;

    /// <inheritdoc/>
    /// <remarks>
    /// The most recently used page is cached. Accessing another page loads that whole page.
    /// </remarks>
    public T this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, count);
            int number = index / pageLength;
            Page? page = _cachedPage;
            if (page?.Number != number)
            {
                _cachedPage = page = new Page(number, unpack(number));
            }

            return page.Elements[index % pageLength];
        }
    }

    /// <inheritdoc/>
    public IEnumerator<T> GetEnumerator()
    {
        for (int first = 0; first < count; first += pageLength)
        {
            foreach (T element in unpack(first / pageLength))
            {
                yield return element;
            }
        }
    }

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private sealed record Page(int Number, T[] Elements);
}
