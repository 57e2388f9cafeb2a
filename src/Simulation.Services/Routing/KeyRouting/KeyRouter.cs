using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Routing.KeyRouting;

/// <summary>
/// A logical store that assigns each key to one of several stores, as application-level sharding does. It has no
/// process, because the caller's client library makes the choice.
/// </summary>
internal static class KeyRouter
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new KeyRouterDefinition();
}

/// <summary>Defines <c>kind: key-router</c>.</summary>
internal sealed class KeyRouterDefinition : ModelDefinition<KeyRouterOptions>
{
    public override string Name => "key-router";

    public override string Summary =>
        "Sharding in the caller: sends each key to one of several stores, such as a database per tenant.";

    public override bool HoldsData => false;

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics => StoreMeters.Metrics;

    public override IReadOnlyList<Headline> Headlines =>
        [Headline.Percentage("failed calls", "failures", "requests").Charted()];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables => [StoreMeters.BuildTable];

    public override IReadOnlyList<string> Dependencies(KeyRouterOptions options) => options.Stores;

    public override bool UsesClient(KeyRouterOptions options, string dependency) => true;

    public override int DefaultNodeCount(WrittenOptions written) => 0;

    public override bool Supports(
        KeyRouterOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => options.Stores.All(store => dependencySupports(store, function));

    public override IReadOnlyList<WriteFlow> WriteFlows(KeyRouterOptions options, string name) =>
        [.. options.Stores.Select(WriteFlow.OneOf)];

    public override ConnectionProblem? CheckConnection(KeyRouterOptions options, CalledComponent target) =>
        target.FindUncallable("routes") ?? FindNonStore(target);

    public override Component Deploy(ComponentDeployment deployment, KeyRouterOptions options)
    {
        IKeyRoutes routes = options;
        Component[] stores = [.. options.Stores.Select(deployment.Find)];
        foreach (Component store in stores)
        {
            deployment.Truth.AddShard(store.Truth, key => routes.StoreOf(key) == store.Name);
        }

        deployment.Truth.ShardOf = key =>
            Array.Find(stores, one => one.Name == routes.StoreOf(key)) is { } owner
                ? owner.Truth.ShardOf?.Invoke(key) ?? owner.Name
                : deployment.Name;
        return new Component(
            deployment.Name,
            string.Join(
                ", ",
                options.Routes.Select(route => $"{route.Keys} to {string.Join(" ", route.To)}")
            ),
            [.. stores.SelectMany(store => store.Replicas)],
            deployment.Truth
        )
        {
            ClientFactory = context => new KeyRouterClient(deployment.Name, routes, stores, context),
            Holders = new AllHolders(stores),
            Routes = routes,
            RoutedStores = stores,
            IsDataStore = true,
            FollowsCallerTimeout = stores.Any(store => store.FollowsCallerTimeout),
            IsSharded = true,
        };
    }

    private static ConnectionProblem? FindNonStore(CalledComponent target) =>
        target.ServesReads && target.HoldsData() && target.Options is not IKeyRoutes
            ? null
            : new(
                "routes",
                $"'{target.Name}' is not a store that can be read",
                "name a database, key-value store or cache, or route with a gateway instead"
            );

    /// <summary>The holders of several stores, including those that resharding adds.</summary>
    private sealed class AllHolders(IEnumerable<Component> stores) : IReadOnlyList<ProcessRef>
    {
        public int Count => stores.Sum(store => store.Holders.Count);

        public ProcessRef this[int index] => stores.SelectMany(store => store.Holders).ElementAt(index);

        public IEnumerator<ProcessRef> GetEnumerator() =>
            stores.SelectMany(store => store.Holders).GetEnumerator();

        System.Collections.IEnumerator System.Collections.IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
