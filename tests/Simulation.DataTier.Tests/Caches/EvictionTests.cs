using CsCheck;
using Simulation.DataTier.Caches.Eviction;
using Simulation.Kernel.Randomness;
using Simulation.KnownAnswers.Caching;

namespace Simulation.DataTier.Tests.Caches;

public sealed class EvictionTests
{
    public static IEnumerable<TheoryDataRow> Kinds =>
        Enum.GetValues<EvictionKind>().Select(kind => new TheoryDataRow(kind));

    [Theory]
    [MemberData(nameof(Kinds))]
    internal void Eviction_keeps_the_cache_within_its_capacity(EvictionKind kind) =>
        Gen.Select(Gen.Int[0, 30], Gen.Int[0, 9])
            .Array[1, 400]
            .Sample(
                steps =>
                {
                    var cache = new NumberCache(kind, capacity: 7);
                    foreach ((int key, int action) in steps)
                    {
                        if (action == 0)
                        {
                            cache.Delete(key);
                        }
                        else
                        {
                            cache.Access(key);
                        }

                        Assert.InRange(cache.Count, 0, 7);
                    }
                },
                iter: 200,
                threads: 1
            );

    [Fact]
    public void Lru_keeps_the_most_recently_used_keys() =>
        Gen.Int[0, 12]
            .Array[1, 200]
            .Sample(
                keys =>
                {
                    var cache = new NumberCache(EvictionKind.Lru, capacity: 5);
                    var recent = new List<int>();
                    foreach (int key in keys)
                    {
                        bool isHit = cache.Access(key);

                        Assert.Equal(recent.Contains(key), isHit);
                        recent.Remove(key);
                        recent.Insert(0, key);
                        recent.RemoveRange(Math.Min(5, recent.Count), Math.Max(0, recent.Count - 5));
                    }
                },
                iter: 200,
                threads: 1
            );

    [Theory]
    [InlineData(EvictionKind.Slru)]
    [InlineData(EvictionKind.S3Fifo)]
    [InlineData(EvictionKind.WTinyLfu)]
    [InlineData(EvictionKind.Arc)]
    internal void Scan_resistant_policies_get_more_hits_than_LRU_during_a_scan(EvictionKind kind)
    {
        Assert.True(HitsDuringScan(kind) > HitsDuringScan(EvictionKind.Lru));
    }

    private static int HitsDuringScan(EvictionKind kind)
    {
        var cache = new NumberCache(kind, capacity: 500);
        KeyPicker keys = KeyPicker.Zipf(5_000, 0.9);
        var random = new RandomStream(42);
        int hits = 0;
        for (int access = 0; access < 200_000; access++)
        {
            // Every second access is part of a scan over keys that are never read again.
            hits += cache.Access(access % 2 == 0 ? keys.Pick(random) : 10_000 + access) ? 1 : 0;
        }

        return hits;
    }
}
