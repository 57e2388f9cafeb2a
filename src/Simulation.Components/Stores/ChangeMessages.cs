using Simulation.Histories;
using Simulation.Kernel.Networking;

namespace Simulation.Components.Stores;

/// <summary>A committed change of a key.</summary>
/// <param name="Number">The zero-based position in the change log, which is the same on all replicas.</param>
/// <param name="Value">The new value, or nil if the key was deleted.</param>
/// <param name="Operation">The operation that wrote it.</param>
internal readonly record struct Change(long Number, string Key, Value Value, int Operation)
{
    /// <summary>Whether the change uses a schema version that only upgraded readers understand.</summary>
    internal bool IsOfNewVersion { get; init; }

    /// <summary>The old value. Replies to consumers omit it.</summary>
    internal Value Before { get; init; }

    /// <summary>The operation that wrote the old value.</summary>
    internal int Replaced { get; init; }

    /// <summary>The number of writes to the key, for an index.</summary>
    internal long Version { get; init; }

    /// <summary>The position of the change's record in a log that can roll back.</summary>
    internal long Record { get; init; }

    /// <summary>The epoch of that record. It is set only in replies.</summary>
    internal long Epoch { get; init; }

    /// <summary>The imports that precede the change, or null if its shard has had none.</summary>
    internal ChangeOrigin? Origin { get; init; }

    /// <summary>Orders a key's changes by owner, epoch and number. A move or a rollback reuses numbers.</summary>
    internal long Order => ((Origin?.Generation ?? 0) << 52) + (Epoch << 40) + Number;

    /// <summary>Encodes the change as a value, for sending to an index.</summary>
    public Value Pack() =>
        Value.Of(Value.Of(Number), Value.Of(Key), Before, Value, Value.Of(Version), Value.Of(Operation));

    /// <summary>Decodes the result of <see cref="Pack"/>.</summary>
    public static Change Unpack(Value packed) =>
        new(packed.Items[0].AsNumber, packed.Items[1].AsText!, packed.Items[3], (int)packed.Items[5].AsNumber)
        {
            Before = packed.Items[2],
            Version = packed.Items[4].AsNumber,
        };
}

/// <summary>The changes of other shards that a consumer must deliver first, because their keys have moved.</summary>
/// <param name="Generation">A number that is higher than that of every former owner's changes.</param>
/// <param name="Ends">The end of each former owner's change log when it gave up the keys.</param>
internal sealed record ChangeOrigin(long Generation, IReadOnlyList<(int Shard, long End)> Ends);

/// <summary>Identifies the history in which a consumer read a log that can roll back.</summary>
internal abstract record ChangeTimeline;

/// <summary>The options of a component whose changes may come in two schema versions.</summary>
internal interface IVersionedChanges
{
    /// <summary>Whether a new version is ever written.</summary>
    bool HasNewVersion { get; }
}

/// <summary>A request for committed changes from a replica's change log.</summary>
/// <param name="Call">The request id, which the reply repeats.</param>
/// <param name="From">The number of the first change to return.</param>
/// <param name="Limit">The maximum number of changes.</param>
internal sealed record ChangesRequest(int Call, long From, int Limit)
{
    /// <summary>
    /// Whether the answer must cover all that was committed before the request. Only an event store's leader knows
    /// that; its other replicas answer with an end of -1.
    /// </summary>
    internal bool IsLinearizable { get; init; }

    /// <summary>The timeline of the reply that gave <see cref="From"/>, or null.</summary>
    internal ChangeTimeline? Timeline { get; init; }

    /// <summary>Returns the reply that makes the consumer try another replica.</summary>
    public ChangesReply Decline() => new(Call, [], From, End: -1, IsWhole: false);
}

/// <summary>The reply to a <see cref="ChangesRequest"/>.</summary>
/// <param name="Call">The request id.</param>
/// <param name="Changes">
/// The changes from the requested number on, which may be none if the replica lags. For a snapshot, the latest
/// value of every key.
/// </param>
/// <param name="Next">The number to request next.</param>
/// <param name="End">The number that this replica's next change will have.</param>
/// <param name="IsWhole">
/// Whether the reply is a snapshot, because the requested changes are no longer retained.
/// </param>
internal sealed record ChangesReply(
    int Call,
    IReadOnlyList<Change> Changes,
    long Next,
    long End,
    bool IsWhole
) : ISized
{
    /// <summary>The timeline of <see cref="Next"/>, or null if the log never rolls back.</summary>
    internal ChangeTimeline? Timeline { get; init; }

    /// <summary>Whether the shard has taken part in resharding.</summary>
    internal bool HasMoves { get; init; }

    /// <summary>The size on the wire.</summary>
    public long PayloadBytes =>
        Payload.Sum(Changes, change => Payload.Mark + Payload.Of(change.Key, change.Value));
}
