using Simulation.DataTier.Caches.Eviction;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Caching;

namespace Simulation.DataTier.Tests.StorageEngines;

public sealed class BufferPoolTests
{
    private const int Capacity = 4_000;

    private static readonly PageClass[] Classes = [new(500, 1, 0), new(3_000, 1, 0), new(50_000, 1, 0)];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_hit_ratio_follows_that_of_an_LRU_cache_of_single_pages(bool isWarm)
    {
        var random = new RandomStream(1);
        var pool = new BufferPool(Classes, Capacity, 5.Minutes, random.Split("pool"));
        var exact = new NumberCache(EvictionKind.Lru, Capacity);
        double HitRatio(int accesses, Func<int, bool> isHit) =>
            Enumerable.Range(0, accesses).Average(index => isHit(index % Classes.Length) ? 1.0 : 0);
        bool IsExactHit(int pageClass) =>
            exact.Access((pageClass * 100_000) + (int)random.NextBelow(Classes[pageClass].Pages));
        if (isWarm)
        {
            pool.Warm(SimTime.Zero);
            HitRatio(50_000, IsExactHit);
        }

        foreach (int accesses in (int[])[3_000, 6_000, 100_000])
        {
            Assert.Equal(
                HitRatio(accesses, IsExactHit),
                HitRatio(accesses, pageClass => pool.Access(pageClass, SimTime.Zero) != PageState.OnDisk),
                tolerance: 1.5 / Math.Sqrt(accesses)
            );
        }
    }
}
