namespace Simulation.Stores.PrimaryBackup;

/// <summary>The position at which an epoch starts in a log.</summary>
/// <param name="Start">The position of its first record.</param>
internal readonly record struct EpochStart(long Epoch, long Start);

/// <summary>The end of a log.</summary>
/// <param name="Epoch">The epoch of the last record, or 0 if there is none.</param>
/// <param name="End">The number of records.</param>
internal readonly record struct LogPosition(long Epoch, long End)
{
    /// <summary>A value that is higher for a more advanced log.</summary>
    public (long Epoch, long End) Order => (Epoch, End);

    /// <summary>Returns whether this log is at least as advanced as another.</summary>
    public bool Covers(LogPosition other) => Order.CompareTo(other.Order) >= 0;
}

/// <summary>
/// The start position of each epoch in a log. An epoch has one primary, so a position and epoch identify a
/// record across all logs. Comparing two histories therefore gives the logs' common prefix.
/// </summary>
internal sealed class EpochHistory
{
    private readonly List<EpochStart> _epochStarts = [];

    public EpochHistory(IEnumerable<EpochStart> starts) => _epochStarts.AddRange(starts);

    public EpochStart[] ToArray() => [.. _epochStarts];

    /// <summary>Records an append at a position. Epochs must not decrease.</summary>
    public void Append(long epoch, long position)
    {
        if (_epochStarts.Count == 0 || _epochStarts[^1].Epoch < epoch)
        {
            _epochStarts.Add(new EpochStart(epoch, position));
        }
    }

    /// <summary>Removes the epochs that start at or after a position.</summary>
    public void TruncateFrom(long position) => _epochStarts.RemoveAll(start => start.Start >= position);

    /// <summary>Returns the epochs that start before a position.</summary>
    public EpochStart[] StartsBefore(long position) =>
        [.. _epochStarts.Where(start => start.Start < position)];

    /// <summary>Returns the epoch of the record at a position, or 0 before the first record.</summary>
    public long EpochOf(long position)
    {
        for (int index = _epochStarts.Count - 1; index >= 0; index--)
        {
            if (_epochStarts[index].Start <= position)
            {
                return _epochStarts[index].Epoch;
            }
        }

        return 0;
    }

    /// <summary>Returns the length of the common prefix of two logs.</summary>
    /// <param name="end">The end of this log.</param>
    /// <param name="other">The epoch starts of the other log.</param>
    /// <param name="otherEnd">The end of the other log.</param>
    public long CommonPrefix(long end, IReadOnlyList<EpochStart> other, long otherEnd)
    {
        for (int index = _epochStarts.Count - 1; index >= 0; index--)
        {
            for (int otherIndex = other.Count - 1; otherIndex >= 0; otherIndex--)
            {
                if (_epochStarts[index] == other[otherIndex])
                {
                    long ownEnd = index + 1 < _epochStarts.Count ? _epochStarts[index + 1].Start : end;
                    long theirEnd = otherIndex + 1 < other.Count ? other[otherIndex + 1].Start : otherEnd;
                    return Math.Min(ownEnd, theirEnd);
                }
            }
        }

        return 0;
    }
}
