using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Events;

/// <summary>What an event says.</summary>
internal enum EventKind : byte
{
    /// <summary>One more element of a list.</summary>
    Added,

    /// <summary>Another value for a register, whatever was there.</summary>
    Set,

    /// <summary>What another stream came to: [how many events, the state after them].</summary>
    Snapshot,
}

/// <summary>Names an event for good: whoever appends it again, after a time-out say, gives it the same.</summary>
/// <param name="Operation">The command that it comes from, or what else is unique in its stream.</param>
/// <param name="Place">The step of the command, from 0.</param>
internal readonly record struct EventId(int Operation, int Place);

/// <summary>An event that is to be appended.</summary>
internal readonly record struct NewEvent(EventId Id, EventKind Kind, Value Payload)
{
    /// <summary>Whether it is of the version that applications go over to.</summary>
    public bool IsOfNewVersion { get; init; }

    /// <summary>What it takes, in bytes.</summary>
    public long SizeBytes => Components.Payload.Mark + Components.Payload.Of(Payload);
}

/// <summary>What an application asks of a replica.</summary>
/// <param name="Call">Comes back with the answer.</param>
/// <param name="Stream">The stream.</param>
internal abstract record EventRequest(int Call, string Stream);

/// <summary>Asks for the events of a stream from one on.</summary>
/// <param name="Call">Comes back with the answer.</param>
/// <param name="Stream">The stream.</param>
/// <param name="From">How many events the application has already; null to get the last one only.</param>
/// <param name="IsAnywhere">Whether a replica may answer that is behind.</param>
internal sealed record ReadStream(int Call, string Stream, int? From, bool IsAnywhere)
    : EventRequest(Call, Stream);

/// <summary>Asks to append events to a stream, all or none.</summary>
/// <param name="Call">Comes back with the answer.</param>
/// <param name="Stream">The stream.</param>
/// <param name="Expected">How many events the stream must have; null for any number.</param>
/// <param name="Events">At least one; never changed.</param>
internal sealed record AppendEvents(int Call, string Stream, int? Expected, NewEvent[] Events)
    : EventRequest(Call, Stream),
        ISized
{
    /// <inheritdoc/>
    public long PayloadBytes { get; } = Stream.Length + Payload.Sum(Events, one => one.SizeBytes);
}

/// <summary>A replica's answer.</summary>
/// <param name="Call">Of the request.</param>
internal abstract record EventReply(int Call)
{
    /// <summary>Only the leader does that.</summary>
    /// <param name="Call">Of the request.</param>
    /// <param name="Leader">Who leads as far as known.</param>
    internal sealed record NotLeading(int Call, ProcessRef? Leader) : EventReply(Call);

    /// <summary>What was asked for.</summary>
    internal sealed record Loaded(int Call, EventSlice Events) : EventReply(Call), ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Events.SizeBytes;
    }

    /// <summary>The events are in the stream.</summary>
    /// <param name="Call">Of the request.</param>
    /// <param name="Before">How many events the stream had before them.</param>
    /// <param name="Position">The place of the last of them in the order of all events, from 0.</param>
    /// <param name="IsRepeated">Whether they were there already.</param>
    internal sealed record Appended(int Call, int Before, long Position, bool IsRepeated) : EventReply(Call);

    /// <summary>Nothing was appended: the stream has another number of events than was expected.</summary>
    internal sealed record WrongVersion(int Call) : EventReply(Call);
}
