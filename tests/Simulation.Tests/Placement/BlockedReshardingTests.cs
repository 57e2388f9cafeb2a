using Simulation.Scenarios.Running;
using static Simulation.Tests.Placement.PlacementScenario;

namespace Simulation.Tests.Placement;

/// <summary>Checks replacing a lost node before and after resharding starts.</summary>
public sealed class BlockedReshardingTests
{
    [Theory]
    [InlineData("2s", "", 2)]
    [InlineData("6s", "", 2)]
    [InlineData("6s", ", for: 11s, restart-after: 11s", 2)]
    public void Lost_node_blocks_neither_resharding_nor_its_replacement(
        string moveAt,
        string recovery,
        int changesDone
    )
    {
        // Shard 3 is on n4 to n6, and the map's group is on n1 to n3.
        RunResult run = Run(
            Text(
                "db: {kind: database, shards: 4, replication: {factor: 3}, "
                    + "partition: {by: range, split-at: [b, c, d]}}",
                "lab: {nodes: [n1, n2, n3, n4, n5, n6]}",
                $$"""
                workload: []
                faults:
                  - {id: down, at: 1s, inject: crash, nodes: [n6]{{recovery}} }
                  - {id: remove, at: 5s, inject: remove-shard, component: db, shard: 3}
                  - {id: move, at: {{moveAt}}, inject: move-replica, component: db, shard: 3, leaves: n6, joins: n1}
                """,
                "20s"
            )
        );

        Assert.Equal(
            changesDone,
            run.Happenings.Where(one => one.Name == "resharding-done").Sum(one => one.Count)
        );
    }
}
