using Simulation.Kernel.Randomness;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// No fault strikes between the clients and the process that looks up the cache, so each read in the history is one
/// lookup.
/// </summary>
[Landing]
public sealed class CacheLookupLawTests
{
    private const string Step = "step";

    private static readonly string[] Patterns =
    [
        Step,
        "cache-aside",
        "read-through",
        "write-through",
        "write-behind",
        "write-around",
        "refresh-ahead",
    ];

    /// <summary>The parts that store data. An endpoint without such a store looks up its writes too.</summary>
    private static readonly ArchitecturePart[] Stores =
    [
        .. ArchitecturePart.Sinks.Where(part =>
            part is { Accepts: PartOperations.All, Name: not "stateless-service" }
        ),
        .. ArchitecturePart.Products,
    ];

    [SlowFact]
    [Generator]
    public void Hits_misses_and_errors_add_up_to_the_lookups_of_the_callers() => Law.AssertHolds(Check);

    private static LawCase? Check(int seed)
    {
        string text = Generate(seed);
        if (TestScenario.Problems(text).Length > 0)
        {
            return null;
        }

        RunResult run = ArchitectureRunner.Run(text);
        long Total(string name) =>
            (long)run.Metrics.Where(one => one.Name == $"cache.{name}").Sum(one => one.Value);
        long lookups =
            run.Workloads[0].History.Operations.Count(one => one.Function == "read") - Total("near-hits");
        (long hits, long misses, long errors) = (Total("hits"), Total("misses"), Total("errors"));
        return new LawCase(
            hits + misses + errors == lookups && Total("gets") == lookups
                ? null
                : $"{lookups} lookups gave {hits} hits, {misses} misses, {errors} errors and {Total("gets")} gets",
            text
        );
    }

    private static string Generate(int seed)
    {
        var graph = new ArchitectureBuilder(
            new RandomStream((ulong)seed).Split("lookups"),
            [Stores[seed * 7919 % Stores.Length]]
        );
        string store = graph.AddTarget();
        string pattern = Patterns[seed % Patterns.Length];
        string[] features = ["warm: true", "service-time: 30ms", "defence: leases", "replicas: 2"];
        string[] loading =
        [
            "defence: single-flight",
            "defence: early-refresh",
            "defence: stale-while-revalidate",
            "near: {}",
            "invalidate: {by: version}",
        ];
        string[] faults =
        [
            "pause, service: cache",
            "crash, service: cache",
            "reject, link: [c1, c2]",
            "packet-loss, link: [c1, c2], loss: 50%",
            "latency, link: [c1, c2], add: 80ms",
            $"pause, service: {store}",
        ];
        bool isStep = pattern == Step;
        string feature = graph.Pick<string>(isStep ? features : [.. features, .. loading, "ttl-jitter: 50%"]);
        string fault = graph.Pick<string>(
            isStep ? [.. faults, "crash, nodes: [c1]", "blackhole, nodes: [c1, c2]"] : faults
        );
        string policy = graph.Pick(
            "",
            "policy: {timeout: 20ms},",
            "policy: {timeout: 300ms, retry: {max: 1, backoff: 10ms}},"
        );
        string calls = isStep
            ? $"endpoints: {{get: {{steps: [{{call: cache, {policy} on-miss: [{{call: {store}}}]}}]}}}}"
            : $"calls: [cache], deadline: {graph.Pick("ignore", "propagate")}";
        return $$"""
            scenario: v1
            name: lookups-{{seed}}
            seed: {{seed}}
            duration: 9s
            topology: {regions: {lab: {nodes: [a1, a2, a3, b1, b2, b3, c1, c2, w1]} } }
            components:
              {{string.Join("\n  ", graph.Components)}}
              cache: {kind: cache, of: {{store}}, runs-on: [c1, c2], ttl: 1s,
                      pattern: {{(isStep ? "cache-aside" : pattern)}}, {{feature}} }
              web: {kind: service, runs-on: [w1], workers: 100, {{calls}} }
            workload:
              - {name: w, target: {{(
                isStep ? "web" : graph.Pick("web", "cache")
            )}}, rate: 20/s, starts: 1s, lasts: 4s,
                 mix: {read: 80%, write: 20%}, keys: {count: 6, preload: true} }
            faults: [{id: f, at: 2s, for: 2s, inject: {{fault}} }]
            """;
    }
}
