using Simulation.Components.Sharding.Partitioning;
using Simulation.Kernel;

namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>
/// Rendezvous (highest random weight) hashing. The owner with the highest score for a hash owns it. When an
/// owner joins or leaves, only its own keys move. A lookup computes one score per owner.
/// </summary>
/// <remarks>
/// Source: Thaler and Ravishankar, "Using Name-Based Mappings to Increase Hit Rates", IEEE/ACM Transactions
/// on Networking 1998.
/// </remarks>
internal static class RendezvousHash
{
    /// <summary>Returns the owner of a hash.</summary>
    /// <param name="hash">The hash of a key.</param>
    /// <param name="owners">The distinct owner ids, in any order. Must not be empty.</param>
    public static int OwnerOf(ulong hash, IReadOnlyList<int> owners)
    {
        Invariant.That(owners.Count > 0);
        int best = owners[0];
        ulong highest = Score(hash, best);
        for (int index = 1; index < owners.Count; index++)
        {
            ulong score = Score(hash, owners[index]);
            if (score > highest || (score == highest && owners[index] < best))
            {
                highest = score;
                best = owners[index];
            }
        }

        return best;
    }

    private static ulong Score(ulong hash, int owner) => KeyHash.Of(hash, (ulong)owner + 1);
}
