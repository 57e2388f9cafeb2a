using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Language.Format;
using Simulation.Language.Slo;
using Simulation.Language.Yaml;

namespace Simulation.Language.Names;

/// <summary>
/// The names that a scenario declares. Invalid entries are included, so that one error is not reported again at
/// every use of the name.
/// </summary>
internal sealed class DeclaredNames(YamlMap root, KindCatalog kinds)
{
    private readonly IReadOnlyList<KeyValuePair<string, RegionOptions>> _regions = ReadRegions(root);
    private readonly Dictionary<NameKind, IReadOnlyList<string>> _namesByKind = [];

    /// <summary>The component names, each followed by those of its subcomponents.</summary>
    public IReadOnlyList<string> Components =>
        field ??= [
            .. ((root["components"] as YamlMap)?.Entries ?? []).SelectMany(entry =>
                PartsOf(entry).Prepend(entry.Key.Text)
            ),
        ];

    /// <summary>Whether <c>components</c> is a map, so that <see cref="Components"/> is complete.</summary>
    public bool AreComponentsKnown => root["components"] is YamlMap;

    public IReadOnlyList<string> Workloads => field ??= ValuesOf("workload", "name");

    public ClientPlaces ClientPlaces => new(_regions);

    /// <summary>The custom operation names of the workloads.</summary>
    public IReadOnlyList<string> Operations => ValuesOf("workload", "op");

    /// <summary>The fault ids.</summary>
    public IReadOnlyList<string> Faults => ValuesOf("faults", "id");

    /// <summary>The SLO names.</summary>
    public IReadOnlyList<string> Slos => ValuesOf("slo", "name");

    /// <summary>The names of all SLO alerts, including the default ones, and of all component alerts.</summary>
    public IReadOnlyList<string> Alerts =>
        [
            .. ((root["slo"] as YamlList)?.Items ?? [])
                .OfType<YamlMap>()
                .SelectMany(slo =>
                    slo["alerts"] is YamlList alerts
                        ? alerts
                            .Items.OfType<YamlMap>()
                            .Select(alert => (alert["name"] as YamlScalar)?.Text ?? "")
                        : SloOptions.WorkbookAlerts.Select(alert => alert.Name)
                ),
            .. WatchedAlerts.Select(alert => alert.Text),
        ];

    /// <summary>The names of the alerts that components raise.</summary>
    public IReadOnlyList<YamlScalar> WatchedAlerts =>
        [
            .. ((root["components"] as YamlMap)?.Entries ?? [])
                .Select(entry => entry.Value)
                .OfType<YamlMap>()
                .Where(component => component.KindIn(kinds)?.RaisesAlerts == true)
                .SelectMany(component => (component["alerts"] as YamlList)?.Items ?? [])
                .OfType<YamlMap>()
                .Select(alert => alert["name"])
                .OfType<YamlScalar>(),
        ];

    /// <summary>Whether every fault has an id, so that <see cref="Faults"/> is complete.</summary>
    public bool AreFaultsKnown =>
        root["faults"] is null || (root["faults"] is YamlList list && list.Items.Count == Faults.Count);

    /// <summary>Whether all regions and nodes are well formed, so that the location names are complete.</summary>
    public bool ArePlacesKnown =>
        root["topology"] is null
        || (
            (root["topology"] as YamlMap)?["regions"] is YamlMap { Entries: [_, ..] regions }
            && regions.All(region =>
                region.Value is YamlMap map && (map["nodes"] is null || ScalarsOf(map["nodes"]).Count > 0)
            )
        );

    /// <summary>All names of a kind, in the order of the file.</summary>
    public IReadOnlyList<string> Of(NameKind kind) =>
        _namesByKind.TryGetValue(kind, out IReadOnlyList<string>? names)
            ? names
            : _namesByKind[kind] = Hashed(Collect(kind));

    /// <summary>Returns the distinct names as a list whose <c>Contains</c> takes constant time.</summary>
    private static OrderedDictionary<string, int>.KeyCollection Hashed(IEnumerable<string> names) =>
        new OrderedDictionary<string, int>(names.CountBy(name => name), StringComparer.Ordinal).Keys;

    private IReadOnlyList<string> Collect(NameKind kind) =>
        kind switch
        {
            NameKind.Region => [.. _regions.Select(region => region.Key)],
            NameKind.Zone =>
            [
                .. _regions.SelectMany(region => region.Value.Zones),
                .. _regions.SelectMany(
                    region => region.Value.Zones,
                    (region, zone) => $"{region.Key}/{zone}"
                ),
            ],
            NameKind.Cloud =>
            [
                .. _regions.Select(region => region.Value.Cloud).Where(cloud => cloud.Length > 0).Distinct(),
            ],
            NameKind.Node => [.. _regions.SelectMany(region => region.Value.NodeNames(region.Key))],
            NameKind.Place =>
            [
                .. Of(NameKind.Region),
                .. Of(NameKind.Zone),
                .. Of(NameKind.Cloud),
                .. Of(NameKind.Node),
            ],
            NameKind.Component => Components,
            NameKind.Role => kinds.Roles,
            NameKind.None => [],
        };

