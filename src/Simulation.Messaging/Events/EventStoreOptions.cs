using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Events;

/// <summary>The replica that applications load streams from.</summary>
internal enum EventReads
{
    /// <summary>The leader, which has all committed events.</summary>
    [AlsoWritten("primary")]
    Leader,

    /// <summary>
    /// The nearest replica, which may be stale. An append based on a stale read is rejected.
    /// </summary>
    Any,
}

/// <summary>The concurrency check of an append.</summary>
internal enum ExpectRule
{
    /// <summary>
    /// The stream must still be at the version that was read. Otherwise the command is retried.
    /// </summary>
    Read,

    /// <summary>No check. Other commands may append between the read and the append.</summary>
    Any,
}

/// <summary>The options of <c>kind: event-store</c>.</summary>
/// <remarks>
/// Source of names and defaults: KurrentDB 25 documentation, "Clustering", "Networking" and "Appending
/// events". The application-side options are specific to simlab.
/// </remarks>
internal sealed record EventStoreOptions : IValidatedOptions, IVersionedChanges
{
    [Option(
        "The nodes, zones, regions or clouds in which each node runs an application that serves clients. "
            + "'placement' chooses which of these nodes hold replicas.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The number of replicas of the event log. An append commits when a majority has it.",
        Min = "1",
        Max = "9"
    )]
    [Decision(IsMain = true)]
    public int Replicas { get; init; } = ComponentKind.CopiesUsual;

    [Option("How to place the replicas of the event log" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    [Option(
        "The replica that streams are loaded from: leader, or any (the nearest, which may be stale). The "
            + "leader serves reads under a lease, so it can also be stale after a forced promotion of another "
            + "replica."
    )]
    [Decision(IsMain = true)]
    public EventReads Reads { get; init; }

    [Option(
        "The expected version of an append: read (the version that the command loaded) or any (no check, "
            + "so two commands can act on the same state)."
    )]
    [Decision(IsMain = true)]
    public ExpectRule Expect { get; init; }

    [Option("The maximum number of times that a command is retried after a version conflict.", Min = "0")]
    [Decision]
    public int Retry { get; init; } = 3;

    [Option(
        "The number of events after which a stream's state is saved as a snapshot, so that only later "
            + "events are replayed.",
        Min = "1"
    )]
    [Decision("100")]
    public int? SnapshotEvery { get; init; }

    [Option(
        "A rolling upgrade in which applications start writing a new event schema version, node by node."
    )]
    public EventSchemaOptions? Schema { get; init; }

    [Option("The time that an application takes to replay one event.", Min = "0s")]
    public SimDuration Replay { get; init; } = 10.Microseconds;

    [Option("The time that an application takes to handle a command after loading its state.")]
    public Distribution Decide { get; init; } = Distribution.Constant(0);

    [Option("The timeout of an application's call to the store, including retries.", Min = "1ms")]
    public SimDuration StoreTimeout { get; init; } = 10.Seconds;

    [Option(
        "The leader's heartbeat interval. Followers can start an election after two missed heartbeats.",
        Min = "10ms",
        Max = "365d"
    )]
    [AlsoWritten("heartbeat-interval")]
    public SimDuration Heartbeat { get; init; } = 700.Milliseconds;

    [Option("The disks of the replicas.")]
    public DiskOptions Disk { get; init; } = new();

    /// <inheritdoc/>
    bool IVersionedChanges.HasNewVersion => Schema is not null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Expect == ExpectRule.Any && Retry != new EventStoreOptions().Retry)
        {
            yield return ("retry", "has no effect with 'expect: any', because appends never conflict");
        }
    }
}
