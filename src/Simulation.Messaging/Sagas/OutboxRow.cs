using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Sagas;

/// <summary>An unsent event in an outbox.</summary>
/// <param name="Place">The zero-based index of the step whose database holds the row.</param>
/// <param name="Key">The row's key.</param>
/// <param name="Since">When the row was written, by the writer's clock.</param>
internal sealed record OutboxRow(int Place, string Key, SagaEvent Event, SimTime Since)
{
    /// <summary>Encodes the row for the database.</summary>
    public Value ToValue() => Value.Of(Value.Of(Since.Nanoseconds), Event.ToValue());

    /// <summary>Decodes a key-value pair from a range read.</summary>
    public static OutboxRow Of(int place, Value found)
    {
        ReadOnlySpan<Value> row = found.Items[1].Items;
        return new OutboxRow(
            place,
            found.Items[0].AsText!,
            SagaEvent.Of(row[1]),
            new SimTime(row[0].AsNumber)
        );
    }
}

/// <summary>
/// Notifies the local gateway of a committed event, so that it is published without waiting for a poll.
/// </summary>
/// <param name="Row">The event's outbox row, or null if there is no outbox.</param>
internal sealed record Committed(SagaEvent Event, OutboxRow? Row) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Of(Event.ToValue());
}

/// <summary>Notifies the gateways that a saga has ended, so that its client can be answered.</summary>
/// <param name="IsDone">True if the saga completed, and false if it was compensated.</param>
internal sealed record SagaEnded(int Saga, bool IsDone);

/// <summary>Asks another gateway for the <see cref="SagaEnded"/> that the sender may have missed.</summary>
internal sealed record SagaOutcomeRequest(int Saga);
