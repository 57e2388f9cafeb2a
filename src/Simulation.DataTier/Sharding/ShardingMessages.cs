using Simulation.Kernel.Networking;
using Simulation.Kernel.Quantities;

namespace Simulation.Components.Sharding;

/// <summary>What servers and the keeper of the map say to each other.</summary>
internal abstract record ShardingMessage
{
    private ShardingMessage() { }

    /// <summary>A restarted server's request for the map, to the keeper or to another server.</summary>
    /// <param name="Incarnation">The server's incarnation. It ignores answers to earlier incarnations.</param>
    /// <param name="KnownVersion">The version of the server's state, or 0 if it has none.</param>
    public sealed record AskMap(int Incarnation, long KnownVersion) : ShardingMessage;

    /// <summary>The answer to <see cref="AskMap"/>.</summary>
    public sealed record TellMap(int Incarnation, MapState State) : ShardingMessage, ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => State.Map.SizeBytes;
    }

    /// <summary>The map has changed.</summary>
    public sealed record MapChanged(ShardMap Map) : ShardingMessage, ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Map.SizeBytes;
    }

    /// <summary>A server has the map of an epoch on its disk.</summary>
    public sealed record MapNoted(long Epoch) : ShardingMessage;

    /// <summary>Orders a shard's servers to stop serving a part. Includes the map, which a server may lack.</summary>
    public sealed record Freeze(MapState State) : ShardingMessage, ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => State.Map.SizeBytes;
    }

    /// <summary>A server has the freeze of a version on its disk, and sends no more replies about the part.</summary>
    public sealed record Frozen(long Version) : ShardingMessage;

    /// <summary>The keeper asks a server how much it was asked for.</summary>
    public sealed record AskLoad(long Round) : ShardingMessage;

    /// <summary>How often each part was asked for, and with ranges each key, in ordinal order.</summary>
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

    /// <summary>The operator wants something; it is on the list.</summary>
    public sealed record ChangeWanted : ShardingMessage;

    /// <summary>The shard that was asked has not the key; nothing happened.</summary>
    /// <param name="Operation">The request's operation.</param>
    /// <param name="Shard">Which shard has it, as far as is known.</param>
    public sealed record Moved(int Operation, int Shard) : ShardingMessage;
}

/// <summary>What an operator wants changed.</summary>
/// <param name="Kind">What.</param>
/// <param name="Shard">Which shard is new, or leaves, or is split; -1 for the hottest.</param>
/// <param name="NewShard">With a split, the shard that gets the other half.</param>
/// <param name="Rate">How fast data moves.</param>
internal sealed record WantedChange(ShardChange Kind, int Shard, int NewShard, Bandwidth Rate)
{
    /// <summary>With a cut or a joint, the first key behind it; else null.</summary>
    public string? Key { get; init; }

    /// <summary>With a replica that moves, the place of the server on its old node.</summary>
    public int Leaves { get; init; } = -1;

    /// <summary>With a replica that moves, the place of the server on its new node.</summary>
    public int Joins { get; init; } = -1;

    /// <summary>What is wanted, as announcements say it.</summary>
    public override string ToString() =>
        Kind switch
        {
            ShardChange.Halve => $"split at {Key}, the rest to shard {NewShard}",
            ShardChange.Join => $"join at {Key}",
            ShardChange.MoveReplica => $"replica of shard {Shard} from server {Leaves} to server {Joins}",
            _ => $"WantedChange {{ Kind = {Kind}, Shard = {Shard}, NewShard = {NewShard}, Rate = {Rate} }}",
        };
}

/// <summary>What can be changed about the shards.</summary>
internal enum ShardChange
{
    /// <summary>A shard joins.</summary>
    Add,

    /// <summary>A shard leaves.</summary>
    Remove,

    /// <summary>A shard gives half of its load to a new one.</summary>
    Split,

    /// <summary>A range is cut, and the rest goes to another shard that is there.</summary>
    Halve,

    /// <summary>A range is joined with the one before it.</summary>
    Join,

    /// <summary>A replica moves to another node.</summary>
    MoveReplica,
}
