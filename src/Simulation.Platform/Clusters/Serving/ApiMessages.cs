using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Networking;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Serving;

/// <summary>
/// Selects the objects of a kind to watch. If <c>Node</c> is set, it selects only the pods on that node.
/// </summary>
internal readonly record struct Selection(string Kind, string? Node = null)
{
    /// <summary>Returns whether an object matches.</summary>
    public bool Matches(ClusterObject one) =>
        string.Equals(one.Kind, Kind, StringComparison.Ordinal)
        && (Node is null || (one is Pod pod && string.Equals(pod.Node, Node, StringComparison.Ordinal)));
}

/// <summary>Starts a watch from revision <c>Since</c>. If that is null, lists the objects first.</summary>
internal sealed record Subscribe(IReadOnlyList<Selection> Selections, long? Since);

/// <summary>A write request. The response carries the same number.</summary>
internal sealed record WriteRequest(int Number, ObjectWrite Write) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Write.PayloadBytes;
}

/// <summary>The response to a list: the selected objects at a revision.</summary>
internal sealed record ListResponse(long Revision, IReadOnlyList<ClusterObject> Objects) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Objects.Sum(one => one.PayloadBytes);
}

/// <summary>A batch of watch events, in revision order.</summary>
internal sealed record WatchEvents(IReadOnlyList<ObjectChange> Changes) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Changes, change => change.Object.PayloadBytes);
}

/// <summary>The requested revision has been compacted, so the client must list again (HTTP 410).</summary>
internal sealed record RevisionTooOld;

/// <summary>The server is overloaded or behind, so the client must retry later (HTTP 429).</summary>
internal sealed record TooManyRequests;

/// <summary>The response to the write request with the same number.</summary>
internal sealed record WriteResponse(int Number, WriteResult Result) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Result.PayloadBytes;
}

/// <summary>
/// A write in the Raft log, with the index, incarnation and request number of the API server that awaits it.
/// </summary>
internal sealed record StoreCommand(int Server, int Incarnation, int Number, ObjectWrite Write) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Mark + Write.PayloadBytes;
}
