using System.Globalization;
using Simulation.DataTier.Caches.Eviction;
using Simulation.Kernel.Randomness;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Caching;

/// <summary>Checks cache hit ratios under the independent reference model.</summary>
internal static class HitRatios
{
    private const int KeyCount = 10_000;
    private const int Capacity = 1_000;
    private const int MeasuredAccesses = 1_000_000;

    private static readonly NegativeControl WrongPolicy = new(
        "LRU is replaced by FIFO, and every other policy by LRU."
    );

    public static ControlledRow Row { get; } =
        new(
            "CACHE",
            "Independent Zipf-distributed requests for 10,000 keys, and a cache of 1,000 entries: the hit "
                + "ratio.",
            "Che, Tung and Wang, \"Hierarchical Web Caching Systems\", IEEE JSAC 20(7), 2002, section III",
            Measure,
            WrongPolicy
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureHitRatio(experiment, EvictionKind.Lru, 0.99, 0.66414);
        yield return MeasureHitRatio(experiment, EvictionKind.Fifo, 0.99, 0.61903);
        yield return MeasureHitRatio(experiment, EvictionKind.Random, 0.99, 0.61903);
        yield return MeasureHitRatio(experiment, EvictionKind.Lfu, 0.99, 0.75594);
        yield return MeasureHitRatio(experiment, EvictionKind.Lru, 0.8, 0.43666);
        yield return MeasureHitRatio(experiment, EvictionKind.Fifo, 0.8, 0.39418);
        yield return MeasureHitRatio(experiment, EvictionKind.Random, 0.8, 0.39418);
        yield return MeasureHitRatio(experiment, EvictionKind.Lfu, 0.8, 0.57062);
    }

    private static KnownAnswer MeasureHitRatio(
        Experiment experiment,
        EvictionKind kind,
        double exponent,
        double published
    )
    {
        EvictionKind wrong = kind == EvictionKind.Lru ? EvictionKind.Fifo : EvictionKind.Lru;
        var cache = new NumberCache(experiment.Applies(WrongPolicy) ? wrong : kind, Capacity);
        KeyPicker keys = KeyPicker.Zipf(KeyCount, exponent);
        var random = new RandomStream(42);
        // Ideal LFU knows each key's popularity. A real one needs a long warm-up to count it.
        int warmup = kind == EvictionKind.Lfu ? 4_000_000 : 200_000;
        int hits = 0;
        for (int access = 0; access < warmup + MeasuredAccesses; access++)
        {
            bool isHit = cache.Access(keys.Pick(random));
            hits += isHit && access >= warmup ? 1 : 0;
        }

        // Consecutive hits are correlated, so a binomial confidence interval would be wrong.
        Estimate simulated = new((double)hits / MeasuredAccesses, double.NaN, MeasuredAccesses);
        string name = kind.ToString().ToUpperInvariant();
        return new KnownAnswer(
            string.Create(CultureInfo.InvariantCulture, $"hit ratio, {name}, Zipf exponent {exponent:0.00}"),
            published,
            simulated,
            Tolerance.Within(0.003)
        );
    }
}
