using Simulation.Language.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Scenarios.Loading;

namespace Simulation.Tests.Placement;

public sealed class DedicatedShardTests
{
    private const string ThreeZones = "topology: {regions: {West Europe: {zones: [a, b, c], nodes: 12}}}";

    public static TheoryData<string, int> Designs =>
        new()
        {
            { "product: mongodb", 3 },
            { "product: mongodb, isolation: snapshot-isolation", 3 },
            { "product: vitess", 3 },
            { "product: citus", 2 },
            { "product: redis-cluster", 2 },
            { "product: cockroachdb", 3 },
            { "product: spanner", 3 },
            { "product: etcd", 3 },
            { "product: patroni, replication: {factor: 2}", 2 },
            { "kind: database", 3 },
            { "kind: database, replication: {factor: 1}", 1 },
            { "kind: database, isolation: serializable", 3 },
            { "kind: database, isolation: read-committed, replication: {mode: sync}", 3 },
            { "kind: database, replication: {mode: async}", 3 },
            { "kind: database, replication: {protocol: chain}", 3 },
            { "kind: database, replication: {protocol: quorum}", 3 },
            { "kind: database, replication: {protocol: multi-leader}", 3 },
        };

    [Theory]
    [MemberData(nameof(Designs))]
    public void No_two_shards_share_a_node(string design, int replicas)
    {
        foreach (string topology in (string[])["", ThreeZones])
        {
            NodeOutcome[][] shards = ShardsOf(Run($"{design}, shards: 4, placement: dedicated", topology), 4);

            Assert.All(shards, shard => Assert.Equal(replicas, shard.Length));
            Assert.Distinct(shards.SelectMany(shard => shard).Select(node => node.Name));
            Assert.All(topology == ThreeZones ? shards : [], shard =>
                Assert.Distinct(shard.Select(node => node.Place.Zone))
            );
        }
    }

    [Theory]
    [InlineData("product: mongodb", "")]
    [InlineData("product: mongodb", ThreeZones)]
    [InlineData("product: patroni, isolation: off, replication: {factor: 3}", ThreeZones)]
    public void Three_of_four_shards_serve_while_one_is_down(string design, string topology) =>
        TestScenario.AssertHeld(
            Run(
                $"{design}, shards: 4, placement: dedicated",
                $$$"""
                {{{topology}}}
                faults: [{id: down, at: 2s, inject: crash, shards: [db.0]}]
                expect: [{that: availability > 68%, during: 5s..38s}, {that: availability < 82%, during: 5s..38s}]
                """,
                duration: "40s"
            )
        );

    [Fact]
    public void Each_shard_of_a_layout_has_its_own_nodes_in_every_region()
    {
        RunResult run = Run(
            "product: cockroachdb, survive: region, shards: 2, placement: dedicated",
            "topology: {regions: {us: {nodes: 4}, eu: {nodes: 4}, asia: {nodes: 2}}}"
        );

        NodeOutcome[][] shards = ShardsOf(run, 2);
        Assert.Distinct(shards.SelectMany(shard => shard).Select(node => node.Name));
        Assert.All(shards, shard =>
            Assert.Equal([2, 2, 1], shard.CountBy(node => node.Place.Region).Select(one => one.Value))
        );
    }

    [Theory]
    [InlineData("kind: database", "")]
    [InlineData("kind: database, isolation: serializable", ThreeZones)]
    [InlineData("product: vitess", ThreeZones)]
    [InlineData("product: mongodb", ThreeZones)]
    public void Added_shards_take_the_unused_nodes_and_then_new_ones(string design, string topology)
    {
        RunResult run = Run(
            $"{design}, shards: 3, placement: dedicated",
            $$"""
            {{topology}}
            faults:
              - {id: fourth, at: 2s, inject: add-shard, component: db}
              - {id: fifth, at: 2s, inject: split-shard, component: db, shard: 0}
            expect: [{that: lost_writes == 0}]
            """,
            duration: "20s"
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(
            run.Nodes.Where(node => !node.IsClient).Select(node => node.Name).Order(),
            ShardsOf(run, 5).SelectMany(shard => shard).Select(node => node.Name).Order()
        );
    }

    [Theory]
    [InlineData(
        "product: mongodb, shards: 5, placement: dedicated",
        "needs 15 nodes, 3 for each of 5 shards, but has only 12"
    )]
    [InlineData(
        "product: citus, shards: 6, placement: dedicated",
        "needs 14 nodes, 2 for each of 6 shards and for the coordinator"
    )]
    [InlineData(
        "product: cockroachdb, shards: 5, placement: dedicated",
        "needs 15 nodes in region 'West Europe'"
    )]
    [InlineData("kind: database, shards: 4, runs-on: [a, b], placement: dedicated", "but has only 8")]
    [InlineData("product: patroni, placement: dedicated", "separates the shards of a database")]
    [InlineData("product: cassandra, placement: dedicated", "separates the shards of a database")]
    [InlineData("kind: service, replicas: 2, placement: dedicated", "separates the shards of a database")]
    public void A_placement_that_does_not_fit_is_refused(string keys, string message) =>
        Assert.Contains(
            message,
            Assert.Single(TestScenario.Problems(Text(keys, ThreeZones))),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("replication: {factor: 2}, placement: {rule: dedicated, across: region}", "across")]
    [InlineData(
        "replication: {factor: 2, mode: semi-sync, ack-across: region}, placement: dedicated",
        "ack-across"
    )]
    public void Every_shard_needs_its_own_node_in_a_required_domain(string keys, string key)
    {
        string text = Text(
            $"kind: database, shards: 3, {keys}",
            "topology: {regions: {us: {nodes: 9}, eu: {nodes: 2}}}"
        );

        Problem problem = Assert.Single(ScenarioFiles.Load("placed.yaml", text).Problems);

        Assert.EndsWith(
            $"can use only 5, because '{key}' allows 3 in one region",
            problem.Message,
            StringComparison.Ordinal
        );
        Assert.Equal("add 1 more in the other regions", problem.Suggestion);
    }

    private static NodeOutcome[][] ShardsOf(RunResult run, int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(shard =>
                    run.Nodes.Where(node => node.Processes.Contains($"db.{shard}@{node.Name}")).ToArray()
                ),
        ];

    private static RunResult Run(string keys, string rest, string duration = "100ms") =>
        PlacementScenario.Run(Text(keys, rest, duration));

    private static string Text(string keys, string rest, string duration = "100ms") =>
        $$$"""
            scenario: v1
            name: dedicated
            duration: {{{duration}}}
            components: {db: { {{{keys}}} }}
            workload: [{name: users, target: db, rate: 20/s, keys: {count: 10000}}]
            {{{rest}}}
            """;
}
