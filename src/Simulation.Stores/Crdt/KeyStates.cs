using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Tracing;
using Simulation.Stores.AntiEntropy;

namespace Simulation.Stores.Crdt;

/// <summary>A key and its state.</summary>
internal sealed record KeyState(string Key, Lattice State)
{
    /// <summary>The approximate serialized size in bytes.</summary>
    public long SizeBytes => Payload.Mark + Key.Length + State.SizeBytes;
}

/// <summary>Carries states for another replica to merge.</summary>
internal sealed record Delta(KeyState[] States) : ISized, ICarriesOperations, IReplicatedWrites
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(States, state => state.SizeBytes);

    /// <summary>Whether anti-entropy has sent the message, which may then repeat writes that are in flight.</summary>
    public bool IsRepair { get; init; }

    int IReplicatedWrites.CountAt(ProcessRef receiver) => IsRepair ? 0 : States.Length;

    void ICarriesOperations.Count(OperationCounter counter) => counter.AddWrites(States.Length);
}

/// <summary>Starts an anti-entropy round with the sender's bucket hashes.</summary>
internal sealed record Compare(ulong[] Digest) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Number * Digest.Length;
}

/// <summary>
/// The reply to <c>Compare</c>, with the buckets that differ and the sender's states in them.
/// </summary>
internal sealed record Differ(int[] Parts, KeyState[] States) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes =>
        (Payload.Number * Parts.Length) + Payload.Sum(States, state => state.SizeBytes);
}

/// <summary>The CRDT states of all keys, with bucket hashes for anti-entropy.</summary>
internal sealed class KeyStates
{
    private readonly BucketedMap<Lattice> _states = new();

    public int Count => _states.Count;

    /// <summary>All states, ordered by bucket and then by key.</summary>
    public IEnumerable<KeyState> All => _states.All.Select(ToState);

    /// <summary>Returns the state of a key, or null if it was never updated.</summary>
    public Lattice? Find(string key) => _states.Find(key);

    /// <summary>Sets the state of a key. Returns false if the state is unchanged.</summary>
    public bool Put(string key, Lattice next) => _states.Put(key, next, HashOf(key, next));

    public ulong[] ToDigest() => _states.ToDigest();

    /// <summary>Returns the buckets whose hashes differ from those in another replica's digest.</summary>
    public IEnumerable<int> DifferingBuckets(IReadOnlyList<ulong> digest) => _states.DifferingBuckets(digest);

    /// <summary>Returns the states in a bucket in key order.</summary>
    public IEnumerable<KeyState> StatesInBucket(int bucket) => _states.EntriesIn(bucket).Select(ToState);

    private static KeyState ToState((string Key, Lattice Held) entry) => new(entry.Key, entry.Held);

    private static ulong HashOf(string key, Lattice state)
    {
        unchecked
        {
            ulong hash = (Trace.Hash(key) ^ state.Hash) * 0x94D049BB133111EB;
            return hash ^ (hash >> 31);
        }
    }
}
