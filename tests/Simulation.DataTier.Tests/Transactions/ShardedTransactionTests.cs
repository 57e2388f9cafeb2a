using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>Tests transactional databases with different partitioners and limited shard capacity.</summary>
public sealed class ShardedTransactionTests
{
    private const string Scenario = """
        scenario: v1
        name: spread
        title: Spread
        seed: 2
        duration: 10s
        params:
          by: range
        topology:
          regions:
            lab: {nodes: [n1, n2, n3]}
        components:
          db:
            kind: database
            shards: 3
            isolation: strict-serializable
            partition: {by: "${by}", slots: 32, split-at: [k2, k4]}
            CAPACITY
        workload:
          - name: load
            kind: KIND
            clients: {lab: 4}
            target: db
            rate: 60/s
            keys: {count: 8, pick: uniform}
            timeout: 2s
        check:
          - history: load
            models: [strict-serializable]
        """;

    [Theory]
    [InlineData("range")]
    [InlineData("rendezvous")]
    [InlineData("jump")]
    public void Cross_shard_transactions_are_strict_serializable_with_any_partitioner(string by)
    {
        RunResult result = Run("rw-register", "service-time: {p50: 1ms, p99: 4ms}\n    workers: 2", by);

        Assert.Contains("strict-serializable", result.Workloads[0].Observed, StringComparison.Ordinal);
        Assert.Empty(result.Workloads[0].LostWrites);
        Assert.True(Total(result, "reads{shard=0}") + Total(result, "writes{shard=0}") > 0);
        Assert.Equal(0, Total(result, "rejected"));
    }

    [Fact]
    public void Range_reads_are_complete_with_range_partitioning()
    {
        RunResult result = TestScenario.Run(
            TestScenario.Load(Text("bank", "", "range").MustReplace("strict-serializable]", "bank]"))[0]
        );

        Assert.Equal(Judgement.Held, Assert.Single(result.Models).Judgement);
    }

    [Fact]
    public void Overloaded_shard_aborts_transactions_with_a_reason()
    {
        RunResult result = Run("rw-register", "capacity: 30/s\n    queue: {limit: 3}", "range");

        Assert.True(Total(result, "rejected") > 10);
        Assert.Contains(result.Workloads[0].History.Operations, operation =>
            operation is { Error: "aborted: shard-overloaded", IsAnswered: false }
        );
        Assert.NotEqual(Judgement.Failed, Assert.Single(result.Models).Judgement);
    }

    private static RunResult Run(string kind, string capacity, string by) =>
        TestScenario.Run(TestScenario.Load(Text(kind, capacity, by))[0]);

    private static string Text(string kind, string capacity, string by) =>
        Scenario
            .Replace("KIND", kind, StringComparison.Ordinal)
            .Replace(
                "    CAPACITY\n",
                capacity.Length == 0 ? "" : $"    {capacity}\n",
                StringComparison.Ordinal
            )
            .MustReplace("by: range\n", $"by: {by}\n");

    private static double Total(RunResult result, string metric) =>
        result
            .Metrics.Where(entry =>
                entry.Name == "db." + metric
                || entry.Name.StartsWith("db." + metric + "{", StringComparison.Ordinal)
            )
            .Sum(entry => entry.Value);
}
