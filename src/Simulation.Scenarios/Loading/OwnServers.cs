using System.Globalization;
using Simulation.Components;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Replaces the <c>servers</c> of components with named nodes and <c>runs-on</c>.</summary>
internal sealed class OwnServers
{
    public const string Key = "servers";
    public const string RunsOn = "runs-on";
    public const string Cold = "cold";
    public const string ByNode = "by-node";

    private readonly BindContext _context;
    private readonly ServerSites _sites;
    private readonly Totals _totals;
    private readonly List<Server> _servers = [];

    /// <summary>The owner of each node name, as words.</summary>
    private readonly Dictionary<string, string> _owners = new(StringComparer.Ordinal);

    private OwnServers(YamlMap root, YamlMap regions, BindContext context) =>
        (_context, _sites, _totals) = (context, new(regions, root, context.Problems), new(context.Problems));

    /// <summary>The keys that each kind with a list in <c>runs-on</c> takes, with their descriptions.</summary>
    public static OrderedDictionary<string, string> Keys { get; } =
        new(StringComparer.Ordinal)
        {
            [Key] =
                "Gives the component its own nodes: a count, or counts by region or zone. "
                + "An alternative to 'runs-on'.",
            ["cores"] = "The CPU cores of each of 'servers': one value, or a map with the same keys.",
            ["node-hour"] = "The hourly price of each of 'servers': one value, or a map with the same keys.",
        };

    /// <summary>Returns whether a component of a scenario has <c>servers</c>.</summary>
    public static bool AreIn(YamlMap root) => ComponentsOf(root).Any(one => one.Map[Key] is not null);

    /// <summary>Returns whether a kind takes the <see cref="Keys"/>.</summary>
    public static bool AreOffered(ComponentKind kind) =>
        OptionProperty.Of(kind.OptionsType) is var options
        && options.Any(option => option.Key == RunsOn && option.Type != typeof(string))
        && !options.Any(option => Keys.ContainsKey(option.Key));

    /// <summary>Returns the name of a server.</summary>
    /// <param name="site">Its key in <c>servers</c>, or an empty string for a plain count.</param>
    public static string NameOf(string owner, string site, int index) =>
        FormattableString.Invariant($"{$"{owner}-{site.Replace('/', '-')}".TrimEnd('-')}-{index + 1}");

    /// <summary>Returns the scenario without the <see cref="Keys"/>.</summary>
    public static YamlMap Expand(YamlMap root, BindContext context)
    {
        bool Offers(YamlMap component) => component.KindIn(context.Kinds) is { } kind && AreOffered(kind);

        root = root.ChangeEach("components", one =>
            Offers(one)
                ? ServerKeyCheck.WithoutGuesses(
                    ServerKeyCheck.WithoutConflicts(one, context.Problems),
                    context
                )
                : one
        );
        if (!ComponentsOf(root).Any(one => Offers(one.Map) && one.Map[Key] is not null))
        {
            return root;
        }

        YamlMap placed = root.At("topology.regions") is null
            ? root.WithDefault($"topology.regions.{DefaultTopology.Region}", new YamlMap(root.Span, []))
            : root;
        return
            placed.At("topology.regions") is YamlMap { Entries: [_, ..] } regions
            && context.Problems is { IsPastLimit: false }
            ? new OwnServers(placed, regions, context).Place(placed)
            : root;
    }

    private static IEnumerable<(YamlScalar Name, YamlMap Map)> ComponentsOf(YamlMap root) =>
        from entry in (root["components"] as YamlMap)?.Entries ?? []
        where entry.Value is YamlMap
        select (entry.Key, (YamlMap)entry.Value);

    private static YamlList NamesOf(YamlNode source, IEnumerable<Server> servers) =>
        new(source.Span, [.. servers.Select(one => one.Name)]);

