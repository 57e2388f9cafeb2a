using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>Two descriptions of one system must give the same answer.</summary>
public sealed class SameSystemTests
{
    private const string Direct = "api: {kind: service, runs-on: [w], calls: [db]}";
    private const string Routed =
        "api: {kind: service, runs-on: [w], calls: [r]}, r: {kind: key-router, routes: [{to: db}]}";

    private static readonly string[] Products =
    [
        "patroni",
        "mysql-orchestrator",
        "redis-sentinel",
        "mongodb",
        "etcd",
        "cockroachdb",
    ];

    private static readonly string[] Faults =
    [
        "crash, nodes: [n1]",
        "pause, nodes: [n1]",
        "partition, nodes: [n1]",
    ];

    public static TheoryData<string, string> Cases =>
        [.. from product in Products from fault in Faults select (product, fault)];

    [ScaledTheory]
    [MemberData(nameof(Cases))]
    public void A_router_with_one_route_changes_nothing(string product, string fault)
    {
        foreach (int nodes in (int[])[3, 5])
        {
            AssertSame(
                Run($"product: {product}", Direct, fault, nodes),
                Run($"product: {product}", Routed, fault, nodes)
            );
        }
    }

    /// <summary>CockroachDB runs transactions as a database, so it is another system.</summary>
    [ScaledTheory]
    [MemberData(nameof(Cases))]
    public void The_kind_and_the_spelling_of_a_product_change_nothing(string product, string fault)
    {
        string[] others =
            product == "cockroachdb" ? [] : [$"product: {product}, kind: database, isolation: none"];
        foreach (int nodes in (int[])[3, 5])
        {
            RunResult store = Run($"product: {product}, kind: kv-store", Direct, fault, nodes);
            Assert.All([$"failover: {product}, kind: kv-store", .. others], other =>
                AssertSame(store, Run(other, Direct, fault, nodes))
            );
        }
    }

    /// <summary>Without a written retry, nothing between a client and a store sends a write twice.</summary>
    [ScaledTheory]
    [MemberData(nameof(Cases))]
    public void No_write_applies_twice_without_a_retry(string product, string fault)
    {
        foreach (string front in (string[])[Direct, Routed, "api: {kind: cache, of: db, runs-on: [w]}"])
        {
            string lossy = fault + ", for: 5s}, {id: loss, at: 1s, for: 20s, inject: packet-loss, loss: 5%";
            TestScenario.AssertHeld(Run($"product: {product}", front, lossy, 3, "{that: duplicates == 0}"));
        }
    }

    private static void AssertSame(RunResult one, RunResult other)
    {
        (double rto, double latency, double lost) = (Value(one, 0), Value(one, 1), Value(one, 2));

        Assert.Equal(rto, Value(other, 0), tolerance: Math.Max(3e9, rto / 4));
        Assert.Equal(latency, Value(other, 1), tolerance: 5e6);
        Assert.Equal(lost > 0, Value(other, 2) > 0);
    }

    private static double Value(RunResult run, int index) => (double)run.Expectations[index].Observed!.Value;

    private static RunResult Run(string store, string front, string fault, int nodes, string? expect = null)
    {
        string servers = string.Join(", ", Enumerable.Range(1, nodes).Select(number => $"n{number}"));
        expect ??= "{that: rto < 1h}, {that: p50(latency) < 1h, during: 70s..80s}, {that: lost_writes >= 0}";
        return TestScenario.RunWithNamedModels(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: same
                    duration: 80s
                    topology: {regions: {eu: {nodes: [{{servers}}, w]} } }
                    components: {db: { {{store}}, runs-on: [{{servers}}]}, {{front}} }
                    workload: [{name: users, target: api, rate: 10/s, timeout: 2s}]
                    faults: [{id: f, at: 10s, inject: {{fault}} }]
                    expect: [{{expect}}]
                    """
                )
                .Single()
        );
    }
}
