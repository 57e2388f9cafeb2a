using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Stores.Quorum;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Checks that uniform keys load the shards of each product as its vendor's partitioning does.</summary>
public sealed class KeyDistributionTests
{
    private const string Even = "availability > 99.5%";
    private const string Uneven = "availability < 98%";

    /// <summary>With equal shares, each shard is 90% busy.</summary>
    [SlowTheory]
    // 'redis-cli --cluster create' gives each master the same number of slots.
    [InlineData("redis-cluster", 16, Even)]
    [InlineData("redis-cluster, partition: {slots: 16384}", 16, Even)]
    [InlineData("redis-cluster, partition: {virtual-nodes: 8}", 16, Uneven)]
    // MongoDB, "Hashed Sharding": an empty collection gets the same number of chunks on each shard.
    [InlineData("mongodb", 16, Even)]
    // These have the ranges that an operator or a balancer chooses, which are assumed to be equal.
    [InlineData("vitess", 16, Even)]
    [InlineData("cockroachdb, isolation: none", 16, Even)]
    [InlineData("spanner, isolation: none", 16, Even)]
    // Citus's create_shards.c: 8 of 24 workers get two of the 32 shards, and so are 135% busy.
    [InlineData("citus", 16, Even)]
    [InlineData("citus", 24, Uneven)]
    public void Uniform_keys_fill_the_shards_by_their_shares(string product, int shards, string that)
    {
        string text = $$"""
            scenario: v1
            name: uniform-keys
            duration: 10s
            components: {db: {product: {{product}}, kind: database, shards: {{shards}}, capacity: 100/s} }
            workload:
              - {name: users, target: db, clients: 24, rate: {{shards
                * 90}}/s, keys: {count: 1000000}, mix: {read: 100%} }
            expect: [{that: {{that}}, during: 5s..9s}]
            """;

        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]));
    }

    [Theory]
    [InlineData(12, 1, 3)]
    [InlineData(12, 3, 3)]
    [InlineData(8, 4, 3)]
    [InlineData(5, 1, 1)]
    public void Balanced_tokens_give_equal_shares_and_stay_when_a_node_joins(int count, int zones, int copies)
    {
        using var test = new TestWorld();
        Node[] nodes =
        [
            .. Enumerable
                .Range(0, count + 1)
                .Select(node =>
                    test.World.Topology.AddNode($"n{node}", new Place("c", "r", $"z{node % zones}"))
                ),
        ];
        int[] members = [.. Enumerable.Range(0, count)];
        var options = new QuorumOptions
        {
            Copies = copies,
            Rules = new() { BalancesTokens = true },
        };
        string[] keys = [.. Enumerable.Range(0, 20_000).Select(key => $"k{key}")];

        var ring = PreferenceLists.CreateInitial(nodes, options, new(), members);
        PreferenceLists grown = ring.WithMembers([.. members, count]);

        double share = (double)keys.Length * copies / count;
        Assert.All(keys.SelectMany(ring.OwnersOf).CountBy(node => node), node =>
            Assert.InRange(node.Value / share, 0.95, 1.05)
        );
        Assert.Empty(keys.SelectMany(key => grown.OwnersOf(key).Except([.. ring.OwnersOf(key), count])));
    }
}
