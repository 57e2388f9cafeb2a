namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>Moves chunks from the largest shard to the smallest, until their sizes are within a threshold.</summary>
/// <remarks>Source: MongoDB, balancer_policy.cpp.</remarks>
internal static class SizeBalancer
{
    /// <summary>Returns the owner of each slot. The slots of a removed owner go to the smallest shards.</summary>
    /// <param name="current">The current owner of each slot.</param>
    /// <param name="bytes">The size of each slot.</param>
    /// <param name="owners">The new owners. Must not be empty.</param>
    /// <param name="chunkBytes">The size of one move, which has at least one slot with data.</param>
    /// <param name="thresholdBytes">The smallest difference that causes a move.</param>
    public static int[] Rebalance(
        IReadOnlyList<int> current,
        long[] bytes,
        int[] owners,
        long chunkBytes,
        long thresholdBytes
    )
    {
        int[] table = [.. current];
        IEnumerable<int> SlotsOf(int owner) =>
            Enumerable.Range(0, table.Length).Where(slot => table[slot] == owner);
        Dictionary<int, long> sizes = owners
            .Union(current)
            .ToDictionary(owner => owner, owner => SlotsOf(owner).Sum(slot => bytes[slot]));
        while (true)
        {
            int source = table.Except(owners).FirstOrDefault(owners.MaxBy(owner => sizes[owner]));
            int target = owners.MinBy(owner => sizes[owner]);
            (List<int> chunk, long moved) = ([], 0);
            foreach (
                int slot in SlotsOf(source).TakeWhile(slot => moved == 0 || moved + bytes[slot] <= chunkBytes)
            )
            {
                chunk.Add(slot);
                moved += bytes[slot];
            }

            // A move must shrink the difference, or a large slot would go back and forth.
            if (
                owners.Contains(source)
                && sizes[source] - sizes[target] < Math.Max(thresholdBytes, moved + 1)
            )
            {
                return table;
            }

            chunk.ForEach(slot => table[slot] = target);
            sizes[source] -= moved;
            sizes[target] += moved;
        }
    }
}
