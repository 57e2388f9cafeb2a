using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Histories;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Consumers;

/// <summary>The partition assignment strategy of a consumer group.</summary>
internal enum AssignRule
{
    /// <summary>
    /// The group leader assigns contiguous ranges. All members first revoke all their partitions.
    /// </summary>
    Range,

    /// <summary>The group leader moves as few partitions as possible, and only those are revoked.</summary>
    CooperativeSticky,

    /// <summary>The broker moves partitions incrementally, as in KIP-848.</summary>
    Server,
}

/// <summary>When a consumer group commits offsets.</summary>
internal enum CommitRule
{
    /// <summary>Periodically during a poll, for the records returned by earlier polls.</summary>
    Auto,

    /// <summary>Before processing the polled records (at most once).</summary>
    Before,

    /// <summary>After processing the polled records (at least once).</summary>
    After,

    /// <summary>In the same transaction as the output records (exactly once).</summary>
    Transaction,
}

/// <summary>Where a group starts reading if it has no committed offset (<c>auto.offset.reset</c>).</summary>
internal enum StartRule
{
    /// <summary>At the end of the log.</summary>
    Latest,

    /// <summary>At the oldest retained record.</summary>
    Earliest,
}

/// <summary>The consumer's isolation level (<c>isolation.level</c>).</summary>
internal enum ReadRule
{
    /// <summary>All records below the high watermark are visible.</summary>
    ReadUncommitted,

    /// <summary>Transactional records are visible only after their transaction commits.</summary>
    ReadCommitted,
}

/// <summary>When a queue consumer acknowledges a message.</summary>
internal enum SettleRule
{
    /// <summary>After processing. The message is redelivered if the consumer crashes first.</summary>
    After,

    /// <summary>On receipt. The message is lost if the consumer crashes before processing it.</summary>
    Before,
}

/// <summary>How consumers handle a poison message, which none of them can process.</summary>
internal enum PoisonRule
{
    /// <summary>Retry the message indefinitely.</summary>
    Retry,

    /// <summary>Skip the message.</summary>
    Skip,

    /// <summary>Dead-letter the message and continue.</summary>
    DeadLetter,

    /// <summary>Crash the consumer's process, which then restarts.</summary>
    Crash,
}

/// <summary>
/// The options of <c>kind: consumers</c>, a consumer group that reads from a message broker.
/// </summary>
/// <remarks>
/// Source of names and defaults: Apache Kafka 4.0 documentation, "Consumer Configs"; RabbitMQ 4
/// documentation, "Consumer Prefetch".
/// </remarks>
internal sealed record ConsumersOptions : IEndpointCaller, IValidatedOptions
{
    [Option("The message-broker to consume from.", Names = NameKind.Component)]
    public required string Of { get; init; }

