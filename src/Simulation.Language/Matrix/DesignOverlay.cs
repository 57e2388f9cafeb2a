using Simulation.Components;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Matrix;

/// <summary>Merges a design's overrides into a scenario, by the rules in <see cref="Designs.Summary"/>.</summary>
/// <param name="kinds">The known component kinds and products.</param>
/// <param name="problems">The list that receives overrides of things that do not exist.</param>
internal sealed class DesignOverlay(KindCatalog kinds, ProblemList problems)
{
    private const string Components = "components";

    /// <summary>The most missing names that get a suggestion, each of which takes a search of all names.</summary>
    private const int SuggestionsMax = 20;

    /// <summary>The keys that select a component's model.</summary>
    private static readonly string[] ModelKeys = ["kind", "product"];

    /// <summary>The keys with which a store chooses its own replication instead of a shared product's.</summary>
    private static readonly string[] ProtocolKeys =
    [
        "product",
        "failover",
        "protocol",
        "replication.protocol",
    ];

    /// <summary>The keys that size a store. A design that drops one is compared on other hardware.</summary>
    private static readonly string[] SizeKeys =
    [
        "shards",
        "cpu",
        "capacity",
        "service-time",
        "workers",
        "storage",
        "disk",
    ];

    /// <summary>The keys that give any component its hardware.</summary>
    private static readonly string[] ServerKeys = ["servers", "cores", "node-hour"];

    /// <summary>The maps in which a misspelled name would silently add a valid entry.</summary>
    private static readonly string[] OpenMaps = ["endpoints", "deployments", "regions"];

    private int _missingCount;

    /// <summary>Returns the scenario with the overrides applied.</summary>
    public YamlMap Apply(YamlMap scenario, YamlMap overlay) => MergeMaps(scenario, overlay, []);

    private static YamlScalar? NameOf(YamlNode item) =>
        item is YamlMap map ? (map["name"] ?? map["id"]) as YamlScalar : null;

    /// <summary>Returns the index of the first item with each name.</summary>
    private static Dictionary<string, int> IndexByName(YamlList list)
    {
        Dictionary<string, int> indexes = new(StringComparer.Ordinal);
        foreach ((int index, YamlNode item) in list.Items.Index())
        {
            if (NameOf(item) is { } name)
            {
                indexes.TryAdd(name.Text, index);
            }
        }

        return indexes;
    }

    private static bool AreNamed(YamlList list) => list.Items.All(item => NameOf(item) is not null);

    private static bool HasModel(YamlMap component) => ModelKeys.Any(key => component[key] is not null);

    private static bool ReplacesComponent(YamlMap original, YamlMap overlay) =>
        HasModel(original)
        && ModelKeys.Any(key =>
            overlay[key] is YamlScalar { IsNull: false } model
            && model.Text != (original[key] as YamlScalar)?.Text
        );

    private YamlNode Merge(YamlNode original, YamlNode overlay, string[] path) =>
        (original, overlay) switch
        {
            (YamlMap old, YamlMap map) when path is [Components, var name] && ReplacesComponent(old, map) =>
                Replace(name, old, map),
            (YamlMap old, YamlMap map) => MergeMaps(old, map, path),
            (YamlList old, YamlMap map) when AreNamed(old) => MergeByKey(old, map, path),
            (YamlList old, YamlList { Items.Count: > 0 } list)
                when path.Length == 1 || (AreNamed(old) && AreNamed(list)) => MergeLists(old, list, path),
            (YamlMap old, YamlScalar)
                when path.Length == 3 && ShortForms.SectionOf(path[^1], overlay) is { } map => MergeMaps(
                old,
                map,
                path
            ),
            (YamlScalar, YamlMap map)
                when path.Length == 3 && ShortForms.SectionOf(path[^1], original) is { } old => MergeMaps(
                old,
                map,
                path
            ),
            _ => overlay,
        };

