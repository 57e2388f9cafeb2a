using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Language.Format;
using Simulation.Language.Options;
using Simulation.Language.Yaml;

namespace Simulation.Language.Names;

/// <summary>Writes out the single values that are short for a map's main key, or for a list of one.</summary>
/// <remarks>The binder reads any such value. These are also read, merged or changed before they are bound.</remarks>
internal static class ShortForms
{
    /// <summary>The main keys of the sections of components and workloads.</summary>
    private static readonly Dictionary<string, string> MainKeys = new(StringComparer.Ordinal)
    {
        ["balance"] = "by",
        ["keys"] = "count",
        ["promote"] = "policy",
        ["queue"] = "limit",
        ["replication"] = "mode",
    };

    /// <summary>The blocks that are lists of maps, each with keys of which an item has one.</summary>
    private static readonly (string Block, string[] Keys, Type? Item)[] Lists =
    [
        ("workload", ["target", "rate", "think", "run"], null),
        ("faults", ["inject"], null),
        ("expect", ["that"], typeof(ExpectOptions)),
        ("check", ["models"], typeof(CheckOptions)),
        ("stop", ["when"], typeof(StopOptions)),
    ];

    /// <summary>Returns the scenario with the long forms. A value that is still a parameter is not changed.</summary>
    public static YamlMap Expand(YamlMap root, KindCatalog kinds) =>
        Lists
            .Aggregate(root, (map, list) =>
                map.Change(list.Block, value => ListOf(value, list.Keys, list.Item))
            )
            .ChangeEach("workload", workload => WithSections(workload, [typeof(WorkloadOptions)]))
            .ChangeEach("components", component => OfComponent(component, kinds))
            .Change("topology", value =>
                value is YamlMap topology ? topology.Change("regions", WithNodeCounts) : value
            );

    /// <summary>Returns the map for which a single value or a parameter is short, or null.</summary>
    public static YamlMap? SectionOf(string key, YamlNode value) =>
        value is YamlScalar { IsNull: false, Text: not ("off" or "none") }
        && MainKeys.TryGetValue(key, out string? main)
            ? MapOf(main, value)
            : null;

    /// <summary>Returns one component with the long forms.</summary>
    public static YamlMap OfComponent(YamlMap component, KindCatalog kinds) =>
        WithSections(component, OptionTypesOf(component, kinds));

    /// <summary>Returns the options of a component's kind, or those of each kind that its product can be.</summary>
    private static Type[] OptionTypesOf(YamlMap component, KindCatalog kinds) =>
        component.KindIn(kinds) is { } kind
            ? [kind.OptionsType]
            :
            [
                .. (kinds.FindModel(component.Options().Text("product") ?? "")?.Kinds ?? []).Select(name =>
                    kinds.FindComponent(name)!.OptionsType
                ),
            ];

    private static bool IsSingle(YamlNode node) =>
        node is YamlScalar { IsNull: false, Text: not ("off" or "none") } value
        && !value.Text.Contains("${", StringComparison.Ordinal);

    private static YamlMap MapOf(string key, YamlNode value) =>
        new YamlMap(value.Span, []).WithDefault(key, value);

    private static YamlNode ListOf(YamlNode block, string[] keys, Type? item)
    {
        YamlNode Long(YamlNode one) =>
            item is not null && IsSingle(one) ? MapOf(OptionProperty.ShorthandOf(item)!.Key, one) : one;

        return block is YamlList list ? list with { Items = [.. list.Items.Select(Long)] }
            : Long(block) is YamlMap single && keys.Any(key => single[key] is not null)
                ? new YamlList(block.Span, [single])
            : block;
    }

    private static YamlMap WithSections(YamlMap owner, Type[] types) =>
        owner with
        {
            Entries =
            [
                .. owner.Entries.Select(entry =>
                    IsSingle(entry.Value)
                    && SectionOf(entry.Key.Text, entry.Value) is { } section
                    && types
                        .SelectMany(OptionProperty.Of)
                        .Any(option =>
                            option.Key == entry.Key.Text
                            && OptionProperty.ShorthandOf(option.Type) is not null
                        )
                        ? entry with
                        {
                            Value = section,
                        }
                        : entry
                ),
            ],
        };

    /// <summary>Only a number is short for <c>nodes</c>, because a word could be a cloud or a zone.</summary>
    private static YamlNode WithNodeCounts(YamlNode regions) =>
        regions is YamlList { Items: [_, ..] } list
        && list.Items.All(IsSingle)
        && list.Items.DistinctBy(one => ((YamlScalar)one).Text).Count() == list.Items.Count
            ? new YamlMap(
                list.Span,
                [.. list.Items.Select(name => new YamlEntry((YamlScalar)name, new YamlMap(name.Span, [])))]
            )
        : regions is YamlMap map
            ? map with
            {
                Entries =
                [
                    .. map.Entries.Select(one =>
                        one.Value.IsCount() ? one with { Value = MapOf("nodes", one.Value) } : one
                    ),
                ],
            }
        : regions;
}
