using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Workloads;
using Simulation.Language.Format;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>Rewrites every map of a scenario that binds to an options record, before the map is bound.</summary>
/// <param name="kinds">The kinds that determine the options of components and faults.</param>
/// <param name="rewrite">Rewrites one map. It runs before the nested maps are visited.</param>
internal sealed class OptionMaps(KindCatalog kinds, Func<YamlMap, OptionScope, YamlMap> rewrite)
{
    /// <summary>Returns the rewritten scenario. Values of the wrong shape are left for the binder to report.</summary>
    public YamlMap Rewrite(YamlMap scenario) =>
        WithValues(RewriteRecord(scenario, new OptionScope(typeof(ScenarioOptions), null, "")), entry =>
            (entry.Key.Text, entry.Value) switch
            {
                ("components", YamlMap map) => WithValues(map, component =>
                    RewriteComponent(component.Value)
                ),
                ("workload", YamlList list) => list with { Items = [.. list.Items.Select(RewriteWorkload)] },
                ("faults", YamlList list) => list with { Items = [.. list.Items.Select(RewriteFault)] },
                _ => entry.Value,
            }
        );

    private YamlNode RewriteComponent(YamlNode node) =>
        node is YamlMap map && map["kind"] is YamlScalar name && kinds.FindComponent(name.Text) is { } kind
            ? RewriteRecord(map, new OptionScope(kind.OptionsType, kind.Name, ""))
            : node;

    private YamlNode RewriteWorkload(YamlNode node) =>
        node is YamlMap map
            ? RewriteRecord(map, new OptionScope(typeof(WorkloadOptions), ProductSetting.Workload, ""))
            : node;

    private YamlNode RewriteFault(YamlNode node) =>
        node is YamlMap map && map["inject"] is YamlScalar name && kinds.FindFault(name.Text) is { } kind
            ? RewriteRecord(
                RewriteRecord(map, new OptionScope(typeof(FaultOptions), null, "")),
                new OptionScope(kind.OptionsType, null, "")
            )
            : node;

    private YamlMap RewriteRecord(YamlMap map, OptionScope scope) =>
        WithValues(rewrite(map, scope), entry =>
            OptionProperty.Of(scope.Type).FirstOrDefault(option => option.Key == entry.Key.Text) is { } option
                ? RewriteValue(entry.Value, option.Type, scope.Owner, scope.Path + option.Key)
                : entry.Value
        );

    private YamlNode RewriteValue(YamlNode node, Type type, string? owner, string path) =>
        node switch
        {
            YamlMap map when OptionProperty.MapValueOf(type) is { } valueType => WithValues(map, entry =>
                RewriteValue(entry.Value, valueType, owner, path + ".NAME")
            ),
            // A record may embed the options of a component, as a deployment embeds those of a service.
            YamlMap map when kinds.Components.FirstOrDefault(kind => kind.OptionsType == type) is { } kind =>
                RewriteRecord(map, new OptionScope(type, kind.Name, "")),
            YamlMap map when OptionProperty.IsRecord(type) => RewriteRecord(
                map,
                new OptionScope(type, owner, path + ".")
            ),
            YamlList list when OptionProperty.ElementOf(type) is { } element => list with
            {
                Items = [.. list.Items.Select(item => RewriteValue(item, element, owner, path + "[]"))],
            },
            _ => node,
        };

    private static YamlMap WithValues(YamlMap map, Func<YamlEntry, YamlNode> valueOf) =>
        map with
        {
            Entries = [.. map.Entries.Select(entry => entry with { Value = valueOf(entry) })],
        };
}
