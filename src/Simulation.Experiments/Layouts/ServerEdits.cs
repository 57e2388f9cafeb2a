using Simulation.Components.Placement;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Language.Options;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>Writes the size of each tier as the <c>servers</c> of one component, which the others share.</summary>
internal sealed class ServerEdits
{
    private readonly ScenarioCell _cell;
    private readonly ScenarioDocument _written;
    private readonly NodeSite[] _nodes;
    private readonly List<Edit> _edits = [];

    /// <summary>The settings and faults that name places, by their paths.</summary>
    private readonly (string Path, YamlNode Value)[] _references;

    /// <summary>For each reference, the servers that replace its nodes. A node without one has a null.</summary>
    private readonly Dictionary<(string Path, string Node), string?> _successors = [];

    private ServerEdits(ScenarioCell cell)
    {
        (_cell, _written, _nodes) = (cell, new(cell.Stages!.Translated), [.. new LayoutDraft(cell).Nodes]);
        _references =
        [
            .. from setting in Sites.SettingsOf(cell)
            where !cell.Components.Any(one => setting.Setting.Path == LayoutDraft.RunsOnPath(one.Name))
            select (setting.Setting.Path, setting.Value),
            .. from fault in cell.Faults
            from option in OptionProperty.Of(fault.Options.GetType())
            where option.Attribute.Names is NameKind.Node or NameKind.Place
            let path = $"faults.{fault.Id}.{option.Key}"
            where _written.Find(path) is not null
            select (path, _written.Find(path)!),
        ];
    }

    public static List<Edit> Of(ScenarioCell cell, IReadOnlyList<TierSize> sizes)
    {
        ServerEdits draft = new(cell);
        HashSet<string> kept = [];
        foreach (TierSize size in sizes.OrderBy(one => one.Tier.NamedNodes is []))
        {
            if (draft.OwnerOf(size.Tier) is { } owner)
            {
                draft.Resize(size, owner);
            }
            else
            {
                kept.UnionWith(size.Tier.NamedNodes);
            }
        }

        draft.KeepOnly([.. kept, .. draft.Unclaimed().Select(one => one.Node)]);
        foreach ((string path, YamlNode value) in draft._references)
        {
            Dictionary<string, string> names = draft
                ._successors.Where(one => one.Key.Path == path && one.Value is not null)
                .ToDictionary(one => one.Key.Node, one => one.Value!, StringComparer.Ordinal);
            draft.Set(path, ResolvedYamlWriter.WriteFlow(MovedFaults.Rename(value, names)), value);
        }

        return draft._edits;
    }

    /// <summary>Returns the names in use that no tier has taken over yet.</summary>
    private IEnumerable<(string Path, string Node)> Unclaimed() =>
        _references
            .SelectMany(one => NamesIn(one.Value), (one, node) => (one.Path, node))
            .Except(_successors.Keys);

    private static IEnumerable<string> NamesIn(YamlNode value) =>
        value is YamlList list ? list.Items.SelectMany(NamesIn) : LayoutDraft.NamesIn(value);

    private static string PathOf(PlannedComponent component) =>
        $"components.{component.Name}.{OwnServers.Key}";

    /// <summary>Returns the component that gets the servers, or null if all run on a single node.</summary>
    private PlannedComponent? OwnerOf(Tier tier) =>
        tier
            .Components.Where(one => OwnServers.AreOffered(one.Kind))
            .MinBy(one => _written.Find(PathOf(one)) is null);

