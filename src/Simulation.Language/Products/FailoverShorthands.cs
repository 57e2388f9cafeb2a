using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>
/// Rewrites <c>primary</c> and <c>promote</c> as the keys of <c>primary-backup</c> that they are short for, unless the
/// component lists its instances. A product thus keeps its kind, its number of replicas and its promotion delays.
/// </summary>
internal sealed class FailoverShorthands(YamlMap scenario, KindCatalog kinds, ProblemList problems)
{
    private const string Protocol = "primary-backup";
    private const string PrimaryKey = "primary";
    private const string PromoteKey = "promote";
    private const string Promotion = $"{Protocol}.promotion";
    private const string Regions = $"{Protocol}.regions";

    /// <summary>Returns the component without its shorthands, which must not choose a product's kind.</summary>
    public YamlMap SetAside(YamlMap component, out YamlMap shorthands)
    {
        string[] keys = [.. ShorthandKeysOf(component)];
        shorthands = component with { Entries = [.. keys.Select(key => component.EntryOf(key)!)] };
        return keys.Aggregate(component, (rest, key) => rest.Without(key));
    }

    /// <summary>Returns a component, whose product's settings are valid, with the keys of its shorthands.</summary>
    public YamlMap Expand(YamlMap component, YamlMap shorthands)
    {
        if (shorthands.Entries.Count == 0)
        {
            return component;
        }

        NamedProduct? product = NamedProduct.Of(component, kinds);
        if (product is null && component[NamedProduct.Key] is not null)
        {
            // The name of the product is reported instead.
            return component;
        }

        string? protocol = product?.ExpansionOf(component).Protocol ?? WrittenProtocolOf(component);
        if (protocol is null && shorthands.EntryOf(PrimaryKey) is { } implying)
        {
            protocol = Protocol;
            component = component.WithDefault("replication.protocol", Plain(implying.Key, Protocol));
        }

        if (protocol != Protocol)
        {
            Refuse(shorthands, product);
            return component;
        }

        if (shorthands[PrimaryKey] is YamlScalar primary)
        {
            component = Set(component, PrimaryKey, $"{Protocol}.{PrimaryKey}", Plain(primary, primary.Text));
        }

        YamlNode? regions = component.At(Regions) ?? product?.KeysFor(component).At(Regions);
        return shorthands[PromoteKey] is YamlMap promote
            ? WithPromotion(component, promote, hasTwoTiers: regions is YamlMap)
            : component;
    }

    private IEnumerable<string> ShorthandKeysOf(YamlMap component)
    {
        if (component[PrimaryKey] is null && component[PromoteKey] is null)
        {
            return [];
        }

        YamlNode? name = ValueOf(component, NamedProduct.Key);
        ProductModel? model = name is YamlScalar known ? kinds.FindModel(known.Text) : null;
        bool isDatabase = component["kind"] is YamlScalar { Text: "database" };
        if ((model is null && !isDatabase) || component["replicas"] is not null)
        {
            return [];
        }

        if (ValueOf(component, PrimaryKey) is not { } primary)
        {
            // A 'promote' that has only defaults is valid in any database.
            return component[PromoteKey] is YamlMap promote && IsPlain(promote) && HasEffect(promote)
                ? [PromoteKey]
                : [];
        }

        if (primary is not YamlScalar place || ListsInstances(component, place.Text, model))
        {
            return [];
        }

        return component[PromoteKey] is YamlMap map && IsPlain(map) ? [PrimaryKey, PromoteKey] : [PrimaryKey];
    }

    /// <summary>Returns whether <c>promote.quorum</c> or <c>runs-on</c> lists the locations of instances.</summary>
    private bool ListsInstances(YamlMap component, string primary, ProductModel? model)
    {
        bool isRegionOfCluster =
            model?.PrimaryRegionKey is { } key
            && (component[PromoteKey] ?? component.At(key)) is null
            && (scenario.At("topology.regions") as YamlMap)?[primary] is not null;
        IReadOnlyList<YamlScalar> places = DeclaredNames.ScalarsOf(component["runs-on"]);
        bool hasStandbys = places.Any(one => one.Text == primary) && places.Any(one => one.Text != primary);
        return component.At("promote.quorum") is not null || (hasStandbys && !isRegionOfCluster);
    }

