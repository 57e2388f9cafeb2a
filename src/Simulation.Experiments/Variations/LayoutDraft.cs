using Simulation.Components.Placement;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>An editable copy of a design's nodes, which writes its differences as edits.</summary>
internal sealed class LayoutDraft
{
    /// <summary>The most regions with nodes that a description lists although they have not changed.</summary>
    private const int DescribedMax = 4;

    private static readonly string[] DivisionKeys = ["shards", "partitions"];

    private readonly ScenarioCell _cell;
    private readonly ScenarioDocument _written;
    private readonly OrderedDictionary<string, RegionOptions> _regions;
    private readonly Dictionary<string, List<string>> _namesByRegion;

    /// <summary>The entries of each component's <c>runs-on</c>. A component without any runs everywhere.</summary>
    private readonly OrderedDictionary<string, List<string>> _runsOn = new(StringComparer.Ordinal);

    /// <summary>Whether all numbers of nodes were replaced, so that the written ones mean nothing.</summary>
    private bool _isResized;

    /// <summary>Starts with the layout as written.</summary>
    public LayoutDraft(ScenarioCell cell)
    {
        (_cell, _written) = (cell, new(cell.Stages!.Placed));
        _regions = new(cell.Options.Topology.Regions, StringComparer.Ordinal);
        _namesByRegion = _regions.ToDictionary(
            one => one.Key,
            one => one.Value.NodeNames(one.Key).ToList(),
            StringComparer.Ordinal
        );
        foreach (PlannedComponent component in cell.Components.Where(one => one.Parent is null))
        {
            YamlNode? places = _written.Find(RunsOnPath(component.Name));
            _runsOn[component.Name] = [.. NamesIn(places)];
        }
    }

    public IEnumerable<string> Components => _runsOn.Keys;

    public IEnumerable<NodeSite> Nodes => _regions.Keys.SelectMany(NodesIn);

    /// <summary>Returns names as a list in YAML.</summary>
    public static string ListOf(IEnumerable<string> names) =>
        $"[{string.Join(", ", names.Select(ScenarioDocument.Quote))}]";

    /// <summary>Returns the names in a list, or a single name.</summary>
    public static IEnumerable<string> NamesIn(YamlNode? value) =>
        ((value as YamlList)?.Items ?? [value!])
            .OfType<YamlScalar>()
            .Where(one => !one.IsNull)
            .Select(one => one.Text);

    /// <summary>Returns the path of the key that selects a component's nodes.</summary>
    public static string RunsOnPath(string component) => $"components.{component}.runs-on";

    public NodeSite[] NodesIn(string region) =>
        [.. _namesByRegion[region].Select((name, index) => new NodeSite(name, PlaceAt(region, index, name)))];

    /// <summary>Returns the entries of a component's <c>runs-on</c>.</summary>
    public IReadOnlyList<string> PlacesOf(string component) => _runsOn[component];

    /// <summary>Returns whether a component's <c>runs-on</c> includes a node.</summary>
    public bool MayRunOn(string component, NodeSite node) =>
        _runsOn[component] is [] || _runsOn[component].Exists(node.IsIn);

    /// <summary>Returns the node that a region would get next.</summary>
    public NodeSite NextIn(string region)
    {
        int count = _namesByRegion[region].Count;
        string name = Enumerable
            .Range(count + 1, int.MaxValue - count - 1)
            .Select(number => $"{region}-{number}")
            .First(one => !_namesByRegion.Values.Any(names => names.Contains(one)));
        return new(name, PlaceAt(region, count));
    }

    /// <summary>Adds nodes to a region, and to a component's <c>runs-on</c> unless that includes them.</summary>
    public void Add(string region, int count, string? component)
    {
        for (int added = 0; added < count; added++)
        {
            Add(NextIn(region), component is null ? [] : [component]);
        }
    }

    /// <summary>Moves a node with its components. A written name stays, because faults may use it.</summary>
    public void Move(NodeSite node, string region)
    {
        string[] tenants = [.. Components.Where(one => MayRunOn(one, node))];
        bool keepsName =
            !IsCounted(node.Place.Region) && (_namesByRegion[region] is [] || !IsCounted(region));
        NodeSite next = NextIn(region);
        _namesByRegion[node.Place.Region].Remove(node.Name);
        Add(keepsName ? next with { Name = node.Name } : next, tenants);
        NodeSite[] nodes = [.. Nodes];
        foreach (string tenant in tenants)
        {
            _runsOn[tenant].RemoveAll(place => !Array.Exists(nodes, one => one.IsIn(place)));
        }
    }

