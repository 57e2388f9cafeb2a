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

    /// <summary>Returns a component with <c>product</c> in place of a store's <c>failover</c>.</summary>
    public static YamlMap WithProduct(YamlMap component, ProblemList problems)
    {
        if (
            KindOf(component) is not (null or "kv-store" or "database")
            || component.EntryOf(Failover) is not { } written
        )
        {
            return component;
        }

        if (written.Value is YamlScalar { IsNull: true } or YamlScalar { Text: "off" })
        {
            return component.Without(Failover);
        }

        // A value from the command line overrides the file.
        if (component[NamedProduct.Key] is { Span.IsOutside: true } && !written.Value.Span.IsOutside)
        {
            return component.Without(Failover);
        }

        if (
            component[NamedProduct.Key] is not (null or YamlScalar { Text: "off" })
            && !written.Value.Span.IsOutside
        )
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

    /// <summary>Returns a component with a database's <c>consistency</c> under <c>replication</c>.</summary>
    public static YamlMap WithShardConsistency(YamlMap component, ProblemList problems)
    {
        if (KindOf(component) != "database" || component.EntryOf(Consistency) is not { } written)
        {
            return component;
        }

        // A value from the command line overrides the file.
        if (
            written.Value.Span.IsOutside
            && component.EntryOf("replication") is { Value: YamlMap replication } entry
        )
        {
            component = component.With(entry.Key, replication.Without(Consistency));
        }
        else if (component.At(ShardConsistency) is { Span.IsOutside: false } other)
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

    private static string? KindOf(YamlMap component) => (component["kind"] as YamlScalar)?.Text;
}
