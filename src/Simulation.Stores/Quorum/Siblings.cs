using Simulation.Histories;

namespace Simulation.Stores.Quorum;

/// <summary>
/// Merges the versions of a key, keeping those that no other version supersedes. Merging is commutative,
/// associative and idempotent, and the result is sorted, so replicas with the same versions have equal
/// arrays.
/// </summary>
/// <param name="order">How versions are ordered.</param>
internal sealed class Siblings(VersionOrder order)
{
    /// <summary>Merges one version. Returns the same array if nothing changes.</summary>
    public KeyVersion[] Merge(KeyVersion[] versions, KeyVersion version)
    {
        foreach (KeyVersion other in versions)
        {
            if (Supersedes(other, version) || other.CompareStamp(version) == 0)
            {
                return versions;
            }
        }

        KeyVersion[] merged = [.. versions.Where(other => !Supersedes(version, other)), version];
        Array.Sort(merged, static (left, right) => left.CompareStamp(right));
        return merged;
    }

    /// <summary>Merges several versions.</summary>
    public KeyVersion[] Merge(KeyVersion[] versions, IEnumerable<KeyVersion> others) =>
        others.Aggregate(versions, Merge);

    /// <summary>
    /// Returns the version that a read returns, which has the latest timestamp, or null if there is none.
    /// </summary>
    public static KeyVersion? Shown(KeyVersion[] versions) => versions.Length == 0 ? null : versions[^1];

    /// <summary>Returns the causal context of a client that has read these versions.</summary>
    public static VectorClock Context(KeyVersion[] versions) =>
        versions.Aggregate(VectorClock.Empty, (clock, version) => clock.Merge(version.Clock));

    /// <summary>Returns whether two arrays contain the same versions.</summary>
    public static bool AreEqual(KeyVersion[] left, KeyVersion[] right) =>
        left.Length == right.Length && left.Zip(right).All(pair => pair.First.CompareStamp(pair.Second) == 0);

    /// <summary>Returns the stored value of a key. A counter's sum wraps around, as in Cassandra.</summary>
    internal static Value ValueOf(KeyVersion[] versions) =>
        Shown(versions) is { IsCounterShard: true }
            ? Value.Of(
                versions.Aggregate(0L, (sum, shard) =>
                    shard.Value.IsNumber ? unchecked(sum + shard.Value.AsNumber) : sum
                )
            )
            : Shown(versions)?.Value ?? Value.Nil;

    private bool Supersedes(KeyVersion newer, KeyVersion older) =>
        order switch
        {
            _ when newer.IsCounterShard || older.IsCounterShard => newer.IsInShardOf(older)
                && newer.CompareStamp(older) > 0,
            VersionOrder.VectorClocks => newer.Clock.CompareTo(older.Clock) is ClockOrder.After,
            VersionOrder.LastWriterWins => newer.CompareStamp(older) > 0,
            _ => throw new InvalidOperationException($"Unknown version order {order}."),
        };
}