    /// <summary>
    /// Gives each region a number of nodes. A component that lists its nodes then runs on all of them.
    /// </summary>
    /// <param name="counts">The regions that keep any nodes.</param>
    public void Resize(IReadOnlyDictionary<string, int> counts)
    {
        _isResized = true;
        HashSet<string> nodes = [.. Nodes.Select(node => node.Name)];
        foreach (List<string> places in _runsOn.Values.Where(one => one.Exists(nodes.Contains)))
        {
            places.Clear();
            places.AddRange(counts.Keys);
        }

        foreach ((string region, RegionOptions options) in _regions)
        {
            // Written names stay, because faults may use them. Those that follow from the zones become a count.
            (List<string> names, int count) = (_namesByRegion[region], counts.GetValueOrDefault(region));
            int kept = options.Nodes is [] && count != names.Count ? 0 : Math.Min(count, names.Count);
            names.RemoveRange(kept, names.Count - kept);
            Add(region, count - kept, component: null);
        }
    }

    /// <summary>Returns the candidate that makes this layout.</summary>
    /// <param name="note">The words that follow the numbers of nodes in the description, or an empty string.</param>
    public Candidate ToCandidate(string family, string note, params IEnumerable<Edit> further)
    {
        LayoutDraft written = new(_cell);
        string[] changed =
        [
            .. _regions.Keys.Where(one => !_namesByRegion[one].SequenceEqual(written._namesByRegion[one])),
        ];
        IEnumerable<Edit> ofRegions = changed.Select(region =>
            Edit.At(
                $"topology.regions.{region}.nodes",
                IsCounted(region) ? $"{_namesByRegion[region].Count}" : ListOf(_namesByRegion[region])
            )
        );
        IEnumerable<Edit> ofComponents = _cell
            .Components.Where(one => one.Parent is null)
            .SelectMany(one => EditsOf(one, written));
        return new([.. ofRegions, .. ofComponents, .. further])
        {
            Layout = new(family, Describe(changed) + note, Nodes.Count() - written.Nodes.Count()),
        };
    }

    private void Add(NodeSite node, string[] components)
    {
        _namesByRegion[node.Place.Region].Add(node.Name);
        foreach (string component in components.Where(one => !MayRunOn(one, node)))
        {
            _runsOn[component].Add(node.Name);
        }
    }

    private Place PlaceAt(string region, int index, string node = "") =>
        TopologyBuilder.PlaceOf(region, _regions[region], index, node);

    /// <summary>Returns whether a region's nodes have the names that a count would give them.</summary>
    private bool IsCounted(string region) =>
        _namesByRegion[region].Index().All(one => one.Item == $"{region}-{one.Index + 1}");

    private IEnumerable<Edit> EditsOf(PlannedComponent component, LayoutDraft written)
    {
        string name = component.Name;
        if (!_runsOn[name].SequenceEqual(written._runsOn[name]))
        {
            yield return Edit.At(RunsOnPath(name), ListOf(_runsOn[name]));
        }

        // A written count of one replica for each node would leave new nodes idle. Divided data spreads anyway.
        int before = written.Nodes.Count(node => written.MayRunOn(name, node));
        int after = Nodes.Count(node => MayRunOn(name, node));
        bool isDivided = DivisionKeys.Any(key => _written.Find($"components.{name}.{key}") is not null);
        if (after == before || isDivided || _isResized)
        {
            yield break;
        }

        foreach (
            string key in new[] { component.InstancesKey, "replicas" }
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
        )
        {
            if (_written.TextAt($"components.{name}.{key}") == $"{before}")
            {
                yield return Edit.OfCount(name, key, before, after);
            }
        }
    }

    /// <summary>Returns words such as <c>1 node in east and 2 in west</c>.</summary>
    private string Describe(string[] changed)
    {
        string[] occupied = [.. _regions.Keys.Where(one => _namesByRegion[one].Count > 0)];
        string[] parts =
        [
            .. (occupied.Length > DescribedMax ? changed : occupied).Select(
                (region, index) =>
                    index == 0
                        ? $"{Figures.Some(_namesByRegion[region].Count, "node")} in {region}"
                        : $"{_namesByRegion[region].Count} in {region}"
            ),
        ];
        return Prose.List(parts);
    }
}
