using Simulation.Components.Stores;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>Lets a range read skip deleted rows, such as the delivered rows of an outbox.</summary>
internal sealed class LiveKeyIndex
{
    private readonly SortedSet<string> _liveKeys = new(StringComparer.Ordinal);

    /// <summary>The deletions in the order of recording, each with the highest timestamp up to it.</summary>
    private readonly List<(string Key, long MaxTimestamp)> _deletions = [];

    /// <summary>The number of deletions recorded so far.</summary>
    public int DeletionCount => _deletions.Count;

    /// <summary>Records a key's newest version.</summary>
    public void Add(string key, in KeyVersion version)
    {
        if (!version.Value.IsNil)
        {
            _liveKeys.Add(key);
            return;
        }

        _liveKeys.Remove(key);
        long previous = _deletions.Count > 0 ? _deletions[^1].MaxTimestamp : 0;
        _deletions.Add((key, Math.Max(previous, version.Timestamp)));
    }

    /// <summary>
    /// Returns, in order, the keys in a range that have a value or were deleted after a timestamp. It may include
    /// keys that were deleted earlier.
    /// </summary>
    public List<string> KeysIn(KeyRange range, long deletedAfter) => [.. Enumerate(range, deletedAfter)];

    /// <summary>Returns the keys of <see cref="KeysIn"/> lazily.</summary>
    public IEnumerable<string> Enumerate(KeyRange range, long deletedAfter)
    {
        if (string.CompareOrdinal(range.First, range.Last) > 0)
        {
            return [];
        }

        SortedSet<string>? deleted = null;
        for (
            int index = DeletionCount - 1;
            index >= 0 && _deletions[index].MaxTimestamp > deletedAfter;
            index--
        )
        {
            if (range.Contains(_deletions[index].Key))
            {
                (deleted ??= new(StringComparer.Ordinal)).Add(_deletions[index].Key);
            }
        }

        SortedSet<string> live = _liveKeys.GetViewBetween(range.First, range.Last);
        return deleted is null ? live : KeyScan.Merge(live, deleted);
    }

    /// <summary>Returns whether a key in a range was deleted since <see cref="DeletionCount"/> had a value.</summary>
    public bool HasDeletionSince(int deletionCount, KeyRange range) =>
        _deletions.Skip(deletionCount).Any(deletion => range.Contains(deletion.Key));
}
