using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// A client's cached shard map. It may be stale, because a client learns of a change only when it addresses
/// the wrong shard.
/// </summary>
/// <remarks>
/// Source: "Redis Cluster Specification", for cached slot owners and MOVED replies; Adya et al., "Slicer",
/// OSDI 2016, section 3.3, for assignment generations.
/// </remarks>
internal sealed class ShardRoutes : Route
{
    private ShardMap? _map;

    /// <summary>The epoch of the cached map, or 0 if there is none.</summary>
    private long Epoch => _map?.Epoch ?? 0;

    /// <summary>Returns a key's shard according to the cached map, or -1 if there is no map.</summary>
    private int ShardOf(string key) => _map?.OwnerOf(key) ?? -1;

    /// <inheritdoc/>
    public override object Wrap(object request) =>
        request is KvRequest { IsOfManyKeys: false } keyed
            ? new RoutedRequest(keyed, ShardOf(keyed.Key), Epoch)
            : request;

    /// <inheritdoc/>
    public override object Unwrap(object message) =>
        message is RoutedRequest routed ? routed.Request : message;

    /// <inheritdoc/>
    public override bool TryHandle(ProcessRef source, IRoutingUpdate update)
    {
        if (update is not ShardMoved moved)
        {
            return false;
        }

        if (moved.Map.Epoch > Epoch)
        {
            _map = moved.Map;
        }

        return true;
    }
}

/// <summary>A request from a client that selects the shard itself.</summary>
/// <param name="Shard">The addressed shard, or -1 if the client has no map yet.</param>
/// <param name="Epoch">The epoch of the client's map, or 0 if it has none.</param>
internal sealed record RoutedRequest(KvRequest Request, int Shard, long Epoch)
    : ICorruptible,
        ISized,
        ITryRequest
{
    int ITryRequest.TryId => Request.TryId;

    bool ITryRequest.ReplacesEarlierTries => Request.ReplacesEarlierTries;

    (int, int) ITryMessage.Exchange => (Request.Operation, 0);

    /// <inheritdoc/>
    public long PayloadBytes => Request.PayloadBytes + Payload.Mark;

    /// <inheritdoc/>
    public object Corrupted() => this with { Request = (KvRequest)Request.Corrupted() };
}

/// <summary>Reports that the addressed shard does not own the key. The request had no effect.</summary>
/// <param name="Operation">The request's operation number.</param>
/// <param name="Map">The replying server's map.</param>
/// <param name="Directory">The same map with the server addresses.</param>
internal sealed record ShardMoved(int Operation, ShardMap Map, IShardDirectory Directory)
    : IShardRedirect,
        ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Map.SizeBytes;
}
