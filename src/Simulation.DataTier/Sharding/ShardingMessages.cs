using Simulation.Components;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Quantities;

namespace Simulation.DataTier.Sharding;

/// <summary>The messages between shard servers and the map controller.</summary>
internal closed record ShardingMessage : IControlMessage
{
    private ShardingMessage() { }

    /// <summary>A restarted server's request for the map, to the controller or to another server.</summary>
    /// <param name="Incarnation">The server's incarnation. It ignores answers to earlier incarnations.</param>
    /// <param name="KnownVersion">The epoch of the server's map, or 0 if it has none.</param>
    public sealed record AskMap(int Incarnation, long KnownVersion) : ShardingMessage;

    /// <summary>The answer to <see cref="AskMap"/>.</summary>
    public sealed record TellMap(int Incarnation, ShardMap Map) : ShardingMessage, ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Map.SizeBytes;
    }

    /// <summary>The map has changed.</summary>
    public sealed record MapChanged(ShardMap Map) : ShardingMessage, ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Map.SizeBytes;
    }

    /// <summary>A server has the map of an epoch on its disk.</summary>
    public sealed record MapNoted(long Epoch) : ShardingMessage;

    /// <summary>The controller's request for a server's load report.</summary>
    public sealed record AskLoad(long Round) : ShardingMessage;

    /// <summary>
    /// A server's request counts per partition and, with range partitioning, per key in ordinal order.
    /// </summary>
    public sealed record TellLoad(
        long Round,
        IReadOnlyList<long> Parts,
        IReadOnlyList<(string Key, long Load)> Keys
    ) : ShardingMessage, ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes =>
            (Payload.Number * Parts.Count) + Payload.Sum(Keys, entry => entry.Key.Length + Payload.Number);
    }

    /// <summary>Notifies the controller that a new change has been queued.</summary>
    public sealed record ChangeWanted : ShardingMessage;

    /// <summary>Reports that the addressed shard does not own the key. The request had no effect.</summary>
    /// <param name="Operation">The request's operation number.</param>
    /// <param name="Shard">The key's owner according to the replying server.</param>
    public sealed record Moved(int Operation, int Shard) : ShardingMessage;
}

/// <summary>A requested resharding change.</summary>
/// <param name="Kind">The type of change.</param>
/// <param name="Shard">The shard to add, remove or split. For a split, -1 selects the busiest.</param>
/// <param name="NewShard">For a split, the shard that receives the other half.</param>
/// <param name="Rate">The migration bandwidth.</param>
internal sealed record ReshardingRequest(ShardChange Kind, int Shard, int NewShard, Bandwidth Rate)
{
    /// <summary>The boundary key of a range split or merge, and null for other changes.</summary>
    public string? Key { get; init; }

    /// <summary>For a replica move, the index of the old node's server.</summary>
    public int FromServer { get; init; } = -1;

    /// <summary>For a replica move, the index of the new node's server.</summary>
    public int ToServer { get; init; } = -1;

    /// <summary>Whether the new shard shares the nodes and the files of the old one.</summary>
    public bool IsInPlace { get; init; }

    /// <summary>Returns the change as reports name it.</summary>
    public string Describe() =>
        Kind switch
        {
            ShardChange.Add => $"add shard {Shard}",
            ShardChange.Remove => $"remove shard {Shard}",
            ShardChange.Split =>
                $"split {(Shard < 0 ? "the busiest shard" : $"shard {Shard}")} into shard {NewShard}",
            ShardChange.Halve => $"split the range at {Key}",
            ShardChange.Join => $"merge the ranges at {Key}",
            _ => $"move a replica of shard {Shard}",
        };

    /// <summary>Returns the event detail for this change. The text is part of the fingerprint.</summary>
    public override string ToString() =>
        Kind switch
        {
            ShardChange.Halve => $"split at {Key}, the rest to shard {NewShard}",
            ShardChange.Join => $"join at {Key}",
            ShardChange.MoveReplica =>
                $"replica of shard {Shard} from server {FromServer} to server {ToServer}",
            _ => $"WantedChange {{ Kind = {Kind}, Shard = {Shard}, NewShard = {NewShard}, Rate = {Rate} }}",
        };
}

/// <summary>The types of resharding change.</summary>
internal enum ShardChange
{
    /// <summary>Adds a shard.</summary>
    Add,

    /// <summary>Removes a shard.</summary>
    Remove,

    /// <summary>Moves half of a shard's load to a new shard.</summary>
    Split,

    /// <summary>Splits a range and moves its upper part to an existing shard.</summary>
    Halve,

    /// <summary>Merges a range into the preceding one.</summary>
    Join,

    /// <summary>A replica moves to another node.</summary>
    MoveReplica,
}