    /// <summary>Replaces a component, and warns if the design may have meant to keep its product or its size.</summary>
    private YamlMap Replace(string name, YamlMap original, YamlMap overlay)
    {
        if (
            original["product"] is YamlScalar { IsNull: false, Text: not "off" } product
            && overlay["kind"] is YamlScalar kind
            && ProtocolKeys.All(key => overlay.At(key) is null)
            && MayRunAs(product.Text, kind.Text)
        )
        {
            problems.Warning(
                ProblemCode.Ambiguous,
                kind.Span,
                $"'kind' replaces all of '{name}', so this design drops 'product: {product.Text}' and its settings",
                $"repeat 'product: {product.Text}' and its settings here, "
                    + $"or write 'product: off' for a generic {kind.Text}"
            );
        }
        else if (
            (overlay.EntryOf("product") ?? overlay.EntryOf("kind")) is { } model
            && DroppedSizeKeys(original, overlay) is [_, ..] dropped
        )
        {
            problems.Warning(
                ProblemCode.Ambiguous,
                model.Key.Span,
                $"'{model.Key.Text}' replaces all of '{name}', so this design drops "
                    + string.Join(", ", dropped.Select(key => $"'{key}'")),
                "set each in this design too, or move it to the designs that use it"
            );
        }

        return overlay;
    }

    /// <summary>Returns the size keys that a store's replacement could have, but does not repeat.</summary>
    private string[] DroppedSizeKeys(YamlMap original, YamlMap overlay)
    {
        IEnumerable<string> names = overlay["kind"] is YamlScalar kind
            ? [kind.Text]
            : KindsOf((overlay["product"] as YamlScalar)?.Text ?? "");
        IEnumerable<string> accepted =
            from store in names.Select(kinds.FindComponent).OfType<ComponentKind>()
            where store.Part == ComponentPart.Store
            from option in OptionProperty.Of(store.OptionsType)
            select option.Key;
        return
        [
            .. SizeKeys.Where(key =>
                original[key] is not null
                && overlay[key] is null
                && accepted.Contains(key, StringComparer.Ordinal)
            ),
            .. ServerKeys.Where(key =>
                original[key] is not null && (overlay[key] ?? overlay["runs-on"]) is null
            ),
        ];
    }

    /// <summary>Returns the kinds that a product supports, or those of all products for a parameter.</summary>
    private IEnumerable<string> KindsOf(string product) =>
        kinds.FindModel(product)?.Kinds ?? kinds.Models.SelectMany(model => model.Kinds);

    /// <summary>Returns whether a product may support a kind. Either name may still be a parameter.</summary>
    private bool MayRunAs(string product, string kind) =>
        kinds.FindComponent(kind) is null || KindsOf(product).Contains(kind, StringComparer.Ordinal);

    private YamlMap MergeMaps(YamlMap original, YamlMap overlay, string[] path)
    {
        Dictionary<string, YamlEntry?> changed = new(StringComparer.Ordinal);
        List<YamlEntry> added = [];
        foreach ((YamlScalar key, YamlNode value) in overlay.Entries)
        {
            if (original[key.Text] is { } old)
            {
                changed[key.Text] = Override(key, old, value, path) is { } merged ? new(key, merged) : null;
            }
            else if (value is YamlScalar { IsNull: true })
            {
                ReportMissing(key, original.Keys, path, "remove this entry");
            }
            else if (path is [Components] && value is YamlMap component && !HasModel(component))
            {
                ReportMissing(key, original.Keys, path, "to add a component, give it a 'kind' or 'product'");
            }
            else
            {
                WarnIfMisspelled(key, original, path);
                added.Add(new(key, value) { IsFromDesign = true });
            }
        }

        IEnumerable<YamlEntry?> kept = original.Entries.Select(one =>
            changed.GetValueOrDefault(one.Key.Text, one)
        );
        return original with { Entries = [.. kept.OfType<YamlEntry>(), .. added] };
    }

