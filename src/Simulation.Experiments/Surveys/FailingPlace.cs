using Simulation.Kernel.Topologies;
using Simulation.Reports.Surveys;
using static Simulation.Scenarios.Yaml.ScenarioDocument;

namespace Simulation.Experiments.Surveys;

/// <summary>A node, zone, region or cloud whose servers fail together.</summary>
/// <param name="Level">One of <see cref="Levels"/>.</param>
/// <param name="Name">The name of the place. That of a zone is <c>region/zone</c>.</param>
/// <param name="Selector">The keys with which a fault selects its nodes, in flow syntax.</param>
/// <param name="Outage">The keys of the fault that stops its nodes, in flow syntax.</param>
internal sealed record FailingPlace(string Level, string Name, string Selector, string Outage)
{
    /// <summary>The levels, from the narrowest to the widest.</summary>
    public static IReadOnlyList<string> Levels => FailedPlace.Levels;

    /// <summary>The keys of the fault that stops its servers. Its clients keep running.</summary>
    public string Loss => $"{Outage}, clients: spared";

    /// <summary>The keys of the fault that separates its servers from the others. Clients reach both sides.</summary>
    public string Partition => $"inject: partition, {Selector}, clients: spared";

    /// <summary>
    /// Returns a node's domain. A region without zones is one zone, and one without a cloud is its own.
    /// </summary>
    public static FailingPlace Of(string level, string node, Place place) =>
        level switch
        {
            "node" => OfNode(node),
            "zone" when place.Zone.Length > 0 => OfZone(place),
            "cloud" when place.Cloud.Length > 0 => OfWide("cloud", place.Cloud),
            _ => OfWide("region", place.Region),
        };

    public static FailingPlace OfNode(string name) =>
        new("node", name, $"nodes: [{Quote(name)}]", $"inject: crash, nodes: [{Quote(name)}]");

    public static FailingPlace OfZone(Place place)
    {
        (string zone, string region) = (Quote(place.Zone), $"regions: [{Quote(place.Region)}]");
        return new(
            "zone",
            $"{place.Region}/{place.Zone}",
            $"zones: [{zone}], {region}",
            $"inject: zone-outage, zone: {zone}, {region}"
        );
    }

    /// <summary>Returns a region or a cloud.</summary>
    public static FailingPlace OfWide(string level, string name) =>
        new(level, name, $"{level}s: [{Quote(name)}]", $"inject: {level}-outage, {level}: {Quote(name)}");

    public override string ToString() => $"{Level} {Name}";
}
