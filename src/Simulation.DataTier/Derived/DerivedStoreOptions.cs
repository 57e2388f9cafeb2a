using System.ComponentModel;
using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Derived;

/// <summary>How writes to a database reach a derived store.</summary>
internal enum DerivationRule
{
    /// <summary>The application writes to both stores separately, without atomicity.</summary>
    DualWrites,

    /// <summary>
    /// The application writes an outbox row in the same transaction. A relay delivers the row and then
    /// deletes it.
    /// </summary>
    Outbox,

    /// <summary>A connector tails the database's change log and checkpoints its position.</summary>
    ChangeDataCapture,

    /// <summary>A projection consumes an event store's events in their global order.</summary>
    Events,
}

/// <summary>A deliberate bug that lets a scenario verify that its checker detects it.</summary>
internal enum PlantedDerivedBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>
    /// The consumer checkpoints its position before the sink has the events, so a crash can skip them.
    /// </summary>
    CheckpointFirst,
}

/// <summary>The order of the two writes in a dual write.</summary>
internal enum DualWriteOrder
{
    /// <summary>The database, then the derived store.</summary>
    SourceFirst,

    /// <summary>The derived store, then the database.</summary>
    SinkFirst,

    /// <summary>Both stores concurrently.</summary>
    Together,
}

/// <summary>The store that serves reads.</summary>
internal enum DerivedReads
{
    /// <summary>The derived store.</summary>
    Sink,

    /// <summary>The database.</summary>
    Source,
}

/// <summary>The options of <c>rebuild:</c>.</summary>
[DefaultProperty(nameof(At))]
internal sealed record RebuildOptions
{
    [Option("The time at which the rebuild starts.", Min = "1ms")]
    public required SimDuration At { get; init; }

    [Option(
        "Whether to build a second copy while the first keeps serving, and switch reads once it has "
            + "caught up (blue-green). If false, the projection replays in place and new events wait."
    )]
    public bool Beside { get; init; }
}

/// <summary>The options of a <c>derived-store</c> component.</summary>
internal sealed record DerivedStoreOptions : IDerivedStoreOptions, IValidatedOptions, IConditionalOptions
{
    private readonly SimDuration? _storeTimeout;

    [Option(
        "The source of truth that receives writes: a database with 'isolation' or 'change-log', or an event-store.",
        Names = NameKind.Component
    )]
    public required string Source { get; init; }

    [Option(
        "The store that is kept in sync with the source, such as a search index, a cache or a copy "
            + "in another cloud. With 'reads: source', it can also be a topic or queue that receives each change.",
        Names = NameKind.Component
    )]
    public required string Sink { get; init; }

    [Option(
        "How writes reach the sink: dual-writes, outbox, change-data-capture, or events (from an "
            + "event-store)."
    )]
    [Decision(IsMain = true)]
    public required DerivationRule By { get; init; }

    [Option(
        "The nodes, regions, zones or clouds to run on. Each node runs one application that serves "
            + "clients.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The node, region, zone or cloud whose first node runs the relay. Dual writes use no relay.",
        Names = NameKind.Place,
        Default = "the first application's node"
    )]
    public string? RelayOn { get; init; }

    [Option("The store that serves reads: sink or source.")]
    [Decision(IsMain = true)]
    public DerivedReads Reads { get; init; }

    [Option("The order of dual writes: source-first, sink-first or together.")]
    [Decision]
    public DualWriteOrder Order { get; init; }

    [Option("How long the relay waits after a poll that returned no events.", Min = "1ms")]
    [Decision(IsMain = true)]
    public SimDuration Poll { get; init; } = 100.Milliseconds;

    [Option("The maximum number of events that the relay fetches per poll.", Min = "1", Max = "100000")]
    [Decision]
    public int Batch { get; init; } = 100;

    [Option(
        "The maximum number of events that the relay delivers concurrently. Events for the same key "
            + "stay in order.",
        Min = "1",
        Max = "1024"
    )]
    [Decision]
    public int Lanes { get; init; } = 8;

