using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Networking;

namespace Simulation.Platform.Reconcilers;

/// <summary>The operation that an API request performs on an object.</summary>
internal enum WriteVerb
{
    /// <summary>Creates a new object.</summary>
    Create,

    /// <summary>Replaces the object if its revision matches.</summary>
    Update,

    /// <summary>Deletes the object, after its finalizers if it has any.</summary>
    Delete,

    /// <summary>Removes the object immediately, as a kubelet does when a pod has terminated.</summary>
    Remove,

    /// <summary>Modifies the stored object, regardless of its revision.</summary>
    Patch,

    /// <summary>Returns the latest state of the object without changing it.</summary>
    Read,

    /// <summary>Deletes a pod if its deployment's disruption budget allows it.</summary>
    Evict,
}

/// <summary>A client's request to write one object.</summary>
/// <param name="Verb">The operation.</param>
/// <param name="Object">The desired object or, for a deletion, its last known state.</param>
internal sealed record ObjectWrite(WriteVerb Verb, ClusterObject Object) : ISized
{
    /// <summary>The function that a patch applies to the stored object. It must be pure.</summary>
    public Func<ClusterObject, ClusterObject>? Change { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes =>
        Verb is WriteVerb.Create or WriteVerb.Update ? Object.PayloadBytes : Object.Name.Length;
}

/// <summary>The outcome of a write.</summary>
internal enum WriteStatus
{
    /// <summary>The write succeeded.</summary>
    Done,

    /// <summary>The object has changed since it was read.</summary>
    Conflict,

    /// <summary>The object does not exist, or was replaced by another with the same name.</summary>
    NotFound,

    /// <summary>An object with that name already exists.</summary>
    Exists,

    /// <summary>
    /// The API server is overloaded, or a disruption budget blocks the eviction (HTTP 429).
    /// </summary>
    Overloaded,

    /// <summary>The outcome is unknown. The write may or may not have been applied.</summary>
    Lost,
}

/// <summary>The response to a write.</summary>
/// <param name="Status">The outcome.</param>
/// <param name="Object">The current object, or null if it does not exist or is unknown.</param>
internal sealed record WriteResult(WriteStatus Status, ClusterObject? Object) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Object?.PayloadBytes ?? 0;
}

/// <summary>A change to one object, like a watch event.</summary>
/// <param name="Revision">The store revision of the change.</param>
/// <param name="Object">The object after the change, or its last state if it was deleted.</param>
/// <param name="IsGone">Whether the object was deleted.</param>
internal sealed record ObjectChange(long Revision, ClusterObject Object, bool IsGone);

/// <summary>
/// A committed change, for checkers. <c>Before</c> is null for a creation and <c>After</c> for a deletion.
/// <c>Objects</c> is the state after the change.
/// </summary>
internal readonly record struct CommittedChange(
    ClusterObject? Before,
    ClusterObject? After,
    ObjectTable Objects
);
