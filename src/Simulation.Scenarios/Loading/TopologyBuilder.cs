using Simulation.Components.Placement;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Language.Names;

namespace Simulation.Scenarios.Loading;

/// <summary>Adds a scenario's regions, nodes, links and clocks to a simulated world.</summary>
internal static class TopologyBuilder
{
    public static void Build(World world, TopologyOptions options)
    {
        foreach ((string name, RegionOptions region) in options.Regions)
        {
            AddNodes(world, name, region, options.MessageCost);
        }

        foreach (LinkRule rule in options.Links.SelectMany(RulesOf))
        {
            world.Topology.SetLinks(rule);
        }

        world.Topology.Home = options.Home;
        SetClocks(world, options.Clock);
    }

    /// <summary>
    /// Returns a function that gives the one-way delay between two places. The last matching link wins.
    /// </summary>
    public static Func<Place, Place, Distribution> LatenciesOf(TopologyOptions options)
    {
        LinkRule[] rules = [.. options.Links.SelectMany(RulesOf)];
        return (source, target) =>
            (
                Array.FindLast(rules, rule => rule.Matches(source, target))?.Profile
                ?? DefaultLinks.Between(source, target)
            ).Latency;
    }

    /// <summary>Returns the location of a key of <c>clients</c>. A region's clients belong to no zone.</summary>
    public static Place ClientPlace(TopologyOptions options, string key) =>
        new ClientPlaces(options.Regions).Find(key)[0];

    /// <summary>Returns the name and place of every node, in the order in which a world gets them.</summary>
    public static IEnumerable<(string Name, Place Place)> NodesOf(TopologyOptions options) =>
        options.Regions.SelectMany(region => NodesOf(region.Key, region.Value));

    /// <summary>Returns the <c>cores</c> of each node in some locations. An empty list means all nodes.</summary>
    internal static int?[] CoresIn(TopologyOptions options, IReadOnlyList<string> places) =>
        [
            .. from region in options.Regions
            from node in NodesOf(region.Key, region.Value)
            where places.Count == 0 || places.Any(new NodeSite(node.Name, node.Place).IsIn)
            select region.Value.SettingsOf(node.Name).Cores,
        ];

    /// <summary>Returns the place of the node at an index in a region, whose zones take turns.</summary>
    /// <param name="node">The node's name, for which the region may set a zone.</param>
    public static Place PlaceOf(string name, RegionOptions region, int index, string node = "") =>
        new(
            region.Cloud,
            name,
            region.Zones.Count == 0
                ? ""
                : region.SettingsOf(node).Zone ?? region.Zones[index % region.Zones.Count]
        );

    private static IEnumerable<(string Name, Place Place)> NodesOf(string name, RegionOptions region) =>
        region.NodeNames(name).Select((node, index) => (node, PlaceOf(name, region, index, node)));

    private static void AddNodes(World world, string name, RegionOptions region, SimDuration messageCost)
    {
        foreach ((string nodeName, Place place) in NodesOf(name, region))
        {
            Node node = world.Topology.AddNode(nodeName, place);
            node.LimitProcessor(messageCost);
            if (region.SettingsOf(nodeName).Cores is { } cores)
            {
                node.LimitCores(cores);
            }
        }
    }

    private static IEnumerable<LinkRule> RulesOf(LinkOptions link)
    {
        if (link.Matrix is not { } matrix)
        {
            yield return new(
                (source, target) => Matches(link, source, target),
                CreateLinkProfile(link, link.Latency!)
            )
            {
                EndsOf = link.Within.Count > 0 ? null : (source, target) => EndsOf(link, source, target),
            };
            yield break;
        }

        foreach (RoundTrip pair in LinkMatrix.Find(matrix)!.RoundTrips)
        {
            long oneWay = pair.Length.Nanoseconds / 2;
            yield return new(
                (source, target) => pair.IsOf(source.Region, target.Region),
                CreateLinkProfile(link, Distribution.Shifted(oneWay, link.Latency))
            )
            {
                EndsOf = (source, target) => (source.Region, target.Region),
            };
        }
    }

    /// <summary>Returns the written ends of a link, in the direction of a pair that it matches.</summary>
    private static (string Source, string Target) EndsOf(LinkOptions link, Place source, Place target) =>
        link.Between is not [string one, string other] ? (link.From!, link.To!)
        : source.IsIn(one) && target.IsIn(other) ? (one, other)
        : (other, one);

    private static bool Matches(LinkOptions link, Place source, Place target)
    {
        if (link is { From: { } from, To: { } to })
        {
            return source.IsIn(from) && target.IsIn(to);
        }

        if (link.Between.Count == 2)
        {
            return (source.IsIn(link.Between[0]) && target.IsIn(link.Between[1]))
                || (source.IsIn(link.Between[1]) && target.IsIn(link.Between[0]));
        }

        return link.Within.Any(name => source.IsIn(name) && target.IsIn(name));
    }

    private static LinkProfile CreateLinkProfile(LinkOptions link, Distribution latency) =>
        new()
        {
            Latency = latency,
            Loss = link.Loss,
            Duplicate = link.Duplicate,
            Reorder = link.Reorder,
            ReorderGap = link.ReorderGap,
            Bandwidth = link.Bandwidth,
            QueueLimit = link.QueueLimit,
        };

    /// <summary>
    /// Makes nodes alternately ahead and fast, or behind and slow, so that their clock errors differ.
    /// </summary>
    private static void SetClocks(World world, ClockOptions options)
    {
        RandomStream random = world.Random.Split("clocks");
        foreach (Node node in world.Topology.Nodes)
        {
            long sign = node.Index % 2 == 0 ? 1 : -1;
            node.Clock.Shift(new SimDuration(sign * options.Offset.Draw(random)));
            node.Clock.SetDrift(sign * options.DriftPpm);
        }
    }
}
