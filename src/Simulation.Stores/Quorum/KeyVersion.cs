using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Stores.Quorum;

/// <summary>A version of a key, with the clocks that order it.</summary>
/// <param name="Operation">The operation that wrote it.</param>
/// <param name="Clock">The vector clock. Empty with last-writer-wins.</param>
/// <param name="StampNanoseconds">The coordinator's local time at the write, or that of a driver.</param>
/// <param name="Node">The index of the coordinator's node, which breaks timestamp ties.</param>
internal sealed record KeyVersion(
    Value Value,
    int Operation,
    VectorClock Clock,
    long StampNanoseconds,
    int Node
)
{
    /// <summary>A key's preloaded value, which replicas store only to replace a purged tombstone.</summary>
    internal static KeyVersion Preloaded { get; } =
        new(Value.Nil, Applied.Nothing, VectorClock.Empty, long.MinValue, Node: 0);

    /// <summary>
    /// Whether this represents a tombstone that was purged. It is older than every other version, as no data would be,
    /// and remains only to tell a deleted key from a preloaded one and from a lost write.
    /// </summary>
    internal bool IsPurged { get; init; }

    /// <summary>
    /// The incarnation of the replica on <see cref="Node"/> whose increments add up to <see cref="Value"/>, or 0 if
    /// this is not a shard of a counter. A plain version of the key hides all shards.
    /// </summary>
    internal int CounterIncarnation { get; init; }

    /// <summary>How far a driver's timestamp is ahead of the coordinator's time at the write.</summary>
    internal SimDuration StampLead { get; init; }

    /// <summary>The coordinator's local time at the write, from which tombstones and hints age.</summary>
    internal long CreatedNanoseconds => StampNanoseconds - StampLead.Nanoseconds;

    internal bool IsCounterShard => CounterIncarnation > 0;

    /// <summary>Whether a replica without versions has a preloaded value that supersedes this version.</summary>
    internal bool YieldsToPreloaded => IsPurged && !Value.IsNil;

    /// <summary>The serialized size in bytes.</summary>
    public long SizeBytes => Payload.Mark * (1 + Clock.Entries.Count) + Payload.Of(Value);

    /// <summary>
    /// Compares by timestamp, then node, then operation. This total order selects the sibling that a read
    /// returns.
    /// </summary>
    public int CompareStamp(KeyVersion other)
    {
        if (IsCounterShard != other.IsCounterShard)
        {
            return IsCounterShard ? -1 : 1;
        }

        int byTime =
            IsPurged == other.IsPurged
                ? StampNanoseconds.CompareTo(other.StampNanoseconds)
                : other.IsPurged.CompareTo(IsPurged);
        if (byTime != 0)
        {
            return byTime;
        }

        int byNode = Node.CompareTo(other.Node);
        return byNode != 0 ? byNode : Operation.CompareTo(other.Operation);
    }

    /// <summary>Returns a hash that is the same on every replica.</summary>
    public ulong ToHash(string key)
    {
        unchecked
        {
            ulong hash = Mix(Trace.Hash(key), (ulong)StampNanoseconds);
            hash = Mix(hash, ((ulong)(uint)Node << 32) | (uint)Operation);
            foreach (ClockEntry entry in Clock.Entries)
            {
                hash = Mix(Mix(hash, (ulong)entry.Actor), (ulong)entry.Count);
            }

            return hash;
        }
    }

    /// <summary>Returns whether two versions belong to the same shard of a counter.</summary>
    internal bool IsInShardOf(KeyVersion other) =>
        (Node, CounterIncarnation) == (other.Node, other.CounterIncarnation);

    /// <summary>Returns whether the version has reached an age. It never reaches null.</summary>
    internal bool IsOlderThan(SimDuration? age, SimTime now) =>
        CreatedNanoseconds <= now.Nanoseconds - age?.Nanoseconds;

    private static ulong Mix(ulong hash, ulong part)
    {
        unchecked
        {
            hash = (hash ^ part) * 0x9E3779B97F4A7C15;
            return hash ^ (hash >> 29);
        }
    }
}

/// <summary>A version with its key, as it is stored and exchanged.</summary>
internal sealed record StoredVersion(string Key, KeyVersion Version)
{
    /// <summary>Whether this log record replaces all versions of the key.</summary>
    internal bool IsPurge { get; init; }

    /// <summary>The serialized size in bytes.</summary>
    public long SizeBytes => Key.Length + Version.SizeBytes;
}
