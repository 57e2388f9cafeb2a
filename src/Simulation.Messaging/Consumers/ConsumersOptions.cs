using Simulation.Components.Placement;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Histories;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Consumers;

/// <summary>Who says which member of a group takes which partitions.</summary>
public enum AssignRule
{
    /// <summary>A member, in stretches; all give everything up first.</summary>
    Range,

    /// <summary>A member, moving as few as can be; only these are given up.</summary>
    CooperativeSticky,

    /// <summary>The broker, which moves one partition after the other.</summary>
    Server,
}

/// <summary>When a group says how far it is.</summary>
public enum CommitRule
{
    /// <summary>Now and then, when a member asks for more: of what it was given before.</summary>
    Auto,

    /// <summary>Before it works on what it was given: nothing is done twice.</summary>
    Before,

    /// <summary>After it has worked on what it was given: everything is done.</summary>
    After,

    /// <summary>In one transaction with what it sends on.</summary>
    Transaction,
}

/// <summary>Where a group begins that has never said how far it is.</summary>
public enum StartRule
{
    /// <summary>With what comes from now on.</summary>
    Latest,

    /// <summary>With the first record that is still there.</summary>
    Earliest,
}

/// <summary>Which records a reader is shown.</summary>
public enum ReadRule
{
    /// <summary>All that are replicated.</summary>
    ReadUncommitted,

    /// <summary>Those of transactions only when they have committed.</summary>
    ReadCommitted,
}

/// <summary>When a consumer of a queue settles a message.</summary>
public enum SettleRule
{
    /// <summary>After it has worked on it: it comes again when the consumer dies before.</summary>
    After,

    /// <summary>As soon as it has it: it is gone when the consumer dies.</summary>
    Before,
}

/// <summary>What is done with a message that no consumer can work on.</summary>
public enum PoisonRule
{
    /// <summary>It is tried again and again.</summary>
    Retry,

    /// <summary>It is passed over.</summary>
    Skip,

    /// <summary>It is put aside, and passed over.</summary>
    DeadLetter,
}

/// <summary>What <c>kind: consumers</c> takes: a group that takes what producers send to a broker.</summary>
/// <remarks>Source of names and defaults: Apache Kafka 4.0 documentation, "Consumer Configs"; RabbitMQ 4
/// documentation, "Consumer Prefetch".</remarks>
public sealed record ConsumersOptions : IValidatedOptions
{
    /// <summary>Whose messages it takes.</summary>
    [Option("The message-broker whose messages they take.", Names = NameKind.Component)]
    public required string Of { get; init; }

    /// <summary>Where it lives.</summary>
    [Option("The nodes that members run on, in turn; none: all.", Names = NameKind.Place)]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    /// <summary>How many there are.</summary>
    [Option("How many members there are.", Min = "1", Max = "10000")]
    public int Members { get; init; } = 1;

