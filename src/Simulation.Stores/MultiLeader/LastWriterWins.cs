using Simulation.Components.Stores;
using Simulation.Kernel.Tracing;
using Simulation.Stores.AntiEntropy;

namespace Simulation.Stores.MultiLeader;

/// <summary>
/// A map of last-writer-wins registers. The result does not depend on the order or duplication of writes.
/// Keys are divided into hashed buckets (parts) for anti-entropy.
/// </summary>
/// <remarks>
/// Source: Shapiro, Preguica, Baquero, Zawirski, "A Comprehensive Study of Convergent and Commutative
/// Replicated Data Types", INRIA RR-7506, 2011, section 3.2.2.
/// </remarks>
internal sealed class LastWriterWins
{
    private readonly BucketedMap<StampedWrite> _winningWrites = new();

    /// <summary>The number of keys that have a value.</summary>
    public int Count => _winningWrites.Count;

    /// <summary>The winning write of every key, ordered by bucket and then by key.</summary>
    public IEnumerable<StampedWrite> All => _winningWrites.All.Select(entry => entry.Held);

    /// <summary>Returns the winning write of a key, or null if it has none.</summary>
    public StampedWrite? Find(string key) => _winningWrites.Find(key);

    /// <summary>Merges a write. Returns true if it becomes the new winner for its key.</summary>
    public bool Merge(StampedWrite write) =>
        (Find(write.Key) is not { } old || write.Beats(old))
        && _winningWrites.Put(write.Key, write, HashOf(write));

    /// <summary>Returns the hash of each bucket.</summary>
    public ulong[] ToDigest() => _winningWrites.ToDigest();

    /// <summary>Returns the buckets whose hashes differ from those in another replica's digest.</summary>
    public IEnumerable<int> PartsThatDiffer(IReadOnlyList<ulong> digest) =>
        _winningWrites.DifferingBuckets(digest);

    /// <summary>Returns the winning writes in a bucket in key order.</summary>
    public IEnumerable<StampedWrite> WritesOf(int part) =>
        _winningWrites.EntriesIn(part).Select(entry => entry.Held);

    /// <summary>Merges a write and records the choice. Returns true if the write becomes the new winner.</summary>
    internal bool Merge(StampedWrite write, ConflictRecorder conflicts, bool isServing)
    {
        StampedWrite? held = Find(write.Key);
        StampedWrite winner = held is null || write.Beats(held) ? write : held;
        conflicts.Resolve(held?.Operation, write.Operation, winner.Operation, isServing);
        return !ReferenceEquals(winner, held) && _winningWrites.Put(write.Key, write, HashOf(write));
    }

    private static ulong HashOf(StampedWrite write)
    {
        unchecked
        {
            ulong hash = Trace.Hash(write.Key);
            hash = (hash ^ (ulong)write.Stamp.Nanoseconds) * 0x9E3779B97F4A7C15;
            hash = (hash ^ (hash >> 31) ^ (ulong)write.Stamp.Count) * 0xBF58476D1CE4E5B9;
            hash = (hash ^ (hash >> 29) ^ (uint)write.Stamp.Node) * 0x94D049BB133111EB;
            hash = (hash ^ (hash >> 32) ^ (uint)write.Operation) * 0xD6E8FEB86659FD93;
            return hash ^ (hash >> 32);
        }
    }
}
