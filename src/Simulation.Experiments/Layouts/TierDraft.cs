using Simulation.Experiments.Variations;
using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>Writes a layout in which each tier has its own servers as edits.</summary>
/// <remarks>
/// A region's zones take turns in the order of its nodes. The servers of a tier are therefore adjacent, so that they
/// are spread over the zones.
/// </remarks>
internal sealed class TierDraft
{
    private readonly Dictionary<Tier, List<string>> _serversByTier;

    /// <summary>The names that a new node cannot get.</summary>
    private readonly HashSet<string> _taken;

    public TierDraft(ScenarioCell cell, IReadOnlyList<TierSize> sizes)
    {
        _serversByTier = sizes.ToDictionary(one => one.Tier, _ => new List<string>());
        _taken = [.. TopologyBuilder.NodesOf(cell.Options.Topology).Select(one => one.Name)];

        // Faults and settings may name nodes that no tier has.
        string[] sections = ["components", "faults", "workload"];
        HashSet<string> mentioned = [.. sections.SelectMany(key => ScalarsIn(cell.Stages!.Translated[key]))];
        mentioned.ExceptWith(sizes.SelectMany(one => one.Tier.NamedNodes));
        foreach ((string name, RegionOptions region) in cell.Options.Topology.Regions)
        {
            List<string> nodes = NodesOf(name, region, sizes, mentioned);
            if (!nodes.SequenceEqual(region.NodeNames(name)))
            {
                Edits.Add(
                    Edit.At($"topology.regions.{name}.nodes", nodes is [] ? "0" : LayoutDraft.ListOf(nodes))
                );
            }
        }

        LayoutDraft written = new(cell);
        Edits.AddRange(
            from size in sizes
            from component in size.Tier.Components
            let servers = _serversByTier[size.Tier]
            where !servers.SequenceEqual(written.PlacesOf(component.Name))
            select Edit.At(
                LayoutDraft.RunsOnPath(component.Name),
                Tier.HasOneNode(component) ? ScenarioDocument.Quote(servers[0]) : LayoutDraft.ListOf(servers)
            )
        );
    }

    public List<Edit> Edits { get; } = [];

    private static IEnumerable<string> ScalarsIn(YamlNode? node) =>
        node switch
        {
            YamlMap map => map.Entries.SelectMany(one => ScalarsIn(one.Value)),
            YamlList list => list.Items.SelectMany(ScalarsIn),
            YamlScalar scalar => [scalar.Text],
            _ => [],
        };

    /// <summary>Returns the nodes of a region, and gives them to their tiers. Written names come first.</summary>
    private List<string> NodesOf(
        string name,
        RegionOptions region,
        IReadOnlyList<TierSize> sizes,
        HashSet<string> mentioned
    )
    {
        List<string> nodes = [];
        foreach ((Tier tier, OrderedDictionary<string, int> counts) in sizes)
        {
            bool MayKeep(string node) =>
                !nodes.Contains(node)
                && (
                    tier.NamedNodes.Count > 0
                        ? tier.NamedNodes.Contains(node, StringComparer.Ordinal)
                        : mentioned.Contains(node)
                );
            for (int added = 0; added < counts.GetValueOrDefault(name); added++)
            {
                // Only an idle node can skip the turn of a zone that the tier must not use.
                while (!tier.Allows(TopologyBuilder.PlaceOf(name, region, nodes.Count)))
                {
                    nodes.Add(NewName("unused"));
                }

                nodes.Add(region.NodeNames(name).FirstOrDefault(MayKeep) ?? NewName(tier.Components[0].Name));
                _serversByTier[tier].Add(nodes[^1]);
            }
        }

        return nodes;
    }

    private string NewName(string prefix)
    {
        int number = 1;
        while (!_taken.Add($"{prefix}-{number}"))
        {
            number++;
        }

        return $"{prefix}-{number}";
    }
}
