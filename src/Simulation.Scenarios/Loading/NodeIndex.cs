using Simulation.Components.Placement;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the nodes of a place without a scan of the topology for each component.</summary>
internal sealed class NodeIndex(TopologyOptions topology)
{
    private (string Name, Place Place)[] All => field ??= [.. TopologyBuilder.NodesOf(topology)];

    private ILookup<string, int> IndexesByPlace =>
        field ??= All.Index()
            .SelectMany(
                node =>
                    new[]
                    {
                        node.Item.Name,
                        node.Item.Place.Zone,
                        node.Item.Place.FullName(),
                        node.Item.Place.Region,
                        node.Item.Place.Cloud,
                    },
                (node, place) => (place, node.Index)
            )
            .ToLookup(one => one.place, one => one.Index, StringComparer.Ordinal);

    /// <summary>Returns the nodes in some places, in the order of the topology. No places mean all nodes.</summary>
    public IReadOnlyList<(string Name, Place Place)> In(IReadOnlyList<string> places) =>
        places.Count == 0
            ? All
            :
            [
                .. places
                    .SelectMany(place => IndexesByPlace[place])
                    .Distinct()
                    .Order()
                    .Select(index => All[index]),
            ];
}
