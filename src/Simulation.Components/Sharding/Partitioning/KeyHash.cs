using Simulation.Kernel.Tracing;

namespace Simulation.Components.Sharding.Partitioning;

/// <summary>Hash functions for partitioning keys. The results are the same in every run.</summary>
internal static class KeyHash
{
    /// <summary>Returns a well-mixed 64-bit hash of a string.</summary>
    /// <remarks>
    /// Applies the finalizer of Appleby's MurmurHash3, because keys often differ only in their last characters,
    /// which affect only the low bits of the plain hash.
    /// </remarks>
    public static ulong Of(string text) => Mix(Trace.Hash(text));

    /// <summary>Rehashes a hash with a seed. Each seed selects a different hash function.</summary>
    public static ulong Of(ulong hash, ulong seed) => Mix(unchecked(hash ^ (seed * 0x9E3779B97F4A7C15)));

    private static ulong Mix(ulong hash)
    {
        unchecked
        {
            hash = (hash ^ (hash >> 33)) * 0xFF51AFD7ED558CCD;
            hash = (hash ^ (hash >> 33)) * 0xC4CEB9FE1A85EC53;
            return hash ^ (hash >> 33);
        }
    }
}
