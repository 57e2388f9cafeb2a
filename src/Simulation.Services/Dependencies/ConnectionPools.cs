using Simulation.Components;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Dependencies;

/// <summary>The connection pools of one incarnation of a service replica.</summary>
internal sealed class ConnectionPools
{
    private readonly List<ConnectionPool> _all = [];
    private readonly Dictionary<(string Name, string Store), ConnectionPool> _poolsByStore = [];
    private readonly Dictionary<string, Component> _componentsByName = new(StringComparer.Ordinal);

    /// <summary>Creates a pool for each entry of <c>pools</c>, or for each store of a key router.</summary>
    public ConnectionPools(
        ReplicaContext replica,
        ServiceOptions options,
        IReadOnlyList<Component> components
    )
    {
        foreach ((string name, PoolOptions pool) in options.Pools)
        {
            Component called = _componentsByName[name] = components.First(one => one.Name == name);
            foreach (string store in called.RoutedStores.DefaultIfEmpty(called).Select(one => one.Name))
            {
                _all.Add(
                    _poolsByStore[(name, store)] = new ConnectionPool(replica, name, store, pool, components)
                );
            }
        }
    }

    /// <summary>Returns the pool that a call to a component takes a connection from, or null if it has none.</summary>
    public ConnectionPool? Find(string component, string key) =>
        _componentsByName.TryGetValue(component, out Component? called)
            ? _poolsByStore.GetValueOrDefault((component, called.StoreFor(key).Name))
            : null;

    /// <summary>Ends all waits of an abandoned request.</summary>
    public void Cancel(Job job) => _all.ForEach(pool => pool.Cancel(job));
}
