using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Raft;

/// <summary>Resolves a <see cref="RaftLayoutOptions"/> against the nodes of a component.</summary>
internal static class RaftLayout
{
    /// <summary>The reason why <c>placement</c> and <c>replication.factor</c> have no effect with a layout.</summary>
    public const string ChoosesNodes = "the product or 'raft.layout' already chooses its nodes";

    /// <summary>Returns the nodes of one group, by replica index. The layout must fit the nodes.</summary>
    /// <param name="group">The group's number, which spreads shards and their leaders within each region.</param>
    /// <param name="isApart">Whether each group starts after the nodes of the previous one.</param>
    public static Node[] Place(
        this RaftLayoutOptions layout,
        IReadOnlyList<Node> nodes,
        int group = 0,
        bool isApart = false
    )
    {
        var placement = new ReplicaPlacement(nodes, new PlacementOptions());
        List<string> regions = RegionsOfReplicas(layout, [.. nodes.Select(node => node.Place.Region)]);
        string[] used = [.. regions.Distinct(StringComparer.Ordinal)];
        List<int> chosen = [];
        foreach (string region in regions)
        {
            // Regions start at different zones, because one fault can take down all zones of the same name.
            int[] own =
            [
                .. Enumerable.Range(0, nodes.Count).Where(node => nodes[node].Place.Region == region),
            ];
            int taken = group * regions.Count(other => other == region);
            int offset = isApart ? taken + (taken / own.Length) : group;
            int first = (offset + Array.IndexOf(used, region)) % own.Length;
            chosen.Add(placement.ChooseNext(own[first..].Concat(own[..first]).Except(chosen), chosen));
        }

        return [.. chosen.Select(node => nodes[node])];
    }

    /// <summary>Returns the placement table's entry for a group, whose nodes are given by replica index.</summary>
    public static ReplicaGroup GroupOf(RaftLayoutOptions? layout, IReadOnlyList<Node> nodes) =>
        layout is null
            ? ReplicaGroup.WithMajority(nodes)
            : ReplicaGroup.WithMajority(
                [.. nodes.Where((_, index) => !layout.IsWitness(index))],
                [.. nodes.Take(layout.VotingCount)]
            );

    /// <summary>Returns the condition under which <c>replication.factor</c> has an effect.</summary>
    public static OptionCondition FactorCondition(RaftOptions options) =>
        new(
            options.Layout is null,
            ["replication.factor"],
            $"because {ChoosesNodes}",
            "count its nodes in 'servers', or set the counts in 'raft.layout'"
        );

    /// <summary>Returns the number of replicas that serve reads, or null if the layout does not fit.</summary>
    public static int? ReaderCount(this RaftLayoutOptions layout, IReadOnlyList<NodeSite> nodes) =>
        layout.Check(nodes, null) is null
            ? RegionsOfReplicas(layout, [.. nodes.Select(node => node.Place.Region)]).Count
                - layout.Regions.Sum(region => region.Witnesses)
            : null;

    /// <summary>Returns the reason why a layout does not fit some nodes, or null.</summary>
    /// <param name="product">The name of the product that the layout comes from, or null.</param>
    public static TopologyProblem? Check(
        this RaftLayoutOptions layout,
        IReadOnlyList<NodeSite> nodes,
        string? product
    )
    {
        string[] nodeRegions = [.. nodes.Select(node => node.Place.Region)];
        int available = nodeRegions.Distinct(StringComparer.Ordinal).Count();
        TopologyProblem Problem(string need, string remedy) =>
            new(
                ["raft", "layout"],
                $"'{product ?? "raft.layout"}' needs {need}; its replicas by region are {Describe(layout)}",
                remedy
                    + (
                        product is null
                            ? ", or change the layout"
                            : $", or choose other settings (simlab explain {product})"
                    )
            );

        if (available < layout.Regions.Count)
        {
            return Problem(
                $"{layout.Regions.Count} regions, but runs in {available}",
                "run it in more regions"
            );
        }

        List<string> regions = RegionsOfReplicas(layout, nodeRegions);
        foreach (string region in regions)
        {
            (int needed, int present) = (
                regions.Count(one => one == region),
                nodeRegions.Count(one => one == region)
            );
            if (present < needed)
            {
                return Problem(
                    $"{needed} node{(needed == 1 ? "" : "s")} in region '{region}', but runs on {present}",
                    available > 1
                        ? "add nodes there, or make nearby sites 'zones' of one region"
                        : "add nodes there"
                );
            }
        }

        int used = regions.Distinct(StringComparer.Ordinal).Count();
        return layout.OtherRegions == OtherRegionRule.Refused && used < available
            ? Problem($"exactly {used} regions, but runs in {available}", "select them with 'runs-on'")
            : null;
    }

    /// <summary>Returns the region of each replica by index, given the region of each node.</summary>
    public static List<string> RegionsOfReplicas(RaftLayoutOptions layout, string[] nodeRegions)
    {
        int NodesIn(string region) => nodeRegions.Count(one => one == region);
        bool Fits(List<string> replicas) =>
            replicas.CountBy(one => one, StringComparer.Ordinal).All(one => one.Value <= NodesIn(one.Key));

        string[] unnamed =
        [
            .. nodeRegions.Except(
                layout.Regions.Select(region => region.At).OfType<string>(),
                StringComparer.Ordinal
            ),
        ];
        List<string> inOrder = RegionsOfReplicas(layout, nodeRegions, new(unnamed));
        if (Fits(inOrder))
        {
            return inOrder;
        }

        // The first region stays, because it leads. Of the others, the smallest can still hold a witness.
        int kept = layout.Regions is [{ At: null }, ..] ? 1 : 0;
        Queue<string> largestFirst = new([.. unnamed[..kept], .. unnamed[kept..].OrderByDescending(NodesIn)]);
        List<string> bySize = RegionsOfReplicas(layout, nodeRegions, largestFirst);
        return Fits(bySize) ? bySize : inOrder;
    }

    /// <summary>Returns the region of each replica, given those for the entries that name none.</summary>
    private static List<string> RegionsOfReplicas(
        RaftLayoutOptions layout,
        string[] nodeRegions,
        Queue<string> unnamed
    )
    {
        RaftRegionOptions[] listed =
        [
            .. layout.Regions.Select(region => region with { At = region.At ?? unnamed.Dequeue() }),
        ];
        IEnumerable<string> Listed(Func<RaftRegionOptions, int> count) =>
            listed.SelectMany(region => Enumerable.Repeat(region.At!, count(region)));

        List<string> voters = [.. Listed(region => region.Voters)];
        string[] others = [.. Listed(region => region.Witnesses), .. Listed(region => region.NonVoters)];
        bool IsFull(string region) =>
            voters.Concat(others).Count(one => one == region) >= nodeRegions.Count(one => one == region);
        for (int extra = 0; extra < layout.ExtraVoters; extra++)
        {
            voters.Add(nodeRegions.MinBy(region => (IsFull(region), voters.Count(one => one == region)))!);
        }

        return
        [
            .. voters,
            .. others,
            .. layout.OtherRegions == OtherRegionRule.NonVoter
                ? unnamed.Except(voters, StringComparer.Ordinal)
                : [],
        ];
    }

    private static string Describe(RaftLayoutOptions layout) =>
        string.Join(
            " + ",
            layout
                .Regions.Select(region => $"{region.Voters + region.Witnesses + region.NonVoters}")
                .Concat(layout.ExtraVoters > 0 ? [$"{layout.ExtraVoters} anywhere"] : [])
        );
}