    private YamlMap Place(YamlMap root)
    {
        foreach (
            YamlScalar name in ((YamlMap)root.At("topology.regions")!).Entries.SelectMany(WrittenNodesOf)
        )
        {
            _owners.TryAdd(name.Text, "the topology");
        }

        var components = (YamlMap)root["components"]!;
        components = components with
        {
            Entries =
            [
                .. components.Entries.Select(one =>
                    one.Value is YamlMap map ? one with { Value = Place(one.Key, map) } : one
                ),
            ],
        };
        ILookup<string, Server> byOwner = _servers
            .Where(one => !one.IsCold)
            .ToLookup(one => one.Owner, StringComparer.Ordinal);
        ILookup<string, Server> byRegion = _servers.ToLookup(one => one.Region, StringComparer.Ordinal);
        YamlNode Shared(YamlNode places) =>
            DeclaredNames.ScalarsOf(places) is var names && names.Any(IsOwner)
                ? new YamlList(
                    places.Span,
                    [
                        .. names.SelectMany(name =>
                            IsOwner(name) ? NamesOf(name, byOwner[name.Text]).Items : [name]
                        ),
                    ]
                )
                : places;
        bool IsOwner(YamlScalar name) =>
            byOwner.Contains(name.Text)
            && !_owners.ContainsKey(name.Text)
            && root.At("topology.regions") is YamlMap all
            && all[name.Text] is null;
        YamlNode WithServers(YamlNode regions) =>
            (YamlMap)regions with
            {
                Entries =
                [
                    .. ((YamlMap)regions).Entries.Select(one => WithNodes(one, [.. byRegion[one.Key.Text]])),
                ],
            };

        return root.Change("components", _ => components)
            .ChangeEach("components", component => component.Change(RunsOn, Shared))
            .Change("topology", topology => ((YamlMap)topology).Change("regions", WithServers));
    }

    private IEnumerable<YamlScalar> WrittenNodesOf(YamlEntry region) =>
        (region.Value as YamlMap)?["nodes"] switch
        {
            YamlScalar count when count.IsCount() => Enumerable
                .Range(1, CountOf(count, new(_context.Problems)))
                .Select(number =>
                    count with
                    {
                        Text = FormattableString.Invariant($"{region.Key.Text}-{number}"),
                    }
                ),
            var names => DeclaredNames.ScalarsOf(names),
        };

    /// <summary>A region has only the nodes that it lists, and the servers in it.</summary>
    private YamlEntry WithNodes(YamlEntry region, Server[] servers)
    {
        YamlMap? map = region.Value is YamlScalar { IsNull: true }
            ? new(region.Value.Span, [])
            : region.Value as YamlMap;
        if (map is null || servers is [])
        {
            return map?["zones"] is null
                ? region
                : region with
                {
                    Value = map.WithDefaults([new("nodes", "0")]),
                };
        }

        SourceSpan span = servers[0].Name.Span;
        YamlMap settings = new(
            span,
            [
                .. servers
                    .Where(one => one.Settings.Entries is not [])
                    .Select(one => new YamlEntry(one.Name, one.Settings)),
            ]
        );
        map = map.Without("nodes")
            .WithDefault(
                "nodes",
                new YamlList(span, [.. WrittenNodesOf(region), .. servers.Select(one => one.Name)])
            );
        return region with
        {
            Value =
                settings.Entries is [] ? map
                : map[ByNode] is null ? map.WithDefault(ByNode, settings)
                : map.Change(ByNode, own => (own as YamlMap)?.WithDefaults(settings) ?? own),
        };
    }

    private YamlMap Place(YamlScalar name, YamlMap component)
    {
        if (component.KindIn(_context.Kinds) is not { } kind)
        {
            return component;
        }

        int first = _servers.Count;
        if (component[Key] is not { } counts || !AreOffered(kind))
        {
            return DefaultTopology.NeedsNodes(component, kind) && _sites.Regions is [var home, ..]
                ? DefaultTopology.OnOwnNodes(component, _context.Kinds, count =>
                {
                    Add(name, component, (name with { Text = "" }, home, count), isCold: false);
                    return [.. NamesOf(component, _servers[first..]).Items];
                })
                : component;
        }

        AddAll(name, component, counts, isCold: false);
        if (_servers.Count == first && !_context.Problems.HasErrors)
        {
            _context.Problems.Error(
                ProblemCode.OutOfRange,
                counts.Span,
                $"'{name.Text}' needs at least one server"
            );
        }

        CheckRegionalSize(name, component, _servers[first..]);
        component = WithColdServers(name, component);
        CheckKeysOfSettings(component, _servers[first..]);
        return Keys
            .Keys.Aggregate(component, (map, key) => map.Without(key))
            .WithDefault(RunsOn, NamesOf(counts, _servers[first..]));
    }

    private YamlMap WithColdServers(YamlScalar name, YamlMap component)
    {
        if (component[Cold] is not YamlMap cold || cold[Key] is not { } counts)
        {
            return component;
        }

        int warm = _servers.Count;
        AddAll(name, component, counts, isCold: true);
        cold = ServerKeyCheck.WithoutConflicts(cold, _context.Problems);
        return _servers.Count == warm
            ? component.Without(Cold)
            : component.Change(Cold, _ =>
                cold.Without(Key).Without(RunsOn).WithDefault(RunsOn, NamesOf(counts, _servers[warm..]))
            );
    }

