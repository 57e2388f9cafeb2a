using Simulation.Components;

namespace Simulation.Messaging.Consumers;

/// <summary>The destinations of a consumer group's side effects, shared by all its members.</summary>
internal sealed class ConsumerEffects
{
    /// <summary>
    /// The group's number in idempotency keys. The groups of a topic have different numbers, because each has its
    /// own effect. Competing consumers of a queue have the same number.
    /// </summary>
    public required int Number { get; init; }

    /// <summary>The component in <c>into</c>, or null if side effects are external.</summary>
    public required ConsumerTarget? Into { get; init; }

    /// <summary>The component in <c>dead-letter</c>, or null if there is none.</summary>
    public required ConsumerTarget? DeadLetters { get; init; }

    /// <summary>Records external side effects for the audit, or null if there is a target.</summary>
    public required WriteRecorder? External { get; init; }

    /// <summary>
    /// Records the poison messages that are dead-lettered to an external topic, or null if none are.
    /// </summary>
    public required WriteRecorder? ExternalDeadLetters { get; init; }
}
