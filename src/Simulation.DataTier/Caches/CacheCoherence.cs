using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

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
    /// <summary>Updates the near caches after a cache node has answered a forwarded request.</summary>
    public void OnForwardedReply(PendingCacheRequest pending, KvReply reply)
    {
        bool mayHaveChanged = reply.Status == KvStatus.Unknown && pending.Request.Function != KvFunction.Read;
        if (near is null || (reply.Status != KvStatus.Done && !mayHaveChanged))
        {
            return;
        }

        if (pending.Request.Function == KvFunction.Read)
        {
            SimTime now = callContext.Clock.Now;
            near.Store(pending.Request.Key, reply.Result, pending.NearCacheGeneration, now, now);
        }
        else
        {
            PublishThrough(pending.Request, reply.Status);
        }
    }

    /// <summary>Counts the revalidation of a cached value, if the request made one.</summary>
    public void RecordValidation(PendingCacheRequest pending, Value stored)
    {
        if (pending.CachedValue is { } held)
        {
            layout.NearCacheMetrics!.Validations.Add();
            layout.NearCacheMetrics.ValidationsStale.Add(held.Equals(stored) ? 0 : 1);
        }
    }

    /// <summary>Invalidates a key that was, or may have been, written to the store, if the pattern does that.</summary>
    /// <returns>Whether a delete with the receipt went to the cache nodes.</returns>
    public bool OnWritten(
        string key,
        KvRequest? write = null,
        UpdateReceipt? receipt = null,
        bool isAcknowledged = true
    )
    {
        if (isAcknowledged)
        {
            layout.Mechanisms.RecordWrite(world, key, write);
        }

        if (layout.Options.Pattern == CachePattern.WriteAround)
        {
            return false;
        }

        if (invalidations is not null)
        {
            InvalidateLocal(key);
            invalidations.Publish(key, layout.ReplicasOf(key));
        }

        // Published invalidations have no reply, so a step that waits also deletes the entry itself.
        bool deletes = invalidations is null || receipt is { IsAwaited: true };
        if (deletes)
        {
            SendToReplicas(key, new CacheMessage.Delete(key) { Receipt = receipt });
        }

        return deletes;
    }

    /// <summary>Fills or invalidates a key for a caller that has read or written the store itself.</summary>
    /// <returns>Whether a message with the receipt went to the cache nodes.</returns>
    public bool Update(KvRequest request, UpdateReceipt? receipt)
    {
        if (request.CacheAccess != CacheAccess.Fill)
        {
            return OnWritten(request.Key, write: null, receipt);
        }

        layout.Metrics.Loads.Add();
        SendToReplicas(
            request.Key,
            new CacheMessage.Set(request.Key, request.Argument, 0, request.Expected.AsNumber)
            {
                Receipt = receipt,
            }
        );
        return true;
    }

    /// <summary>Invalidates a key that its cache node wrote, or may have written, to the store.</summary>
    public void PublishThrough(KvRequest write, KvStatus status)
    {
        if (status == KvStatus.Done)
        {
            layout.Mechanisms.RecordWrite(world, write.Key, write);
        }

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
