using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Sharding;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Swarms;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Adds the defaults of sharded databases: routers for a single shard whose product or resharding faults need them, and
/// the number of replicas. The loader leaves them out if the scenario is valid only without them.
/// </summary>
internal static class DefaultPartitioning
{
    private const string FactorKey = "replication.factor";

    /// <summary>The most nodes of which each has a replica of every shard.</summary>
    private const int FullCopiesMax = 5;

    private static readonly string[] LayoutKeys =
    [
        FactorKey,
        "primary",
        "replicas",
        "raft.layout",
        "primary-backup.regions",
    ];

    private static readonly KeyValuePair<string, string> Routers = new("partition.by", "directory");

    /// <summary>Returns the scenario with the defaults, or null if no component needs any.</summary>
    /// <param name="scenario">The scenario with the kind of each product, but without its expansion.</param>
    public static YamlMap? AddDefaults(YamlMap scenario, BindContext context)
    {
        if (scenario.EntryOf("components") is not { Value: YamlMap components } block)
        {
            return null;
        }

        YamlMap? changed = null;
        string[] resharded = [.. ReshardedNames(scenario, context)];
        foreach (YamlEntry entry in components.Entries)
        {
            if (entry.Value is YamlMap written && DefaultsOf(entry, written).ToArray() is [_, ..] defaults)
            {
                changed = (changed ?? components).With(entry.Key, written.WithDefaults(defaults));
            }
        }

        return changed is null ? null : scenario.With(block.Key, changed);

        IEnumerable<KeyValuePair<string, string>> DefaultsOf(YamlEntry entry, YamlMap written)
        {
            bool isResharded = resharded.Contains(entry.Key.Text, StringComparer.Ordinal);
            ProductFeatures features =
                NamedProduct.Of(written, context.Kinds) is { Entry.Key.Text: NamedProduct.Key } product
                && written["primary"] is null
                    ? product.Model.Features
                    : ProductFeatures.All;
            bool MoveNeedsRouters() =>
                isResharded
                && IsRefused(entry) == true
                && IsRefused(entry with { Value = written.WithDefaults([Routers]) }) == false;
            if (
                written["partition"] is null
                && (
                    (features.AlwaysHasRouters && written.Options().Count("shards") == 1)
                    || MoveNeedsRouters()
                )
            )
            {
                yield return Routers;
            }

            // A generated topology comes with its own factor.
            if (
                (features.ShardReplicas ?? UsualFactorOf(written, scenario, context)) is { } factor
                && (isResharded || written["shards"] is not null)
                && scenario["topology"] is not null
                && written.At(FactorKey) is null
            )
            {
                yield return new(FactorKey, $"{factor}");
            }
        }

        // Null means that the component is invalid.
        bool? IsRefused(YamlEntry component)
        {
            BindContext silent = context with { Problems = new ProblemList() };
            var products = new ProductExpander(silent.Kinds, silent.Problems);
            YamlMap alone = scenario.With(block.Key, components with { Entries = [component] });
            var expanded = (YamlMap)
                products.Expand(products.SetAsideSettings(alone), nodes: [])["components"]!;
            return new ComponentBinder(silent).BindUnconnected(expanded) is [var bound, ..]
                ? bound.Kind.ReshardingRefusal(bound.Options) is not null
                : null;
        }
    }

    /// <summary>Returns three for several shards on many nodes, unless other keys place the replicas.</summary>
    private static int? UsualFactorOf(YamlMap component, YamlMap scenario, BindContext context)
    {
        if (component.Options().Text("kind") != "database" || component.Options().Count("shards") is not > 1)
        {
            return null;
        }

        YamlMap keys = component.WithDefaults(
            NamedProduct.Of(component, context.Kinds)?.KeysFor(component) ?? component
        );
        IReadOnlyList<YamlScalar> places = DeclaredNames.ScalarsOf(component["runs-on"]);
        return
            LayoutKeys.All(key => keys.At(key) is null)
            && DefaultTopology
                .NodesOf(scenario, context)
                .Where(node => places is [] || places.Any(place => node.IsIn(place.Text)))
                .Skip(FullCopiesMax)
                .Any()
            ? ComponentKind.CopiesUsual
            : null;
    }

    private static IEnumerable<string> ReshardedNames(YamlMap scenario, BindContext context) =>
        from entry in (scenario["faults"] as YamlList)?.Items.OfType<YamlMap>() ?? []
        let fault = entry.Options()
        let kind = context.Kinds.FindFault(fault.Text("inject") ?? "")
        where
            kind is not null
            && kind.OptionsType.IsAssignableTo(typeof(IReshardingOptions))
            && !SwarmExpansion.IsDrawn(fault.Text("id") ?? "", kind.Name)
        select fault.Text("component") ?? "";
}