    private void Resize(TierSize size, PlannedComponent owner)
    {
        (string Region, string Site, int Count)[] counts =
        [
            .. size.Counts.SelectMany(region => SitesOf(size.Tier, region.Key, region.Value)),
        ];
        YamlNode? before = _written.Find(PathOf(owner));
        bool isPlain =
            before is not YamlMap
            && counts is [var only]
            && only.Site == only.Region
            && (before is not null || _cell.Options.Topology.Regions.Count == 1)
            && _nodes.All(node => node.Place.Region == only.Region);

        // A design merges maps, so a site that loses its servers needs a count of 0.
        IEnumerable<string> entries = counts
            .Select(one => (one.Site, one.Count))
            .UnionBy(
                (before as YamlMap)?.Keys.Select(site => (Site: site, Count: 0)) ?? [],
                one => one.Site,
                StringComparer.Ordinal
            )
            .Select(one => $"{ScenarioDocument.Quote(one.Site)}: {one.Count}");
        Set(PathOf(owner), isPlain ? $"{size.Total}" : $"{{{string.Join(", ", entries)}}}");

        ILookup<string, string> servers = (
            from one in counts
            from index in Enumerable.Range(0, one.Count)
            select (one.Region, Name: OwnServers.NameOf(owner.Name, isPlain ? "" : one.Site, index))
        ).ToLookup(one => one.Region, one => one.Name, StringComparer.Ordinal);
        foreach (PlannedComponent other in size.Tier.Components.Except([owner]))
        {
            Set(
                LayoutDraft.RunsOnPath(other.Name),
                Tier.HasOneNode(other)
                    ? ScenarioDocument.Quote(servers.First().First())
                    : LayoutDraft.ListOf([owner.Name])
            );
        }

        FindSuccessors(size.Tier, servers);
    }

    /// <summary>A node keeps its position within its region if it can, so that a standby does not lead.</summary>
    private void FindSuccessors(Tier tier, ILookup<string, string> servers)
    {
        // A setting means a server of its component's tier. A fault means that of the first tier on the node.
        PlannedComponent[] others = [.. _cell.Components.Except(tier.Components)];
        ILookup<string, string> paths = Unclaimed()
            .Where(one =>
                tier.NamedNodes is not []
                || !others.Any(other =>
                    one.Path.StartsWith($"components.{other.Name}.", StringComparison.Ordinal)
                )
            )
            .ToLookup(one => one.Node, one => one.Path, StringComparer.Ordinal);

        // The node of a tier that has left the region is gone, and the loader says so.
        IEnumerable<NodeSite> nodes = _nodes.Where(node =>
            tier.NamedNodes is []
                ? servers.Contains(node.Place.Region)
                : tier.NamedNodes.Contains(node.Name, StringComparer.Ordinal)
        );
        foreach (var region in nodes.GroupBy(node => node.Place.Region, StringComparer.Ordinal))
        {
            List<string> free = [.. servers[region.Key]];
            foreach ((int index, NodeSite node) in region.Index().Where(one => paths.Contains(one.Item.Name)))
            {
                string? server = free.Find(one => one == servers[region.Key].ElementAtOrDefault(index))
                    ?? free.LastOrDefault();
                if (server is null && tier.NamedNodes is [])
                {
                    break;
                }

                free.RemoveAll(one => one == server);
                foreach (string path in paths[node.Name])
                {
                    _successors[(path, node.Name)] = server;
                }
            }
        }
    }

    /// <summary>Removes the other nodes that the regions list, so that they are not billed.</summary>
    private void KeepOnly(HashSet<string> names)
    {
        foreach (string region in _cell.Options.Topology.Regions.Select(one => one.Key))
        {
            string path = $"topology.regions.{region}.nodes";
            string[] kept =
            [
                .. _nodes
                    .Where(node => node.Place.Region == region)
                    .Select(node => node.Name)
                    .Where(names.Contains),
            ];
            if (_written.Find(path) is not null || (kept is not [] && !OwnServers.AreIn(_written.Root)))
            {
                Set(path, kept is [] ? "0" : LayoutDraft.ListOf(kept));
            }
        }
    }

    private void Set(string path, string value, YamlNode? current = null)
    {
        if (
            (current ?? _written.Find(path)) is not { } before
            || ResolvedYamlWriter.WriteFlow(before) != value
        )
        {
            _edits.Add(Edit.At(path, value));
        }
    }

    /// <summary>Returns a region, or its zones if the tier may use only some.</summary>
    private IEnumerable<(string, string, int)> SitesOf(Tier tier, string name, int count)
    {
        var region = _cell.Options.Topology.Regions.First(one => one.Key == name).Value;
        Place[] places = tier.PlacesIn(name, region);
        return places.Length >= region.Zones.Count
            ? [(name, name, count)]
            : TierSize
                .Spread(tier, Array.ConvertAll(places, one => $"{name}/{one.Zone}"), count)
                .Counts.Select(one => (name, one.Key, one.Value));
    }
}
