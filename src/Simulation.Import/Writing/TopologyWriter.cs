using Simulation.Import.Layout;
using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes the regions, zones and nodes, and the place of each component.</summary>
/// <remarks>All links are instant, because the traced delay of each call already includes the network.</remarks>
internal sealed class TopologyWriter
{
    /// <summary>The region of everything whose location is not known. A survey never fails it.</summary>
    public const string Elsewhere = "elsewhere";

    private const string Default = LocationPlanner.DefaultRegion;

    /// <summary>The number of replicas up to which there is a node for each.</summary>
    private const int SpreadNodesMax = 30;
    private const int NodesMin = 3;

    /// <summary>The number of nodes up to which each zone has room for the pods of all zones.</summary>
    private const int SpareNodesMax = 16;

    private readonly ScenarioDraft _draft;
    private readonly SystemModel _model;

    /// <summary>The scenario names of the clouds, regions and zones, which share one namespace.</summary>
    private readonly Dictionary<Location, string> _names = [];
    private readonly Dictionary<string, int> _usedNodes = new(StringComparer.Ordinal);
    private readonly Dictionary<ServiceModel, string[]> _places = [];

    /// <summary>The number of nodes in each zone, or in each region without zones.</summary>
    private readonly int _nodeCount;
    private readonly int _outsideNodeCount;

    /// <summary>Names the places.</summary>
    /// <param name="nodesForPods">Returns the number of nodes for a fraction of each service's pods.</param>
    public TopologyWriter(
        ScenarioDraft draft,
        SystemModel model,
        Func<Func<ServiceModel, double>, int> nodesForPods
    )
    {
        (_draft, _model) = (draft, model);
        foreach (Location location in model.Locations)
        {
            Location region = location with { Zone = null };
            Name(new(location.Cloud, null, null), location.Cloud);
            bool isShared = model.Locations.Exists(other =>
                other.Region == region.Region && other.Cloud != region.Cloud
            );
            Name(region, isShared ? $"{region.Cloud} {region.Region}" : region.Region);
            bool isVague =
                location.Zone is [>= '0' and <= '9', ..]
                || model.Locations.Count(other => other.Zone == location.Zone) > 1;
            Name(location, isVague ? $"{_names[region]} {location.Zone}" : location.Zone);
        }

        int spread = HasPlaces ? 1 : Math.Clamp(model.Services.Sum(NodesWantedBy), NodesMin, SpreadNodesMax);
        _nodeCount = model
            .Placed.Where(NeedsOwnNodes)
            .Select(service =>
                service.Store is null
                    ? service.Locations.Value.CountBy(one => one).Max(zone => zone.Value)
                    : service.Replicas.Value
            )
            .Concat(model.Locations.Select(place => nodesForPods(service => FractionIn(place, service))))
            .Concat([spread, Math.Min(nodesForPods(_ => 1), SpareNodesMax)])
            .Max();
        int unplaced = nodesForPods(service => service.Locations.Value.Count == 0 ? 1 : 0);
        _outsideNodeCount = new[] { NodesMin, unplaced, Math.Min(_nodeCount, SpreadNodesMax) }
            .Concat(model.Placed.Where(one => one.Store is not null).Select(one => one.Replicas.Value))
            .Concat(model.Services.Select(one => one.Store?.Arbiters.Count?.Value ?? 0))
            .Max();
    }

    /// <summary>Whether any input names a zone, region or cloud.</summary>
    public bool HasPlaces => _model.Locations.Count > 0;

    /// <summary>The list of nodes for whatever decides a failover.</summary>
    public string ArbiterNodes =>
        ListOf(Enumerable.Range(0, NodesMin).Select(index => NodeIn(Outside, index)));

    /// <summary>The assumption that covers the number of nodes, which no input shows.</summary>
    public Assumption Defaults => _model.HasOnlyStores ? Assumption.StoreDefaults : Assumption.Defaults;

    /// <summary>The region for processes that no failure of a place stops.</summary>
    private string Outside => HasPlaces ? Elsewhere : Default;

    public void Write()
    {
        YamlText text = _draft
            .Text.Line()
            .Line(
                0,
                "topology:",
                _model.HasOnlyStores
                    ? "with the default latencies"
                    : "network time is in the delay of each call"
            );
        if (!HasPlaces)
        {
            text.Line(2, $"regions: {{{Default}: {{nodes: {_outsideNodeCount}}}}}");
            RecordNodeCount(Default, _outsideNodeCount);
            if (!_model.HasOnlyStores)
            {
                text.Line(2, $"links: [{{within: [{Default}], latency: 1us}}]");
            }

            return;
        }

        text.Line(2, "regions:");
        foreach (
            IGrouping<Location, string> region in _model.Locations.GroupBy(
                one => one with { Zone = null },
                one => _names[one]
            )
        )
        {
            text.Line(4, $"{_names[region.Key]}:");
            if (region.Key.Cloud is { } cloud)
            {
                text.Line(6, $"cloud: {_names[new(cloud, null, null)]}");
            }

            if (!_model.Locations.Contains(region.Key))
            {
                text.Line(6, $"zones: {ListOf(region)}");
            }

            RecordNodeCount(_names[region.Key], _nodeCount * region.Count());
            text.Line(
                6,
                "nodes: "
                    + ListOf(
                        Enumerable
                            .Range(0, _nodeCount)
                            .SelectMany(_ => region, (index, zone) => NodeIn(zone, index))
                    )
            );
        }

        text.Line(4, $"{Elsewhere}: {{nodes: {_outsideNodeCount}}}", "for what is in no known place");
        _draft.Assumed.Add(new(Assumption.Outside) { Path = $"topology.regions.{Elsewhere}", Value = "up" });
        if (!_model.HasOnlyStores)
        {
            WriteInstantLinks(text);
        }
    }

