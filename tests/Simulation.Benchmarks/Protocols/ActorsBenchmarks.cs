using BenchmarkDotNet.Attributes;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Benchmarks.Protocols;

/// <summary>Measures the total cost of one operation on a script's class, beside the built-in Raft.</summary>
[MemoryDiagnoser]
public class ActorsBenchmarks
{
    private const string BuiltIn = "built-in";

    private ScenarioCell _cell = null!;

    /// <summary>The protocol.</summary>
    [Params(BuiltIn, "abd", "raft")]
    public string Protocol { get; set; } = "";

    /// <summary>Reads the scenario.</summary>
    [GlobalSetup]
    public void Prepare()
    {
        string text = File.ReadAllText(
                Repository.PathOf(
                    "tests",
                    "data",
                    "actors",
                    $"{(Protocol == BuiltIn ? "raft" : Protocol)}.yaml"
                )
            )
            .Replace("rate: 40/s", "rate: 200/s, lasts: 10s", StringComparison.Ordinal);
        text =
            Protocol == BuiltIn
                ? text.Replace(
                    "actors, run: Raft, call-timeout: 250ms",
                    "kv-store, protocol: raft",
                    StringComparison.Ordinal
                )
                : text;
        _cell = TestScenario.Load(text, "bug=none").Single() with { Expectations = [] };
    }

    /// <summary>Ten simulated seconds of three replicas, 200 operations a second.</summary>
    [Benchmark(OperationsPerInvoke = SmallScenario.Operations)]
    public ulong Operation() => TestScenario.RunWithNamedModels(_cell).Fingerprint;
}
