using Simulation.Kernel;

namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>Balances slots across owners with the fewest possible moves.</summary>
/// <remarks>
/// Source: DeCandia et al., "Dynamo", SOSP 2007, section 6.2, strategy 3. Each node has Q/S tokens. A joining
/// node takes tokens from all others, and a leaving node distributes its tokens among them.
/// </remarks>
internal static class EvenTable
{
    /// <summary>Returns the owner of each slot. The owners' slot counts differ by at most one.</summary>
    /// <param name="current">The current owner of each slot. A slot with -1 or a removed owner is
    /// unassigned.</param>
    /// <param name="owners">The new owners in ascending order. Must not be empty.</param>
    public static int[] Rebalance(IReadOnlyList<int> current, IReadOnlyList<int> owners)
    {
        Invariant.That(owners.Count > 0);
        int[] table = [.. current];
        int slotsPerOwner = table.Length / owners.Count;
        int withOneMore = table.Length % owners.Count;
        Dictionary<int, int> held = owners.ToDictionary(owner => owner, _ => 0);
        foreach (int owner in table)
        {
            if (held.TryGetValue(owner, out int count))
            {
                held[owner] = count + 1;
            }
        }

        // The owners with the most slots keep the remainder, which avoids moving those slots.
        var quota = new Dictionary<int, int>();
        foreach (int owner in owners.OrderByDescending(owner => held[owner]).ThenBy(owner => owner))
        {
            quota[owner] = slotsPerOwner + (withOneMore-- > 0 ? 1 : 0);
        }

        var unassigned = new List<int>();
        for (int slot = 0; slot < table.Length; slot++)
        {
            if (quota.TryGetValue(table[slot], out int left) && left > 0)
            {
                quota[table[slot]] = left - 1;
            }
            else
            {
                unassigned.Add(slot);
            }
        }

        AssignSlots(table, unassigned, owners, quota);
        return table;
    }

    private static void AssignSlots(
        int[] table,
        List<int> unassigned,
        IReadOnlyList<int> owners,
        Dictionary<int, int> quota
    )
    {
        int next = 0;
        foreach (int slot in unassigned)
        {
            while (quota[owners[next % owners.Count]] == 0)
            {
                next++;
            }

            int owner = owners[next % owners.Count];
            table[slot] = owner;
            quota[owner]--;
            next++;
        }
    }
}
