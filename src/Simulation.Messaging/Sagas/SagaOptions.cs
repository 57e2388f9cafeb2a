using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Sagas;

/// <summary>Deliberate bugs for scenarios that test the checkers.</summary>
internal enum PlantedSagaBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>
    /// A compensation that arrives before its step leaves no record, so the late step still executes.
    /// </summary>
    UndoWithoutMark,

    /// <summary>
    /// An event is deleted from the outbox before it is published, so it is lost if the relay crashes in
    /// between.
    /// </summary>
    SentBeforeItIs,
}

/// <summary>How a saga is coordinated.</summary>
internal enum SagaRule
{
    /// <summary>An orchestrator calls each step in turn.</summary>
    Orchestration,

    /// <summary>Each service reacts to the events of the other services.</summary>
    Choreography,
}

/// <summary>The options of the transactional outbox, and of deduplication by its receivers.</summary>
/// <remarks>
/// Source of defaults: MassTransit's documentation, "Transactional Outbox": QueryDelay, QueryMessageLimit,
/// DuplicateDetectionWindow.
/// </remarks>
internal sealed record SagaOutboxOptions
{
    [Option(
        "How often outboxes are polled for committed events that a crashed sender did not publish.",
        Min = "1ms"
    )]
    public SimDuration Poll { get; init; } = 10.Seconds;

    [Option(
        "The maximum number of published events that are deleted from an outbox in one transaction.",
        Min = "1",
        Max = "10000"
    )]
    public int Batch { get; init; } = 100;

    [Option(
        "How long a service remembers received events in order to ignore duplicates. 'off' disables "
            + "deduplication.",
        Min = "1ms"
    )]
    public SimDuration? Seen { get; init; } = 1_800.Seconds;
}

/// <summary>The options of one saga step.</summary>
internal sealed record SagaStepOptions
{
    [Option(
        "The component that executes the step. With orchestration, a database, an event-store, a kv-store "
            + "that supports compare-and-set, a topic or queue to publish to, or a service in front of one of "
            + "these. With choreography, a database.",
        Names = NameKind.Component
    )]
    public required string Call { get; init; }

    [Option("Whether the step has a compensating action.")]
    public bool Undo { get; init; }

    [Option(
        "Whether this is the pivot step, after which the saga cannot be rolled back. If no step is "
            + "marked, the last step is the pivot."
    )]
    public bool Pivot { get; init; }

    [Option(
        "Whether the step locks its key in its store until the saga ends. Locking steps of other sagas "
            + "wait, so they never see partial results."
    )]
    public bool Lock { get; init; }

    [Option(
        "The percentage of sagas that the step rejects, for example because an item is out of stock. The "
            + "same sagas are rejected in every design.",
        Max = "100%"
    )]
    public Ratio Refuses { get; init; } = Ratio.Zero;

    /// <summary>
    /// Returns whether the step rejects a saga. The result is the same for every caller and design.
    /// </summary>
    /// <param name="place">The zero-based step index.</param>
    /// <param name="key">The key of the client's request.</param>
    /// <param name="value">The value of the client's request, which is unique only within its key.</param>
    internal bool Rejects(int place, string key, Value value) =>
        Refuses.Millionths > 0
        && Refuses.Happens(new RandomStream(KeyHash.Of($"{Call} {place} {key} {value}")));
}

/// <summary>The retry policy for saga steps.</summary>
internal sealed record SagaRetryOptions
{
    [Option(
        "The maximum number of retries of a step before the pivot. When they are exhausted, the saga is "
            + "compensated.",
        Min = "0",
        Default = "unlimited"
    )]
    public int? Max { get; init; }

    [Option("The backoff between attempts.")]
    public Backoff Backoff { get; init; } = new(1.Seconds, BackoffGrowth.Exponential, 100.Seconds);
}

/// <summary>The options of <c>kind: saga</c>.</summary>
/// <remarks>
/// Source of defaults: Temporal's documentation, "Retry Policies"; Stripe's API reference, "Idempotent
/// requests". Temporal has no default attempt timeout; simlab uses 10 seconds.
/// </remarks>
internal sealed record SagaOptions : IValidatedOptions
{
    private static readonly SimDuration DefaultKeyRetention = 86_400.Seconds;
    private static readonly DiskOptions DefaultDisk = new();

    [Option(
        "The nodes, zones, regions or clouds that can run an orchestrator or the step services.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "With orchestration, the number of orchestrator replicas. A majority logs each decision before "
            + "it is acted on. With choreography, the number of nodes that run each service.",
        Min = "1",
        Max = "9"
    )]
    public int Replicas { get; init; } = ComponentKind.CopiesUsual;

