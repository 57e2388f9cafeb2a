using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Operators;

/// <summary>
/// Protects a reconciler from a stale cache in two optional ways. A quorum read waits until the cache has the
/// latest object. Fencing starts each batch of writes with a conditional update of the object, so that the
/// batch fails after a concurrent change.
/// </summary>
/// <param name="inner">The reconciler to protect.</param>
/// <param name="api">The client for quorum reads, or null to trust the cache.</param>
/// <param name="isFenced">Whether to use fencing.</param>
internal sealed class StaleCacheGuard(IReconciler inner, ApiClient? api, bool isFenced) : IReconciler
{
    private static readonly SimDuration RetryDelay = 1.Seconds;

    private readonly Dictionary<ObjectKey, ClusterObject?> _completedReads = [];
    private readonly HashSet<ObjectKey> _pendingReads = [];

    /// <summary>Called to requeue an object after a delay.</summary>
    public Action<ObjectKey, SimDuration> OnRead { get; set; } = (_, _) => { };

    /// <summary>The instance whose precautions are reported, or null.</summary>
    public ProcessRef? Owner { get; init; }

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (api is not null && !IsConfirmed(key, view, api, out SimDuration? again))
        {
            Record("confirmed-read", "it checked its cache with a consistent read before it acted");
            return again;
        }

        if (!isFenced || view.Find(key) is not { } cached)
        {
            return inner.Reconcile(key, view, writer);
        }

        var wanted = new ObjectWriter();
        SimDuration? after = inner.Reconcile(key, view, wanted);
        if (wanted.Writes.Count > 0)
        {
            Record(
                "fencing",
                "its writes began with a conditional update, which fails if its cache is stale"
            );
            writer.Update(cached);
            foreach (ObjectWrite write in wanted.Writes)
            {
                writer.Add(
                    write.Object.Key == key
                        ? write with
                        {
                            Object = write.Object with { Revision = 0 },
                        }
                        : write
                );
            }
        }

        return after;
    }

    /// <summary>Discards all state, as a restart would.</summary>
    public void Clear()
    {
        _completedReads.Clear();
        _pendingReads.Clear();
    }

    /// <summary>Returns whether a read from the store has confirmed the cached object.</summary>
    private bool IsConfirmed(ObjectKey key, ObjectView view, ApiClient api, out SimDuration? again)
    {
        again = null;
        if (view.Find(key) is not { } cached)
        {
            return true;
        }

        if (_completedReads.Remove(key, out ClusterObject? latest))
        {
            bool isLatest = latest?.Revision == cached.Revision;
            again = isLatest ? null : RetryDelay;
            return isLatest;
        }

        if (_pendingReads.Add(key))
        {
            api.Write(new ObjectWrite(WriteVerb.Read, cached with { Uid = 0 }), result =>
            {
                _pendingReads.Remove(key);
                bool isRead = result.Status is WriteStatus.Done or WriteStatus.NotFound;
                if (isRead)
                {
                    _completedReads[key] = result.Object;
                }

                OnRead(key, isRead ? SimDuration.Zero : RetryDelay);
            });
        }

        return false;
    }

    private void Record(string name, string clause)
    {
        if (Owner is not null)
        {
            MechanismLog.Record(Owner, name, Symptoms.Difference)?.Text = clause;
        }
    }
}
