using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Quorum;

/// <summary>A write stored for an owner of the key that missed it.</summary>
/// <param name="Id">The hint's ID on the replica that stores it, starting at 1.</param>
/// <param name="Owner">The index of the owner.</param>
/// <param name="Stored">The write.</param>
internal sealed record Hint(long Id, int Owner, StoredVersion Stored)
{
    /// <summary>The local time at which the hint was stored.</summary>
    internal SimTime StoredAt { get; init; }
}

/// <summary>A replica's on-disk store of hints for other replicas.</summary>
internal sealed class HintStore
{
    private readonly SortedDictionary<long, Hint> _pendingHints = [];
    private readonly Dictionary<string, List<Hint>> _byKey = new(StringComparer.Ordinal);
    private readonly DiskLog<HintRecord> _log;
    private long _lastId;

    /// <summary>Opens or creates the file.</summary>
    public HintStore(Disk disk)
    {
        _log = disk.OpenLog<HintRecord>(
            "hints",
            size: record => record.IsDelivered ? 0 : record.Hint.Stored.SizeBytes
        );
        foreach (HintRecord record in _log.Sound())
        {
            _lastId = Math.Max(_lastId, record.Hint.Id);
            if (record.IsDelivered)
            {
                RemovePending(record.Hint.Id);
            }
            else
            {
                AddPending(record.Hint);
            }
        }
    }

    public int Count => _pendingHints.Count;

    public IEnumerable<Hint> All => _pendingHints.Values;

    /// <summary>Stores a hint for an owner.</summary>
    public void Add(int owner, StoredVersion stored, SimTime now)
    {
        var hint = new Hint(++_lastId, owner, stored) { StoredAt = now };
        AddPending(hint);
        _log.Append(new HintRecord(hint, IsDelivered: false));
    }

    /// <summary>Returns the owners that have pending hints, in index order.</summary>
    public IReadOnlyList<int> Owners() =>
        [.. _pendingHints.Values.Select(hint => hint.Owner).Distinct().Order()];

    /// <summary>Returns whether a pending hint for an owner is older than an age.</summary>
    public bool HasHintOlderThan(int owner, SimDuration age, SimTime now) =>
        _pendingHints.Values.TakeWhile(hint => now - hint.StoredAt > age).Any(hint => hint.Owner == owner);

    /// <summary>Returns the oldest hints for an owner.</summary>
    public Hint[] HintsFor(int owner, int countMax) =>
        [.. _pendingHints.Values.Where(hint => hint.Owner == owner).Take(countMax)];

    /// <summary>Returns the versions of a key that are in pending hints.</summary>
    public IEnumerable<KeyVersion> VersionsOf(string key) =>
        _byKey.TryGetValue(key, out List<Hint>? hints) ? hints.Select(hint => hint.Stored.Version) : [];

    /// <summary>Removes the oldest hints, up to the first that has not expired.</summary>
    public void RemoveExpired(Func<KeyVersion, bool> isExpired)
    {
        long[] ids =
        [
            .. _pendingHints.Values.TakeWhile(hint => isExpired(hint.Stored.Version)).Select(hint => hint.Id),
        ];
        if (ids.Length > 0)
        {
            Remove(ids);
        }
    }

    /// <summary>Removes delivered hints and returns how many of them were still pending.</summary>
    public int Remove(IReadOnlyList<long> ids)
    {
        int count = 0;
        foreach (long id in ids)
        {
            if (RemovePending(id) is { } hint)
            {
                _log.Append(new HintRecord(hint, IsDelivered: true));
                count++;
            }
        }

        if (_pendingHints.Count == 0)
        {
            _log.TrimBefore(_log.End);
        }

        return count;
    }

    private void AddPending(Hint hint)
    {
        _pendingHints.Add(hint.Id, hint);
        if (!_byKey.TryGetValue(hint.Stored.Key, out List<Hint>? hints))
        {
            hints = [];
            _byKey.Add(hint.Stored.Key, hints);
        }

        hints.Add(hint);
    }

    private Hint? RemovePending(long id)
    {
        if (_pendingHints.Remove(id, out Hint? hint))
        {
            _byKey[hint.Stored.Key].Remove(hint);
        }

        return hint;
    }

    private sealed record HintRecord(Hint Hint, bool IsDelivered);
}
