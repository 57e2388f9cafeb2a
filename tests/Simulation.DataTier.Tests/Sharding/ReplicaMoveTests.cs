using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Tests client-side routing, automatic range splits and replica moves.</summary>
public sealed class ReplicaMoveTests
{
    private const string Scenario = """
        scenario: v1
        name: moves
        title: Moves under test
        seed: ${seed}
        duration: 16s
        params:
          seed: 1
          routing: client
        topology:
          regions:
            lab: {nodes: [n1, n2, n3, n4, n5]}
        components:
          db:
            kind: database
            shards: 3
            routing: ${routing}
            partition: {by: range, split-at: [k2, k4]}
            replication: {factor: 3}
        workload:
          - name: load
            clients: {lab: 6}
            target: db
            rate: 200/s
            keys: {count: 60, pick: uniform}
            mix: {read: 50%, write: 50%}
            timeout: 2s
            retry: {max: 3, attempt-timeout: 500ms}
        check:
          - history: load
            models: [linearizable]
        """;

    [Theory]
    [InlineData("client")]
    [InlineData("proxy")]
    [InlineData("any-node")]
    public void Moving_a_replica_under_load_loses_no_writes(string routing)
    {
        RunResult result = Run(
            """
              - {id: move, at: 3s, inject: move-replica, component: db, shard: 0, leaves: n1, joins: n5}
              - {id: move-too, at: 5s, inject: move-replica, component: db, shard: 1}
              - {id: gone, at: 9s, inject: crash, nodes: [n1]}
            """,
            "routing=" + routing
        );

        AssertNoDataLoss(result);
        Assert.Equal(2, Total(result, "replicas-moved"));
        Assert.True(Total(result, "replica-keys-moved") > 10);
        Assert.Equal(2, CountOf(result, "resharding-done"));
    }

    [Theory]
    [InlineData(1, "n1")]
    [InlineData(2, "n2")]
    [InlineData(3, "n3")]
    [InlineData(4, "n5")]
    public void Crashes_during_replica_and_partition_moves_lose_no_writes(int seed, string node)
    {
        RunResult result = Run(
            $$$"""
              - {id: move, at: 3s, inject: move-replica, component: db, shard: 0, leaves: n1, joins: n5, move: {rate: 20KiB/s}}
              - {id: grow, at: 3100ms, inject: add-shard, component: db}
              - {id: back, at: 3200ms, inject: move-replica, component: db, shard: 0, leaves: n5, joins: n4}
              - {id: cut, at: 3500ms, for: 700ms, every: 1900ms, jitter: 300ms, inject: crash, nodes: [{{{node}}}]}
            """,
            $"seed={seed}"
        );

        AssertNoDataLoss(result);
        Assert.True(Total(result, "replicas-moved") >= 1);
    }

    [Fact]
    public void Clients_with_a_stale_shard_map_receive_the_new_one()
    {
        RunResult result = Run("  - {id: grow, at: 5s, inject: split-shard, component: db}");

        AssertNoDataLoss(result);
        Assert.InRange(Total(result, "stale-maps"), 1, 60);
        Assert.True(Total(result, "maps-told") >= Total(result, "stale-maps") + 6);
        Assert.InRange(Succeeded(result), 3_100, long.MaxValue);
    }

    [Fact]
    public void Hot_ranges_are_split_and_cold_ranges_are_merged_automatically()
    {
        string text = Scenario
            .MustReplace(
                "split-at: [k2, k4]",
                "split-at: [k2, k4], automatic: {split-load: 90/s, join-load: 25/s, cool-down: 500ms}"
            )
            .MustReplace("pick: uniform", "pick: \"hot(9, 90%)\"");

        RunResult result = TestScenario.Run(TestScenario.Load(text)[0]);

        AssertNoDataLoss(result);
        Assert.InRange(Total(result, "ranges-split"), 1, 10);
        Assert.InRange(Total(result, "ranges-joined"), 1, 10);
        Assert.True(Total(result, "keys-moved") > 0);
    }

    [Fact]
    public void Large_range_is_split_automatically()
    {
        string text = Scenario.MustReplace(
            "split-at: [k2, k4]",
            "automatic: {split-keys: 25, cool-down: 500ms}"
        );

        RunResult result = TestScenario.Run(TestScenario.Load(text)[0]);

        AssertNoDataLoss(result);
        Assert.InRange(Total(result, "ranges-split"), 2, 5);
        Assert.True(Total(result, "reads{shard=2}") > 0);
    }

    private static RunResult Run(string faults, params string[] sets) =>
        TestScenario.Run(
            TestScenario.Load(Scenario.MustReplace("check:", "faults:\n" + faults + "\ncheck:"), sets)[0]
        );

    private static void AssertNoDataLoss(RunResult result)
    {
        Assert.Equal("linearizable", result.Workloads[0].Observed);
        Assert.Empty(result.Workloads[0].LostWrites);
        Assert.Equal(0, Total(result, "misrouted"));
    }

    private static double Total(RunResult result, string metric) =>
        result
            .Metrics.Where(entry =>
                entry.Name == "db." + metric
                || entry.Name.StartsWith("db." + metric + "{", StringComparison.Ordinal)
            )
            .Sum(entry => entry.Value);

    private static int CountOf(RunResult result, string eventName) =>
        result.Happenings.Where(entry => entry.Name == eventName).Sum(entry => entry.Count);

    private static int Succeeded(RunResult result) =>
        result
            .Workloads[0]
            .History.Operations.Count(operation =>
                operation.Outcome == Simulation.Histories.Outcome.Succeeded
            );
}
