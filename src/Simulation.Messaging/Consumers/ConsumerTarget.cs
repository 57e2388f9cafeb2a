using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Consumers;

/// <summary>A component that consumers write to, and the write that each message becomes there.</summary>
/// <param name="Function">The operation that consumers send.</param>
/// <param name="Timeout">The timeout of one call, after which the message is processed again.</param>
/// <param name="Writes">Records the writes for the audit.</param>
internal sealed record ConsumerTarget(
    Component Component,
    KvFunction Function,
    SimDuration Timeout,
    WriteRecorder Writes
)
{
    /// <summary>Whether the component is a topic or queue, which receives each message unchanged.</summary>
    public bool IsBroker { get; init; }

    /// <summary>The endpoint of the service that is called, or null for its first.</summary>
    public EndpointContext? Endpoint { get; init; }

    /// <summary>Whether the component itself must apply each idempotency key at most once.</summary>
    public bool IsIdempotent { get; init; }

    /// <summary>Returns the operation for a component, or null if it supports no suitable one.</summary>
    /// <param name="serves">Returns whether the component supports an operation.</param>
    public static KvFunction? ChooseFunction(Func<KvFunction, bool> serves) =>
        serves(KvFunction.Increment) && serves(KvFunction.ReadCounter) ? KvFunction.Increment
        : serves(KvFunction.Write) ? KvFunction.Write
        : serves(KvFunction.AddElement) ? KvFunction.AddElement
        : null;

    /// <summary>Returns the key and argument of the write for a message.</summary>
    public (string Key, Value Argument) WriteFor(in Message message, IdempotencyKey identity) =>
        Function switch
        {
            KvFunction.Cas => ($"{message.Key}/done/{identity}", One(message)),
            KvFunction.Increment => (message.Key, One(message)),

            // Stores hold numbers, and a workload's payload is its producer followed by a number.
            _ when !IsBroker && message.Value.Items is [.., Value number] => (message.Key, number),
            _ => (message.Key, message.Value),
        };

    /// <summary>Returns the number 1, with the size of the message's payload.</summary>
    private static Value One(in Message message) =>
        Value.Of(
            1,
            (message.Value.Items is [.., Value number] ? number : message.Value).Size ?? ValueSize.OfNumber
        );
}
