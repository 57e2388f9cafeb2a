using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Calls;

/// <summary>A call whose replicas are chosen by a <see cref="ReplicaSelector"/>.</summary>
/// <param name="timer">Fires when the call's next step is due.</param>
internal abstract class RoutedCall(ProcessTimer timer) : OpenCall<ProcessRef>
{
    /// <summary>Whether the call's first attempt went to a random replica of any region.</summary>
    public bool IsRoaming { get; set; }

    public ProcessTimer Timer => timer;

    /// <summary>The route over which the call was dispatched, or null before that.</summary>
    public Route? Route { get; set; }

    /// <summary>The request; null if it is not a key-value request.</summary>
    public abstract KvRequest? KeyRequest { get; }

    /// <summary>Whether the request is routed as a read.</summary>
    public virtual bool IsRead =>
        KeyRequest is { } request ? KvFunctions.IsRead(request.Function) : ReadConsistency is not null;

    /// <summary>The consistency that a read requests. Null for a write, or if the store's settings apply.</summary>
    public virtual RequestConsistency? ReadConsistency =>
        KeyRequest?.Consistency is { } requested && IsRead ? requested : null;

    /// <summary>The replica group of the key's shard; null if the client does not know it.</summary>
    public ReplicaChoice? Shard { get; set; }

    /// <summary>Whether a replica has redirected the call because it needs the leader.</summary>
    public bool NeedsLeader { get; set; }

    /// <summary>Whether the call has followed its key to a replica outside its group.</summary>
    public bool HasLeftGroup { get; set; }

    /// <summary>
    /// The random number that picked the replica of the latest attempt, if each attempt opens a new connection to a
    /// virtual address. Null if the client chooses the replica.
    /// </summary>
    public int? ConnectionDraw { get; set; }

    /// <summary>The state of a token-aware driver if it chose the latest attempt's node, and otherwise null.</summary>
    public QueryPlan? Plan { get; set; }
}
