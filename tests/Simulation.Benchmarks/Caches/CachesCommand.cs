using System.Diagnostics;
using System.Globalization;
using Simulation.Components.Sharding.Partitioning;
using Simulation.DataTier.Caches.Eviction;
using Simulation.Kernel.Randomness;

namespace Simulation.Benchmarks.Caches;

/// <summary>The <c>caches</c> command, which measures accesses per second for each eviction policy.</summary>
internal static class CachesCommand
{
    private const int Keys = 100_000;
    private const int Capacity = 10_000;

    /// <summary>
    /// Prints <c>simlab caches POLICY ACCESSES HIT_RATIO wall_seconds accesses_per_second</c> for each policy.
    /// </summary>
    public static void Run(int accesses)
    {
        int[] keys = GenerateKeys(accesses);
        foreach (EvictionKind kind in Enum.GetValues<EvictionKind>())
        {
            CountHits(kind, keys.AsSpan(0, accesses / 10));
            var watch = Stopwatch.StartNew();
            long hits = CountHits(kind, keys);
            double seconds = watch.Elapsed.TotalSeconds;
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"simlab caches {kind} {accesses} {(double)hits / accesses:F4} {seconds:F3} {accesses / seconds:F0}"
                )
            );
        }
    }

    /// <summary>Generates a Zipf-distributed key sequence.</summary>
    internal static int[] GenerateKeys(int count)
    {
        var random = new RandomStream(1);
        KeyPicker picker = KeyPicker.Zipf(Keys, 0.99);
        int[] keys = new int[count];
        for (int index = 0; index < count; index++)
        {
            keys[index] = picker.Pick(random);
        }

        return keys;
    }

    /// <summary>
    /// Replays the keys against a cache that holds a tenth of the key space, and returns the hit count.
    /// </summary>
    internal static long CountHits(EvictionKind kind, ReadOnlySpan<int> keys)
    {
        EvictionPolicy policy = EvictionPolicies.Create(kind, new RandomStream(2));
        var slotOf = new Dictionary<int, int>(Capacity + 1);
        int[] keyAt = new int[Capacity + 1];
        int free = 0;
        long hits = 0;
        foreach (int key in keys)
        {
            if (slotOf.TryGetValue(key, out int slot))
            {
                policy.Hit(slot);
                hits++;
                continue;
            }

            slotOf.Add(key, free);
            keyAt[free] = key;
            policy.Add(free, KeyHash.Of((ulong)key, 1));
            if (slotOf.Count <= Capacity)
            {
                free = slotOf.Count;
                continue;
            }

            free = policy.Evict();
            slotOf.Remove(keyAt[free]);
        }

        return hits;
    }
}
