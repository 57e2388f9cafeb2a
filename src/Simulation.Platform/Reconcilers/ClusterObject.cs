using Simulation.Kernel.Networking;

namespace Simulation.Components.Clusters.Objects;

/// <summary>
/// An API object in the cluster's store. Built-in kinds and custom resources derive from it. Objects are
/// immutable: to change one, copy it using <c>with</c> and write the copy.
/// </summary>
/// <param name="Name">The name. The store appends a number to a name that ends with a hyphen.</param>
public abstract record ClusterObject(string Name) : ISized
{
    private const int DefaultPayloadBytes = 1_000;

    /// <summary>The kind, such as <c>pod</c>. It is the same for all objects of a type.</summary>
    public abstract string Kind { get; }

    /// <summary>The kind and name that identify the object.</summary>
    public ObjectKey Key => new(Kind, Name);

    /// <summary>The store revision at creation. It distinguishes objects that reuse a name.</summary>
    public long Uid { get; init; }

    /// <summary>
    /// The revision of the last write (resourceVersion). An update with another revision is rejected, except
    /// that 0 matches any revision.
    /// </summary>
    public long Revision { get; init; }

    /// <summary>The owner whose deletion also deletes this object, or null if there is none.</summary>
    public ObjectKey? Owner { get; init; }

    /// <summary>
    /// The finalizers. A deleted object remains, marked as terminating, until all are removed.
    /// </summary>
    public IReadOnlyList<string> Finalizers { get; init; } = [];

    /// <summary>
    /// Whether the object is terminating: its deletion was requested but has not completed.
    /// </summary>
    public bool IsLeaving { get; init; }

    /// <inheritdoc/>
    public virtual long PayloadBytes => DefaultPayloadBytes;

    /// <summary>Whether deletion only marks the object as terminating at first.</summary>
    internal virtual bool HasGracefulDeletion => Finalizers.Count > 0;
}