    /// <summary>The rule that places the members.</summary>
    [Option("How to place the members" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    /// <summary>How long a message takes.</summary>
    [Option("How long a member works on a message.")]
    public Distribution Work { get; init; } = Distribution.Constant(1_000_000);

    /// <summary>Where the effects go.</summary>
    [Option(
        "The kv-store in which each message adds 1 to its key, or with 'once' writes a key of its own; or another "
            + "message-broker, to which each is sent on. None: the effect is outside, such as a mail that is sent.",
        Names = NameKind.Component
    )]
    public string? Into { get; init; }

    /// <summary>Whether the store knows what was done.</summary>
    [Option("Whether an effect is written under the message's identity, so that it happens once.")]
    public bool Once { get; init; }

    /// <summary>Who assigns partitions.</summary>
    [Option(
        "Of a log: range, where all members stop and one shares out; cooperative-sticky, where only what moves stops; "
            + "server, where the broker moves one partition after the other. range unless said."
    )]
    public AssignRule? Assign { get; init; }

    /// <summary>When offsets are committed.</summary>
    [Option(
        "Of a log: when the group says how far it is: auto (every 'commit-every'), before or after the work on what "
            + "was polled, or in a transaction with what it sends on. auto unless said."
    )]
    public CommitRule? Commit { get; init; }

    /// <summary>How often.</summary>
    [Option("With commit auto: how often; 5s unless said.", Min = "1ms")]
    public SimDuration? CommitEvery { get; init; }

    /// <summary>How long a member may be silent.</summary>
    [Option(
        "Of a log: after what silence others take over a member's partitions; 45s unless said.",
        Min = "10ms"
    )]
    public SimDuration? Session { get; init; }

    /// <summary>How often it says that it lives.</summary>
    [Option(
        "Of a log: how often a member says that it lives; 3s unless said, 5s with assign server.",
        Min = "1ms"
    )]
    public SimDuration? Heartbeat { get; init; }

    /// <summary>How long work may take between polls.</summary>
    [Option(
        "Of a log: after how long without asking for more a member leaves the group; 5m unless said.",
        Min = "1ms"
    )]
    public SimDuration? PollIntervalMax { get; init; }

    /// <summary>How many records a poll returns.</summary>
    [Option(
        "Of a log: the most records that a member takes at once; 500 unless said.",
        Min = "1",
        Max = "100000"
    )]
    public int? PollRecords { get; init; }

    /// <summary>Where it begins.</summary>
    [Option(
        "Of a log: where a group begins that has never committed: latest, with what comes from then on, or earliest. "
            + "latest unless said."
    )]
    public StartRule? Start { get; init; }

    /// <summary>What it sees.</summary>
    [Option(
        "Of a log: read-uncommitted or read-committed, without what was aborted. read-uncommitted unless said."
    )]
    public ReadRule? Isolation { get; init; }

    /// <summary>How many messages are under way.</summary>
    [Option(
        "Of a queue: how many messages a member may have that it has not settled; off: any number, 2000 of a quorum "
            + "queue.",
        Min = "1",
        Max = "65535"
    )]
    public int? Prefetch { get; init; }

    /// <summary>When it settles.</summary>
    [Option("Of a queue: whether a message is settled after the work on it or before. after unless said.")]
    public SettleRule? Settle { get; init; }

    /// <summary>How many messages nobody can work on.</summary>
    [Option("The share of messages that no member can work on; off: none.", Max = "100%")]
    public Ratio? Poison { get; init; }

    /// <summary>What becomes of them.</summary>
    [Option(
        "What members do with such a message: retry, for ever and before all others; skip; or dead-letter."
    )]
    public PoisonRule OnPoison { get; init; }

    /// <summary>Whether nobody can work on a message: the same for every consumer, and for every design.</summary>
    internal bool IsPoison(Value message) =>
        Poison is { } share && KeyHash.Of(message.ToString()) % 1_000_000 < (ulong)share.Millionths;

    /// <summary>How often a member of a log's group says that it lives.</summary>
    internal SimDuration HeartbeatOfLog => Heartbeat ?? (Assign == AssignRule.Server ? 5.Seconds : 3.Seconds);

    /// <summary>How long such a member may be silent.</summary>
    internal SimDuration SessionOfLog => Session ?? 45.Seconds;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (HeartbeatOfLog * 3 > SessionOfLog)
        {
            yield return (
                Heartbeat is null ? "session" : "heartbeat",
                $"a 'heartbeat' of {HeartbeatOfLog} is more than a third of the 'session' of {SessionOfLog}: one "
                    + "or two that are lost would cost a member its partitions"
            );
        }

        if (Once && Into is null)
        {
            yield return ("once", "somebody has to remember what was done: say a store by 'into'");
        }

        if (CommitEvery is not null && Commit is not (null or CommitRule.Auto))
        {
            yield return ("commit-every", "goes with 'commit: auto'");
        }

        if (Commit == CommitRule.Transaction && Into is null)
        {
            yield return (
                "commit",
                "a transaction needs another message-broker to send to: say it by 'into'"
            );
        }
    }

    /// <summary>What of it does not fit the broker that is asked.</summary>
    /// <param name="isLog">Whether that is a log, rather than a queue.</param>
    internal string? MisfitOf(bool isLog)
    {
        (string Key, bool IsSaid)[] ofOthers = isLog
            ? [("prefetch", Prefetch is not null), ("settle", Settle is not null)]
            :
            [
                ("assign", Assign is not null),
                ("commit", Commit is not null),
                ("commit-every", CommitEvery is not null),
                ("session", Session is not null),
                ("heartbeat", Heartbeat is not null),
                ("poll-interval-max", PollIntervalMax is not null),
                ("poll-records", PollRecords is not null),
                ("start", Start is not null),
                ("isolation", Isolation is not null),
            ];
        string[] said = [.. ofOthers.Where(one => one.IsSaid).Select(one => $"'{one.Key}'")];
        return said.Length == 0
            ? null
            : $"'{Of}' is a {(isLog ? "log" : "queue")}, whose consumers take no {string.Join(" and no ", said)}";
    }
}