    [Option("The nodes that members can run on.", Names = NameKind.Place, Default = "all nodes")]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("The number of consumers in the group.", Min = "1", Max = "10000")]
    [Decision(IsMain = true)]
    public int Members { get; init; } = 1;

    [Option("How to place the members" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    [Option("The processing time per message.")]
    public Distribution Work { get; init; } = Distribution.Constant(1_000_000);

    [Option(
        "The component that receives each message's side effect. A topic or queue receives the message. In a "
            + "store, directly or through a service or cache, a message increments its key, or overwrites it if "
            + "the store has no counters. A failed write is retried. If omitted, the side effect is external, "
            + "such as sending an email.",
        Names = NameKind.Component
    )]
    public string? Into { get; init; }

    [Option(
        "The endpoint that handles each message, if 'into' is a service.",
        Default = "its first endpoint"
    )]
    public string? Endpoint { get; init; }

    string? IEndpointCaller.Callee => Into;

    [Option(
        "Whether the consumer is idempotent: it stores each side effect under the message's idempotency key, so a "
            + "redelivery or a client's retry has no effect. 'into' must support compare-and-set."
    )]
    [Decision(IsMain = true)]
    public bool Once { get; init; }

    [Option(
        "The timeout of a write to 'into', after which the write is retried. Does not apply to a topic or queue.",
        Min = "1ms",
        Max = "1h",
        Default = "1s"
    )]
    [Decision]
    public SimDuration? CallTimeout { get; init; }

    [Option(
        "The partition assignment strategy (log mode): range (all members stop during a rebalance), "
            + "cooperative-sticky (only partitions that move are paused) or server (the broker moves "
            + "partitions incrementally).",
        Default = "range"
    )]
    [Decision(IsMain = true)]
    public AssignRule? Assign { get; init; }

    [Option(
        "When consumers commit offsets (log mode): auto (every 'commit-every'), before or after "
            + "processing the polled records, or transaction (atomically with the output records).",
        Default = "auto"
    )]
    [Decision(IsMain = true)]
    public CommitRule? Commit { get; init; }

    [Option("The interval between offset commits with 'commit: auto'.", Min = "1ms", Default = "5s")]
    [Decision]
    public SimDuration? CommitEvery { get; init; }

    [Option(
        "The session timeout (log mode). A member that sends no heartbeat for this long loses its "
            + "partitions.",
        Min = "10ms",
        Default = "45s"
    )]
    [Decision(IsMain = true)]
    public SimDuration? Session { get; init; }

    [Option(
        "The interval between a member's heartbeats (log mode).",
        Min = "1ms",
        Default = "3s, or 5s with 'assign: server'"
    )]
    [AlsoWritten("heartbeat-interval")]
    public SimDuration? Heartbeat { get; init; }

    [Option(
        "Enables static membership (log mode). Each member's instance ID is this name and its index. A member "
            + "that restarts within 'session' gets its partitions back without a rebalance."
    )]
    [Decision("member")]
    public string? InstanceId { get; init; }

    [Option(
        "The interval between metadata refreshes in the absence of errors (log mode). The group rebalances when "
            + "its leader finds added partitions. With 'assign: server', the broker finds them immediately.",
        Min = "100ms",
        Default = "5m"
    )]
    public SimDuration? MetadataMaxAge { get; init; }

    [Option(
        "How long a consumer waits for a broker or its group coordinator before it tries again (log mode). "
            + "It also leaves a coordinator that has been silent for 'session'.",
        Min = "1s",
        Default = "30s"
    )]
    public SimDuration? RequestTimeout { get; init; }

    [Option(
        "The maximum time between polls (log mode). A member that takes longer leaves the group.",
        Min = "1ms",
        Default = "5m"
    )]
    [Decision]
    public SimDuration? PollIntervalMax { get; init; }

    [Option(
        "The maximum number of records that one poll returns (log mode).",
        Min = "1",
        Max = "100000",
        Default = "500"
    )]
    [Decision("10")]
    public int? PollRecords { get; init; }

    [Option(
        "Where a group without a committed offset starts reading (log mode): latest (the end of the log) "
            + "or earliest (the oldest retained record).",
        Default = "latest"
    )]
    [Decision]
    public StartRule? Start { get; init; }

    [Option(
        "The isolation level (log mode): read-uncommitted, or read-committed, which hides records of "
            + "open and aborted transactions.",
        Default = "read-uncommitted"
    )]
    [Decision]
    public ReadRule? Isolation { get; init; }

    [Option(
        "The maximum number of unacknowledged messages per consumer (queue mode).",
        Min = "1",
        Max = "65535",
        Default = "unlimited, or 2000 for a quorum queue"
    )]
    [Decision("1", "10")]
    public int? Prefetch { get; init; }

    [Option(
        "Whether a consumer acknowledges a message after or before processing it (queue mode).",
        Default = "after"
    )]
    [Decision]
    public SettleRule? Settle { get; init; }

    [Option(
        "How long a consumer that lost its connection waits before it connects to the next broker (queue mode), "
            + "like NetworkRecoveryInterval of RabbitMQ's .NET client.",
        Min = "1ms",
        Default = "5s"
    )]
    public SimDuration? ReconnectAfter { get; init; }

    [Option("The percentage of poison messages, which no consumer can process.", Max = "100%")]
    public Ratio? Poison { get; init; }

    [Option(
        "How consumers handle a poison message: retry (indefinitely, ahead of later messages), skip, "
            + "dead-letter or crash (the process dies with its unacknowledged messages and restarts)."
    )]
    [Decision]
    public PoisonRule OnPoison { get; init; }

    [Option("The delay before a consumer restarts, with 'on-poison: crash'.", Min = "1ms", Default = "1s")]
    public SimDuration? RestartAfter { get; init; }

    [Option(
        "The topic, queue or store that receives poison messages with 'on-poison: dead-letter', like Kafka "
            + "Connect's errors.deadletterqueue.topic.name (log mode). If omitted, it is outside the scenario.",
        Names = NameKind.Component
    )]
    public string? DeadLetter { get; init; }

    /// <summary>The components that the consumers write to.</summary>
    internal IReadOnlyList<string> Targets => [.. new[] { DeadLetter, Into }.OfType<string>()];

    /// <summary>
    /// Returns whether a message is poison. The result is the same for every consumer and design.
    /// </summary>
    internal bool IsPoison(in Message message) => Poison is not null && IsPoison(message.Hash);

    /// <summary>Returns whether a workload's message with the given payload is poison.</summary>
    public bool IsPoison(Value payload) => Poison is not null && IsPoison(KeyHash.Of(payload.ToString()));

    private bool IsPoison(ulong hash) => hash % 1_000_000 < (ulong)Poison!.Value.Millionths;

    /// <summary>The effective heartbeat interval of a log consumer.</summary>
    internal SimDuration EffectiveHeartbeat =>
        Heartbeat ?? (Assign == AssignRule.Server ? 5.Seconds : 3.Seconds);

    internal SimDuration EffectiveRestartAfter => RestartAfter ?? 1.Seconds;

    /// <summary>The effective session timeout of a log consumer.</summary>
    internal SimDuration EffectiveSession => Session ?? 45.Seconds;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (EffectiveHeartbeat * 3 > EffectiveSession)
        {
            yield return (
                Heartbeat is null ? "session" : "heartbeat",
                $"'heartbeat' ({EffectiveHeartbeat}) is more than a third of 'session' ({EffectiveSession}), "
                    + $"so one or two lost heartbeats would cause a rebalance; lower 'heartbeat' or raise "
                    + $"'session'"
            );
        }

        if (Once && Into is null)
        {
            yield return ("once", "deduplication needs a store for the processed message IDs; set 'into'");
        }

        if ((CallTimeout is not null || Endpoint is not null) && Into is null)
        {
            yield return (Endpoint is null ? "call-timeout" : "endpoint", "applies only with 'into'");
        }

        if (DeadLetter is not null && OnPoison != PoisonRule.DeadLetter)
        {
            yield return ("dead-letter", "applies only with 'on-poison: dead-letter'");
        }

        if (DeadLetter == Of)
        {
            yield return ("dead-letter", "must differ from 'of', or poison messages would circulate forever");
        }

        if (RestartAfter is not null && OnPoison != PoisonRule.Crash)
        {
            yield return ("restart-after", "applies only with 'on-poison: crash'");
        }

        if (InstanceId is "false" or "")
        {
            yield return (
                "instance-id",
                "must be a name, such as 'worker'; write 'off' for dynamic membership"
            );
        }

        if (CommitEvery is not null && Commit is not (null or CommitRule.Auto))
        {
            yield return ("commit-every", "applies only with 'commit: auto'");
        }

        if (Commit == CommitRule.Transaction && Into is null)
        {
            yield return ("commit", "a transaction needs another message-broker for its output; set 'into'");
        }
    }

    /// <summary>
    /// Returns an error naming the options that do not apply to the broker's mode, or null if all apply.
    /// </summary>
    internal string? FindIncompatibility(bool isLog)
    {
        (string Key, bool IsSaid)[] otherModeOptions = isLog
            ?
            [
                ("prefetch", Prefetch is not null),
                ("settle", Settle is not null),
                ("reconnect-after", ReconnectAfter is not null),
            ]
            :
            [
                ("assign", Assign is not null),
                ("commit", Commit is not null),
                ("commit-every", CommitEvery is not null),
                ("session", Session is not null),
                ("heartbeat", Heartbeat is not null),
                ("poll-interval-max", PollIntervalMax is not null),
                ("poll-records", PollRecords is not null),
                ("instance-id", InstanceId is not null),
                ("metadata-max-age", MetadataMaxAge is not null),
                ("request-timeout", RequestTimeout is not null),
                ("start", Start is not null),
                ("isolation", Isolation is not null),
                ("dead-letter", DeadLetter is not null),
            ];
        string[] unsupported = [.. otherModeOptions.Where(one => one.IsSaid).Select(one => $"'{one.Key}'")];
        return unsupported.Length == 0
            ? null
            : $"'{Of}' is a {(isLog ? "log" : "queue")}, so its consumers do not support "
                + string.Join(" or ", unsupported)
                + (!isLog && DeadLetter is not null ? $"; set 'dead-letter' on '{Of}' instead" : "");
    }
}