    /// <summary>Returns false if <c>promote</c> needs locations, or has a mistake for the binder to report.</summary>
    private static bool IsPlain(YamlMap promote) =>
        promote.Keys.All(key => key is "policy" or "decision" or "takes")
        && (
            HasPolicy(promote, "manual")
            || (
                (promote["policy"] is null || HasPolicy(promote, "auto"))
                && TimeOf(promote, "decision") is null
            )
        );

    private static bool HasEffect(YamlMap promote) =>
        HasPolicy(promote, "manual") || TimeOf(promote, "takes") is not null;

    private static bool HasPolicy(YamlMap promote, string policy) =>
        promote["policy"] is YamlScalar written && ModelSetting.IsSameWord(written.Text, policy);

    private static YamlNode? ValueOf(YamlMap map, string key) =>
        map[key] is YamlScalar { IsNull: true } or YamlScalar { Text: "off" } ? null : map[key];

    private static YamlNode? TimeOf(YamlMap promote, string key) =>
        promote[key] is YamlScalar { Text: "none" } ? null : ValueOf(promote, key);

    /// <summary>Returns the protocol or the level that a database without a product selects, or null.</summary>
    private static string? WrittenProtocolOf(YamlMap component)
    {
        WrittenOptions written = component.Options();
        return written.Text("replication.protocol")
            ?? written.Text("replication.consistency")
            ?? (written.Text("replication.mode") is null or "auto" ? null : Protocol);
    }

    private void Refuse(YamlMap shorthands, NamedProduct? product)
    {
        string store = product is null ? "this database" : $"this {product.Model.Title} store";
        foreach (YamlScalar key in shorthands.Entries.Select(entry => entry.Key))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                key.Span,
                $"'{key.Text}' requires a primary with standbys, which {store} does not have",
                product is null
                    ? $"set 'replication: {{protocol: {Protocol}}}', or remove '{key.Text}'"
                    : $"remove '{key.Text}' (simlab explain {product.Model.Name})"
            );
        }
    }

    private YamlMap WithPromotion(YamlMap component, YamlMap promote, bool hasTwoTiers)
    {
        // With two tiers, 'promote' is about regions. Each region still replaces a failed primary by itself.
        string section = hasTwoTiers ? Regions : Promotion;
        YamlNode? decision = TimeOf(promote, "decision");
        if (promote["policy"] is YamlScalar policy)
        {
            YamlScalar? ValueIf(bool isSet, string text) => isSet ? Plain(policy, text) : null;

            bool isByHand = HasPolicy(promote, "manual") && decision is null;
            if (!hasTwoTiers)
            {
                component = Set(component, "promote.policy", $"{section}.by-hand", ValueIf(isByHand, "true"));
                component = Set(
                    component,
                    "promote.policy",
                    $"{section}.operator",
                    ValueIf(decision is not null, "true")
                );
            }
            else if (isByHand)
            {
                component = Set(component, "promote.policy", $"{section}.decision", Plain(policy, "off"));
            }
        }

        if (decision is not null)
        {
            component = Set(component, "promote.decision", $"{section}.decision", decision);
        }

        return TimeOf(promote, "takes") is { } takes
            ? Set(component, "promote.takes", $"{section}.takes", takes)
            : component;
    }

    /// <summary>Sets the key that a shorthand decides, and reports it if the file sets that key too.</summary>
    /// <param name="value">The value, or null if the key keeps its default.</param>
    private YamlMap Set(YamlMap component, string shorthand, string path, YamlNode? value)
    {
        // A value from the command line overrides the file.
        if (component.At(path) is { Span.IsOutside: false } written)
        {
            problems.Error(
                ProblemCode.DuplicateKey,
                written.Span,
                $"'{path}' and '{shorthand}' are the same setting",
                $"keep only '{shorthand}'"
            );
        }

        return value is null ? component : component.WithDefault(path, value);
    }

    private static YamlScalar Plain(YamlNode source, string text) => new(source.Span, text, IsPlain: true);
}
