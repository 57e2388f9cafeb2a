using Simulation.Kernel.Time;

namespace Simulation.Components;

/// <summary>One event in the life of a write.</summary>
/// <param name="Time">The true simulated time.</param>
/// <param name="Route">The index in <see cref="WriteLedger.Routes"/>.</param>
/// <param name="Event">What happened.</param>
/// <param name="Write">The write's number.</param>
/// <param name="Parent">The number of the write that caused it. Set only when the write is sent or performed.</param>
internal readonly record struct LedgerEntry(
    SimTime Time,
    int Route,
    LedgerEvent Event,
    int Write,
    int Parent
);

/// <summary>The writes that one component sends to another for one purpose.</summary>
/// <param name="Caller">The name of the sending component.</param>
/// <param name="Target">The name of the receiving component.</param>
/// <param name="Step">The caller's step, or the cause if a broker removes messages. May be empty.</param>
/// <param name="Kind">How the audit counts the writes.</param>
internal readonly record struct WriteRoute(string Caller, string Target, string Step, WriteKind Kind)
{
    /// <summary>The workload whose operations cause the writes, or null if the flows of writes show it.</summary>
    public string? Workload { get; init; }

    /// <summary>The number of keys that a script's transaction writes, or 0 for another write.</summary>
    public int KeyCount { get; init; }
}

/// <summary>How the audit counts a write.</summary>
internal enum WriteKind
{
    /// <summary>An effect of its parent.</summary>
    Effect,

    /// <summary>A message that is moved to a dead-letter queue. Its parent counts as delivered.</summary>
    DeadLetter,

    /// <summary>The compensation of a saga step.</summary>
    Compensation,

    /// <summary>A record in a Kafka transaction. It stays in the log after an abort, but is then no effect.</summary>
    Transactional,

    /// <summary>The own write of an endpoint's step. Its parent may be a read.</summary>
    OfStep,

    /// <summary>A script's call. Its parent may be a read, and its caller is empty for a workload.</summary>
    OfScript,

    /// <summary>A script's call that is not traced to a client. Its loss makes the audit unknown.</summary>
    Untraced,
}

/// <summary>What a <see cref="LedgerEntry"/> records.</summary>
internal enum LedgerEvent
{
    /// <summary>The caller sent the write.</summary>
    Sent,

    /// <summary>The caller received an acknowledgement.</summary>
    Acknowledged,

    /// <summary>The caller learned that the write had no effect.</summary>
    Refused,

    /// <summary>The caller applied an effect of the write outside any simulated store.</summary>
    Performed,

    /// <summary>A broker discarded the message without delivering it.</summary>
    Dropped,

    /// <summary>A broker removed the message because its TTL or retention period had passed.</summary>
    Expired,

    /// <summary>A broker removed the record because a later one has the same key.</summary>
    Compacted,

    /// <summary>The request with this number took the route's write step, and succeeded.</summary>
    StepTaken,

    /// <summary>The identity of the script's write that is sent next, in place of the parent.</summary>
    Identified,

    /// <summary>A broker has received a message again that it had dropped.</summary>
    Resent,
}
