using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.PrimaryBackup;

/// <summary>What can be chosen about a primary-backup store.</summary>
public sealed record PrimaryBackupOptions : IValidatedOptions
{
    /// <summary>What a write waits for.</summary>
    [Option(
        "What a write waits for: the primary's disk (async), some backups too (semi-sync), all in view (sync)."
    )]
    public ReplicationMode Mode { get; init; } = ReplicationMode.Async;

    /// <summary>With semi-sync, how many backups must have synced a write.</summary>
    [Option(
        "With mode: semi-sync, how many backups must have synced a write before it is acknowledged.",
        Min = "1"
    )]
    public int SyncBackups { get; init; } = 1;

    /// <summary>With semi-sync, when the primary goes on without silent backups; null for never.</summary>
    [Option(
        "With mode: semi-sync, how long a silent backup keeps writes waiting before the primary goes on without it, as "
            + "MySQL does after 10s; off: indefinitely, except that replication.mode: semi-sync without ack-across "
            + "implies 10s.",
        Min = "10ms"
    )]
    public SimDuration? GoAloneAfter { get; init; }

    /// <summary>The replicas that only vote.</summary>
    [Option(
        "The nodes (or all of these regions, zones, clouds) whose replicas only vote: they hold no data, but "
            + "let one of two sides have a majority.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Witnesses { get; init; } = [];

    /// <summary>Where the primary is.</summary>
    [Option(
        "The node, region, zone or cloud whose first replica is the primary at the beginning, and to which the role "
            + "goes back by fail-back; off: the first node of all.",
        Names = NameKind.Place
    )]
    public string? Primary { get; init; }

    /// <summary>When the role goes back to where it belongs; null for when somebody says so.</summary>
    [Option(
        "With primary, when the role goes back there after a failover; off: when the fault fail-back says so."
    )]
    public FailBackOptions? FailBack { get; init; }

    /// <summary>How long new records wait before they are shipped; null for not at all.</summary>
    [Option(
        "With mode: async, how long the primary gathers writes before it ships them, drawn each time; "
            + "off: each write is shipped at once."
    )]
    public Distribution? Lag { get; init; }

    /// <summary>What becoming primary takes.</summary>
    [Option("What it takes to make a backup primary, beside the election.")]
    public PromotionOptions Promotion { get; init; } = new();

    /// <summary>How long a primary that is back in time needs to serve again; null where it is elected as any
    /// other.</summary>
    [Option(
        "How long a primary that is back before anybody replaced it needs until it serves again, without an election "
            + "and with what it has kept: as Redis, or PostgreSQL that Patroni starts in place; off: it has lost its "
            + "role, and all wait for an election."
    )]
    public Distribution? ResumesAfter { get; init; }

    /// <summary>How long a primary goes on once it could know of its successor.</summary>
    [Option(
        "How long a primary that was replaced while it was cut off goes on serving whoever reaches it, once the link "
            + "is whole again: 10s as Redis, which Sentinels leave alone for so long; 0s: it gives up at once.",
        Min = "0s"
    )]
    public SimDuration DemotedAfter { get; init; }

    /// <summary>Whether a backup that took over waits for others as the primary before it did.</summary>
    [Option(
        "With mode: semi-sync or sync, whether a backup that took over waits for backups of its own as the primary "
            + "before it did, and shows nothing until then; false as PostgreSQL, whose standby has no "
            + "synchronous_standby_names unless it was given some."
    )]
    public bool PromotedWaits { get; init; } = true;

    /// <summary>What a replica finds again after a restart.</summary>
    [Option(
        "What a replica that starts again finds on its disk: all that was synced (log), or nothing, as Redis with "
            + "save \"\" and appendonly no (none). Then no write waits for a disk."
    )]
    public Persistence Persistence { get; init; }

    /// <summary>Who answers reads.</summary>
    [Option("Who answers reads: the primary alone, or any replica from what it has.")]
    public ReadSource Reads { get; init; } = ReadSource.Primary;

    /// <summary>How often the primary shows that it lives.</summary>
    [Option("How often the primary shows its backups that it lives.", Min = "1ms")]
    public SimDuration HeartbeatInterval { get; init; } = 100.Milliseconds;

    /// <summary>How long a backup waits for the primary before it may stand for election, or vote.</summary>
    [Option(
        "The least silence of the primary after which a backup stands for election; how much longer it may wait is up "
            + "to election-spread.",
        Min = "10ms"
    )]
    public SimDuration ElectionTimeout { get; init; } = 1.Seconds;

    /// <summary>How much longer a backup waits at most.</summary>
    [Option(
        "How much longer than election-timeout a backup waits at most, drawn each time, so that two of them seldom "
            + "stand at once.",
        Min = "1%",
        Max = "100%"
    )]
    public Ratio ElectionSpread { get; init; } = Ratio.One;

    /// <summary>When a primary without a majority stops; null for never, so that it goes on until it hears of
    /// a successor.</summary>
    [Option(
        "How long a primary may be without contact to a majority before it demotes itself. off: an isolated primary "
            + "keeps acknowledging writes that a failover then loses. The patroni preset sets 15s.",
        Min = "10ms"
    )]
    public SimDuration? StepDownAfter { get; init; }

    /// <summary>With sync, when a silent backup leaves the view.</summary>
    [Option(
        "With mode: sync, how long a silent backup keeps writes waiting before it leaves the view.",
        Min = "10ms"
    )]
    public SimDuration ViewTimeout { get; init; } = 500.Milliseconds;

    /// <summary>How many records the log keeps for backups that lag; one that lags more gets a full
    /// copy.</summary>
    [Option(
        "How many log records are kept for backups that lag; one that lags more gets a full copy.",
        Min = "1"
    )]
    public int LogKept { get; init; } = 10_000;

    /// <summary>A mistake made on purpose, for scenarios that show that a checker notices; null for
    /// none.</summary>
    [Option("A bug planted on purpose, to show that the checkers notice it; none by default.")]
    public PlantedBug? Planted { get; init; }

    /// <summary>The failover preset that these settings began with; null for none.</summary>
    internal string? Preset { get; init; }

    /// <summary>The value of <c>replication.ack-across</c>; null if any backup may acknowledge a write.</summary>
    internal FailureDomain? AckAcross { get; init; }

    /// <summary>Whether a setting other than witnesses is changed. Those affect placement in any protocol.</summary>
    internal bool HasProtocolSettings =>
        !Promotion.IsImmediate
        || this with { Witnesses = [], Promotion = new() } != new PrimaryBackupOptions();

    /// <summary>After which silence writes no longer wait for a backup; null where they never do, or always.</summary>
    internal SimDuration? SilenceMax =>
        Mode switch
        {
            ReplicationMode.Sync => ViewTimeout,
            ReplicationMode.SemiSync => GoAloneAfter,
            _ => null,
        };

    /// <summary>How long a backup waits for the primary this time.</summary>
    internal SimDuration DrawSilence(RandomStream random)
    {
        var spread = (Int128)ElectionTimeout.Nanoseconds * ElectionSpread.Millionths / 1_000_000;
        return ElectionTimeout + new SimDuration(random.NextBelow((long)spread));
    }

    /// <summary>The nodes that hold data, those at the preferred place first.</summary>
    internal IReadOnlyList<Node> Holders(IEnumerable<Node> nodes) =>
        [
            .. nodes
                .Where(node => !IsWitness(node))
                .OrderBy(node => Primary is not null && node.IsIn(Primary) ? 0 : 1),
        ];

    /// <summary>Whether the replica on a node only votes.</summary>
    internal bool IsWitness(Node node) => Witnesses.Any(node.IsIn);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (StepDownAfter > ElectionTimeout)
        {
            yield return (
                "step-down-after",
                "is longer than election-timeout: a primary that is cut off acknowledges writes that its successor "
                    + "does not have"
            );
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (FailBack is not null && Primary is null)
        {
            yield return ("fail-back", "say where to: write 'primary'");
        }

        if (GoAloneAfter is not null && Mode != ReplicationMode.SemiSync)
        {
            yield return (
                "go-alone-after",
                "'go-alone-after' requires 'mode: semi-sync' under 'primary-backup'; sync uses 'view-timeout'"
            );
        }

        if (Lag is not null && Mode != ReplicationMode.Async)
        {
            yield return ("lag", "only mode async acknowledges before it ships");
        }

        if (HeartbeatInterval >= ElectionTimeout)
        {
            yield return ("heartbeat-interval", "must be shorter than election-timeout");
        }
    }
}

/// <summary>What <c>fail-back:</c> takes.</summary>
public sealed record FailBackOptions
{
    /// <summary>How long the preferred replica must have been well.</summary>
    [Option(
        "How long a replica at the preferred place must have kept up before it becomes the primary again.",
        Min = "0s"
    )]
    public SimDuration After { get; init; } = 30.Seconds;
}

/// <summary>What <c>promotion:</c> takes.</summary>
public sealed record PromotionOptions
{
    // One object, so that two records without a word of it are equal.
    private static readonly Distribution NoTime = Distribution.Constant(0);

    /// <summary>How long until somebody decides on a failover.</summary>
    [Option(
        "How long after the primary fell silent somebody decides to replace it, be it a person with a pager "
            + "or a cautious controller."
    )]
    public Distribution Decision { get; init; } = NoTime;

    /// <summary>How long an elected backup works before it serves.</summary>
    [Option(
        "How long an elected backup needs until it serves: to start machines, to restore a backup, to replay; longer "
            + "while the control plane is out. With 0s it serves at once, and needs nobody."
    )]
    public Distribution Takes { get; init; } = NoTime;

    /// <summary>Whether no backup takes over by itself.</summary>
    [Option(
        "Whether no backup takes over by itself: the store waits until its primary is back, or until the fault "
            + "forced-split-brain promotes another."
    )]
    public bool ByHand { get; init; }

    /// <summary>Whether promotion is automatic and takes no time, as by default.</summary>
    internal bool IsImmediate => !ByHand && IsZero(Decision) && IsZero(Takes);

    private static bool IsZero(Distribution time) => time.Describe(value => value == 0 ? "0" : "?") == "0";
}

/// <summary>What a write waits for before it is visible and acknowledged.</summary>
public enum ReplicationMode
{
    /// <summary>The primary's own disk.</summary>
    Async,

    /// <summary>The disks of the primary and of a number of backups.</summary>
    SemiSync,

    /// <summary>The disks of all replicas in the view, which is never less than a majority.</summary>
    Sync,
}

/// <summary>What survives the end of a replica's process.</summary>
public enum Persistence
{
    /// <summary>What was synced.</summary>
    Log,

    /// <summary>Nothing but its part in the group.</summary>
    None,
}

/// <summary>Who answers reads.</summary>
public enum ReadSource
{
    /// <summary>The primary.</summary>
    Primary,

    /// <summary>Whichever replica is asked.</summary>
    Any,
}

/// <summary>Mistakes that can be planted.</summary>
public enum PlantedBug
{
    /// <summary>
    /// The view may shrink below a majority, and the primary never steps down: cut off, it acknowledges
    /// writes that the successor elected on the other side does not have.
    /// </summary>
    KeepAcknowledgingOnMinority,
}
