using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Levels;

/// <summary>A location with its own clients: a region, or a zone of the only region.</summary>
/// <param name="HasReplicas">False for a region that has only clients.</param>
internal sealed record Site(string Name, string Cloud, bool HasReplicas);

/// <summary>The locations and links on which levels are measured. Each measurement chooses its own nodes.</summary>
/// <param name="Name">The name in reports.</param>
/// <param name="Yaml">The value of <c>topology:</c>, with one region per site.</param>
/// <param name="Sites">The sites in file order. At least two, of which at least one has replicas.</param>
/// <param name="RegionCount">The number of the original regions that have replicas.</param>
internal sealed record LevelTopology(string Name, YamlMap Yaml, IReadOnlyList<Site> Sites, int RegionCount)
{
    /// <summary>The smallest group that survives the loss of a replica.</summary>
    public const int ReplicasMin = 3;

    /// <summary>The original topology as YAML, for reports.</summary>
    public string Text { get; init; } = "";

    /// <summary>The sites with replicas.</summary>
    public IReadOnlyList<Site> Hosts { get; } = [.. Sites.Where(site => site.HasReplicas)];

    /// <summary>The leader's site.</summary>
    public Site Near => Hosts[0];

    /// <summary>The site that the partition cuts off. It never has a majority of the usual replicas.</summary>
    public Site Minority => Hosts.Count > 1 ? Hosts[^1] : Sites.Last(site => !site.HasReplicas);

    /// <summary>The usual number of replicas.</summary>
    public int Replicas => Math.Max(ReplicasMin, Hosts.Count);

    /// <summary>The widest boundary between two sites: <c>cloud</c>, <c>region</c> or <c>zone</c>.</summary>
    public string Boundary =>
        SpansClouds ? "cloud"
        : RegionCount == 1 && Hosts.Count > 1 ? "zone"
        : "region";

    private bool SpansClouds => Hosts.Any(site => site.Cloud != Near.Cloud);

    /// <summary>Takes the topology of a scenario. If no region has nodes, all get replicas.</summary>
    public static LevelTopology Of(string name, ScenarioCell scenario)
    {
        var yaml = (YamlMap)ScenarioDocument.Parse(scenario.Resolved).Find("topology")!;
        IReadOnlyList<KeyValuePair<string, RegionOptions>> regions = scenario.Options.Topology.Regions;
        if (regions is [var only])
        {
            return SplitIntoZones(name, yaml, only.Key, only.Value);
        }

        static bool HasNodes(KeyValuePair<string, RegionOptions> region) =>
            region.Value.NodeNames(region.Key).Count > 0;
        Site[] sites =
        [
            .. regions.Select(one => new Site(
                one.Key,
                one.Value.Cloud,
                HasNodes(one) || !regions.Any(HasNodes)
            )),
        ];
        return new LevelTopology(name, yaml, sites, sites.Count(site => site.HasReplicas));
    }

    /// <summary>Returns whether traffic between two sites crosses the <see cref="Boundary"/>.</summary>
    public bool Crosses(string source, string target) =>
        SpansClouds ? CloudOf(source) != CloudOf(target) : source != target;

    private string CloudOf(string site) => Sites.First(one => one.Name == site).Cloud;

    /// <summary>
    /// Turns each zone into a region, because clients cannot be placed in a zone. The region becomes their cloud, so
    /// its links still match. A region with fewer than two zones is split into single nodes.
    /// </summary>
    private static LevelTopology SplitIntoZones(
        string name,
        YamlMap yaml,
        string region,
        RegionOptions options
    )
    {
        string[] zones = [.. options.Zones.Distinct(StringComparer.Ordinal)];
        bool hasZones = zones.Length > 1;
        string[] sites = hasZones
            ? zones
            : [.. Enumerable.Range(1, ReplicasMin).Select(number => $"site{number}")];
        string[] aliases = hasZones ? [options.Cloud] : [options.Cloud, .. zones];
        YamlNode Rename(YamlNode node) =>
            node switch
            {
                YamlMap map => map with
                {
                    Entries = [.. map.Entries.Select(one => one with { Value = Rename(one.Value) })],
                },
                YamlList list => list with { Items = [.. list.Items.Select(Rename)] },
                YamlScalar place when aliases.Contains(place.Text, StringComparer.Ordinal) => place with
                {
                    Text = region,
                },
                _ => node,
            };

        string cloud = ScenarioDocument.Quote(region);
        string[] quoted = Array.ConvertAll(sites, ScenarioDocument.Quote);
        var defaults = (YamlList)
            ScenarioDocument.ParseValue(
                $"[{{within: [{cloud}], latency: {(hasZones ? "500us" : "200us")}}}, "
                    + $"{{within: [{string.Join(", ", quoted)}], latency: 200us}}]"
            );
        IEnumerable<YamlNode> links = ((yaml["links"] as YamlList)?.Items ?? []).Select(Rename);
        ScenarioDocument split = new ScenarioDocument(yaml)
            .Without("home")
            .With("regions", $"{{{string.Join(", ", quoted.Select(site => $"{site}: {{cloud: {cloud}}}"))}}}")
            .With("links", defaults with { Items = [.. defaults.Items, .. links] });
        return new LevelTopology(
            name,
            split.Root,
            [.. sites.Select(site => new Site(site, region, true))],
            1
        );
    }
}
