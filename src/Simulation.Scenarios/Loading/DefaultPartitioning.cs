using Simulation.Components.Sharding;
using Simulation.Scenarios.Names;
using Simulation.Scenarios.Options;
using Simulation.Scenarios.Problems;
using Simulation.Scenarios.Products;
using Simulation.Scenarios.Swarms;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Partitions a database of one shard if it needs routers for the scenario's resharding faults.</summary>
internal static class DefaultPartitioning
{
    /// <summary>Returns the scenario with the default, or null if no component needs it.</summary>
    /// <param name="scenario">The scenario with the kind of each product, but without its expansion.</param>
    public static YamlMap? AddDefaults(YamlMap scenario, BindContext context)
    {
        if (scenario.EntryOf("components") is not { Value: YamlMap components } block)
        {
            return null;
        }

        YamlMap? changed = null;
        foreach (string name in ReshardedNames(scenario, context).Distinct(StringComparer.Ordinal))
        {
            if (
                components.EntryOf(name) is not { Value: YamlMap written } entry
                || written["partition"] is not null
            )
            {
                continue;
            }

            YamlMap partitioned = written.WithDefaults([new("partition.by", "directory")]);
            if (IsRefused(entry) == true && IsRefused(entry with { Value = partitioned }) == false)
            {
                changed = (changed ?? components).With(entry.Key, partitioned);
            }
        }

        return changed is null ? null : scenario.With(block.Key, changed);

        // Null means that the component is invalid.
        bool? IsRefused(YamlEntry component)
        {
            BindContext silent = context with { Problems = new ProblemList() };
            var products = new ProductExpander(silent.Kinds, silent.Problems);
            YamlMap alone = scenario.With(block.Key, components with { Entries = [component] });
            var expanded = (YamlMap)products.Expand(products.SetAsideSettings(alone))["components"]!;
            return new ComponentBinder(silent).BindUnconnected(expanded) is [var bound, ..]
                ? bound.Kind.ReshardingRefusalOf(bound.Options) is not null
                : null;
        }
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
