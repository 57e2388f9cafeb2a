using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Sharding;

/// <summary>
/// What one client knows of which shard has which key: the map that a server told it last. It may be out of
/// date, since nobody tells a client of a change before it asks the wrong shard.
/// </summary>
/// <remarks>Source: "Redis Cluster Specification", of clients that keep the slots' owners and are answered
/// MOVED; Adya et al., "Slicer", OSDI 2016, section 3.3, of the generation that comes with an
/// assignment.</remarks>
internal sealed class ShardRoutes : Route
{
    private ShardMap? _map;

    /// <summary>The epoch of the map that is known; 0 while none is.</summary>
    private long Epoch => _map?.Epoch ?? 0;

    /// <summary>The shard that has a key, as far as is known; -1 while nothing is.</summary>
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
    public override bool TryTake(ProcessRef source, IDirections directions)
    {
        if (directions is not ShardMoved moved)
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

/// <summary>A request of a client that finds the shard by itself.</summary>
/// <param name="Request">What is asked.</param>
/// <param name="Shard">The shard that is meant; -1 when the client has no map yet.</param>
/// <param name="Epoch">The epoch of the client's map; 0 when it has none.</param>
internal sealed record RoutedRequest(KvRequest Request, int Shard, long Epoch) : ICorruptible, ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Request.PayloadBytes + Payload.Mark;

    /// <inheritdoc/>
    public object Corrupted() => this with { Request = (KvRequest)Request.Corrupted() };
}

/// <summary>The shard that was meant has not the key: nothing happened, and this is who has what.</summary>
/// <param name="Operation">The request's operation.</param>
/// <param name="Map">The map of the server that was asked.</param>
/// <param name="Directory">The same map with the addresses of the servers.</param>
internal sealed record ShardMoved(int Operation, ShardMap Map, IShardDirectory Directory)
    : IShardRedirect,
        ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Map.SizeBytes;
}
