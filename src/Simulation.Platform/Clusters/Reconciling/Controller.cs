using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Reconciling;

internal sealed record ControllerOptions
{
    /// <summary>The maximum number of concurrent reconciliations.</summary>
    public int Workers { get; init; } = 1;

    /// <summary>
    /// Whether the writes of one reconciliation are sent concurrently instead of sequentially.
    /// </summary>
    public bool WritesTogether { get; init; }

    /// <summary>
    /// Whether an object is reconciled again only after the cache reflects the previous writes. Without this,
    /// a controller can create an object twice.
    /// </summary>
    public bool AwaitsOwnWrites { get; init; } = true;
}

/// <summary>
/// Runs a reconciler on queued keys, with at most one worker per key. Failed writes are retried with backoff.
/// </summary>
/// <remarks>Source: Kubernetes, client-go's work queues and controller-runtime.</remarks>
internal sealed class Controller(
    IApiHost host,
    ApiClient api,
    IReconciler reconciler,
    ControllerOptions options,
    ControllerMeters meters
)
{
    private readonly WorkQueue _queue = new();
    private readonly PriorityQueue<ObjectKey, (SimTime Due, long Number)> _delayedKeys = new();
    private readonly List<(ObjectKey Key, long Revision)> _awaitingCache = [];
    private readonly Dictionary<ObjectKey, SimTime> _dueAt = [];
    private ObjectWriter _writer = new();
    private ProcessTimer? _delayTimer;
    private long _delaySequence;
    private int _busyWorkerCount;
    private int _generation;
    private bool _isProcessingQueue;

    /// <summary>Called before each write is sent.</summary>
    public Action<ObjectWrite>? OnWriting { get; set; }

    /// <summary>Called with the outcome of each write, before the next is sent.</summary>
    public Action<WriteStatus>? OnWritten { get; set; }

    /// <summary>Called after each reconciliation, with the duration of its writes.</summary>
    public Action<ObjectKey, SimDuration>? OnReconciled { get; set; }

    private SimTime WorldNow => host.World.Loop.Now;

    private ApiClient Api => api;

    private ControllerOptions Options => options;

    private ControllerMeters Meters => meters;

    /// <summary>Queues an object for reconciliation.</summary>
    public void Add(ObjectKey key)
    {
        _queue.Add(key);
        meters.QueueDepth.Set(_queue.Count);
    }

    /// <summary>
    /// Queues an object after a delay. If it is already scheduled, the earlier time applies.
    /// </summary>
    public void AddAfter(ObjectKey key, SimDuration after)
    {
        if (_dueAt.TryGetValue(key, out SimTime due) && due <= host.Monotonic + after)
        {
            return;
        }

        _dueAt[key] = host.Monotonic + after;
        _delayedKeys.Enqueue(key, (host.Monotonic + after, ++_delaySequence));
        SetTimer();
    }

    /// <summary>Processes the queue. Must be called after the cache changes.</summary>
    public void ProcessQueue()
    {
        if (_isProcessingQueue || !api.View.IsComplete || _queue.Count + _awaitingCache.Count == 0)
        {
            return;
        }

        _isProcessingQueue = true;
        ReleaseCaughtUpKeys();
        while (_busyWorkerCount < options.Workers && _queue.TryTake(out ObjectKey key))
        {
            _busyWorkerCount++;
            ReconcileKey(key);
        }

        meters.QueueDepth.Set(_queue.Count);
        _isProcessingQueue = false;
    }

    /// <summary>Discards all state, as a restart would.</summary>
    public void Clear()
    {
        _queue.Clear();
        _delayedKeys.Clear();
        _dueAt.Clear();
        _awaitingCache.Clear();
        _busyWorkerCount = 0;
        _generation++;
        meters.QueueDepth.Set(0);
    }

    private void ReconcileKey(ObjectKey key)
    {
        ObjectWriter writer = _writer;
        (api.View.Now, api.View.Chance) = (host.Now, host.Random);
        SimDuration? requeueAfter = reconciler.Reconcile(key, api.View, writer);
        meters.Reconciles.Add();
        if (requeueAfter is { } after)
        {
            AddAfter(key, after);
        }

        if (writer.Writes.Count == 0)
        {
            OnReconciled?.Invoke(key, SimDuration.Zero);
            FinishReconcile(key, revision: 0, hasFailed: false);
            return;
        }

        _writer = new ObjectWriter();
        new WriteBatch(this, key, writer.Writes, _generation).Begin();
    }

    private void FinishReconcile(ObjectKey key, long revision, bool hasFailed)
    {
        _busyWorkerCount--;
        if (hasFailed)
        {
            AddAfter(key, _queue.RecordFailure(key));
            _queue.Release(key);
            return;
        }

        _queue.ResetBackoff(key);
        if (options.AwaitsOwnWrites && revision > api.View.Revision)
        {
            _awaitingCache.Add((key, revision));
        }
        else
        {
            _queue.Release(key);
        }
    }

    private void ReleaseCaughtUpKeys()
    {
        for (int index = _awaitingCache.Count - 1; index >= 0; index--)
        {
            if (_awaitingCache[index].Revision <= api.View.Revision)
            {
                _queue.Release(_awaitingCache[index].Key);
                _awaitingCache.RemoveAt(index);
            }
        }
    }

    private void SetTimer()
    {
        if (_delayedKeys.TryPeek(out _, out (SimTime Due, long Number) next))
        {
            _delayTimer ??= host.CreateTimer("requeue", OnDue);
            _delayTimer.Set(next.Due - host.Monotonic);
        }
    }

    private void OnDue()
    {
        while (
            _delayedKeys.TryPeek(out ObjectKey key, out (SimTime Due, long Number) next)
            && next.Due <= host.Monotonic
        )
        {
            _delayedKeys.Dequeue();
            if (_dueAt.TryGetValue(key, out SimTime due) && due == next.Due)
            {
                _dueAt.Remove(key);
                Add(key);
            }
        }

        SetTimer();
        ProcessQueue();
    }

    /// <summary>The writes of one reconciliation.</summary>
    private sealed class WriteBatch(
        Controller owner,
        ObjectKey key,
        IReadOnlyList<ObjectWrite> writes,
        int generation
    )
    {
        private readonly SimTime _startedAt = owner.WorldNow;
        private int _sentCount;
        private int _completedCount;
        private long _revision;
        private bool _hasFailed;

        public void Begin()
        {
            do
            {
                Send();
            } while (owner.Options.WritesTogether && _sentCount < writes.Count);
        }

        private void Send()
        {
            owner.OnWriting?.Invoke(writes[_sentCount]);
            owner.Api.Write(writes[_sentCount++], OnResult);
        }

        private void OnResult(WriteResult result)
        {
            _completedCount++;
            owner.OnWritten?.Invoke(result.Status);
            if (generation != owner._generation)
            {
                return;
            }

            owner.Meters.RecordWrite(result.Status);
            // Deleting an object that no longer exists is not a failure.
            bool isAlreadyDeleted =
                result.Status == WriteStatus.NotFound
                && writes[_completedCount - 1].Verb is WriteVerb.Delete or WriteVerb.Remove;
            _hasFailed |= result.Status != WriteStatus.Done && !isAlreadyDeleted;
            _revision = Math.Max(_revision, result.Object?.Revision ?? 0);
            if (_completedCount == writes.Count || (_hasFailed && _completedCount == _sentCount))
            {
                owner.OnReconciled?.Invoke(key, owner.WorldNow - _startedAt);
                owner.FinishReconcile(key, _revision, _hasFailed);
                owner.ProcessQueue();
            }
            else if (_sentCount < writes.Count && !_hasFailed)
            {
                Send();
            }
        }
    }
}
