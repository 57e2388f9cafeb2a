using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Caches;

/// <summary>
/// Invalidates a written key in the application's near cache, its in-flight loads and the cache nodes. Also
/// notifies other applications if the invalidation rule requires it.
/// </summary>
/// <param name="layout">The cache's processes.</param>
/// <param name="near">The application's near cache, or null for none.</param>
/// <param name="loads">The application's in-flight loads.</param>
/// <param name="invalidations">Sends invalidations. If null, cache nodes receive plain deletes.</param>
/// <param name="callContext">Sends the application's messages.</param>
/// <param name="world">Provides the simulation time for metrics.</param>
internal sealed class CacheCoherence(
    CacheLayout layout,
    NearCache? near,
    StoreLoads loads,
    InvalidationSender? invalidations,
    CallContext callContext,
    World world
)
{
    /// <summary>
    /// Invalidates a key that the application wrote, or may have written, directly to the store.
    /// </summary>
    public void Publish(string key)
    {
        if (invalidations is null)
        {
            SendToReplicas(key, new CacheMessage.Delete(key));
        }
        else
        {
            InvalidateLocal(key);
            invalidations.Publish(key, layout.ReplicasOf(key));
        }
    }

    /// <summary>Invalidates a key that was, or may have been, written to the store, if the pattern does that.</summary>
    public void OnWritten(string key, KvRequest? write = null)
    {
        layout.Mechanisms.RecordWrite(world, key, write);
        if (layout.Options.Pattern != CachePattern.WriteAround)
        {
            Publish(key);
        }
    }

    /// <summary>Fills or invalidates a key for a caller that has read or written the store itself.</summary>
    public void Update(KvRequest request)
    {
        if (request.CacheAccess == CacheAccess.Fill)
        {
            layout.Metrics.Loads.Add();
            SendToReplicas(
                request.Key,
                new CacheMessage.Set(request.Key, request.Argument, 0, request.Expected.AsNumber)
            );
        }
        else
        {
            OnWritten(request.Key);
        }
    }

    /// <summary>Invalidates a key that its cache node wrote, or may have written, to the store.</summary>
    public void PublishThrough(KvRequest write)
    {
        layout.Mechanisms.RecordWrite(world, write.Key, write);
        InvalidateLocal(write.Key);
        invalidations!.Publish(write.Key, []);
    }

    /// <summary>Applies a received invalidation and acknowledges it if requested.</summary>
    public void OnInvalidate(ProcessRef source, CacheMessage.Invalidate invalidate)
    {
        SimTime? published = layout.RecordDelivery(invalidate.Number, world.Loop.Now);
        if (invalidate.Key is null)
        {
            loads.MarkAllStale();
            near?.Clear();
        }
        else if (InvalidateLocal(invalidate.Key) > published)
        {
            layout.NearCacheMetrics!.LateInvalidations.Add();
        }

        if (invalidate.WantsAnswer)
        {
            callContext.Send(source, new CacheMessage.Invalidated(invalidate.Number));
        }
    }

    /// <summary>Sends a message to every cache node that holds a key.</summary>
    public void SendToReplicas(string key, CacheMessage message)
    {
        if (layout.Options.Replicas == 1)
        {
            callContext.Send(layout.OwnerOf(key), message);
            return;
        }

        foreach (ProcessRef holder in layout.ReplicasOf(key))
        {
            callContext.Send(holder, message);
        }
    }

    /// <summary>
    /// Invalidates the application's own copy of a key and returns when it was last served.
    /// </summary>
    private SimTime InvalidateLocal(string key)
    {
        loads.MarkStale(key);
        return near?.Invalidate(key) ?? SimTime.Zero;
    }
}
