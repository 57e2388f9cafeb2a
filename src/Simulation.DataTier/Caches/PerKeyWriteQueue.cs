using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Sends a cache node's writes to the store, one at a time per key and in arrival order, so that the cache
/// and the store apply them in the same order.
/// </summary>
internal sealed class PerKeyWriteQueue(ComponentCaller caller, CacheOptions options, CacheMetrics metrics)
{
    private readonly Dictionary<string, Queue<PendingWrite>> _queuesByKey = new(StringComparer.Ordinal);

    /// <summary>The number of queued and in-flight writes.</summary>
    public int Count { get; private set; }

    /// <summary>Queues a write. Returns false if it is a retry of a pending one.</summary>
    /// <param name="client">The client to reply to, or null if the write is already acknowledged.</param>
    /// <param name="request">The write.</param>
    public bool Add(ProcessRef? client, KvRequest request)
    {
        if (caller.IsOpen(request.Operation))
        {
            return false;
        }

        if (!_queuesByKey.TryGetValue(request.Key, out Queue<PendingWrite>? queue))
        {
            queue = new Queue<PendingWrite>();
            _queuesByKey.Add(request.Key, queue);
        }

        if (queue.Any(write => write.Request.Operation == request.Operation))
        {
            return false;
        }

        Count++;
        queue.Enqueue(new PendingWrite(client, request));
        if (queue.Count == 1)
        {
            Send(queue.Peek());
        }
        else
        {
            caller.RecordWait(request.Waits, request.Key);
        }

        return true;
    }

    /// <summary>Removes a completed or timed-out write and sends the next write of its key.</summary>
    public void CompleteWrite(PendingWrite write)
    {
        Queue<PendingWrite> queue = _queuesByKey[write.Request.Key];
        queue.Dequeue();
        Count--;
        if (queue.Count > 0)
        {
            Send(queue.Peek());
        }
        else
        {
            _queuesByKey.Remove(write.Request.Key);
        }
    }

    /// <summary>Sends or resends a write to the store.</summary>
    public void Send(PendingWrite write)
    {
        metrics.StoreWrites.Add();
        caller.Forward(write.Request, options.StoreTimeoutFor(write.Request), write);
    }
}

/// <summary>A write that the store has not confirmed.</summary>
/// <param name="Client">The client to reply to, or null if the write is already acknowledged.</param>
/// <param name="Request">The write.</param>
internal sealed record PendingWrite(ProcessRef? Client, KvRequest Request);
