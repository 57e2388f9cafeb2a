using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Transactions.Shards;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Events;

/// <summary>Which replica a stream is loaded from.</summary>
public enum EventReads
{
    /// <summary>The leader, which has all that was appended.</summary>
    Leader,

    /// <summary>The nearest one, which may be behind: an append on top of what it told is refused then.</summary>
    Any,
}

/// <summary>What an append expects of its stream.</summary>
public enum ExpectRule
{
    /// <summary>The version that the decision rests on: else it is made again.</summary>
    Read,

    /// <summary>Nothing: the events of others may stand between.</summary>
    Any,
}

/// <summary>What <c>kind: event-store</c> takes.</summary>
/// <remarks>Source of names and defaults: KurrentDB 25 documentation, "Clustering", "Networking" and "Appending
/// events"; what it leaves to applications is the lab's own.</remarks>
public sealed record EventStoreOptions : IValidatedOptions, IVersionedChanges
{
    /// <summary>Where it lives.</summary>
    [Option(
        "The nodes (or all nodes of these regions, zones, clouds) with an application each, which clients ask. "
            + "'placement' chooses those with a replica. Empty: every node.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    /// <summary>How many copies there are.</summary>
    [Option(
        "How many nodes have a copy of all events; an append counts once a majority has it.",
        Min = "1",
        Max = "9"
    )]
    public int Replicas { get; init; } = ComponentKind.CopiesUsual;

    /// <summary>The rule that places the replicas of the event log.</summary>
    [Option("How to place the replicas of the event log" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    /// <summary>Whom applications load from.</summary>
    [Option(
        "Which replica a stream is loaded from: leader, or any (the nearest, which may be behind). A leader answers "
            + "while its lease runs, so that it is behind, too, where another one is promoted by force meanwhile."
    )]
    public EventReads Reads { get; init; }

    /// <summary>What appends expect.</summary>
    [Option(
        "What an append expects: read (the version that the decision rests on), or any (nothing, so that two "
            + "decisions may rest on the same state)."
    )]
    public ExpectRule Expect { get; init; }

    /// <summary>How often a command is decided again.</summary>
    [Option("How many more times a command is decided after others have appended in between.", Min = "0")]
    public int Retry { get; init; } = 3;

    /// <summary>How many events are replayed at most.</summary>
    [Option(
        "After how many events of a stream its state is written down, so that only later ones are replayed; off: "
            + "never.",
        Min = "1"
    )]
    public int? SnapshotEvery { get; init; }

    /// <summary>How events change their looks.</summary>
    [Option("When applications begin to write events of another version, node by node; off: never.")]
    public EventSchemaOptions? Schema { get; init; }

    /// <summary>How long it takes to apply one event.</summary>
    [Option("How long an application takes to replay one event.", Min = "0s")]
    public SimDuration Replay { get; init; } = 10.Microseconds;

    /// <summary>How long a decision takes.</summary>
    [Option("How long an application takes to decide, once it has the state.")]
    public Distribution Decide { get; init; } = Distribution.Constant(0);

    /// <summary>How long the store is waited for.</summary>
    [Option("How long an application waits for the store, attempts included.", Min = "1ms")]
    public SimDuration StoreTimeout { get; init; } = 10.Seconds;

    /// <summary>How often the leader says that it lives.</summary>
    [Option(
        "How often the leader tells the others that it lives; after two of these in silence they elect another.",
        Min = "10ms"
    )]
    public SimDuration Heartbeat { get; init; } = 700.Milliseconds;

    /// <summary>The disks of its nodes.</summary>
    [Option("The disks under its replicas.")]
    public DiskOptions Disk { get; init; } = new();

    /// <inheritdoc/>
    bool IVersionedChanges.HasNewVersion => Schema is not null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Expect == ExpectRule.Any && Retry != new EventStoreOptions().Retry)
        {
            yield return (
                "retry",
                "with 'expect: any' no append is refused, so that nothing is decided again"
            );
        }
    }
}
