using BenchmarkDotNet.Attributes;
using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Benchmarks.Scenarios;

/// <summary>Measures scenario loading: parsing, binding, validation and matrix expansion.</summary>
[MemoryDiagnoser]
public class ScenariosBenchmarks
{
    private readonly string _small = Text("hello-partition.yaml");
    private readonly string _large = Text("multi-cloud-failover.yaml");
    private string _wrong = "";

    /// <summary>Creates a scenario with many misspelled keys.</summary>
    [GlobalSetup]
    public void Prepare() => _wrong = _large.Replace("latency:", "latncy:", StringComparison.Ordinal);

    /// <summary>Loads the shortest scenario, which has two cells.</summary>
    [Benchmark]
    public int ReadSmall() => Read(_small);

    /// <summary>Loads one of the longest scenarios.</summary>
    [Benchmark]
    public int ReadLarge() => Read(_large);

    /// <summary>Loads the misspelled scenario, which needs a location and a suggestion for each error.</summary>
    [Benchmark]
    public int ExplainWrong() => Read(_wrong);

    private static int Read(string text)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "bench.yaml",
            text,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );
        return loaded.Cells.Count + loaded.Problems.Count;
    }

    private static string Text(string file) => File.ReadAllText(Repository.PathOf("scenarios", file));
}