    /// <summary>Reports a product that would leave a server idle in its primary's region.</summary>
    private void CheckRegionalSize(YamlScalar name, YamlMap component, List<Server> servers)
    {
        string? primary = component.Options().Text("primary-backup.primary");
        string? home = servers
            .Find(one => one.Region == primary || one.Site == primary || one.Name.Text == primary)
            ?.Region
            ?? _sites
                .Regions.Select(one => one.Region)
                .FirstOrDefault(region => servers.Exists(one => one.Region == region));
        int count = servers.Count(one => one.Region == home);
        if (
            NamedProduct.Of(component, _context.Kinds)?.Model is { RegionalSize: { } size } model
            && count > size
            && component["shards"] is null
        )
        {
            _context.Problems.Error(
                ProblemCode.DoesNotFit,
                component[Key]!.Span,
                $"{model.Title} uses {size} servers in its primary's region, but '{name.Text}' has {count} in '{home}'",
                $"give it {size} there, or name another region in 'primary'"
            );
        }
    }

    private void AddAll(YamlScalar name, YamlMap component, YamlNode counts, bool isCold)
    {
        if (counts is YamlMap bySite)
        {
            foreach ((YamlScalar key, YamlNode count) in bySite.Entries)
            {
                Add(name, component, (key, _sites.Find(key), CountOf(count, _totals)), isCold);
            }
        }
        else if (CountOf(counts, _totals) is > 0 and int count)
        {
            var plain = (YamlScalar)counts;
            Add(name, component, (plain with { Text = "" }, _sites.FindOnly(plain), count), isCold);
        }
    }

    /// <summary>Returns a count, or reports it and returns 0.</summary>
    private int CountOf(YamlNode count, Totals totals)
    {
        if (count is not YamlScalar number || !number.IsCount())
        {
            _context.Problems.Error(
                ProblemCode.WrongShape,
                count.Span,
                "'servers' needs a count, or a map of regions or zones to counts",
                "to name nodes, write 'runs-on'"
            );
            return 0;
        }

        int value = int.TryParse(number.Text, CultureInfo.InvariantCulture, out int small)
            ? small
            : int.MaxValue;
        return totals.Add(ScenarioLimits.Nodes, value, count.Span) ? value : 0;
    }

    /// <summary>Each component starts at a region's first zone, so that adding one moves no other's servers.</summary>
    private void Add(
        YamlScalar name,
        YamlMap component,
        (YamlScalar Key, ServerSite? Site, int Count) group,
        bool isCold
    )
    {
        (YamlScalar key, ServerSite? site, int count) = group;
        int earlier = isCold ? _servers.Count(one => one.Owner == name.Text && one.Site == key.Text) : 0;
        foreach (int index in Enumerable.Range(earlier, site is null ? 0 : count))
        {
            YamlScalar node = key with { Text = NameOf(name.Text, key.Text, index) };
            if (!_owners.TryAdd(node.Text, $"'{name.Text}'"))
            {
                _context.Problems.Error(
                    ProblemCode.DuplicateName,
                    key.Span,
                    $"a server of '{name.Text}' is named '{node.Text}', as is a node of {_owners[node.Text]}",
                    "rename one of them"
                );
                return;
            }

            (string Key, YamlNode? Value)[] settings =
            [
                (
                    "zone",
                    site!.Zones is [] ? null : key with { Text = site.Zones[index % site.Zones.Length] }
                ),
                .. Keys
                    .Keys.Skip(1)
                    .Select(one =>
                        (one, component[one] is YamlMap bySite ? bySite[key.Text] : component[one])
                    ),
                ("billed", isCold ? key with { Text = "false", IsPlain = true } : null),
            ];
            YamlMap map = new(
                key.Span,
                [
                    .. from one in settings
                    where one.Value is not null
                    select new YamlEntry(key with { Text = one.Key }, one.Value),
                ]
            );
            _servers.Add(new(name.Text, key.Text, site.Region, node, map, isCold));
        }
    }

    private void CheckKeysOfSettings(YamlMap component, List<Server> servers)
    {
        foreach (
            YamlScalar site in Keys
                .Keys.Skip(1)
                .SelectMany(key => (component[key] as YamlMap)?.Entries ?? [], (_, one) => one.Key)
        )
        {
            if (
                !servers.Exists(one => one.Site == site.Text)
                && (component[Key] as YamlMap)?[site.Text] is null
            )
            {
                _context.Problems.Error(
                    ProblemCode.UnknownName,
                    site.Span,
                    $"'{site.Text}' is not a key of 'servers'",
                    "use the same keys, or write one value"
                );
            }
        }
    }

    /// <summary>A generated node.</summary>
    /// <param name="Site">Its key in <c>servers</c>, or an empty string for a plain count.</param>
    private sealed record Server(
        string Owner,
        string Site,
        string Region,
        YamlScalar Name,
        YamlMap Settings,
        bool IsCold
    );
}
