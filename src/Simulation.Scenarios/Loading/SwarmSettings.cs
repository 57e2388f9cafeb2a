using System.Reflection;
using Simulation.Components;
using Simulation.Kernel.Randomness;
using Simulation.Language.Names;
using Simulation.Language.Products;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Draws the component settings that a scenario leaves out, so that trials reach rare code paths such as snapshot
/// transfers. It never changes a written setting, or a component that models a product with its own defaults.
/// </summary>
/// <remarks>Source: the buggified knobs in Zhou et al., "FoundationDB", SIGMOD 2021, section 4.</remarks>
internal static class SwarmSettings
{
    /// <summary>Returns the scenario with the drawn settings, or null if this trial keeps all defaults.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="cell">The scenario after binding, which shows the mode of each component.</param>
    public static YamlMap? Draw(YamlMap root, ScenarioCell cell)
    {
        RandomStream random = new RandomStream(cell.Seed).Split("swarm settings");
        if (
            cell.Options.Swarm is not { Settings: true }
            || root.EntryOf("components") is not { Value: YamlMap components } block
            || random.NextBelow(2) == 0
        )
        {
            return null;
        }

        YamlMap drawn = components;
        foreach (PlannedComponent component in cell.Components)
        {
            if (
                components.EntryOf(component.Name) is { Value: YamlMap written } entry
                && NamedProduct.Of(written, cell.Kinds) is null
                && DrawValues(OptionWalk.All.Of(cell, component, written), random).ToArray() is [_, ..] values
            )
            {
                drawn = drawn.With(entry.Key, written.WithDefaults(values));
            }
        }

        return ReferenceEquals(drawn, components) ? null : root.With(block.Key, drawn);
    }

    /// <summary>Returns values for about half of a component's variable options, by their paths.</summary>
    private static IEnumerable<KeyValuePair<string, string>> DrawValues(
        IEnumerable<OptionVisit> options,
        RandomStream random
    )
    {
        foreach (OptionVisit visit in options.Where(one => one is { Entry: null, Unmet: null }))
        {
            // A path of keys cannot address a record in a list, and a drawn value must not add a section.
            if (
                visit.Option.Property.GetCustomAttribute<SwarmValuesAttribute>() is { Values: var values }
                && visit.Lineage.SkipLast(1).All(IsBoundSection)
            )
            {
                RandomStream own = random.Split(visit.Path);
                if (own.NextBelow(2) == 0)
                {
                    yield return new(visit.Path, values[own.NextBelow(values.Count)]);
                }
            }
        }
    }

    private static bool IsBoundSection(OptionVisit visit) =>
        visit.IsSection && visit.Option.Property.GetValue(visit.Owner.Record) is not null;
}
