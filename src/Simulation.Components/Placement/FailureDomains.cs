using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Placement;

/// <summary>Finds the failure domains that a node belongs to.</summary>
internal static class FailureDomains
{
    /// <summary>The levels at which a domain can hold several nodes, widest first.</summary>
    public static IReadOnlyList<FailureDomain> Shared { get; } =
    [FailureDomain.Cloud, FailureDomain.Region, FailureDomain.Zone];

    /// <summary>
    /// Returns the name of the node's domain at <paramref name="level"/>. Two nodes share a domain exactly if the
    /// names are equal. A zone is named <c>region/zone</c>, because regions may reuse zone names.
    /// </summary>
    public static string DomainOf(this Node node, FailureDomain level) =>
        NameOf(node.Name, node.Place, level);

    /// <summary>Returns <c>region/zone</c>, or the region of a place that is in no zone.</summary>
    internal static string FullName(this Place place) => NameOf("", place, FailureDomain.Zone);

    /// <summary>Returns the name of the domain at <paramref name="level"/> for a node at a given place.</summary>
    public static string NameOf(string node, Place place, FailureDomain level) =>
        level switch
        {
            FailureDomain.Node => node,
            FailureDomain.Zone when place.Zone.Length > 0 => $"{place.Region}/{place.Zone}",
            FailureDomain.Cloud => place.Cloud,
            _ => place.Region,
        };
}
