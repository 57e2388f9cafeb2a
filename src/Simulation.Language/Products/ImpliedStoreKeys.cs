using System.Globalization;
using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>Reads a store's count of replicas, and adds the modes that its other keys require.</summary>
internal sealed class ImpliedStoreKeys(KindCatalog kinds, ProblemList problems)
{
    private const string Replicas = "replicas";
    private const string Factor = "replication.factor";
    private const string PrimaryBackup = "primary-backup";

    /// <summary>The keys of which any selects how a store replicates.</summary>
    private static readonly string[] Selectors =
    [
        NamedProduct.Key,
        StoreSpellings.Consistency,
        "protocol",
        "conflict",
        "replication.consistency",
        "replication.protocol",
        "replication.mode",
        "primary-backup.mode",
    ];

    /// <summary>The keys whose values are names that have only lowercase letters.</summary>
    private static readonly string[] Names = [NamedProduct.Key, StoreSpellings.Consistency, "isolation"];

    /// <summary>Returns the component with the standard keys. Any other kind is not changed.</summary>
    public YamlMap Add(YamlMap component)
    {
        ProductModel? model = kinds.FindModel(
            component.Options().Text(NamedProduct.Key)?.ToLowerInvariant() ?? ""
        );
        if (model is null && component.Options().Text("kind") is not ("kv-store" or "database"))
        {
            return component;
        }

        component = Names
            .Aggregate(WithoutVendorLevel(component, model), (map, key) => map.Change(key, Lowercase))
            .Change("replication", value =>
                value is YamlMap map ? map.Change(StoreSpellings.Consistency, Lowercase) : value
            );
        component = WithFactor(ShortForms.OfComponent(component, kinds), model);
        if (IsSet(component, "promote.decision"))
        {
            component = component.WithDefaults([new("promote.policy", "manual")]);
        }

        bool isChosen = Selectors.Any(key =>
            IsSet(component, key) && component.Options().Text(key) != PrimaryBackup
        );
        return !isChosen && IsSet(component, "replication.lag")
                ? component.WithDefaults([new("replication.mode", "async")])
            : IsPlainKvStore(component)
                ? component.WithDefaults([new(StoreSpellings.Consistency, "linearizable")])
            : component;
    }

    private static bool IsSet(YamlMap component, string path) =>
        component.At(path)
            is not (null or YamlScalar { IsNull: true } or YamlScalar { Text: "off" or "none" });

    private static YamlNode Lowercase(YamlNode node) =>
        node is YamlScalar name ? name with { Text = name.Text.ToLowerInvariant() } : node;

    /// <summary>Any other key may be meant for another protocol, or be a misspelled choice of one.</summary>
    private static bool IsPlainKvStore(YamlMap component) =>
        component.Options().Text("kind") == "kv-store"
        && component.Keys.All(key => key is "kind" or "runs-on" or "servers" or "cpu" or "replication")
        && (component["replication"] as YamlMap)?.Keys.All(key => key == "factor") != false;

    /// <summary>Reports a level such as Cassandra's <c>ONE</c>, which belongs to a setting of the product.</summary>
    private YamlMap WithoutVendorLevel(YamlMap component, ProductModel? model)
    {
        if (
            component[StoreSpellings.Consistency] is not YamlScalar level
            || level.Text.Any(char.IsAsciiLetterLower)
            || model?.Settings.FirstOrDefault(one => one.Choices.Contains(level.Text, StringComparer.Ordinal))
                is not { } setting
        )
        {
            return component;
        }

        problems.Error(
            ProblemCode.UnknownChoice,
            level.Span,
            $"this level belongs to {model.Title}'s '{setting.Name}', not to 'consistency'",
            $"write '{setting.Name}' instead"
        );
        return component.Without(StoreSpellings.Consistency);
    }

    private YamlMap WithFactor(YamlMap component, ProductModel? model)
    {
        if (component[Replicas] is not YamlScalar count || !count.IsCount())
        {
            return component;
        }

        if (component["primary"] is not null || CountsOnlyStandbys(model))
        {
            string more = long.TryParse(count.Text, CultureInfo.InvariantCulture, out long standbys)
                ? $"{standbys + 1}"
                : "N + 1";
            problems.Error(
                ProblemCode.Ambiguous,
                count.Span,
                $"'replicas: {count.Text}' may count all servers, or only the standbys",
                $"write 'replication: {{factor: {count.Text}}}' for all, "
                    + $"or 'factor: {more}' for the standbys and a primary"
            );
            return component.Without(Replicas);
        }

        if (component.At(Factor) is { Span.IsOutside: false } other && !count.Span.IsOutside)
        {
            problems.Error(
                ProblemCode.DuplicateKey,
                other.Span,
                $"'{Factor}' and '{Replicas}' are the same setting",
                "keep one of them"
            );
        }
        else if (count.Span.IsOutside)
        {
            component = component.Change("replication", value =>
                (value as YamlMap)?.Without("factor") ?? value
            );
        }

        problems.WrittenNames.Add(
            new(Replicas, "factor", count.Span, new HashSet<SourceSpan> { count.Span })
        );
        return component.Without(Replicas).WithDefault(Factor, count);
    }

    /// <summary>Where a product has a primary, its vendor calls only the other servers replicas.</summary>
    private static bool CountsOnlyStandbys(ProductModel? model) =>
        model is { HasReplicaSets: false } && model.Expand(new(model, _ => null)).Protocol == PrimaryBackup;
}
