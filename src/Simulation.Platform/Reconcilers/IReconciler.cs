using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Components.Clusters.Reconciling;

/// <summary>
/// Moves actual state towards desired state. A reconciler is level-triggered: it receives a key instead of an
/// event and compares the states each time, so missed events do no harm.
/// </summary>
public interface IReconciler
{
    /// <summary>Reconciles one object.</summary>
    /// <param name="key">The object's key. The object may have been deleted.</param>
    /// <param name="view">The cached objects.</param>
    /// <param name="writer">Collects the writes to send.</param>
    /// <returns>The delay before reconciling again, or null to wait for a change.</returns>
    SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer);
}

/// <summary>Collects the writes of one reconciliation. They are sent in order until one fails.</summary>
public sealed class ObjectWriter
{
    private readonly List<ObjectWrite> _writes = [];

    internal ObjectWriter() { }

    internal IReadOnlyList<ObjectWrite> Writes => _writes;

    /// <summary>Creates an object. The store appends a number to a name that ends with a hyphen.</summary>
    public void Create(ClusterObject one) => _writes.Add(new ObjectWrite(WriteVerb.Create, one));

    /// <summary>Replaces an object if its revision matches. A revision of 0 matches any.</summary>
    public void Update(ClusterObject one) => _writes.Add(new ObjectWrite(WriteVerb.Update, one));

    /// <summary>Modifies an object, regardless of changes since it was read.</summary>
    /// <param name="one">The object to patch.</param>
    /// <param name="change">A pure function that is applied to the stored object.</param>
    public void Patch(ClusterObject one, Func<ClusterObject, ClusterObject> change) =>
        _writes.Add(new ObjectWrite(WriteVerb.Patch, one) { Change = change });

    /// <summary>
    /// Deletes an object once its finalizers are removed and, for a pod, once it has stopped.
    /// </summary>
    public void Delete(ClusterObject one) => _writes.Add(new ObjectWrite(WriteVerb.Delete, one));

    /// <summary>Removes an object immediately.</summary>
    internal void Remove(ClusterObject one) => _writes.Add(new ObjectWrite(WriteVerb.Remove, one));

    internal void Add(ObjectWrite write) => _writes.Add(write);
}
