namespace Simulation.Components.Stores;

/// <summary>Returns the keys of a transfer, given a replica's. It may return keys that the replica lacks.</summary>
internal delegate IEnumerable<string> KeySelector(IEnumerable<string> stored);

/// <summary>
/// The keys that one shard owns according to the committed map. Its replicas report only those to the ground truth,
/// so a write that only a former owner has is lost, and shards on one node never report the same key.
/// </summary>
internal sealed class KeyOwnership
{
    private readonly List<Action<KeySelector, bool>> _reporters = [];

    /// <summary>Tests for the shard's keys. Null before the first move, when a shard has no other rows.</summary>
    public Func<string, bool>? Keys { get; set; }

    /// <summary>Reports that some keys have changed their owner. <see cref="Keys"/> must already show that.</summary>
    public static void Transfer(KeyOwnership source, KeyOwnership target, KeySelector keys)
    {
        source._reporters.ForEach(report => report(keys, false));
        target._reporters.ForEach(report => report(keys, true));
    }

    public bool Owns(string key) => Keys?.Invoke(key) != false;

    /// <summary>Adds a replica, which is called with the keys of each transfer and whether it gains them.</summary>
    public void Subscribe(Action<KeySelector, bool> report) => _reporters.Add(report);
}
