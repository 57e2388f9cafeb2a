using Simulation.Kernel;

namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>
/// Jump consistent hashing. A new bucket takes an equal fraction of the hashes, and no hash moves between
/// existing buckets. Only the last bucket can be removed.
/// </summary>
/// <remarks>
/// Source: Lamping and Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014, figure 1.
/// </remarks>
internal static class JumpHash
{
    /// <summary>Returns the bucket of a hash, from 0 to <paramref name="count"/> - 1.</summary>
    /// <param name="hash">The hash of a key.</param>
    /// <param name="count">The number of buckets, at least 1.</param>
    public static int BucketOf(ulong hash, int count)
    {
        Invariant.That(count > 0);
        long bucket = 0;
        for (long next = 0; next < count; )
        {
            bucket = next;
            hash = unchecked((hash * 2_862_933_555_777_941_757) + 1);
            next = (bucket + 1) * (1L << 31) / ((long)(hash >> 33) + 1);
        }

        return (int)bucket;
    }
}
