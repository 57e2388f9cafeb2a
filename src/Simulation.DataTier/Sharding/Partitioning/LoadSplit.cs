namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>Finds the key that splits a range into two halves of similar load.</summary>
/// <remarks>
/// Source: Adya et al., "Slicer: Auto-Sharding for Datacenter Applications", OSDI 2016, section 4.4.2; Taft
/// et al., "CockroachDB", SIGMOD 2020, section 2.1, load-based splitting.
/// </remarks>
internal static class LoadSplit
{
    /// <summary>
    /// Returns the first key of the second half, or null if no split leaves load on both sides.
    /// </summary>
    /// <param name="loads">The request count of each key, in ordinal key order.</param>
    public static string? KeyOf(IReadOnlyList<(string Key, long Load)> loads)
    {
        long total = loads.Sum(entry => entry.Load);
        long left = 0;
        long best = total;
        string? key = null;
        for (int index = 0; index + 1 < loads.Count; index++)
        {
            left += loads[index].Load;
            long heavier = Math.Max(left, total - left);
            if (heavier < best)
            {
                best = heavier;
                key = loads[index + 1].Key;
            }
        }

        return key;
    }
}
