using BenchmarkDotNet.Attributes;
using Simulation.DataTier.Caches.Eviction;

namespace Simulation.Benchmarks.Caches;

/// <summary>Measures one cache access, including the lookup, for each eviction policy.</summary>
[MemoryDiagnoser]
public class CachesBenchmarks
{
    private const int Accesses = 500_000;
    private int[] _keys = [];

    /// <summary>The eviction policy under test.</summary>
    [ParamsSource(nameof(Policies))]
    public string Policy { get; set; } = "";

    /// <summary>The names of all eviction policies.</summary>
    public static string[] Policies => Enum.GetNames<EvictionKind>();

    /// <summary>Generates the keys.</summary>
    [GlobalSetup]
    public void Prepare() => _keys = CachesCommand.GenerateKeys(Accesses);

    /// <summary>Accesses Zipf-distributed keys in a cache that holds a tenth of them.</summary>
    [Benchmark(OperationsPerInvoke = Accesses)]
    public long Access() => CachesCommand.CountHits(Enum.Parse<EvictionKind>(Policy), _keys);
}
