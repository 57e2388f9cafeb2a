using Simulation.Components.Calls;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Workloads;
using Simulation.Kernel.Options;

namespace Simulation.Services.Routing.KeyRouting;

/// <summary>Options for a component of kind <c>key-router</c>.</summary>
internal sealed record KeyRouterOptions : IValidatedOptions, IKeyRoutes
{
    /// <summary>Makes the choice of a store independent of the choice of a shard or cache node.</summary>
    private const ulong HashSeed = 0x726F757465;

    [Option("The routes. A request uses the first route that matches its key.")]
    public required IReadOnlyList<KeyRoute> Routes { get; init; }

    /// <summary>The distinct stores in route order.</summary>
    internal IReadOnlyList<string> Stores =>
        [.. Routes.SelectMany(route => route.To).Distinct(StringComparer.Ordinal)];

    /// <inheritdoc/>
    IEnumerable<(string Key, string Message)> IValidatedOptions.Validate()
    {
        if (Routes.Count == 0)
        {
            yield return ("routes", "a key-router needs at least one route, such as [{to: db}]");
        }

        foreach ((int index, KeyRoute route) in Routes.Index())
        {
            if (Routes.Take(index).FirstOrDefault(one => one.Pattern.Covers(route.Pattern)) is { } earlier)
            {
                yield return (
                    $"routes/{index}",
                    $"the route for '{route.Keys}' is unreachable: move it before the route for '{earlier.Keys}'"
                );
            }
        }
    }

    /// <inheritdoc/>
    string? IKeyRoutes.StoreOf(string key)
    {
        for (int index = 0; index < Routes.Count; index++)
        {
            if (Routes[index].Pattern.Matches(key))
            {
                IReadOnlyList<string> stores = Routes[index].To;
                return stores[(int)(KeyHash.Of(KeyHash.Of(key), HashSeed) % (ulong)stores.Count)];
            }
        }

        return null;
    }

    /// <inheritdoc/>
    IReadOnlyList<string> IKeyRoutes.StoresOf(KeySpace keys) =>
        [.. RoutesOf(keys).SelectMany(index => Routes[index].To).Distinct(StringComparer.Ordinal)];

    /// <inheritdoc/>
    IEnumerable<int> IKeyRoutes.UnusedRoutes(IEnumerable<KeySpace> keys) =>
        Enumerable.Range(0, Routes.Count).Except(keys.SelectMany(RoutesOf));

    /// <summary>Returns the index of each route that matches some of the keys, until one matches them all.</summary>
    private IEnumerable<int> RoutesOf(KeySpace keys)
    {
        foreach ((int index, KeyRoute route) in Routes.Index())
        {
            bool matchesAll = route.Pattern.Covers(new KeyPattern(keys.Stem + "*"));
            if (matchesAll || keys.IndexOf(route.Pattern.Prefix) >= 0)
            {
                yield return index;
            }

            if (matchesAll)
            {
                yield break;
            }
        }
    }
}

/// <summary>A route from matching keys to one or more stores.</summary>
internal sealed record KeyRoute : IValidatedOptions
{
    [Option(
        "The key to match, or a prefix followed by a star, such as acme*. The keys of prefix t1 are t1:*."
    )]
    public string Keys { get; init; } = "*";

    [Option(
        "The store that holds the keys, or a list of stores over which the keys are spread by their hash.",
        Names = NameKind.Component
    )]
    public required IReadOnlyList<string> To { get; init; }

    internal KeyPattern Pattern => new(Keys);

    /// <inheritdoc/>
    IEnumerable<(string Key, string Message)> IValidatedOptions.Validate()
    {
        if (!Pattern.IsValid)
        {
            yield return ("keys", "must be a key, or a prefix followed by a star, such as acme*");
        }

        if (To.Count == 0 || To.Distinct(StringComparer.Ordinal).Count() < To.Count)
        {
            yield return ("to", "must name at least one store, and each store only once");
        }
    }
}
