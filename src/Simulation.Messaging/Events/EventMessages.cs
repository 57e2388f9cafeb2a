using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Events;

/// <summary>The type of an event.</summary>
internal enum EventKind : byte
{
    /// <summary>Appends an element to a list.</summary>
    Added,

    /// <summary>Overwrites a register.</summary>
    Set,

    /// <summary>A snapshot of another stream: [version, state at that version].</summary>
    Snapshot,
}

/// <summary>The ID of an event. It stays the same across retries, which makes appends idempotent.</summary>
/// <param name="Operation">The originating command, or another number that is unique within the
/// stream.</param>
/// <param name="Place">The zero-based index of the step in the command.</param>
internal readonly record struct EventId(int Operation, int Place);

/// <summary>An event to append.</summary>
internal readonly record struct NewEvent(EventId Id, EventKind Kind, Value Payload)
{
    /// <summary>Whether the event uses the new schema version.</summary>
    public bool IsOfNewVersion { get; init; }

    public long SizeBytes => Simulation.Components.Payload.Mark + Simulation.Components.Payload.Of(Payload);
}

/// <summary>A request from an application to a replica.</summary>
/// <param name="Call">The call number, echoed in the reply.</param>
/// <param name="Stream">The stream name.</param>
internal closed record EventRequest(int Call, string Stream);

/// <summary>Requests a stream's events.</summary>
/// <param name="Call">The call number, echoed in the reply.</param>
/// <param name="Stream">The stream name.</param>
/// <param name="From">The number of events to skip, or null to read only the last event.</param>
/// <param name="IsAnywhere">Whether a possibly stale follower may answer.</param>
internal sealed record ReadStream(int Call, string Stream, int? From, bool IsAnywhere)
    : EventRequest(Call, Stream);

/// <summary>Requests an atomic append to a stream.</summary>
/// <param name="Call">The call number, echoed in the reply.</param>
/// <param name="Stream">The stream name.</param>
/// <param name="Expected">The expected stream version (its event count), or null to skip the check.</param>
/// <param name="Events">The events. The array is never empty or modified.</param>
internal sealed record AppendEvents(int Call, string Stream, int? Expected, NewEvent[] Events)
    : EventRequest(Call, Stream),
        ISized
{
    /// <inheritdoc/>
    public long PayloadBytes { get; } = Stream.Length + Payload.Sum(Events, one => one.SizeBytes);
}

/// <summary>A replica's reply to the request with the same call number.</summary>
internal closed record EventReply(int Call)
{
    /// <summary>Rejects a request that needs the leader, and names the leader if it is known.</summary>
    internal sealed record NotLeading(int Call, ProcessRef? Leader) : EventReply(Call);

    /// <summary>The requested events.</summary>
    internal sealed record Loaded(int Call, EventSlice Events) : EventReply(Call), ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Events.SizeBytes;
    }

    /// <summary>Confirms an append.</summary>
    /// <param name="Call">The request's call number.</param>
    /// <param name="Before">The stream version before the append.</param>
    /// <param name="Position">The zero-based global position of the last event.</param>
    /// <param name="IsRepeated">Whether the append was a duplicate.</param>
    internal sealed record Appended(int Call, int Before, long Position, bool IsRepeated) : EventReply(Call);

    /// <summary>Rejects an append because the stream is not at the expected version.</summary>
    internal sealed record WrongVersion(int Call) : EventReply(Call);
}
