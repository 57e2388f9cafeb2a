using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>
/// Tests that the shard map survives any single node failure and that servers work without its quorum.
/// </summary>
public sealed class ShardMapFailureTests
{
    private const string Slots = "partition: {slots: 16}";
    private const string ThrottledMove = "component: db, move: {rate: 40KiB/s}";

    /// <summary>Shard 3 is on n4 to n6, and the map's group is on n1 to n3.</summary>
    private const string FourShards = "shards: 4, partition: {by: range, split-at: [k1, k2, k3]}";

    private static readonly Dictionary<string, (string Options, string? Fault)> Changes = new(
        StringComparer.Ordinal
    )
    {
        ["add"] = (Slots, $"add-shard, {ThrottledMove}"),
        ["remove"] = (Slots, $"remove-shard, shard: 0, {ThrottledMove}"),
        ["split"] = ("partition: {by: range, split-at: [k2, k4]}", $"split-shard, {ThrottledMove}"),
        ["move"] = (Slots, $"move-replica, shard: 0, leaves: n1, joins: n4, {ThrottledMove}"),
        ["balance"] = (
            "partition: {by: range, automatic: {split-keys: 6, check-every: 500ms, cool-down: 200ms, rate: 40KiB/s}}",
            null
        ),
    };

    public static TheoryData<string> ChangeNames => [.. Changes.Keys];

    [Theory]
    [MemberData(nameof(ChangeNames))]
    public void Crash_or_wipe_of_the_map_leader_during_resharding_loses_no_writes(string change)
    {
        AssertSurvives(change, "crash", "n1", "2100ms", "20ms", seed: 1);
        AssertSurvives(change, "wipe", "n1", "2100ms", "4s", seed: 2);
    }

    [SlowFact]
    public void Crash_or_wipe_of_any_node_at_any_resharding_phase_loses_no_writes()
    {
        int seed = 0;
        foreach (
            (string change, string fault, string node, string at) in from change in Changes.Keys
            from fault in (string[])["crash", "wipe"]
            from node in (string[])["n1", "n2", "n3", "n4"]
            from at in (string[])["1900ms", "2003ms", "2300ms", "5s"]
            select (change, fault, node, at)
        )
        {
            AssertSurvives(change, fault, node, at, "20ms", ++seed);
            AssertSurvives(change, fault, node, at, "4s", ++seed);
        }
    }

    [Theory]
    [InlineData("crash")]
    [InlineData("pause, for: 4s")]
    public void New_map_leader_finishes_the_move_of_a_failed_one(string fault)
    {
        RunResult result = Run(
            FourShards,
            nodes: 6,
            [
                $"at: 2s, inject: remove-shard, shard: 3, {ThrottledMove}",
                $"at: 2100ms, inject: {fault}, roles: [map-keeper]",
            ]
        );

        TestScenario.AssertHeld(result);
        Assert.Equal(2, CountOf(result, "map-keeper-elected"));
        Assert.Equal(1, CountOf(result, "resharding-done"));
    }

    [Theory]
    [InlineData("crash")]
    [InlineData("wipe")]
    public void Restarted_servers_serve_the_changed_map_without_the_quorum_of_its_group(string fault)
    {
        // All keys move to shard 3. Its servers then restart one by one, while the map's group is down.
        RunResult result = Run(
            FourShards,
            nodes: 6,
            [
                .. Enumerable
                    .Range(0, 3)
                    .Select(shard => $"at: 1s, inject: remove-shard, component: db, shard: {shard}"),
                "at: 3s, inject: crash, nodes: [n1, n2, n3]",
                .. Enumerable
                    .Range(0, 3)
                    .Select(turn =>
                        $"at: {4 + (5 * turn)}s, restart-after: 100ms, inject: {fault}, nodes: [n{4 + turn}]"
                    ),
            ],
            seconds: 28
        );

        TestScenario.AssertHeld(result);
        Assert.Equal(3, CountOf(result, "resharding-done"));
    }

