using System.Globalization;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Kernel;

namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>The scheme that assigns hash slots or key ranges to shards.</summary>
internal enum PartitionRule
{
    /// <summary>Consistent hashing, with virtual nodes for each shard.</summary>
    Hash,

    /// <summary>
    /// The slot number modulo the shard count. Almost all slots move when the count changes.
    /// </summary>
    Modulo,

    /// <summary>Rendezvous hashing. The shard with the highest score for a slot owns it.</summary>
    Rendezvous,

    /// <summary>Jump consistent hashing. Only the last shard can be removed efficiently.</summary>
    Jump,

    /// <summary>A lookup table that is rebalanced with the fewest possible moves.</summary>
    Directory,

    /// <summary>Ordered key ranges.</summary>
    Range,
}

/// <summary>Assigns hash slots to shards.</summary>
/// <remarks>
/// Source: DeCandia et al., "Dynamo", SOSP 2007, section 6.2, strategy 3: a fixed number of equal partitions,
/// each of which moves as a unit.
/// </remarks>
internal static class SlotPlacement
{
    /// <summary>Returns the slot of a key.</summary>
    public static int SlotOf(string key, int slotCount) => SlotOf(KeyHash.Of(key), slotCount);

    /// <summary>
    /// Returns the slot of a hash. Slots are equal, consecutive intervals of the hash space.
    /// </summary>
    public static int SlotOf(ulong hash, int slotCount) => (int)Math.BigMul(hash, (ulong)slotCount, out _);

    /// <summary>Returns the shard of every slot.</summary>
    /// <param name="rule">Any scheme except <see cref="PartitionRule.Range"/>.</param>
    /// <param name="virtualNodes">The virtual nodes per shard, for <see cref="PartitionRule.Hash"/>.</param>
    /// <param name="shards">The shard numbers in ascending order. Must not be empty.</param>
    /// <param name="current">The current shard of every slot, or -1 if it is unassigned.</param>
    public static int[] Place(
        PartitionRule rule,
        int virtualNodes,
        IReadOnlyList<int> shards,
        IReadOnlyList<int> current
    )
    {
        Invariant.That(shards.Count > 0);
        int[] slots = [.. Enumerable.Range(0, current.Count)];
        switch (rule)
        {
            case PartitionRule.Hash:
                var ring = new ConsistentHashRing([.. shards.Select(NameOf)], virtualNodes);
                return [.. slots.Select(slot => shards[ring.PlaceOf(MidpointHashOf(slot, slots.Length))])];
            case PartitionRule.Modulo:
                return [.. slots.Select(slot => shards[slot % shards.Count])];
            case PartitionRule.Rendezvous:
                return [.. slots.Select(slot => RendezvousHash.OwnerOf(HashOf(slot), shards))];
            case PartitionRule.Jump:
                return [.. slots.Select(slot => shards[JumpHash.BucketOf(HashOf(slot), shards.Count)])];
            case PartitionRule.Directory:
                return EvenTable.Rebalance(current, shards);
            case PartitionRule.Range:
            default:
                throw new InvariantViolation("ranges have no slots");
        }
    }

    private static string NameOf(int shard) => "shard-" + shard.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the midpoint of a slot's hash interval, which is its position on the ring.</summary>
    private static ulong MidpointHashOf(int slot, int slotCount) =>
        (ulong)((((UInt128)(uint)slot * 2 + 1) << 63) / (uint)slotCount);

    private static ulong HashOf(int slot) => KeyHash.Of((ulong)slot, 1);
}