    /// <summary>Returns the new value of an entry, or null if the design removes it.</summary>
    private YamlNode? Override(YamlScalar key, YamlNode old, YamlNode value, string[] path)
    {
        if (value is YamlScalar { IsBlank: true })
        {
            problems.Warning(
                ProblemCode.Ambiguous,
                key.Span,
                $"'{key.Text}' has no value, so the design removes it",
                $"write '{key.Text}: null' to confirm that, or delete the key to keep the shared value"
            );
        }

        return value is YamlScalar { IsNull: true } ? null : Merge(old, value, [.. path, key.Text]);
    }

    private YamlList MergeLists(YamlList original, YamlList overlay, string[] path)
    {
        List<YamlNode> items = [.. original.Items];
        Dictionary<string, int> indexes = IndexByName(original);
        HashSet<string> written = new(StringComparer.Ordinal);
        string? required = path switch
        {
            ["workload"] => "target",
            ["faults"] => "inject",
            _ => null,
        };
        foreach (YamlNode item in overlay.Items)
        {
            if (NameOf(item) is not { } name)
            {
                items.Add(item);
                continue;
            }

            if (!written.Add(name.Text))
            {
                problems.Warning(
                    ProblemCode.Ambiguous,
                    name.Span,
                    $"the design lists '{name.Text}' twice, so this entry overrides the earlier one",
                    "give each entry its own name"
                );
            }

            if (indexes.TryGetValue(name.Text, out int index))
            {
                items[index] = MergeItem((YamlMap)items[index], (YamlMap)item, [.. path, name.Text]);
            }
            else if (required is not null && ((YamlMap)item)[required] is null)
            {
                IEnumerable<string> names = items.Select(old => NameOf(old)?.Text).OfType<string>();
                ReportMissing(name, names, path, $"to add an entry, give it its '{required}'");
            }
            else
            {
                indexes.Add(name.Text, items.Count);
                items.Add(item);
            }
        }

        return original with
        {
            Items = items,
        };
    }

    /// <summary>Merges a list item. A fault of another kind has other keys, so it replaces the original.</summary>
    private YamlMap MergeItem(YamlMap original, YamlMap overlay, string[] path) =>
        overlay["inject"] is YamlScalar kind && kind.Text != (original["inject"] as YamlScalar)?.Text
            ? overlay
            : MergeMaps(original, overlay, path);

    /// <summary>Changes or removes the items of a list that the keys of a map name.</summary>
    private YamlList MergeByKey(YamlList original, YamlMap overlay, string[] path)
    {
        YamlNode?[] items = [.. original.Items];
        Dictionary<string, int> indexes = IndexByName(original);
        foreach ((YamlScalar key, YamlNode value) in overlay.Entries)
        {
            if (!indexes.TryGetValue(key.Text, out int index))
            {
                IEnumerable<string> names = original.Items.Select(old => NameOf(old)!.Text);
                ReportMissing(key, names, path, "to add an entry, write a list");
            }
            else
            {
                items[index] = Override(key, original.Items[index], value, path);
            }
        }

        return original with
        {
            Items = [.. items.OfType<YamlNode>()],
        };
    }

    private void WarnIfMisspelled(YamlScalar key, YamlMap original, string[] path)
    {
        if (
            path is [.., string owner]
            && OpenMaps.Contains(owner)
            && !key.Text.Any(char.IsAsciiDigit)
            && Suggestion.DidYouMean(key.Text, original.Keys) is { } suggestion
        )
        {
            problems.Warning(
                ProblemCode.UnknownName,
                key.Span,
                $"'{key.Text}' is added to '{string.Join('.', path)}', and overrides nothing",
                suggestion
            );
        }
    }

    private void ReportMissing(YamlScalar name, IEnumerable<string> names, string[] path, string otherwise) =>
        problems.Error(
            ProblemCode.UnknownName,
            name.Span,
            $"{(path is [] ? "the scenario" : $"'{string.Join('.', path)}'")} has no '{name.Text}' to override",
            (++_missingCount > SuggestionsMax ? null : Suggestion.DidYouMean(name.Text, names)) ?? otherwise
        );
}
