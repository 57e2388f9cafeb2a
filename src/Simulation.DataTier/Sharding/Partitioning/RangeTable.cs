using Simulation.Kernel;

namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>A half-open range of keys in ordinal order.</summary>
/// <param name="First">The inclusive start, or the empty string for no lower bound.</param>
/// <param name="End">The exclusive end, or null for no upper bound.</param>
/// <param name="Owner">The shard that owns the range.</param>
internal readonly record struct KeyRange(string First, string? End, int Owner)
{
    /// <summary>Returns whether the range contains a key.</summary>
    public bool Contains(string key) =>
        string.CompareOrdinal(First, key) <= 0 && (End is null || string.CompareOrdinal(key, End) < 0);
}

/// <summary>An immutable division of the key space into ordered ranges, each with an owner.</summary>
/// <remarks>
/// Source: Chang et al., "Bigtable: A Distributed Storage System for Structured Data", OSDI 2006, section 5:
/// tablets that split and merge.
/// </remarks>
internal sealed class RangeTable
{
    private readonly string[] _startKeys;
    private readonly int[] _owners;

    private RangeTable(string[] startKeys, int[] owners)
    {
        _startKeys = startKeys;
        _owners = owners;
    }

    /// <summary>Creates a table with one range that covers all keys.</summary>
    public static RangeTable Of(int owner) => new([""], [owner]);

    /// <summary>The number of ranges.</summary>
    public int Count => _startKeys.Length;

    /// <summary>The range at an index, in key order.</summary>
    public KeyRange this[int index] =>
        new(_startKeys[index], index + 1 < Count ? _startKeys[index + 1] : null, _owners[index]);

    /// <summary>Returns the index of the range that contains a key.</summary>
    public int IndexOf(string key)
    {
        int found = Array.BinarySearch(_startKeys, key, StringComparer.Ordinal);
        return found >= 0 ? found : ~found - 1;
    }

    /// <summary>
    /// Returns a table in which a range starts at <paramref name="key"/>. Both parts keep their owner.
    /// </summary>
    /// <param name="key">The split key, which must not be empty.</param>
    public RangeTable SplitAt(string key)
    {
        Invariant.That(key.Length > 0);
        int index = IndexOf(key);
        return string.Equals(_startKeys[index], key, StringComparison.Ordinal)
            ? this
            : new RangeTable(
                [.. _startKeys[..(index + 1)], key, .. _startKeys[(index + 1)..]],
                [.. _owners[..(index + 1)], .. _owners[index..]]
            );
    }

    /// <summary>
    /// Returns a table in which the range starting at <paramref name="key"/> is merged into the preceding
    /// one, if they have the same owner.
    /// </summary>
    public RangeTable JoinAt(string key)
    {
        int right = IndexOf(key);
        bool canMerge =
            right > 0
            && string.Equals(_startKeys[right], key, StringComparison.Ordinal)
            && _owners[right] == _owners[right - 1];
        return canMerge
            ? new RangeTable(
                [.. _startKeys[..right], .. _startKeys[(right + 1)..]],
                [.. _owners[..right], .. _owners[(right + 1)..]]
            )
            : this;
    }

    /// <summary>Returns a table in which all adjacent ranges with the same owner are merged.</summary>
    public RangeTable Merge()
    {
        int[] kept =
        [
            .. Enumerable.Range(0, Count).Where(index => index == 0 || _owners[index] != _owners[index - 1]),
        ];
        return new RangeTable(
            [.. kept.Select(index => _startKeys[index])],
            [.. kept.Select(index => _owners[index])]
        );
    }

    /// <summary>Returns a table in which a range has a new owner.</summary>
    public RangeTable Give(int index, int owner)
    {
        int[] owners = [.. _owners];
        owners[index] = owner;
        return new RangeTable(_startKeys, owners);
    }

    /// <summary>Returns the owner of a key.</summary>
    public int OwnerOf(string key) => _owners[IndexOf(key)];
}
