using Simulation.Kernel.Time;

namespace Simulation.Components.Queues.State;

/// <summary>The options of a queue, with defaults applied.</summary>
internal sealed record QueueRules
{
    /// <summary>Whether this is a quorum queue.</summary>
    public bool IsReplicated { get; init; } = true;

    /// <summary>
    /// The number of failed deliveries allowed before a message is dead-lettered. Null means unlimited.
    /// </summary>
    public int? DeliveryLimit { get; init; } = 20;

    /// <summary>The maximum number of ready messages. Null means unlimited.</summary>
    public int? MaxLength { get; init; }

    /// <summary>The maximum total size of the bodies of the ready messages. Null means unlimited.</summary>
    public long? MaxBytes { get; init; }

    /// <summary>The highest priority of a classic queue, up to 255. With zero, priorities are ignored.</summary>
    public int MaxPriority { get; init; }

    /// <summary>Whether a full queue rejects new messages instead of dropping its oldest.</summary>
    public bool RejectsOverflow { get; init; }

    /// <summary>Whether dead letters are retained until the dead-letter queue confirms them.</summary>
    public bool RetainsDeadLetters { get; init; }

    /// <summary>The time after which a ready message expires. Null means never.</summary>
    public SimDuration? MessageTtl { get; init; }

    /// <summary>The number of messages above which a broker raises a memory alarm. Null means no limit.</summary>
    public long? MemoryLimitMessages { get; init; }

    /// <summary>The acknowledgement timeout. Null means none.</summary>
    public SimDuration? AckTimeout { get; init; }
}
