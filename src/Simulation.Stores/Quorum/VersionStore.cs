using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>A replica's on-disk store of the versions of the keys that it owns.</summary>
internal sealed class VersionStore
{
    private const int CompactionThreshold = 1_024;

    private readonly SortedDictionary<string, KeyVersion[]> _versions = new(StringComparer.Ordinal);
    private readonly Disk _disk;
    private readonly Siblings _siblings;
    private readonly ShownWrites _visibleWrites;
    private readonly DiskLog<StoredVersion> _log;
    private readonly SimDuration? _tombstoneLifetime;
    private readonly PriorityQueue<StoredVersion, (long Created, long Order)> _tombstones = new();

    /// <summary>The latest replacement of each key by a repair, until the winner's own request arrives.</summary>
    private readonly Dictionary<string, (int Winner, int Loser)> _repairs = new(StringComparer.Ordinal);
    private long _versionCount;

    /// <summary>Opens or creates the file and merges its contents.</summary>
    public VersionStore(
        Disk disk,
        Siblings siblings,
        ShownWrites visibleWrites,
        SimDuration? tombstoneLifetime
    )
    {
        _tombstoneLifetime = tombstoneLifetime;
        _disk = disk;
        _siblings = siblings;
        _visibleWrites = visibleWrites;
        _log = disk.OpenLog<StoredVersion>("versions", size: stored => stored.SizeBytes);
        foreach (StoredVersion stored in _log.Sound())
        {
            MergeInMemory(stored);
        }

        OrderedDictionary<string, int> visible = new(StringComparer.Ordinal);
        foreach ((string key, KeyVersion[] versions) in _versions)
        {
            Array.ForEach(versions, version => visible[TruthKeyOf(key, version)] = version.Operation);
        }

        _visibleWrites.Replace(key => visible.GetValueOrDefault(key, Applied.Nothing), visible.Keys);
    }

    /// <summary>The number of changes so far, used to invalidate cached Merkle trees.</summary>
    public long ChangeCount { get; private set; }

    public int KeyCount => _versions.Count;

    /// <summary>All keys and their versions, in key order.</summary>
    public IEnumerable<(string Key, KeyVersion[] Versions)> All =>
        _versions.Select(entry => (entry.Key, entry.Value));

    public KeyVersion[] Find(string key) => _versions.GetValueOrDefault(key, []);

    /// <summary>Merges a version and returns whether anything changed.</summary>
    /// <param name="isAcceptance">Whether a coordinator can receive this replica's acknowledgement.</param>
    /// <param name="isRepair">Whether that coordinator serves a read.</param>
    public bool Merge(StoredVersion stored, bool isAcceptance, bool isRepair = false)
    {
        if (stored.Version.IsCounterShard)
        {
            return MergeShard(stored, isAcceptance: false);
        }

        KeyVersion? shown = PlainVersionOf(stored.Key);
        if (_tombstoneLifetime is not null)
        {
            stored =
                shown is null && stored is { Version.YieldsToPreloaded: true, IsPurge: false }
                    ? stored with
                    {
                        Version = KeyVersion.Preloaded,
                    }
                    : stored;

            isAcceptance &= stored.Version.Operation != Applied.Nothing && !Resurrects(stored.Version, shown);
        }

        bool isChanged = MergeInMemory(stored);
        KeyVersion winner = (isChanged ? Siblings.Shown(Find(stored.Key)) : shown)!;
        RecordChoice(stored, shown, winner, isServing: isAcceptance && !isRepair);
        if (!isChanged)
        {
            return false;
        }

        _log.Append(stored);
        _visibleWrites.Show(stored.Key, winner.Operation, isAcceptance);
        Compact();
        return true;
    }

    /// <summary>Merges a streamed version. A new owner has no preloaded value to undo a purged delete.</summary>
    public void Import(StoredVersion stored) =>
        Merge(
            stored with
            {
                IsPurge = stored.Version.IsPurged && Find(stored.Key).Length == 0,
            },
            isAcceptance: false
        );

    /// <summary>Stores the new version of this replica's own shard of a counter.</summary>
    /// <param name="isRepeat">Whether the increment has been applied before, which the ground truth records.</param>
    public void Increment(StoredVersion shard, bool isRepeat)
    {
        MergeShard(shard, isAcceptance: true);
        if (isRepeat)
        {
            _visibleWrites.Precede(
                TruthKeyOf(shard.Key, shard.Version),
                shard.Version.Operation,
                shard.Version.Operation
            );
        }
    }

