using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>The operations that faults can perform on a cache.</summary>
internal sealed class CacheControl(CacheLayout layout)
{
    /// <summary>The placeholder for the cached key with the most hits.</summary>
    public const string HottestKeyAlias = "hot";

    /// <summary>Empties all cache nodes and returns the number of entries removed.</summary>
    public int Flush() => layout.Tables.Sum(entry => entry.Table.Clear());

    /// <summary>Expires keys early and returns how many of them were cached.</summary>
    /// <param name="keys">The key names, or <see cref="HottestKeyAlias"/>.</param>
    public int Expire(IReadOnlyList<string> keys)
    {
        int count = 0;
        foreach (string key in keys)
        {
            string? named = key == HottestKeyAlias ? FindHottestKey() : key;
            if (named is null)
            {
                continue;
            }

            bool wasCached = false;
            foreach ((Node node, CacheTable table) in layout.Tables)
            {
                wasCached |= table.Expire(named, node.Clock.Now);
            }

            count += wasCached ? 1 : 0;
        }

        return count;
    }

    private string? FindHottestKey() =>
        layout
            .Tables.Select(entry => entry.Table.FindHottestKey())
            .OfType<(string Key, long Hits)>()
            .OrderByDescending(entry => entry.Hits)
            .Select(entry => entry.Key)
            .FirstOrDefault();
}
