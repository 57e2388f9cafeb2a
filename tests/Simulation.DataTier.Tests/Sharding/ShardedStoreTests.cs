using System.Globalization;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

public sealed class ShardedStoreTests
{
    private const string Scenario = """
        scenario: v1
        name: shards
        title: Shards under test
        seed: ${seed}
        duration: 20s
        params:
          seed: 1
          shards: 3
          protocol: raft
          by: directory
        topology:
          regions:
            lab: {nodes: [n1, n2, n3, n4]}
        components:
          db:
            kind: database
            shards: ${shards}
            partition: {by: "${by}", slots: 48, split-at: [k2, k3, k5]}
            replication: {factor: 3, protocol: "${protocol}"}
        workload:
          - name: load
            clients: {lab: 4}
            target: db
            rate: 200/s
            keys: {count: 40, pick: uniform}
            mix: {read: 50%, write: 50%}
            timeout: 2s
            retry: {max: 3, attempt-timeout: 500ms}
        """;

    private const string LinearizabilityCheck = """

        check:
          - history: load
            models: [linearizable]
        """;

    public static TheoryData<string> Protocols => [.. StoreProtocol.All.Select(protocol => protocol.Name)];

    [Theory]
    [MemberData(nameof(Protocols))]
    public void Every_replication_protocol_serves_sharded_keys(string protocol)
    {
        RunResult result = Run("", "protocol=" + protocol);

        Assert.True(Total(result, "writes") + Total(result, "reads") > 3_000);
        Assert.Equal(0, Total(result, "misrouted"));
        Assert.InRange(Succeeded(result), 3_700, long.MaxValue);
    }

    [Theory]
    [InlineData("directory")]
    [InlineData("hash")]
    [InlineData("range")]
    [InlineData("modulo")]
    public void Added_shard_receives_keys_without_losing_writes(string by)
    {
        RunResult result = Run(Change("add-shard"), "by=" + by);

        Assert.Equal("linearizable", result.Workloads[0].Observed);
        Assert.Empty(result.Workloads[0].LostWrites);
        Assert.Equal(0, Total(result, "misrouted"));
        Assert.True(Total(result, "keys-moved") > 0);
        Assert.True(Total(result, "reads{shard=3}") > 0);
        Assert.Equal(1, CountOf(result, "resharding-done"));
    }

    [Fact]
    public void Removed_shard_hands_over_all_its_partitions()
    {
        RunResult result = Run(Change("remove-shard", "shard: 1"));

        Assert.Equal("linearizable", result.Workloads[0].Observed);
        Assert.Equal(16, Total(result, "parts-moved"));
        Assert.Equal(0, Total(result, "misrouted"));
    }

    [Fact]
    public void Split_moves_part_of_the_load_to_the_new_shard()
    {
        RunResult result = Run(Change("split-shard", "shard: 0"));

        Assert.Equal("linearizable", result.Workloads[0].Observed);
        Assert.True(Total(result, "reads{shard=3}") > 0);
        Assert.InRange(Total(result, "parts-moved"), 1, 15);
    }

    /// <summary>Each seed crashes the node in a different phase of the handover.</summary>
    [Theory]
    [InlineData(1, "n1")]
    [InlineData(2, "n2")]
    [InlineData(3, "n3")]
    [InlineData(4, "n4")]
    [InlineData(5, "n1")]
    [InlineData(6, "n2")]
    public void Repeated_crashes_while_slots_move_lose_no_writes(int seed, string node)
    {
        string crash = $$"""
              - {id: cut, at: 51{{seed}}0ms, for: 700ms, every: 1900ms, jitter: 300ms, inject: crash, nodes: [{{node}}]}
            """;

        RunResult result = Run(
            Change("add-shard", "move: {rate: 20KiB/s}") + "\n" + crash,
            "seed=" + seed.ToString(CultureInfo.InvariantCulture),
            "by=modulo"
        );

        Assert.Equal("linearizable", result.Workloads[0].Observed);
        Assert.Empty(result.Workloads[0].LostWrites);
        Assert.Equal(0, Total(result, "misrouted"));
        Assert.True(Total(result, "keys-moved") > 0);
    }

    [Fact]
    public void Resharding_is_refused_for_a_protocol_without_a_log() =>
        Assert.Contains(
            "no single log",
            Assert.Throws<InvalidDataException>(() => Run(Change("add-shard"), "protocol=quorum")).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Queued_reads_of_the_same_key_are_coalesced()
    {
        string each = Scenario.MustReplace("replication:", "capacity: 20/s\n    replication:");
        string together = each.MustReplace("capacity:", "coalesce: true\n    capacity:");

        RunResult alone = TestScenario.Run(TestScenario.Load(each + LinearizabilityCheck)[0]);
        RunResult shared = TestScenario.Run(TestScenario.Load(together + LinearizabilityCheck)[0]);

        Assert.Equal(0, Total(alone, "coalesced"));
        Assert.True(Total(shared, "coalesced") > 100);
        Assert.True(Succeeded(shared) > Succeeded(alone));
        Assert.Equal("linearizable", shared.Workloads[0].Observed);
    }

    private static string Change(string fault, string option = "move: {rate: 20MiB/s}") =>
        $$"""
            faults:
              - {id: change, at: 5s, inject: {{fault}}, component: db, {{option}}}
            """;

    private static RunResult Run(string faults, params string[] sets)
    {
        return TestScenario.Run(TestScenario.Load(Scenario + "\n" + faults + LinearizabilityCheck, sets)[0]);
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
