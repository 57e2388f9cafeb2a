using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>Builds the routes and redirects that lead the clients of a sharded store to the right server.</summary>
internal sealed class ClientRouting(ShardedStore store)
{
    private readonly HashSet<ProcessRef> _shardAwareClients = [];
    private (ShardMap? Map, bool HasOneShard) _latest;

    /// <summary>
    /// Returns the route of a client. With client routing, a workload's client names the shard in each request.
    /// </summary>
    public Route RouteOf(RouteClient client)
    {
        if (store.Plan.Routing != RoutingRule.Client || !client.Address.Node.IsClient || client.IsLibrary)
        {
            return Route.ToAny;
        }

        _shardAwareClients.Add(client.Address);
        return new ShardRoutes();
    }

    /// <summary>
    /// Whether a client names the shard in each request, and so understands <see cref="ShardMoved"/>. Its calls
    /// through a client library do not, and have negative ids.
    /// </summary>
    public bool IsShardAware(ProcessRef client, int operation) =>
        operation >= 0 && _shardAwareClients.Contains(client);

    /// <summary>Returns the reply that gives the shard map to a client that addressed the wrong shard.</summary>
    public ShardMoved CreateMovedReply(int operation, ShardMap map) =>
        new(operation, map, new Directory(store, map));

    /// <summary>Returns the redirect of a server that has no replica of a shard.</summary>
    public KvReply RedirectToShard(int operation, ShardMap map, int shard) =>
        KvReply.Redirect(operation, store.ServersOf(map, shard)[0]) with
        {
            Hint = new RedirectHint(RedirectCause.WrongShard, new Directory(store, map)),
        };

    /// <summary>
    /// Converts a replica's redirect into one that names a server. A client that does not know the shard also gets
    /// the map, so that it records the leader for that shard only.
    /// </summary>
    public KvReply TranslateRedirect(ProcessRef client, KvReply redirect, ShardMap map) =>
        redirect with
        {
            Target = store.ServerOn(redirect.Target?.Node),
            Hint =
                store.Plan.IsOneGroup
                || IsForgotten(map)
                || store.IsServer(client)
                || IsShardAware(client, redirect.Operation)
                    ? redirect.Hint
                    : new RedirectHint(
                        redirect.Hint?.Cause ?? RedirectCause.NotLeader,
                        new Directory(store, map)
                    ),
        };

    /// <summary>Whether the client would discard a map that has one shard, and with it the leader.</summary>
    private bool IsForgotten(ShardMap map)
    {
        if (!ReferenceEquals(_latest.Map, map))
        {
            _latest = (map, HasOneShard(map));
        }

        return store.Plan.Routing != RoutingRule.Client && _latest.HasOneShard;
    }

    private static bool HasOneShard(ShardMap map) =>
        Enumerable.Range(0, map.PartitionCount).All(part => map.OwnerOf(part) == map.OwnerOf(0));

    private sealed class Directory(ShardedStore store, ShardMap map) : IShardDirectory
    {
        public long Epoch => map.Epoch;

        public bool IsCachedByClients => store.Plan.Routing == RoutingRule.Client;

        public int ShardOf(string key) => map.OwnerOf(key);

        public IReadOnlyList<ProcessRef> ReplicasOf(int shard) => store.ServersOf(map, shard);
    }
}
