using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>A message as seen by its consumer.</summary>
/// <param name="Source">The name of its partition or queue in the history.</param>
/// <param name="Key">The message key.</param>
/// <param name="Value">The payload. Only the payloads of a <c>messages</c> workload are unique.</param>
/// <param name="Write">The number under which the broker stores the message.</param>
/// <param name="Identity">The idempotency key, or null if the message came straight from a workload.</param>
internal readonly record struct Message(
    string Source,
    string Key,
    Value Value,
    int Write,
    IdempotencyKey? Identity
)
{
    /// <summary>The client number in the idempotency key of a workload's message. No other client has it.</summary>
    private const int WorkloadClient = int.MinValue;

    /// <summary>The queue that dead-lettered the message, or null if it is not a dead letter.</summary>
    public string? DeadLetteredBy { get; init; }

    /// <summary>A hash that is the same for every copy of the message, in every topic and queue.</summary>
    public ulong Hash =>
        KeyHash.Of(
            Identity is null or { Client: WorkloadClient }
                ? Value.ToString()
                : (Identity with { Step = 0 }).ToString()
        );

    /// <summary>Returns the message of a record that was fetched from a topic.</summary>
    public static Message Of(LogLayout topic, in FetchedRecord fetched) =>
        new(
            topic.KeyOf(fetched.Partition),
            fetched.Record.Key,
            fetched.Record.Value,
            fetched.Record.Write,
            fetched.Record.Identity
        );

    /// <summary>Returns the idempotency key of a write that this message causes.</summary>
    /// <param name="consumer">A positive number that distinguishes independent consumers of the message.</param>
    public IdempotencyKey KeyOfEffect(int consumer)
    {
        // A payload is unique within its workload, but a dead-letter queue can serve several workloads.
        IdempotencyKey own = Identity
            ?? new(WorkloadClient, unchecked((long)KeyHash.Of($"{DeadLetteredBy}{Value}")));
        return own with { Step = unchecked((own.Step * 1_000_003) + consumer) };
    }
}