    [Option("How to place the replicas" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    [Option(
        "How the saga is coordinated: orchestration (an orchestrator calls each step) or choreography "
            + "(services react to each other's events on a message-broker)."
    )]
    public SagaRule By { get; init; }

    [Option(
        "The message-broker (log mode) that carries events between services (choreography).",
        Names = NameKind.Component
    )]
    public string? Through { get; init; }

    [Option(
        "The transactional outbox (choreography). Each event is committed together with its change and "
            + "published afterwards. With 'off', events are published without being stored."
    )]
    public SagaOutboxOptions? Outbox { get; init; } = new();

    [Option("The steps in execution order, such as {call: stock, undo: true}.")]
    public required IReadOnlyList<SagaStepOptions> Steps { get; init; }

    [Option("The timeout of one attempt at a step.", Min = "1ms")]
    public SimDuration AttemptTimeout { get; init; } = 10.Seconds;

    [Option("The retry policy for steps that time out or fail temporarily.")]
    public SagaRetryOptions Retry { get; init; } = new();

    [Option(
        "How long participants retain idempotency keys, which make a retried step take effect only once. "
            + "'off' disables idempotency keys.",
        Min = "1ms"
    )]
    public SimDuration? Keys { get; init; } = DefaultKeyRetention;

    [Option(
        "The delay after a saga ends before every participant's state is read for the checker. The audit "
            + "sends no requests, so it adds no load. A step that a store loses later counts as missing. "
            + "'off' disables the audit."
    )]
    public SimDuration? Audit { get; init; } = 5.Seconds;

    [Option("The disks of the orchestrators (orchestration).")]
    public DiskOptions Disk { get; init; } = DefaultDisk;

    [Option(
        "A deliberate bug for testing the checkers: none, undo-without-mark (an early compensation "
            + "leaves no record) or sent-before-it-is (an outbox row is deleted before it is published)."
    )]
    public PlantedSagaBug Planted { get; init; }

    /// <summary>The zero-based index of the pivot step.</summary>
    internal int PivotIndex
    {
        get
        {
            int pivot = Steps.ToList().FindIndex(step => step.Pivot);
            return pivot < 0 ? Steps.Count - 1 : pivot;
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Steps.Count == 0)
        {
            yield return ("steps", "a saga needs at least one step");
            yield break;
        }

        foreach (
            (string Key, string Message) problem in By == SagaRule.Orchestration
                ? ValidateOrchestration()
                : ValidateChoreography()
        )
        {
            yield return problem;
        }

        if (Steps.Count(step => step.Pivot) > 1)
        {
            yield return ("steps", "only one step can be the 'pivot'");
        }

        foreach (SagaStepOptions step in Steps.Take(PivotIndex).Where(step => !step.Undo))
        {
            yield return (
                "steps",
                $"'{step.Call}' comes before the pivot and may have to be compensated, so it needs "
                    + $"'undo: true'"
            );
        }

        foreach (
            SagaStepOptions step in Steps.Skip(PivotIndex + 1).Where(step => step.Refuses.Millionths > 0)
        )
        {
            yield return (
                "steps",
                $"'{step.Call}' comes after the pivot and is retried until it succeeds, so it cannot "
                    + $"have 'refuses'"
            );
        }
    }

    private IEnumerable<(string Key, string Message)> ValidateOrchestration()
    {
        if (Through is not null)
        {
            yield return (
                "through",
                "applies only with 'by: choreography', because an orchestrator calls each step directly"
            );
        }

        if (Outbox != new SagaOutboxOptions())
        {
            yield return (
                "outbox",
                "applies only with 'by: choreography', because an orchestrator logs each decision "
                    + "before acting"
            );
        }

        if (Planted == PlantedSagaBug.SentBeforeItIs)
        {
            yield return ("planted", "sent-before-it-is applies only with 'by: choreography'");
        }
    }

    private IEnumerable<(string Key, string Message)> ValidateChoreography()
    {
        if (Through is null)
        {
            yield return (
                "through",
                "choreographed services exchange events through a message-broker; set 'through'"
            );
        }

        if (!ReferenceEquals(Disk, DefaultDisk))
        {
            yield return (
                "disk",
                "applies only with 'by: orchestration', because choreographed services keep their state "
                    + "in their databases"
            );
        }

        if (Steps.Any(step => step.Lock))
        {
            yield return (
                "steps",
                "'lock' applies only with 'by: orchestration', because only an orchestrator can release "
                    + "locks when a saga ends"
            );
        }

        if (Retry.Max is not null)
        {
            yield return (
                "retry",
                "'max' applies only with 'by: orchestration', because only an orchestrator can give "
                    + "up on a step"
            );
        }

        if (Outbox is not null && Keys != DefaultKeyRetention)
        {
            yield return ("keys", "has no effect with an outbox; set 'seen' under 'outbox' instead");
        }

        if (Planted != PlantedSagaBug.None && (Planted == PlantedSagaBug.UndoWithoutMark || Outbox is null))
        {
            yield return (
                "planted",
                "choreography supports only sent-before-it-is, which requires an outbox"
            );
        }
    }
}
