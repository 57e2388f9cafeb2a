using System.Globalization;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Kernel.Options;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Fills in the locations of clients, standbys and endpoints that the rest of a scenario implies.</summary>
internal static class DefaultLocations
{
    public const string ClientsKey = "clients";

    private const string StandbysKey = "replicas";

    /// <summary>Returns the scenario with those locations written out. It must already have its topology.</summary>
    public static YamlMap AddDefaults(YamlMap root, KindCatalog kinds, IEnumerable<NodeSite> nodes)
    {
        if (root.EntryOf("workload") is { Value: YamlList workloads } load)
        {
            var names = new DeclaredNames(root, kinds);
            root = root.With(
                load.Key,
                workloads with
                {
                    Items = [.. workloads.Items.Select(one => WithClientRegions(one, names))],
                }
            );
        }

        return root.EntryOf("components") is { Value: YamlMap components } entry
            ? root.With(
                entry.Key,
                components with
                {
                    Entries =
                    [
                        .. components.Entries.Select(one =>
                            one with
                            {
                                Value = WithEndpoints(WithStandbys(one.Value, kinds), root, nodes),
                            }
                        ),
                    ],
                }
            )
            : root;
    }

    /// <summary>Spreads a number of clients evenly over the regions. The first regions get the remainder.</summary>
    private static YamlNode WithClientRegions(YamlNode workload, DeclaredNames names)
    {
        if (
            workload is not YamlMap map
            || map.EntryOf(ClientsKey) is not { Value: YamlScalar { IsNull: false } total } entry
            || names.Of(NameKind.Region) is not [_, ..] regions
        )
        {
            return workload;
        }

        YamlEntry Group(string region, string count) =>
            new(total with { Text = region }, total with { Text = count });

        // The binder reports a value that is not a positive integer.
        IEnumerable<YamlEntry> groups =
            int.TryParse(total.Text, CultureInfo.InvariantCulture, out int count) && count > 0
                ? regions
                    .Take(count)
                    .Select(
                        (region, index) =>
                            Group(
                                region,
                                (1 + ((count - 1 - index) / regions.Count)).ToString(
                                    CultureInfo.InvariantCulture
                                )
                            )
                    )
                : [Group(regions[0], total.Text)];
        return map.With(entry.Key, new YamlMap(total.Span, [.. groups]));
    }

    /// <summary>Lists the endpoints of a router whose strategy does not depend on their order.</summary>
    private static YamlNode WithEndpoints(YamlNode component, YamlMap root, IEnumerable<NodeSite> nodes)
    {
        if (
            component is not YamlMap map
            || map.Options().Text("kind") != "traffic-router"
            || map["order"] is not null
        )
        {
            return component;
        }

        IEnumerable<YamlScalar> RegionsOf(YamlScalar target)
        {
            var places = DeclaredNames.ScalarsOf(
                ((root["components"] as YamlMap)?[target.Text] as YamlMap)?["runs-on"]
            );
            return from node in nodes
                where places is [] || places.Any(place => node.IsIn(place.Text))
                select target with
                {
                    Text = node.Place.Region,
                };
        }

        IEnumerable<YamlScalar> endpoints =
            map["weights"] is YamlMap weights ? weights.Entries.Select(one => one.Key)
            : map.Options().Text("strategy") is "latency" or "geo"
                ? DeclaredNames.ScalarsOf(map["target"]).SelectMany(RegionsOf)
            : [];
        return endpoints.DistinctBy(one => one.Text, StringComparer.Ordinal).ToArray() is [_, ..] order
            ? map.WithDefault("order", new YamlList(map.Span, order))
            : map;
    }

    /// <summary>Puts a standby in each other entry of <c>runs-on</c>, if one entry is the primary's.</summary>
    private static YamlNode WithStandbys(YamlNode component, KindCatalog kinds)
    {
        if (
            component is not YamlMap map
            || map[StandbysKey] is not null
            || map["primary"] is not YamlScalar primary
            || map.KindIn(kinds) is not { IsBuiltIn: true } kind
            || !OptionProperty
                .Of(kind.OptionsType)
                .Any(option => option is { Key: StandbysKey, Attribute.Names: NameKind.Place })
        )
        {
            return component;
        }

        IReadOnlyList<YamlScalar> places = DeclaredNames.ScalarsOf(map["runs-on"]);
        YamlNode[] others = [.. places.Where(place => place.Text != primary.Text)];
        return others.Length > 0 && others.Length < places.Count
            ? map.With(primary with { Text = StandbysKey }, new YamlList(map["runs-on"]!.Span, others))
            : component;
    }
}