    [Option(
        "Whether the relay skips an event if the sink already has the same or a later version of its "
            + "key. Duplicate and late events then have no effect. For a topic or queue, each message instead carries "
            + "the event's id, so that consumers with 'once' skip a duplicate."
    )]
    [Decision]
    public bool Idempotent { get; init; } = true;

    [Option("How often the consumer saves its position, with change-data-capture or events.", Min = "0ms")]
    [Decision]
    public SimDuration Checkpoint { get; init; } = 1.Seconds;

    [Option(
        "The timeout for a call to the source or the sink, including retries. A relay waits for a topic or queue as "
            + "long as a producer does.",
        Min = "1ms",
        Default = "1s, or the timeout that a calling service sets if that is longer"
    )]
    public SimDuration StoreTimeout
    {
        get => _storeTimeout ?? 1.Seconds;
        init => _storeTimeout = value;
    }

    [Option(
        "Whether to provide read-your-writes consistency, with 'by: events'. A write returns its log "
            + "position, and that client's reads wait until the sink has reached it."
    )]
    [Decision(IsMain = true)]
    public bool Tokens { get; init; }

    [Option(
        "How long a read waits for the sink to catch up before it is refused, with 'tokens'.",
        Min = "1ms"
    )]
    public SimDuration TokenWait { get; init; } = 1.Seconds;

    [Option(
        "Rebuilds the sink by replaying all events, which restores missing data. Requires 'by: "
            + "events'. A plain time is short for 'at'.",
        Key = "rebuild"
    )]
    public RebuildOptions? RebuildPlan { get; init; }

    /// <summary>
    /// The start time of the rebuild. Setting it creates an in-place <see cref="RebuildPlan"/>.
    /// </summary>
    public SimDuration? Rebuild
    {
        get => RebuildPlan?.At;
        init => RebuildPlan = value is { } at ? new RebuildOptions { At = at } : null;
    }

    [Option(
        "The time at which the projection is upgraded to read the new event 'schema'. Until then it "
            + "stops at the first new event, and later events wait. If off, it reads both versions from "
            + "the start."
    )]
    public SimDuration? UpgradeAt { get; init; }

    [Option("A deliberate bug for testing the checkers: none or checkpoint-first.")]
    public PlantedDerivedBug Planted { get; init; }

    /// <summary>Whether the sink is fed from a change log or an event log.</summary>
    internal bool FollowsLog => By is DerivationRule.ChangeDataCapture or DerivationRule.Events;

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [
            OptionCondition.Excludes(
                "'by: dual-writes'",
                By == DerivationRule.DualWrites,
                "relay-on",
                "poll",
                "batch",
                "lanes",
                "idempotent"
            ),
            OptionCondition.Requires("'by: change-data-capture' or 'by: events'", FollowsLog, "checkpoint"),
            OptionCondition.Requires("'tokens: true'", Tokens, "token-wait"),
        ];

    /// <summary>Returns the timeout of a call to a store for a client's request.</summary>
    internal SimDuration StoreTimeoutFor(KvRequest request) =>
        _storeTimeout ?? request.ExtendDefault(StoreTimeout);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Source == Sink)
        {
            yield return ("sink", "'sink' and 'source' are the same component: name a different one");
        }

        if (By != DerivationRule.DualWrites && Order != DualWriteOrder.SourceFirst)
        {
            yield return ("order", "'order' requires 'by: dual-writes'");
        }

        if (By != DerivationRule.Events && Tokens)
        {
            yield return (
                "tokens",
                "'tokens' requires 'by: events', because only events have a global order"
            );
        }

        if (By != DerivationRule.Events && Rebuild is not null)
        {
            yield return (
                "rebuild",
                "'rebuild' requires 'by: events', because only an event-store retains its full history"
            );
        }

        if (By != DerivationRule.Events && UpgradeAt is not null)
        {
            yield return (
                "upgrade-at",
                "only events have versions: set 'by: events', or remove 'upgrade-at'"
            );
        }

        if (!FollowsLog && Planted != PlantedDerivedBug.None)
        {
            yield return ("planted", "checkpoint-first requires 'by: change-data-capture' or 'by: events'");
        }
    }
}
