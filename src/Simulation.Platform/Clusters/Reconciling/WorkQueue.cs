using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Reconciling;

/// <summary>
/// A deduplicating queue of keys to reconcile. A key is never given to two workers at once.
/// </summary>
/// <remarks>Source: Kubernetes, client-go, util/workqueue: queue.go and default_rate_limiters.go.</remarks>
internal sealed class WorkQueue
{
    private static readonly SimDuration BackoffMin = 5.Milliseconds;
    private static readonly SimDuration BackoffMax = 1_000.Seconds;

    private readonly Queue<ObjectKey> _queuedKeys = new();
    private readonly HashSet<ObjectKey> _dirtyKeys = [];
    private readonly HashSet<ObjectKey> _processingKeys = [];
    private readonly Dictionary<ObjectKey, int> _failureCountByKey = [];

    public int Count => _queuedKeys.Count;

    /// <summary>
    /// Adds a key unless it is already queued. A key in progress is queued when it is released.
    /// </summary>
    public void Add(ObjectKey key)
    {
        if (_dirtyKeys.Add(key) && !_processingKeys.Contains(key))
        {
            _queuedKeys.Enqueue(key);
        }
    }

    /// <summary>Dequeues the next key and marks it as in progress.</summary>
    public bool TryTake(out ObjectKey key)
    {
        if (!_queuedKeys.TryDequeue(out key))
        {
            return false;
        }

        _dirtyKeys.Remove(key);
        bool isAlone = _processingKeys.Add(key);
        Invariant.That(isAlone);
        return true;
    }

    /// <summary>Marks a key as no longer in progress.</summary>
    public void Release(ObjectKey key)
    {
        if (_processingKeys.Remove(key) && _dirtyKeys.Contains(key))
        {
            _queuedKeys.Enqueue(key);
        }
    }

    /// <summary>Records a failure and returns the backoff, which doubles each time.</summary>
    public SimDuration RecordFailure(ObjectKey key)
    {
        int count = _failureCountByKey[key] = _failureCountByKey.GetValueOrDefault(key) + 1;
        return count > 18 ? BackoffMax : Min(BackoffMin * (1L << (count - 1)), BackoffMax);
    }

    /// <summary>Resets the backoff of a key.</summary>
    public void ResetBackoff(ObjectKey key) => _failureCountByKey.Remove(key);

    public void Clear()
    {
        _queuedKeys.Clear();
        _dirtyKeys.Clear();
        _processingKeys.Clear();
        _failureCountByKey.Clear();
    }

    private static SimDuration Min(SimDuration one, SimDuration other) => one < other ? one : other;
}
