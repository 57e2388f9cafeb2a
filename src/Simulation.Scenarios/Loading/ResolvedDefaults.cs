using Simulation.Components.Products;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Writes a resolved scenario with the default of every option in effect that it does not set.</summary>
/// <remarks>
/// The defaults are comments, because setting an option that has no effect in the chosen mode is an error.
/// </remarks>
internal static class ResolvedDefaults
{
    /// <summary>Returns <see cref="ScenarioCell.Resolved"/> with the defaults as comments after each map.</summary>
    public static string Write(ScenarioCell cell)
    {
        if (YamlReader.Read(cell.File, cell.Resolved, new ProblemList()) is not YamlMap root)
        {
            return cell.Resolved;
        }

        var comments = new Dictionary<YamlMap, List<string>>(ReferenceEqualityComparer.Instance);
        AddDefaults(OptionsInEffect.Of(cell.Options, root), comments);
        foreach ((int index, YamlNode item) in ItemsOf(root["workload"]).Index())
        {
            AddDefaults(OptionsInEffect.OfWorkload(cell, index, item), comments);
        }

        foreach (
            (YamlNode item, object fault) in ItemsOf(root["faults"])
                .Zip(cell.Faults.Select(one => one.Options))
        )
        {
            AddDefaults(OptionsInEffect.Of(fault, item), comments);
        }

        foreach (PlannedComponent component in cell.Components)
        {
            if ((root["components"] as YamlMap)?[component.Name] is YamlMap map)
            {
                comments[map] = [.. VendorDefaultsOf(map, cell)];
                AddDefaults(OptionsInEffect.Of(cell, component, map), comments);
            }
        }

        return ResolvedYamlWriter.Write(root, comments);
    }

    private static IReadOnlyList<YamlNode> ItemsOf(YamlNode? list) => (list as YamlList)?.Items ?? [];

    private static IEnumerable<string> VendorDefaultsOf(YamlMap component, ScenarioCell cell)
    {
        if (NamedProduct.Of(component, cell.Kinds) is not { } product)
        {
            return [];
        }

        ProductValues values = product.ValuesOf(component);
        return product
            .Model.Settings.Where(setting => component[setting.Name] is null)
            .Select(setting => $"{setting.Name}: {values.DefaultOf(setting)}");
    }

    /// <summary>Adds each default to the nearest written map, below the keys of the sections between them.</summary>
    private static void AddDefaults(
        IEnumerable<OptionVisit> options,
        Dictionary<YamlMap, List<string>> comments
    )
    {
        HashSet<OptionVisit> printed = new(ReferenceEqualityComparer.Instance);
        foreach (OptionVisit option in options.Where(one => one is { Entry: null, IsSection: false }))
        {
            OptionVisit[] unwritten = [.. option.Lineage.Where(one => one.Entry is null)];
            YamlMap map = unwritten[0].Owner.Map!;
            comments.TryAdd(map, []);
            foreach ((int depth, OptionVisit one) in unwritten.Index())
            {
                if (printed.Add(one))
                {
                    string value = one.IsSection ? "" : " " + one.Option.DescribeValue(one.Value);
                    comments[map].Add($"{new string(' ', 2 * depth)}{one.Option.Key}:{value}");
                }
            }
        }
    }
}
