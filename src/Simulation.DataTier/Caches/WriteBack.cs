using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Handles a cache node's writes. A client waits for a write-through write. A write-behind write is
/// acknowledged first and exists only in memory until it is flushed.
/// </summary>
/// <param name="writes">Sends writes to the store, one at a time per key.</param>
/// <param name="callContext">Creates the node's timers.</param>
/// <param name="options">The cache's options.</param>
/// <param name="numbers">Provides ids for the node's sessions with the store.</param>
internal sealed class WriteBack(
    PerKeyWriteQueue writes,
    CallContext callContext,
    CacheOptions options,
    CallIdAllocator numbers
)
{
    private readonly Dictionary<int, long> _lastSequenceByClient = [];
    private readonly Dictionary<string, (int Client, long Sequence)> _sessionsByKey = new(
        StringComparer.Ordinal
    );
    private readonly TimerPool<Action> _flushTimers = new(callContext, "flush", due => due());
    private readonly Dictionary<string, (Value Value, int Count)> _dirtyByKey = new(StringComparer.Ordinal);
    private readonly Dictionary<int, string> _unflushedKeys = [];

    /// <summary>The keys of the acknowledged writes that the store has not confirmed, by operation number.</summary>
    public IReadOnlyDictionary<int, string> UnflushedKeys => _unflushedKeys;

    /// <summary>The number of acknowledged writes that the store has not confirmed.</summary>
    public int DirtyCount { get; private set; }

    /// <summary>
    /// Returns a key's latest acknowledged value if it has unflushed writes, and null otherwise.
    /// </summary>
    public Value? FindDirtyValue(string key) =>
        _dirtyByKey.TryGetValue(key, out (Value Value, int) dirty) ? dirty.Value : null;

    /// <summary>Forwards a write to the store while its client waits.</summary>
    public void WriteThrough(ProcessRef client, KvRequest request)
    {
        if (!writes.Add(client, request))
        {
            callContext.Address.Postpone(client, request);
        }
    }

    /// <summary>Completes a forwarded write after a reply or a timeout.</summary>
    public void EndWriteThrough(PendingWrite write) => writes.CompleteWrite(write);

    /// <summary>Buffers a write and schedules its flush.</summary>
    /// <returns>False if the write is a duplicate.</returns>
    public bool TryWriteBehind(KvRequest request)
    {
        if (_lastSequenceByClient.TryGetValue(request.Client, out long last) && last >= request.Sequence)
        {
            return false;
        }

        _lastSequenceByClient[request.Client] = request.Sequence;
        DirtyCount++;
        _unflushedKeys[request.Operation] = request.Key;
        int count = _dirtyByKey.TryGetValue(request.Key, out (Value, int Count) dirty) ? dirty.Count : 0;
        _dirtyByKey[request.Key] = (request.Argument, count + 1);
        _flushTimers.Start(
            () =>
                writes.Add(
                    client: null,
                    WithKeySession(request with { Waits = default, CallerTimeout = default })
                ),
            options.FlushAfter
        );
        return true;
    }

    /// <summary>Completes a flush, or schedules a retry if it failed.</summary>
    public void EndWriteBehind(PendingWrite write, bool isDone)
    {
        if (!isDone)
        {
            _flushTimers.Start(() => writes.Send(write), options.FlushAfter);
            return;
        }

        writes.CompleteWrite(write);
        DirtyCount--;
        _unflushedKeys.Remove(write.Request.Operation);
        string key = write.Request.Key;
        (Value value, int count) = _dirtyByKey[key];
        if (count == 1)
        {
            _dirtyByKey.Remove(key);
        }
        else
        {
            _dirtyByKey[key] = (value, count - 1);
        }
    }

    /// <summary>
    /// Moves a write to the cache node's own session for its key. The store requires each session's writes in
    /// order, but one client's writes to different keys may be flushed out of order.
    /// </summary>
    private KvRequest WithKeySession(KvRequest request)
    {
        (int client, long sequence) = _sessionsByKey.TryGetValue(request.Key, out (int, long) session)
            ? session
            : (numbers.Next(), 0);
        _sessionsByKey[request.Key] = (client, sequence + 1);
        return request with { Client = client, Sequence = sequence + 1, IdempotencyKey = request.Identity };
    }
}