    /// <summary>
    /// Returns the workload with this name, or else the workloads that reach a component whose name contains
    /// the word. For example, <c>orders</c> matches <c>orders-db</c>.
    /// </summary>
    public IReadOnlyList<string> WorkloadsMatching(string word)
    {
        if (Workloads.Contains(word, StringComparer.Ordinal))
        {
            return [word];
        }

        return
        [
            .. ((root["workload"] as YamlList)?.Items ?? [])
                .OfType<YamlMap>()
                .Where(map =>
                    map["target"] is YamlScalar target
                    && ReachableFrom(target.Text).Any(name => ContainsWord(word, name))
                )
                .Select(map => map["name"])
                .OfType<YamlScalar>()
                .Select(name => name.Text),
        ];
    }

    private IEnumerable<string> PartsOf(YamlEntry entry) =>
        entry.Value is YamlMap component
        && component.KindIn(kinds)?.SubcomponentsKey is { } key
        && component[key] is YamlMap named
            ? named.Keys.Select(name => $"{entry.Key.Text}.{name}")
            : [];

    private static bool ContainsWord(string word, string name) =>
        name.Split('-').Contains(word, StringComparer.Ordinal);

    /// <summary>Returns a component and all components that it calls, directly or indirectly.</summary>
    public IReadOnlyList<string> ReachableFrom(string first)
    {
        List<string> reached = [first];
        for (int index = 0; index < reached.Count; index++)
        {
            YamlMap? component = (root["components"] as YamlMap)?[reached[index]] as YamlMap;
            reached.AddRange(
                ImplicitReferences
                    .ReferenceKeys(kinds)
                    .SelectMany(key => ScalarsOf(component?[key]))
                    .Concat(CallsIn(component?["endpoints"]))
                    .Concat(RoutedStoresOf(component))
                    .Select(name => name.Text)
                    .Except(reached)
            );
        }

        return reached;
    }

    private IEnumerable<YamlScalar> RoutedStoresOf(YamlMap? component) =>
        typeof(IKeyRoutes).IsAssignableFrom(component?.KindIn(kinds)?.OptionsType)
        && component["routes"] is YamlList routes
            ? routes.Items.OfType<YamlMap>().SelectMany(route => ScalarsOf(route["to"]))
            : [];

    /// <summary>Returns the components that the steps below a node call.</summary>
    private static IEnumerable<YamlScalar> CallsIn(YamlNode? node) =>
        node switch
        {
            YamlMap map when map["call"] is YamlScalar call => CallsIn(map["on-miss"]).Prepend(call),
            YamlMap map => map.Entries.SelectMany(entry => CallsIn(entry.Value)),
            YamlList list => list.Items.SelectMany(CallsIn),
            _ => [],
        };

    /// <summary>Returns the scalars of a list. A single scalar counts as a list of one.</summary>
    public static IReadOnlyList<YamlScalar> ScalarsOf(YamlNode? node) =>
        node switch
        {
            YamlScalar { IsNull: false } single => [single],
            YamlList list => [.. list.Items.OfType<YamlScalar>()],
            _ => [],
        };

    private static IReadOnlyList<KeyValuePair<string, RegionOptions>> ReadRegions(YamlMap root) =>
        [
            .. (((root["topology"] as YamlMap)?["regions"] as YamlMap)?.Entries ?? [])
                .Where(entry => entry.Value is YamlMap)
                .Select(entry => KeyValuePair.Create(entry.Key.Text, ReadRegion((YamlMap)entry.Value))),
        ];

    private static RegionOptions ReadRegion(YamlMap map) =>
        new()
        {
            Cloud = (map["cloud"] as YamlScalar)?.Text ?? "",
            Zones = [.. ScalarsOf(map["zones"]).Select(zone => zone.Text)],
            Nodes = [.. ScalarsOf(map["nodes"]).Select(node => node.Text)],
        };

    private IReadOnlyList<string> ValuesOf(string block, string key) =>
        [
            .. ((root[block] as YamlList)?.Items ?? [])
                .OfType<YamlMap>()
                .Select(item => item[key])
                .OfType<YamlScalar>()
                .Select(name => name.Text),
        ];
}
