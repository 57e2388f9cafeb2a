using Simulation.Components;
using Simulation.Stores;

namespace Simulation.DataTier.Transactions;

/// <summary>Finds the values in valid database options that the database's plan does not provide.</summary>
internal static class IgnoredDatabaseOptions
{
    public static IEnumerable<IgnoredOption> Of(DatabaseOptions options) =>
        [.. OfIsolation(options), .. OfPlan(options), .. OneGroupDatabase.FindIgnored(options)];

    private static IEnumerable<IgnoredOption> OfIsolation(DatabaseOptions options)
    {
        if (
            options
            is not {
                Isolation: { } level,
                Product: not null,
                ProductLevel: null,
                Features.HostsAnyServer: false
            }
        )
        {
            yield break;
        }

        (string key, string value, string advice) =
            options.Concurrency == ConcurrencyControl.Optimistic
                ? ("concurrency", "optimistic", "remove 'concurrency'")
                : (
                    "isolation",
                    level,
                    options.Rules is { } rules
                        ? $"use {rules.Choices}"
                        : "remove 'product' to run the generic database"
                );
        yield return new(key, $"{options.Product} has no '{key}: {value}'", advice);
    }

    private static IEnumerable<IgnoredOption> OfPlan(DatabaseOptions options)
    {
        DatabasePlan plan = options.Plan;
        StoreProtocol running = plan.Store.Protocol;
        string? selector = plan.Store.SelectedBy;
        IgnoredOption Ignored(string key, string value) =>
            new(
                key,
                $"'{key}: {value}' does not apply, because '{selector}' selects the {running.Name} protocol",
                $"remove '{key}' or '{selector}'"
            );

        if (options.Replication.Protocol is { } protocol && protocol != running.Name)
        {
            yield return Ignored("replication.protocol", protocol);
        }

        if (
            options.Replication.Consistency is { } level
            && (ConsistencyLevel.Find(level)?.Name ?? level) != running.Consistency
        )
        {
            yield return Ignored("replication.consistency", level);
        }

        foreach (IgnoredOption other in plan.Store.FindIgnoredFactor())
        {
            yield return other;
        }
    }
}
