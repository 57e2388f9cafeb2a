using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Products;

/// <summary>Rewrites the keys of a store that only spell another key differently.</summary>
internal static class StoreSpellings
{
    /// <summary>Another name for <see cref="NamedProduct.Key"/>.</summary>
    public const string Failover = "failover";

    /// <summary>A kv-store's key for a database's <c>replication.consistency</c>.</summary>
    public const string Consistency = "consistency";

    private const string ShardConsistency = $"replication.{Consistency}";

    public static YamlMap Rewrite(YamlMap component, ProblemList problems) =>
        (component["kind"] as YamlScalar)?.Text switch
        {
            null or "kv-store" => WithProduct(component, problems),
            "database" => WithShardConsistency(WithProduct(component, problems), problems),
            _ => component,
        };

    private static YamlMap WithProduct(YamlMap component, ProblemList problems)
    {
        if (component.EntryOf(Failover) is not { } written)
        {
            return component;
        }

        if (written.Value is YamlScalar { IsNull: true } or YamlScalar { Text: "off" })
        {
            return component.Without(Failover);
        }

        if (component[NamedProduct.Key] is not (null or YamlScalar { Text: "off" }))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                written.Key.Span,
                "'product' and 'failover' both choose a product",
                "remove 'failover'"
            );
            return component.Without(Failover);
        }

        YamlEntry renamed = written with { Key = written.Key with { Text = NamedProduct.Key } };
        return component with
        {
            Entries =
            [
                .. component
                    .Without(NamedProduct.Key)
                    .Entries.Select(entry => entry == written ? renamed : entry),
            ],
        };
    }

    private static YamlMap WithShardConsistency(YamlMap component, ProblemList problems)
    {
        if (component.EntryOf(Consistency) is not { } written)
        {
            return component;
        }

        // A value from the command line overrides the file.
        if (component.At(ShardConsistency) is { Span.IsOutside: false } other)
        {
            problems.Error(
                ProblemCode.DuplicateKey,
                other.Span,
                $"'{ShardConsistency}' and '{Consistency}' are the same setting",
                $"keep only '{Consistency}'"
            );
        }

        return component.Without(Consistency).WithDefault(ShardConsistency, written.Value);
    }
}