    [Fact]
    public void Move_from_a_shard_with_a_lost_node_finishes()
    {
        RunResult result = Run(
            FourShards,
            nodes: 6,
            ["at: 1s, inject: crash, nodes: [n6]", $"at: 2s, inject: remove-shard, shard: 3, {ThrottledMove}"]
        );

        TestScenario.AssertHeld(result);
        Assert.Equal(1, CountOf(result, "resharding-done"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Server_that_misses_a_map_does_not_serve_keys_that_have_moved(int seed)
    {
        RunResult result = Run(
            $"shards: 3, {Slots}",
            nodes: 4,
            [
                "at: 1s, for: 9s, inject: packet-loss, loss: 15%",
                "at: 2s, inject: remove-shard, shard: 0, component: db",
            ],
            seed
        );

        TestScenario.AssertHeld(result);
        Assert.Equal(1, CountOf(result, "resharding-done"));
    }

    [Theory]
    [InlineData("aws", "g1", "crash")]
    [InlineData("gcp", "a1", "crash")]
    [InlineData("aws", "g1", "wipe")]
    public void Eventual_database_serves_after_a_cloud_is_lost_and_the_survivor_restarts(
        string cloud,
        string survivor,
        string fault
    ) =>
        TestScenario.AssertHeld(
            Run(
                $$$"""
                scenario: v1
                name: two-clouds
                duration: 14s
                topology:
                  regions: {a: {cloud: aws, nodes: [a1]}, g: {cloud: gcp, nodes: [g1]}, users: {}}
                components:
                  db: {kind: database, shards: 2, replication: {consistency: eventual}}
                workload:
                  - {name: load, clients: {users: 4}, target: db, rate: 40/s, retry: {max: 3, attempt-timeout: 300ms}}
                faults:
                  - {id: outage, at: 1s, inject: cloud-outage, cloud: {{{cloud}}}}
                  - {id: restart, at: 3s, for: 1s, restart-after: 1s, inject: {{{fault}}}, nodes: [{{{survivor}}}]}
                expect:
                  - {that: "availability >= 99%", during: 10s..14s}
                """
            )
        );

    [Theory]
    [InlineData("aws", "a1", "g2")]
    [InlineData("gcp", "g1", "z2")]
    [InlineData("azure", "z1", "a2")]
    public void Replica_in_any_lost_cloud_can_be_replaced(string cloud, string leaves, string joins) =>
        TestScenario.AssertHeld(
            Run(
                $$$"""
                scenario: v1
                name: three-clouds
                duration: 14s
                topology:
                  regions:
                    a: {cloud: aws, nodes: [a1, a2]}
                    g: {cloud: gcp, nodes: [g1, g2]}
                    z: {cloud: azure, nodes: [z1, z2]}
                components:
                  db: {kind: database, replication: {factor: 3}}
                workload:
                  - {name: load, clients: {a: 1, g: 1, z: 1}, target: db, rate: 10/s}
                faults:
                  - {id: outage, at: 1s, inject: cloud-outage, cloud: {{{cloud}}}}
                  - {id: move, at: 2s, inject: move-replica, component: db, leaves: {{{leaves}}}, joins: {{{joins}}}}
                expect:
                  - that: db.replicas-moved == 1
                """
            )
        );

    private static void AssertSurvives(
        string change,
        string fault,
        string node,
        string at,
        string down,
        int seed
    )
    {
        (string options, string? begin) = Changes[change];
        string failure = $"at: {at}, for: {down}, restart-after: {down}, inject: {fault}, nodes: [{node}]";
        RunResult result = Run(
            $"shards: 3, routing: {((string[])["proxy", "client", "any-node"])[seed % 3]}, {options}",
            nodes: 4,
            [
                .. begin is null ? [] : (string[])[$"at: 2s, inject: {begin}"],
                failure,
                "at: 11s, for: 200ms, inject: crash, nodes: [n3]",
            ],
            seed
        );

        string which = $"{change}, seed {seed}, {failure}";
        TestScenario.AssertHeld(result, which);
        Assert.True(CountOf(result, "resharding-done") > 0, which);
    }

    private static RunResult Run(
        string options,
        int nodes,
        string[] faults,
        int seed = 1,
        int seconds = 16
    ) =>
        Run(
            $$$"""
            scenario: v1
            name: shard-map
            seed: {{{seed}}}
            duration: {{{seconds}}}s
            topology:
              regions:
                lab: {nodes: [{{{string.Join(", ", Enumerable.Range(1, nodes).Select(node => $"n{node}"))}}}]}
              links:
                - {within: [lab], latency: {p50: 1ms, p99: 8ms}}
            components:
              db: {kind: database, replication: {factor: 3}, {{{options}}} }
            workload:
              - name: load
                clients: {lab: 6}
                target: db
                rate: 100/s
                keys: {count: 40, pick: uniform}
                mix: {read: 50%, write: 50%}
                timeout: 2s
                retry: {max: 3, attempt-timeout: 500ms}
            faults: [{{{string.Join(", ", faults.Select((fault, index) => $"{{id: f{index}, {fault}}}"))}}}]
            expect:
              - that: history(load) is linearizable
              - that: lost_writes == 0
              - that: db.misrouted == 0
              - {that: "availability >= 95%", during: {{{seconds - 3}}}s..{{{seconds}}}s}
            """
        );

    private static RunResult Run(string scenario) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]);

    private static int CountOf(RunResult result, string eventName) =>
        result.Happenings.Where(entry => entry.Name == eventName).Sum(entry => entry.Count);
}
