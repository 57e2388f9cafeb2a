using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Topologies;
using Simulation.Testing;

namespace Simulation.Tests.Placement;

public sealed class ReplicaPlacementTests : IDisposable
{
    private static readonly PlacementOptions Spread = new();
    private static readonly PlacementOptions InOrder = new() { Rule = PlacementRule.InOrder };

    private readonly TestWorld _test = new();

    public void Dispose() => _test.Dispose();

    [Theory]
    [InlineData(2, 1, 3)]
    [InlineData(3, 1, 1)]
    [InlineData(3, 1, 3)]
    [InlineData(3, 2, 2)]
    [InlineData(4, 3, 1)]
    public void Symmetric_clouds_get_equal_shares_whatever_the_node_order(int clouds, int zones, int perZone)
    {
        Node[] listed = Nodes(
            from cloud in Enumerable.Range(0, clouds)
            from zone in Enumerable.Range(0, zones)
            from _ in Enumerable.Range(0, perZone)
            select $"c{cloud}/r{cloud}/z{zone}"
        );
        RandomStream random = _test.World.Random.Split("order");
        foreach (int factor in Enumerable.Range(1, Math.Min(5, listed.Length)))
        {
            foreach (int shards in (int[])[1, 2, 3, 4, 6, 7, 12, 25])
            {
                AssertBalanced(listed, shards, factor);
                AssertBalanced([.. listed.OrderBy(_ => random.NextBelow(1_000))], shards, factor);
            }
        }
    }

    [Theory]
    [InlineData("c/r/a c/r/a c/r/a c/r/a c/r/a")]
    [InlineData("c/r/a c/r/b c/r/c c/r/a c/r/b c/r/c")]
    [InlineData("x/x/ y/y/ z/z/ w/w/")]
    public void An_evenly_spread_layout_is_kept(string places)
    {
        Node[] nodes = Nodes(places.Split(' '));

        Assert.Equal(
            new ReplicaPlacement(nodes, InOrder).ChooseGroups(7, 3, []),
            new ReplicaPlacement(nodes, Spread).ChooseGroups(7, 3, [])
        );
    }

    [Fact]
    public void In_order_starts_each_group_one_node_later()
    {
        Node[] nodes = Nodes("a/a/", "a/a/", "a/a/", "b/b/");

        Assert.Equal(
            [
                [0, 1, 2],
                [1, 2, 3],
                [2, 3, 0],
            ],
            new ReplicaPlacement(nodes, InOrder).ChooseGroups(3, 3, [])
        );
    }

    [Fact]
    public void Zones_with_the_same_name_in_different_regions_are_different_domains()
    {
        Node[] nodes = Nodes("c/eu/a", "c/eu/a", "c/us/a");

        Assert.Equal(
            [nodes[0], nodes[2]],
            ReplicaPlacement.Choose(nodes, 2, new() { Across = FailureDomain.Zone })
        );
    }

    [Fact]
    public void A_required_level_takes_priority_over_wider_ones()
    {
        Node[] nodes = Nodes("x/x/a", "x/x/a", "y/y/a", "y/y/b", "y/y/c");

        Assert.Equal(nodes[..4], ReplicaPlacement.Choose(nodes, 4, Spread));
        Assert.Equal(
            [nodes[0], .. nodes[2..]],
            ReplicaPlacement.Choose(nodes, 4, new() { Across = FailureDomain.Zone })
        );
    }

    [Fact]
    public void Unreplicated_groups_load_every_node_equally_in_clouds_of_different_sizes()
    {
        Node[] nodes = Nodes("x/x/", "x/x/", "x/x/", "y/y/");

        IEnumerable<int> used = new ReplicaPlacement(nodes, Spread)
            .ChooseGroups(8, 1, [])
            .Select(group => group[0]);

        Assert.Equal([0, 0, 1, 1, 2, 2, 3, 3], used.Order());
    }

    [Fact]
    public void A_group_added_later_goes_to_the_least_loaded_cloud()
    {
        Node[] nodes = Nodes("x/x/", "x/x/", "y/y/", "y/y/", "z/z/", "z/z/");

        IReadOnlyList<int> added = new ReplicaPlacement(nodes, Spread).ChooseGroups(
            1,
            1,
            [
                [0],
                [2],
            ]
        )[0];

        Assert.Equal("z", nodes[added[0]].Place.Cloud);
    }

    [Fact]
    public void Instances_use_every_node_before_they_share_one()
    {
        Node[] nodes = Nodes("x/x/", "x/x/", "x/x/", "y/y/");

        Assert.Equal([.. nodes, nodes[0], nodes[3]], ReplicaPlacement.ChooseInstances(nodes, 6, Spread));
        Assert.Equal(
            [nodes[0], nodes[3], nodes[1], nodes[2], nodes[0]],
            ReplicaPlacement.ChooseInstances(nodes, 5, Spread, isElastic: true)
        );
    }

    [Fact]
    public void A_fallback_prefers_a_zone_without_a_replica()
    {
        Node[] nodes = Nodes("c/r/a", "c/r/b", "c/r/c", "c/r/a", "c/r/b", "c/r/c");

        Assert.Equal(5, new ReplicaPlacement(nodes, Spread).ChooseNext([3, 4, 5], [0, 1]));
        Assert.Equal(3, new ReplicaPlacement(nodes, InOrder).ChooseNext([3, 4, 5], [0, 1]));
    }

    private static void AssertBalanced(Node[] nodes, int shards, int factor)
    {
        IReadOnlyList<IReadOnlyList<int>> groups = new ReplicaPlacement(nodes, Spread).ChooseGroups(
            shards,
            factor,
            []
        );

        Assert.All(groups, group => Assert.Equal(factor, group.Distinct().Count()));
        Assert.All(groups, group => AssertEven(group, "one shard"));
        AssertEven(groups.SelectMany(group => group), "all replicas");
        AssertEven(groups.Select(group => group[0]), "leaders");

        void AssertEven(IEnumerable<int> replicas, string what)
        {
            int[] counts =
            [
                .. nodes
                    .Select(node => node.Place.Cloud)
                    .Distinct()
                    .Select(cloud => replicas.Count(node => nodes[node].Place.Cloud == cloud)),
            ];
            Assert.True(
                counts.Max() - counts.Min() <= 1,
                $"{shards} x {factor}, {what}: {string.Join(' ', counts)}"
            );
        }
    }

    /// <summary>Adds a node for each place, written as <c>cloud/region/zone</c>.</summary>
    private Node[] Nodes(params IEnumerable<string> places) =>
        [
            .. places
                .Select(place => place.Split('/'))
                .Select(
                    (part, index) =>
                        _test.World.Topology.AddNode($"n{index}", new Place(part[0], part[1], part[2]))
                ),
        ];
}
