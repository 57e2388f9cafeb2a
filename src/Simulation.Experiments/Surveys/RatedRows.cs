using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using static Simulation.Scenarios.Yaml.ScenarioDocument;

namespace Simulation.Experiments.Surveys;

/// <summary>Lists the faults that a survey tries only if <c>availability</c> gives them a rate.</summary>
internal static class RatedRows
{
    /// <summary>Describes the processes of a node that hosts no replica.</summary>
    public const string Supporting = "supporting processes";

    /// <summary>Returns the rows that the rates add to the usual ones.</summary>
    public static IEnumerable<SingleFault> Besides(
        SingleFault[] usual,
        ScenarioCell cell,
        ReplicaCensus census
    ) =>
        cell.Options.Availability is not { } options
            ? []
            : NodeGroups(cell, census)
                .Select(alike => RestartOf(alike.Nodes[0], alike.Tenants))
                .Concat(OfPlaces(cell, census))
                .ExceptBy(usual.Select(fault => fault.Id), fault => fault.Id, StringComparer.Ordinal)
                .Where(fault => EntryOf(fault, options) is not null);

    /// <summary>Groups all servers by their roles, including those without a replica, such as an arbiter's.</summary>
    public static IEnumerable<(string Tenants, string[] Nodes)> NodeGroups(
        ScenarioCell cell,
        ReplicaCensus census
    )
    {
        (string Tenants, string[] Nodes)[] groups = [.. PlaceFaults.AlikeNodes(cell, census)];
        string[] others =
        [
            .. TopologyBuilder
                .NodesOf(cell.Options.Topology)
                .Select(node => node.Name)
                .Where(census.IsUsed)
                .Except(groups.SelectMany(group => group.Nodes), StringComparer.Ordinal),
        ];
        return others.Length == 0 || cell.IsImported() ? groups : groups.Append((Supporting, others));
    }

    /// <summary>Returns the entry with a fault's rate: the one for its id, or else the one for its kind.</summary>
    public static KeyValuePair<string, FailureRateOptions>? EntryOf(
        SingleFault fault,
        AvailabilityOptions options
    ) =>
        (
            from name in (string[])[fault.Id, .. fault.Aliases, fault.Kind]
            from entry in options.Failures
            where entry.Key == name
            select (KeyValuePair<string, FailureRateOptions>?)entry
        ).FirstOrDefault();

    /// <summary>Returns the graceful restart of a node, which stays down until the fault ends.</summary>
    public static SingleFault RestartOf(string node, string tenants) =>
        SingleFault.OfPlace(
            new("node", node, PlaceFailure.Restarted),
            $"node {node} ({tenants}) is stopped gracefully and restarted",
            $"inject: restart, nodes: [{Quote(node)}], takes: 365d"
        );

    /// <summary>Returns the loss of each place with servers, even if it is the only one, and the partitions.</summary>
    public static IEnumerable<SingleFault> OfPlaces(ScenarioCell cell, ReplicaCensus census)
    {
        Place[] used =
        [
            .. TopologyBuilder
                .NodesOf(new AssumedLocations(cell).KnownTopology)
                .Where(node => census.IsUsed(node.Name))
                .Select(node => node.Place)
                .Distinct(),
        ];
        IEnumerable<SingleFault> onlyZone =
            from place in used
            where
                place.Zone.Length > 0
                && TopologyBuilder.NodesOf(cell.Options.Topology).All(node => node.Place == place)
            select PlaceFaults.Lost("zone", place.Zone, $"inject: zone-outage, zone: {Quote(place.Zone)}");
        return
        [
            .. onlyZone,
            .. OfLevel("region", [.. used.Select(place => place.Region).Distinct(StringComparer.Ordinal)]),
            .. OfLevel("cloud", [.. used.Select(place => place.Cloud).Except([""], StringComparer.Ordinal)]),
        ];
    }

    /// <summary>Returns the faults of one level. Two places have only one partition between them.</summary>
    private static IEnumerable<SingleFault> OfLevel(string level, string[] names) =>
        names
            .Select(name => PlaceFaults.Lost(level, name, FailingPlace.OfWide(level, name).Outage))
            .Concat(
                names
                    .Take(names.Length > 2 ? names.Length : names.Length - 1)
                    .Select(name =>
                        SingleFault.OfPlace(
                            new(level, name, PlaceFailure.Partitioned),
                            $"the servers in {level} {name} cannot reach the others, and clients reach both sides",
                            FailingPlace.OfWide(level, name).Partition
                        )
                    )
            );
}
