using System.Globalization;
using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Networking;

namespace Simulation.Platform.Reconcilers;

/// <summary>
/// The store's deterministic state machine: all objects, and a revision that each change increments.
/// </summary>
/// <remarks>
/// Source: Kubernetes, "API Concepts": resource versions, optimistic concurrency, finalizers.
/// </remarks>
internal sealed class ObjectState
{
    public ObjectTable Objects { get; } = new();

    /// <summary>The number of changes so far.</summary>
    public long Revision { get; private set; }

    /// <summary>
    /// Applies a write if its preconditions hold. <c>change</c> is null if nothing changed.
    /// </summary>
    public WriteResult Apply(ObjectWrite write, out ObjectChange? change)
    {
        change = null;
        ClusterObject requested = write.Object;
        ClusterObject? stored = Objects.Find(requested.Key);
        if (write.Verb == WriteVerb.Create)
        {
            return stored is null
                ? Create(requested, out change)
                : new WriteResult(WriteStatus.Exists, stored);
        }

        if (stored is null || (requested.Uid != 0 && requested.Uid != stored.Uid))
        {
            return new WriteResult(WriteStatus.NotFound, null);
        }

        if (write.Verb == WriteVerb.Read)
        {
            return new WriteResult(WriteStatus.Done, stored);
        }

        if (
            write.Verb == WriteVerb.Update
            && requested.Revision != 0
            && requested.Revision != stored.Revision
        )
        {
            return new WriteResult(WriteStatus.Conflict, stored);
        }

        if (write.Verb == WriteVerb.Evict && stored is Pod { IsLeaving: false } pod)
        {
            return DisruptionBudget.AllowsEviction(pod, Objects)
                ? Delete(pod with { IsEvicted = true }, write, out change)
                : new WriteResult(WriteStatus.Overloaded, null);
        }

        requested = write.Verb == WriteVerb.Patch ? write.Change!(stored) : requested;
        return write.Verb is WriteVerb.Update or WriteVerb.Patch
            ? Update(stored, requested, out change)
            : Delete(stored, write, out change);
    }

    /// <summary>Returns a snapshot of all objects.</summary>
    public ObjectSnapshot TakeSnapshot() => new(Revision, [.. Objects.All]);

    /// <summary>Replaces all objects with a snapshot.</summary>
    public void Restore(ObjectSnapshot snapshot)
    {
        Revision = snapshot.Revision;
        Objects.Clear();
        foreach (ClusterObject one in snapshot.Objects)
        {
            Objects.Put(one);
        }
    }

    private WriteResult Create(ClusterObject requested, out ObjectChange? change)
    {
        long revision = Revision + 1;
        string name = requested.Name.EndsWith('-')
            ? requested.Name + revision.ToString(CultureInfo.InvariantCulture)
            : requested.Name;
        return Put(requested with { Name = name, Uid = revision }, out change);
    }

    /// <summary>
    /// Updates an object. A terminating object stays so, and is removed with its last finalizer.
    /// </summary>
    private WriteResult Update(ClusterObject stored, ClusterObject requested, out ObjectChange? change)
    {
        ClusterObject next = requested with { Uid = stored.Uid, IsLeaving = stored.IsLeaving };
        return next.IsLeaving && !next.HasGracefulDeletion ? Remove(next, out change) : Put(next, out change);
    }

    private WriteResult Delete(ClusterObject stored, ObjectWrite write, out ObjectChange? change)
    {
        change = null;
        if (write.Verb == WriteVerb.Remove || !stored.HasGracefulDeletion)
        {
            return Remove(stored, out change);
        }

        return stored.IsLeaving
            ? new WriteResult(WriteStatus.Done, stored)
            : Put(stored with { IsLeaving = true }, out change);
    }

    private WriteResult Put(ClusterObject next, out ObjectChange? change)
    {
        next = next with { Revision = ++Revision };
        Objects.Put(next);
        change = new ObjectChange(Revision, next, IsGone: false);
        return new WriteResult(WriteStatus.Done, next);
    }

    private WriteResult Remove(ClusterObject last, out ObjectChange? change)
    {
        Objects.Remove(last.Key);
        change = new ObjectChange(++Revision, last, IsGone: true);
        return new WriteResult(WriteStatus.Done, null);
    }
}

/// <summary>All objects at a revision.</summary>
internal sealed record ObjectSnapshot(long Revision, IReadOnlyList<ClusterObject> Objects) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Objects.Sum(one => one.PayloadBytes);
}