    /// <summary>Writes the <c>runs-on</c> of a service, or of a component that runs beside it.</summary>
    public void WriteRunsOn(ServiceModel service, int indent, string path)
    {
        string places = ListOf(PlacesOf(service));
        _draft.Text.Line(
            indent,
            $"runs-on: {places}",
            HasPlaces ? Assumption.Location.OriginOf(service.Locations) : null
        );
        if (HasPlaces && service.Locations.IsAssumed)
        {
            string value = service.Locations.Value.Count == 0 ? Elsewhere : "spread";
            _draft.Assumed.Add(
                new(Assumption.Location, service.Name) { Path = $"{path}.runs-on", Value = value }
            );
        }
    }

    /// <summary>Returns the value of <c>clients</c> with clients in each region of an entry service.</summary>
    public string ClientsOf(ServiceModel service)
    {
        IEnumerable<string> regions = RegionsOf(service.Locations.Value).DefaultIfEmpty(Outside);
        return $"{{{string.Join(", ", regions.Select(region => $"{region}: 4"))}}}";
    }

    /// <summary>Returns a node for each replica, or the zones if spreading over them has the same result.</summary>
    public string[] PlacesOf(ServiceModel service)
    {
        IEnumerable<string> zones = service.Locations.Value is { Count: > 0 } locations
            ? locations.Select(one => _names[one])
            : Enumerable.Repeat(Outside, service.Replicas.Value);
        return _places.TryGetValue(service, out string[]? known)
            ? known
            : _places[service] = [
                .. NeedsOwnNodes(service) ? zones.Select(TakeNode) : zones.Distinct(StringComparer.Ordinal),
            ];
    }

    /// <summary>Returns the nodes of a store's arbiter: first those of its members, unless it is separate.</summary>
    public string[] ArbiterNodesOf(ServiceModel service, int count)
    {
        // Only the members have known zones, so the arbiter stays with them if a zone can fail.
        string[] members = PlacesOf(service);
        string[] beside = service.Store!.Arbiters.AreSeparate && !HasPlaces ? [] : [.. members.Take(count)];
        IEnumerable<string> others = Enumerable
            .Repeat(Outside, _outsideNodeCount)
            .Select(TakeNode)
            .Except(beside, StringComparer.Ordinal);
        return [.. beside, .. others.Take(count - beside.Length)];
    }

    /// <summary>Returns whether a service's <c>runs-on</c> lists a node for each replica.</summary>
    public bool NeedsOwnNodes(ServiceModel service) =>
        service.Store is not null
        || RegionsOf(service.Locations.Value).Count() > 1
        || service.Locations.Value.CountBy(one => one).DistinctBy(zone => zone.Value).Count() > 1;

    private static double FractionIn(Location place, ServiceModel service) =>
        (double)service.Locations.Value.Count(place.Equals) / service.Replicas.Value;

    private static string ListOf(IEnumerable<string> names) => $"[{string.Join(", ", names)}]";

    /// <summary>Counts the nodes for a service's replicas, and for arbiters that need their own.</summary>
    private int NodesWantedBy(ServiceModel service)
    {
        int replicas = service.Replicas.Value;
        return service.Store switch
        {
            { Monitors: { } monitors } store
                when (store.IsFromFiles || _model.HasOnlyStores) && !_model.Services.Contains(monitors) =>
                replicas + monitors.Replicas.Value,
            { Arbiters: { Count: { } count, AreSeparate: true } } => replicas + count.Value,
            { Arbiters.Count: { } count } => Math.Max(replicas, count.Value),
            _ => replicas,
        };
    }

    private void RecordNodeCount(string region, int count) =>
        _draft.Assumed.Add(new(Defaults) { Path = $"topology.regions.{region}.nodes", Value = $"{count}" });

    private string NodeIn(string place, int index) =>
        place == Outside ? $"{place}-{index + 1}" : $"{place}-n{index + 1}";

    private string TakeNode(string place)
    {
        int used = _usedNodes.GetValueOrDefault(place);
        _usedNodes[place] = used + 1;
        return NodeIn(place, used % (place == Outside ? _outsideNodeCount : _nodeCount));
    }

    private IEnumerable<string> RegionsOf(IEnumerable<Location> locations) =>
        locations.Select(one => _names[one with { Zone = null }]).Distinct(StringComparer.Ordinal);

    private void Name(Location place, string? label)
    {
        bool IsTaken(string name) => name == Elsewhere || _names.ContainsValue(name);
        if (label is not null)
        {
            _names.TryAdd(place, label == Default && !IsTaken(label) ? label : Slug.Unique(label, IsTaken));
        }
    }

    private void WriteInstantLinks(YamlText text)
    {
        string[] regions = [.. RegionsOf(_model.Locations), Elsewhere];
        text.Line(2, "links:").Line(4, $"- {{within: {ListOf(regions)}, latency: 1us}}");
        foreach ((int index, string region) in regions.Index())
        {
            Array.ForEach(regions[..index], other =>
                text.Line(4, $"- {{between: [{other}, {region}], latency: 1us}}")
            );
        }
    }
}
