using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Messaging;
using Simulation.Messaging.Queues.State;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Adapters;

/// <summary>The RabbitMQ declaration of a scenario's queue.</summary>
/// <param name="Arguments">The optional queue arguments, such as <c>x-max-length</c>.</param>
/// <param name="DeadLetterQueue">The dead-letter queue, or null.</param>
internal sealed record QueueDeclaration(
    IReadOnlyDictionary<string, object?> Arguments,
    QueueDeclaration? DeadLetterQueue
)
{
    /// <summary>The key that identifies the queue in histories.</summary>
    public const string Key = "q";

    /// <summary>Returns the declaration for a component, or null if the component is not a queue.</summary>
    public static QueueDeclaration? Of(ScenarioCell cell, string component) =>
        cell.Components.FirstOrDefault(one => one.Name == component)?.Options
            is MessageBrokerOptions { Mode: not BrokerMode.Log } options
            ? Of(cell, options)
            : null;

    /// <summary>Returns the names of the queue and its dead-letter queue.</summary>
    /// <param name="prefix">The run's name prefix.</param>
    public static (string Own, string Aside) QueueNamesFor(string prefix) =>
        (prefix + ".q", prefix + ".aside");

    /// <summary>Returns the queue arguments, including the dead-letter routing.</summary>
    /// <param name="prefix">The run's name prefix.</param>
    public Dictionary<string, object?> ArgumentsFor(string prefix)
    {
        var arguments = new Dictionary<string, object?>(Arguments);
        if (DeadLetterQueue is not null)
        {
            arguments.Add("x-dead-letter-exchange", "");
            arguments.Add("x-dead-letter-routing-key", QueueNamesFor(prefix).Aside);
        }

        return arguments;
    }

    private static QueueDeclaration Of(ScenarioCell cell, MessageBrokerOptions options)
    {
        bool isQuorum = options.Mode == BrokerMode.QuorumQueue;
        var arguments = new Dictionary<string, object?>
        {
            ["x-queue-type"] = isQuorum ? "quorum" : "classic",
        };
        if (isQuorum && options.Replicas is { } replicas)
        {
            arguments.Add("x-quorum-initial-group-size", replicas);
        }

        if (options.DeliveryLimit is { } limit)
        {
            arguments.Add("x-delivery-limit", limit);
        }

        if (options.Length is { } value)
        {
            arguments.Add("x-max-length", value);
        }

        if (options.Overflow is { } overflow)
        {
            arguments.Add("x-overflow", overflow == OverflowRule.DropHead ? "drop-head" : "reject-publish");
        }

        if (options.DeadLetterStrategy == DeadLetterRule.AtLeastOnce)
        {
            arguments.Add("x-dead-letter-strategy", "at-least-once");
        }

        if (options.AckTimeout is { } timeout)
        {
            arguments.Add("x-consumer-timeout", ToMilliseconds(timeout));
        }

        if (options.MessageTtl is { } ttl)
        {
            arguments.Add("x-message-ttl", ToMilliseconds(ttl));
        }

        // A run declares at most two queues, so the dead-letter queue has no further dead-letter queue.
        QueueDeclaration? deadLetter = options.DeadLetter is { } other ? Of(cell, other) : null;
        return new QueueDeclaration(
            arguments,
            deadLetter is null ? null : deadLetter with { DeadLetterQueue = null }
        );
    }

    private static long ToMilliseconds(SimDuration value) =>
        long.Parse(
            value.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture),
            CultureInfo.InvariantCulture
        );
}
