using Simulation.Stores.Quorum;

namespace Simulation.Stores.Tests;

public sealed class HashRingTests
{
    private static readonly string[] Nodes = ["n1", "n2", "n3", "n4", "n5"];

    [Fact]
    public void Preference_list_contains_every_node_once()
    {
        var ring = new HashRing(Nodes);

        for (int key = 0; key < 100; key++)
        {
            Assert.Equal([0, 1, 2, 3, 4], ring.NodesInRingOrder(ring.TokenIndexOf($"k{key}")).Order());
        }
    }

    [Fact]
    public void Keys_are_spread_over_all_nodes()
    {
        var ring = new HashRing(Nodes);

        int[] counts =
        [
            .. Enumerable
                .Range(0, 10_000)
                .GroupBy(key => ring.NodesInRingOrder(ring.TokenIndexOf($"k{key}"))[0])
                .Select(group => group.Count()),
        ];

        Assert.Equal(5, counts.Length);
        Assert.All(counts, count => Assert.InRange(count, 1_000, 3_500));
    }

    [Fact]
    public void Adding_a_node_moves_keys_only_to_the_new_node()
    {
        var before = new HashRing(Nodes);
        var after = new HashRing([.. Nodes, "n6"]);

        int moved = 0;
        for (int key = 0; key < 1_000; key++)
        {
            int home = after.NodesInRingOrder(after.TokenIndexOf($"k{key}"))[0];
            moved += home == 5 ? 1 : 0;
            Assert.True(home == 5 || home == before.NodesInRingOrder(before.TokenIndexOf($"k{key}"))[0]);
        }

        Assert.InRange(moved, 50, 350);
    }
}
