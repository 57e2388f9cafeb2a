using Simulation.Components;
using Simulation.Language.Names;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Copies a workload's value size to the components on its request path that do not set their own.
/// </summary>
internal static class DefaultSizes
{
    /// <summary>Returns the scenario with the size options filled in.</summary>
    public static YamlMap AddDefaults(YamlMap root, KindCatalog kinds)
    {
        var names = new DeclaredNames(root, kinds);
        foreach (YamlMap workload in ((root["workload"] as YamlList)?.Items ?? []).OfType<YamlMap>())
        {
            if (workload["value"] is YamlScalar value && workload["target"] is YamlScalar target)
            {
                foreach (string component in names.ReachableFrom(target.Text))
                {
                    root = With(root, component, value, kinds);
                }
            }
        }

        return root;
    }

    private static YamlMap With(YamlMap root, string name, YamlScalar value, KindCatalog kinds)
    {
        if (
            root.EntryOf("components") is not { Value: YamlMap components } all
            || components.EntryOf(name) is not { Value: YamlMap component } one
        )
        {
            return root;
        }

        IReadOnlyList<KeyValuePair<string, string>> options = component
            .KindIn(kinds)
            ?.DefaultsForValueSize(component.Options(), value.Text)
            ?? [];
        return root.With(all.Key, components.With(one.Key, component.WithDefaults(options)));
    }
}