    /// <summary>Merges a version from the Paxos state, unless that could undo a purged tombstone.</summary>
    public void Restore(string key, KeyVersion? version)
    {
        if (
            version is not null
            && version.StampNanoseconds > (PlainVersionOf(key)?.StampNanoseconds ?? long.MinValue)
        )
        {
            Merge(new StoredVersion(key, version), isAcceptance: false);
        }
    }

    /// <summary>Purges the keys whose latest version is an expired tombstone. Call it before each use.</summary>
    public void Purge(SimTime now)
    {
        while (
            _tombstones.TryPeek(out StoredVersion? oldest, out _)
            && oldest.Version.IsOlderThan(_tombstoneLifetime, now)
        )
        {
            _tombstones.Dequeue();
            if (ReferenceEquals(Siblings.Shown(Find(oldest.Key)), oldest.Version))
            {
                KeyVersion purged = oldest.Version with { IsPurged = true, Clock = VectorClock.Empty };
                Merge(new StoredVersion(oldest.Key, purged) { IsPurge = true }, isAcceptance: false);
            }
        }
    }

    /// <summary>Returns whether a version is older than a purged tombstone, and so undoes the delete.</summary>
    private static bool Resurrects(KeyVersion version, KeyVersion? other) =>
        other is { IsPurged: true } && version.StampNanoseconds < other.StampNanoseconds;

    private void RecordChoice(StoredVersion arriving, KeyVersion? held, KeyVersion winner, bool isServing)
    {
        if (held is null || Resurrects(winner, held) || Resurrects(winner, arriving.Version))
        {
            return;
        }

        int write = arriving.Version.Operation;
        _visibleWrites.Conflicts.Resolve(held.Operation, write, winner.Operation, isServing);
        if (!isServing && held.Operation != winner.Operation)
        {
            _repairs[arriving.Key] = (winner.Operation, held.Operation);
        }
        else if (
            isServing
            && _repairs.TryGetValue(arriving.Key, out (int Winner, int Loser) repair)
            && repair.Winner == write
        )
        {
            // A repair that overtakes a write only anticipates the choice that the replica would make now.
            _visibleWrites.Conflicts.Displace(write, repair.Loser, isServing: true);
            _repairs.Remove(arriving.Key);
        }
    }

    private static string TruthKeyOf(string key, KeyVersion version) =>
        version.IsCounterShard
            ? ShownWrites.CounterShardKey(key, version.Node, version.CounterIncarnation)
            : key;

    private KeyVersion? PlainVersionOf(string key) =>
        Find(key) is [.., { IsCounterShard: false } shown] ? shown : null;

    private bool MergeShard(StoredVersion shard, bool isAcceptance)
    {
        if (!MergeInMemory(shard))
        {
            return false;
        }

        _log.Append(shard);
        _visibleWrites.Show(TruthKeyOf(shard.Key, shard.Version), shard.Version.Operation, isAcceptance);
        Compact();
        return true;
    }

    private bool MergeInMemory(StoredVersion stored)
    {
        KeyVersion[] before = Find(stored.Key);
        KeyVersion[] after = stored.IsPurge
            ? [.. before.Where(one => one.IsCounterShard), stored.Version]
            : _siblings.Merge(before, stored.Version);
        if (ReferenceEquals(before, after))
        {
            return false;
        }

        _versions[stored.Key] = after;
        _versionCount += after.Length - before.Length;
        ChangeCount++;
        if (
            _tombstoneLifetime is not null
            && stored.Version is { IsPurged: false, Value.IsAbsent: true, Operation: not Applied.Nothing }
        )
        {
            _tombstones.Enqueue(stored, (stored.Version.CreatedNanoseconds, ChangeCount));
        }

        return true;
    }

    private void Compact()
    {
        if (_log.End - _log.First <= CompactionThreshold + 4 * _versionCount || !_disk.MayCompact)
        {
            return;
        }

        long end = _log.End;
        foreach ((string key, KeyVersion[] versions) in _versions)
        {
            foreach (KeyVersion version in versions)
            {
                _log.Append(new StoredVersion(key, version));
            }
        }

        _log.TrimBefore(end);
    }
}
