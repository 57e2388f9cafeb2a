using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>What a <see cref="MoveStep"/> does to a shard.</summary>
internal enum MoveAction
{
    /// <summary>Changes nothing. The reply identifies the leader.</summary>
    Probe,

    /// <summary>Returns the rows of the keys, which the source still serves.</summary>
    Export,

    /// <summary>Replaces the target's rows before the fence, so that its asynchronous standbys have them.</summary>
    Copy,

    /// <summary>Stops serving the keys, and returns their rows once no transaction holds them.</summary>
    Fence,

    /// <summary>Replaces the target's rows with the final ones, and adds the source's client sessions.</summary>
    Import,

    /// <summary>Stops the reads that the fence still allows.</summary>
    Seal,

    /// <summary>Ends a batch, and removes the rows that the shard does not own.</summary>
    Drop,

    /// <summary>Replaces the rows of <see cref="MoveStep.ListedKeys"/>, in a move without a fence.</summary>
    Migrate,
}

/// <summary>A message for a replica's <see cref="MoveEndpoint"/>.</summary>
internal closed record MoveMessage;

/// <summary>A record in a shard's log that moves keys. A shard ignores one that is not newer than its last.</summary>
/// <param name="Epoch">The epoch of the shard map. Each attempt to move a batch has its own.</param>
/// <param name="Index">The position among the steps of the attempt.</param>
internal sealed record MoveStep(long Epoch, int Index, MoveAction Action) : MoveMessage, ISized
{
    /// <summary>A constant, because the rows have already travelled as <see cref="MoveSlice"/> messages.</summary>
    public long PayloadBytes => Payload.Mark;

    internal Func<string, bool> Keys { get; init; } = _ => false;

    /// <summary>The rows to store, of which only those in <see cref="Keys"/> count.</summary>
    internal MovedRows? Rows { get; init; }

    internal IReadOnlyList<string> ListedKeys { get; init; } = [];

    /// <summary>The new value of <see cref="ShardFences.Preloaded"/>, or null to keep it.</summary>
    internal Func<string, bool>? Preloaded { get; init; }

    /// <summary>Whether a fence lets reads pass.</summary>
    internal bool AllowsReads { get; init; }

    internal bool ReturnsRows => Action is MoveAction.Export or MoveAction.Fence;

    internal bool ReplacesRows => Action is MoveAction.Copy or MoveAction.Import or MoveAction.Drop;
}

/// <summary>A leader's reply to a durable <see cref="MoveStep"/>.</summary>
/// <param name="IsWaiting">Whether transactions still hold fenced keys, so that another reply follows.</param>
internal sealed record MoveStepReply(long Epoch, int Index, long Term, bool IsWaiting)
{
    internal MovedRows? Rows { get; init; }
}

/// <summary>Exported rows. Only the state machine interprets <paramref name="State"/>.</summary>
internal sealed record MovedRows(IReadOnlyList<(string Key, int Write, long Bytes)> Versions, object State)
{
    /// <summary>What the source needs to recognize retries, or null.</summary>
    public object? Sessions { get; init; }

    /// <summary>The end of the source's change log, or null if it has none.</summary>
    public (ChangeOrigin? Origin, long End)? Changes { get; init; }

    /// <summary>The source's number in the shard map.</summary>
    public int Shard { get; init; }
}

/// <summary>The receivers of a <see cref="MoveSlice"/>, in order.</summary>
internal enum SliceStage
{
    Source,
    Target,
    Follower,
}

/// <summary>Some bytes of a copy. They occupy links and disks, but carry no rows.</summary>
internal sealed record MoveSlice(long Id, long Bytes, SliceStage Stage) : MoveMessage, ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Stage == SliceStage.Source ? Payload.Mark : Bytes;

    internal required SliceRoute Route { get; init; }
}

/// <summary>The path of a copy after the source's leader.</summary>
/// <param name="UseDisk">Queues bytes on a node's disk, and returns the time until they are read or written.</param>
internal sealed record SliceRoute(
    ProcessRef Mover,
    ProcessRef Target,
    IReadOnlyList<ProcessRef> Followers,
    Func<Node, long, SimDuration> UseDisk
)
{
    /// <summary>Whether the source may be a replica that does not lead.</summary>
    public bool AllowsReplicaSource { get; init; }
}

/// <summary>Reports that one of the target's replicas has written a <see cref="MoveSlice"/>.</summary>
internal sealed record SliceStored(long Id);
