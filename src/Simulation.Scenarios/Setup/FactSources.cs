using System.Globalization;
using Simulation.Components.Products;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Products;
using Simulation.Language.Yaml;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Setup;

/// <summary>Finds out who chose the values of one component or workload.</summary>
/// <param name="owner">The path of the component or workload, such as <c>components.db</c>.</param>
/// <param name="findOwner">Returns the node at that path in one of the scenario's stages, or null.</param>
internal sealed class FactSources(ScenarioCell cell, string owner, Func<YamlMap, YamlNode?> findOwner)
{
    private readonly YamlNode? _written =
        cell.Stages is not { } stages ? null
        : (findOwner(stages.Translated) as YamlMap)?[OwnServers.Key] is null ? findOwner(stages.Translated)
        : findOwner(stages.Placed);

    /// <summary>The product's keys with the written settings, and with each of those removed or changed.</summary>
    private IReadOnlyList<(string Setting, YamlMap Written, YamlMap Changed)> Expansions =>
        field ??= Expand();

    public static FactSources OfComponent(ScenarioCell cell, string name) =>
        new(cell, $"components.{name}", root => (root["components"] as YamlMap)?[name]);

    /// <summary>Returns the sources of a workload or fault. Following its path would search the whole list.</summary>
    public static FactSources OfItem(ScenarioCell cell, string list, int index) =>
        new(cell, $"{list}.{index}", root => (root[list] as YamlList)?.Items.ElementAtOrDefault(index));

    /// <summary>Returns a fact with its source.</summary>
    public BuiltFact Of(SetupFact fact)
    {
        string[] keys = [.. fact.SetBy.Prepend(fact.Path)];

        // A vendor's setting decides a generic key if another value of it would expand differently.
        keys =
        [
            .. keys,
            .. Expansions
                .Where(one => Array.Exists(keys, key => TextOf(one.Written, key) != TextOf(one.Changed, key)))
                .Select(one => one.Setting),
        ];
        if (cell.Options.Assumptions.Any(one => Guesses(one, fact, keys)))
        {
            return new(fact, cell.IsImported() ? FactSource.Guessed : FactSource.Assumed);
        }

        return new(fact, Array.Exists(keys, IsWritten) ? FactSource.Written : FactSource.Default);
    }

    /// <summary>Returns whether the scenario sets a key or a vendor's setting. True if it has no text.</summary>
    public bool IsWritten(string key)
    {
        if (cell.Stages is not { } stages)
        {
            return true;
        }

        // A scalar on the way is a short form of the section.
        return Deepest(_written, key) is (_, "") or (YamlScalar, _)
            || Deepest(findOwner(stages.Source), key) is (_, "");
    }

    /// <summary>Returns the number of entries in a list that the scenario sets, or 0.</summary>
    public int CountOf(string key) =>
        Deepest(_written, key) switch
        {
            (YamlList list, "") => list.Items.Count,
            (YamlScalar, "") => 1,
            _ => 0,
        };

    private static (YamlNode Node, string Remainder)? Deepest(YamlNode? node, string key) =>
        node is null ? null : ScenarioDocument.Deepest(node, key);

    private bool Guesses(AssumptionOptions assumption, SetupFact fact, string[] keys)
    {
        bool isOfKey = Array.Exists(keys, key => assumption.Path == $"{owner}.{key}");

        // An alternative with fewer members also adapts settings that are known. A doubt about a whole store is one
        // about how it is deployed.
        return fact.Topic == FactTopic.Size
            ? isOfKey
                || (
                    assumption.Path == owner
                    && assumption.Marks == AssumptionMark.Suspect
                    && fact.Path == "shards"
                )
            : isOfKey && assumption.AlternativeIs != AlternativeEffect.Fewer;
    }

    private static string? TextOf(YamlMap keys, string path) =>
        keys.At(path) switch
        {
            YamlScalar value => value.Text,
            YamlMap map => string.Join(' ', map.Entries.Select(one => (one.Value as YamlScalar)?.Text)),
            YamlList list => string.Join(' ', list.Items.Select(one => (one as YamlScalar)?.Text)),
            _ => null,
        };

    /// <summary>Returns the component without a setting, and with other values that show what it decides.</summary>
    private static IEnumerable<YamlMap> Variants(YamlMap component, YamlEntry entry, ModelSetting setting)
    {
        yield return component.Without(entry.Key.Text);

        // Removing a setting changes nothing if it is written with its default.
        IEnumerable<string> others =
            setting.Type == SettingType.Count
            && entry.Value is YamlScalar value
            && setting.Parse(value.Text) is { } count
                ? [(count + 1).ToString(CultureInfo.InvariantCulture)]
                : setting.Choices;
        foreach (string other in others.Where(setting.Accepts))
        {
            yield return component.With(entry.Key, new YamlScalar(entry.Value.Span, other, IsPlain: true));
        }
    }

    private List<(string, YamlMap, YamlMap)> Expand()
    {
        if (
            _written is not YamlMap generic
            || NamedProduct.Of(generic, cell.Kinds) is not { } product
            || findOwner(cell.Stages!.Expanded) is not YamlMap expanded
        )
        {
            return [];
        }

        // The loader sets the vendor's settings aside, and adds them again with those that follow from the topology.
        YamlEntry[] settings = [.. expanded.Entries.Where(product.IsSetting)];
        YamlMap component = generic with { Entries = [.. generic.Entries, .. settings] };
        List<(string, YamlMap, YamlMap)> expansions = [];
        YamlMap? written = null;
        foreach (YamlEntry entry in settings.Where(one => IsWritten(one.Key.Text)))
        {
            foreach (
                YamlMap variant in product.SettingOf(entry) is { } setting
                    ? Variants(component, entry, setting)
                    : []
            )
            {
                if (!product.Model.Validate(product.ValuesOf(variant)).Any())
                {
                    expansions.Add(
                        (entry.Key.Text, written ??= product.KeysFor(component), product.KeysFor(variant))
                    );
                }
            }
        }

        return expansions;
    }
}
