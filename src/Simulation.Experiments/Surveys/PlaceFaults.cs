using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using static Simulation.Scenarios.Yaml.ScenarioDocument;

namespace Simulation.Experiments.Surveys;

/// <summary>Lists the failures of nodes, zones, regions and clouds. Clients always keep running.</summary>
internal static class PlaceFaults
{
    /// <summary>
    /// Returns the faults. A level of the topology that has only one place has none. Neither has a place without
    /// processes, because its loss would look like resilience.
    /// </summary>
    public static IEnumerable<SingleFault> Of(ScenarioCell cell, ReplicaCensus census)
    {
        TopologyOptions topology = new AssumedLocations(cell).KnownTopology;
        (string Name, Place Place)[] nodes = [.. TopologyBuilder.NodesOf(topology)];
        Place[] all =
        [
            .. TopologyBuilder.NodesOf(cell.Options.Topology).Select(node => node.Place).Distinct(),
        ];
        Place[] used =
        [
            .. nodes.Where(node => census.IsUsed(node.Name)).Select(node => node.Place).Distinct(),
        ];
        return [.. OfZones(all, used), .. OfRegions(topology, used), .. OfClouds(topology, used)];
    }

    /// <summary>
    /// Returns the loss of the busiest node for each distinct set of replicas and roles. An imported scenario
    /// has none, because traces do not show which processes share a machine.
    /// </summary>
    public static IEnumerable<SingleFault> OfNodes(ScenarioCell cell, ReplicaCensus census) =>
        RatedRows.NodeGroups(cell, census).Select(alike => OfNode(alike.Nodes[0], alike.Tenants));

    /// <summary>Returns the loss of each server, including those that a survey leaves out as alike.</summary>
    public static IEnumerable<SingleFault> OfEachNode(ScenarioCell cell, ReplicaCensus census) =>
        RatedRows
            .NodeGroups(cell, census)
            .SelectMany(alike => alike.Nodes, (alike, node) => OfNode(node, alike.Tenants));

    /// <summary>Groups the nodes that host the same components in the same roles, with the busiest first.</summary>
    public static IEnumerable<(string Tenants, string[] Nodes)> AlikeNodes(
        ScenarioCell cell,
        ReplicaCensus census
    )
    {
        var hosted = cell
            .Components.SelectMany(
                component => census.Of(component.Name) ?? [],
                (component, replica) => (component.Name, Replica: replica)
            )
            .ToLookup(one => one.Replica.Node, StringComparer.Ordinal);
        return from node in TopologyBuilder.NodesOf(cell.Options.Topology)
            where !cell.IsImported() && hosted.Contains(node.Name)
            let tenants = hosted[node.Name]
                .Select(one => $"{one.Name} {string.Join('/', one.Replica.Roles)}".TrimEnd())
            group node.Name by string.Join(", ", tenants) into alike
            select (
                alike.Key,
                alike.OrderByDescending(node => hosted[node].Sum(one => one.Replica.ReceivedCount)).ToArray()
            );
    }

    /// <summary>Returns the loss of a node.</summary>
    /// <param name="tenants">The components on the node, with their roles.</param>
    public static SingleFault OfNode(string name, string tenants) =>
        Lost("node", name, FailingPlace.OfNode(name).Outage) with
        {
            Description = $"node {name} ({tenants}) is lost permanently",
        };

    /// <summary>Returns a sentence that names the places without processes, or null if there are none.</summary>
    public static string? UnusedNote(TopologyOptions topology, ReplicaCensus census)
    {
        string[] unused =
        [
            .. TopologyBuilder
                .NodesOf(topology)
                .GroupBy(node => node.Place)
                .Where(place => !place.Any(node => census.IsUsed(node.Name)))
                .Select(place => $"{place.Key.Region}/{place.Key.Zone}".TrimEnd('/')),
        ];
        return unused.Length == 0
            ? null
            : $"Places in which no server runs have no rows: {string.Join(", ", unused)}.";
    }

    /// <summary>Returns a sentence that names the largest place that holds every node, or null if none does.</summary>
    public static string? SinglePlaceNote(TopologyOptions topology) =>
        topology.Regions switch
        {
            [var only] => $"region {only.Key}",
            [{ Value.Cloud: [_, ..] cloud }, ..] all when all.All(other => other.Value.Cloud == cloud) =>
                $"cloud {cloud}",
            _ => null,
        }
            is { } place
            ? $"The loss of {place} is not simulated, because everything runs in it."
            : null;

    private static IEnumerable<SingleFault> OfZones(Place[] all, Place[] used)
    {
        foreach (Place place in used.Where(place => place.Zone.Length > 0 && all.Length > 1))
        {
            bool isUnique = all.Count(other => other.Zone == place.Zone) == 1;
            string name = isUnique ? place.Zone : $"{place.Region}/{place.Zone}";
            var zone = FailingPlace.OfZone(place);
            yield return Lost("zone", name, zone.Outage) with
            {
                Place = place.Zone,
            };
            yield return CutOff("zone", name, $"inject: partition, {zone.Selector}") with
            {
                Place = place.Zone,
            };
        }
    }

    private static IEnumerable<SingleFault> OfRegions(TopologyOptions topology, Place[] places) =>
        topology.Regions.Count < 2
            ? []
            : places
                .Select(place => place.Region)
                .Distinct(StringComparer.Ordinal)
                .SelectMany(region => OfRegion("region", region, region));

    private static SingleFault[] OfRegion(string level, string name, string region) =>
        [
            Lost(level, name, FailingPlace.OfWide("region", region).Outage),
            CutOff(level, name, $"inject: region-isolated, region: {Quote(region)}"),
        ];

    private static IEnumerable<SingleFault> OfClouds(TopologyOptions topology, Place[] places) =>
        places
            .Select(place => place.Cloud)
            .Except([""], StringComparer.Ordinal)
            .SelectMany(cloud =>
                OfCloud(cloud, topology.Regions.ToLookup(one => one.Value.Cloud == cloud, one => one.Key))
            );

    /// <summary>Returns the faults of a cloud. A cloud with one region shares that region's runs.</summary>
    private static SingleFault[] OfCloud(string cloud, ILookup<bool, string> regionsInCloud)
    {
        string others = string.Join(", ", regionsInCloud[false].Select(Quote));
        return others.Length == 0 ? []
            : regionsInCloud[true].ToList() is [string only] ? OfRegion("cloud", cloud, only)
            :
            [
                Lost("cloud", cloud, FailingPlace.OfWide("cloud", cloud).Outage),
                CutOff("cloud", cloud, $"inject: partition, groups: [[{Quote(cloud)}], [{others}]]"),
            ];
    }

    /// <summary>Returns the permanent loss of the servers that the keys of a fault select.</summary>
    public static SingleFault Lost(string level, string name, string keys) =>
        SingleFault.OfPlace(
            new(level, name, PlaceFailure.Lost),
            $"all servers in {level} {name} are lost permanently",
            $"{keys}, clients: spared"
        );

    private static SingleFault CutOff(string level, string name, string keys) =>
        SingleFault.OfPlace(
            new(level, name, PlaceFailure.CutOff),
            $"{level} {name} is cut off from the rest of the network",
            keys
        );
}
