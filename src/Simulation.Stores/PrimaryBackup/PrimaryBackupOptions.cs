using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Options for a primary-backup store.</summary>
internal sealed record PrimaryBackupOptions : IValidatedOptions
{
    [Option(
        "Which disks a write waits for: the primary's (async), also those of some backups (semi-sync), "
            + "those of all replicas in the current view (sync), or those of a majority of the voters (majority)."
    )]
    [Decision(IsMain = true, IsOnlyIfSet = true)]
    public ReplicationMode Mode { get; init; } = ReplicationMode.Async;

    [Option(
        "The number of backups that must sync a write before it is acknowledged in semi-sync mode.",
        Min = "1"
    )]
    [Decision]
    public int SyncBackups { get; init; } = 1;

    [Option(
        "How long a semi-sync primary waits for an unresponsive backup before it continues without it, "
            + "as MySQL does after 10s. If off, writes wait indefinitely.",
        Min = "10ms",
        Default = "off, or 10s with 'replication.mode: semi-sync' and no 'ack-across'"
    )]
    [Decision("1s", "off")]
    public SimDuration? GoAloneAfter { get; init; }

    [Option(
        "The nodes, zones, regions or clouds whose replicas are witnesses. A witness holds no data, but "
            + "votes so that one side of a partition can form a majority. With an arbiter, it hosts a member of it.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Witnesses { get; init; } = [];

    [Option("Who decides a failover, and where it runs.")]
    public ArbiterOptions Arbiter { get; init; } = new();

    [Option(
        "The settings of the replicas at some locations. The first entry that matches a replica applies."
    )]
    public IReadOnlyList<MemberOptions> Members { get; init; } = [];

    [Option(
        "Keeps the log on three added storage nodes in different zones, as Aurora does. Writes wait for two of "
            + "them and for no backup, and any backup is promoted without loss. Requires 'mode: async', and "
            + "an arbiter or 'regions', with which each region has its own storage."
    )]
    public bool SharedStorage { get; init; }

    [Option(
        "Replicates in two tiers. Writes wait for a majority of the primary's region, which also replaces the "
            + "primary, and reach the other regions later. See 'simlab explain two-tier-replication'."
    )]
    public RegionTierOptions? Regions { get; init; }

    [Option(
        "Standbys that neither acknowledge nor vote, and that only an operator promotes. 'replication.lag' applies "
            + "only to them. A product's 'promote' sets this for the standbys in other regions."
    )]
    public RemoteOptions? Remote { get; init; }

    [Option(
        "Makes the primary refuse writes, but still serve reads, while too few backups are in contact, as Redis's "
            + "min-replicas-to-write does."
    )]
    [Decision]
    public MinReplicasOptions? MinReplicas { get; init; }

    [Option(
        "How the primary passes its role to a backup on a graceful stop, a fail-back or the move-leaders fault."
    )]
    public HandoverOptions Handover { get; init; } = new();

    [Option(
        "The preferred node, zone, region or cloud of the primary. Its first replica is the initial "
            + "primary, and a fail-back returns the role there.",
        Names = NameKind.Place,
        Default = "the first node"
    )]
    public string? Primary { get; init; }

    [Option(
        "Automatically returns the primary role to the location in 'primary', or to a member with a higher "
            + "priority. If off, only the fail-back fault does so."
    )]
    public FailBackOptions? FailBack { get; init; }

    [Option(
        "How long the primary buffers writes before it ships them in async mode, sampled for each batch. "
            + "If off, each write is shipped immediately."
    )]
    public Distribution? Lag { get; init; }

    [Option(
        "How long each write takes to leave the primary in async mode, in addition to 'lag'. The backups are "
            + "always this far behind, so a failover loses the writes of this period."
    )]
    public SimDuration ShippingDelay { get; init; }

    [Option("Which backup is promoted, and how long that takes in addition to the election.")]
    public PromotionOptions Promotion { get; init; } = new();

    [Option(
        "How long a restarted primary takes to resume without an election if it has not been replaced, "
            + "as in Redis or in PostgreSQL under Patroni. It resumes with whatever data it kept. If off, a "
            + "restarted primary loses its role and the group waits for an election."
    )]
    public Distribution? ResumesAfter { get; init; }

    [Option(
        "Whether a restarted primary that has not been replaced takes its role from its configuration, as Redis "
            + "does. It resumes without asking the monitors, even with an empty disk, and its backups copy what it has."
    )]
    public bool KeepsRole { get; init; }

    [Option(
        "How long a primary that was replaced during a partition keeps serving after the partition "
            + "heals. Redis Sentinel takes about 10s to demote it. With 0s, it steps down immediately.",
        Min = "0s"
    )]
    public SimDuration DemotedAfter { get; init; }

    [Option(
        "Whether writes on a promoted backup wait for other backups in semi-sync or sync mode, and stay "
            + "invisible until then. Set to false to model a PostgreSQL standby that has no "
            + "synchronous_standby_names."
    )]
    public bool PromotedWaits { get; init; } = true;

    [Option(
        "The data that survives a replica's restart: all synced writes (log), the last snapshot (snapshots) or "
            + "nothing (none), as in Redis with save \"\" and appendonly no. Writes wait for the disk only with log."
    )]
    [Decision]
    public Persistence Persistence { get; init; } = Persistence.Log;

    [Option(
        "How often the log is synced in the background, as with Redis's appendfsync everysec. A power failure "
            + "loses the writes since the last sync. If off, each write waits for its sync.",
        Min = "1ms"
    )]
    [Decision("off", IsOnlyIfSet = true)]
    public SimDuration? SyncInterval { get; init; }

    [Option(
        "When a replica saves a snapshot with 'persistence: snapshots', as with Redis's save. It also saves one "
            + "on a graceful stop, and after it has replaced its data with the primary's."
    )]
    public IReadOnlyList<SavePointOptions> SavePoints { get; init; } = [];

    [Option("Which replicas serve reads: only the primary, or any replica from its local state.")]
    [Decision]
    public ReadSource Reads { get; init; } = ReadSource.Primary;

    [Option("How often the primary sends heartbeats to its backups.", Min = "1ms")]
    [AlsoWritten("heartbeat")]
    [Decision]
    public SimDuration HeartbeatInterval { get; init; } = 100.Milliseconds;

    [Option(
        "The minimum time without a heartbeat before a backup starts an election, or before an arbiter finds "
            + "the primary down. 'election-spread' adds a random delay.",
        Min = "10ms"
    )]
    [Decision]
    public SimDuration ElectionTimeout { get; init; } = 1.Seconds;

    [Option(
        "The maximum random delay added to 'election-timeout', as a percentage of it. It makes "
            + "simultaneous candidates unlikely.",
        Min = "1%",
        Max = "100%"
    )]
    public Ratio ElectionSpread { get; init; } = Ratio.One;

    [Option(
        "How long a primary may be out of contact with a majority of the members, or of the arbiter, before "
            + "it demotes itself. If off, an isolated primary keeps acknowledging writes that a failover then loses.",
        Min = "10ms"
    )]
    [Decision("500ms")]
    public SimDuration? StepDownAfter { get; init; }

    [Option(
        "How long writes wait for an unresponsive backup in sync mode before it is removed from the "
            + "view, the set of in-sync replicas. That needs a majority, unless failover is manual and there is no "
            + "arbiter or witness. With 'regions', it applies to a whole region.",
        Min = "10ms"
    )]
    public SimDuration ViewTimeout { get; init; } = 500.Milliseconds;

    [Option(
        "The number of log records retained for lagging backups. A backup that is further behind gets a "
            + "full snapshot.",
        Min = "1"
    )]
    public int LogKept { get; init; } = 10_000;

    [Option("A deliberate bug for testing the checkers.")]
    public PlantedBug? Planted { get; init; }

    /// <summary>The product that these settings derive from, or null for none.</summary>
    internal string? ProductName { get; init; }

    /// <summary>The product, for its rules that have no generic key, or null.</summary>
    internal ProductModel? Model { get; init; }

    /// <summary>The rules of the product's servers, with the component's settings.</summary>
    internal ServerRules Rules { get; init; } = ServerRules.None;

    /// <summary>Whether a semi-sync primary continues without its backups only if a majority knows of it.</summary>
    internal FailureDomain? AckAcross { get; init; }

    /// <summary>
    /// How long writes wait for an unresponsive backup. Null if they never wait, or wait indefinitely.
    /// </summary>
    internal SimDuration? BackupTimeout =>
        Mode switch
        {
            ReplicationMode.Sync => ViewTimeout,
            ReplicationMode.SemiSync => GoAloneAfter,
            _ => null,
        };

    /// <summary>The interval between the batches for the other regions, or null if they wait for none.</summary>
    internal Distribution? RegionLag => Regions is { IsSynchronous: false } ? Regions.Lag : Remote?.Lag;

    /// <summary>Whether processes other than the replicas decide a failover.</summary>
    internal bool HasArbiter => Arbiter.By != ArbiterKind.Members;

    /// <summary>
    /// Whether <see cref="KeepsRole"/> applies. A lease or an in-sync set needs the arbiter's consent.
    /// </summary>
    internal bool MayKeepRole =>
        Arbiter.By == ArbiterKind.Monitors && ResumesAfter is not null && !RecordsInSyncSet;

    /// <summary>Whether the arbiter records the backups that have all acknowledged writes.</summary>
    internal bool RecordsInSyncSet =>
        HasArbiter
        && (
            SharedStorage
            || Mode == ReplicationMode.Sync
            || (Mode == ReplicationMode.SemiSync && Promotion.From != PromotionSource.Any)
        );

    /// <summary>Whether a primary in sync mode needs a majority to drop a backup, which could otherwise win.</summary>
    internal bool VotesOnViews => Promotion.IsAutomatic || Witnesses.Count > 0;

    /// <summary>Whether a write waits for only some of the recorded backups.</summary>
    internal bool AcknowledgesByQuorum =>
        Mode == ReplicationMode.SemiSync && Promotion.From == PromotionSource.Quorum;

    /// <summary>The time from the last renewal or probe until the arbiter finds the primary down.</summary>
    internal SimDuration ArbiterTimeout => Arbiter.Interval + ElectionTimeout;

    /// <summary>Whether a record counts only once it is synced.</summary>
    internal bool WaitsForDisk => Persistence == Persistence.Log && SyncInterval is null;

    /// <summary>The commit order, or null for Raft's or if the product does not sync and ship its own log.</summary>
    internal CommitOrder? Order =>
        SharedStorage || Regions is not null ? null
        : Model?.Order is { } order ? (WaitsForDisk ? order : null)
        : Mode == ReplicationMode.Sync ? CommitOrder.Synchronous
        : null;

    internal SimDuration HandoverTimeout => Handover.Timeout ?? ElectionTimeout;

    /// <summary>The longest random delay that is added to the election timeout.</summary>
    internal SimDuration ElectionDelayMax =>
        new((long)((Int128)ElectionTimeout.Nanoseconds * ElectionSpread.Millionths / 1_000_000));

    /// <summary>Whether a majority of all members elects the primary, so that what it has is never lost.</summary>
    internal bool ElectsByMajority => !HasArbiter && Regions is null;

    /// <summary>Returns the replicas that may serve a read.</summary>
    internal ReadFrom ReadSourceOf(RequestConsistency? requested) =>
        Regions is null && requested?.ReadLevel?.Kind == LevelKind.Linearizable
            ? ReadFrom.Primary
            : requested?.From
                ?? Rules.PreferredSource
                ?? (Reads == ReadSource.Any ? ReadFrom.Nearest : ReadFrom.Primary);

    /// <summary>Returns the level of a read, or null if it returns whatever the replica has applied.</summary>
    internal LevelKind? ReadLevelOf(RequestConsistency? requested) =>
        requested?.ReadLevel?.Kind
        ?? Regions?.Consistency switch
        {
            RegionConsistency.Session => LevelKind.Session,
            RegionConsistency.BoundedStaleness => LevelKind.BoundedStaleness,
            RegionConsistency.Strong => LevelKind.Linearizable,
            _ => Model?.KeyRules.DefaultReadLevel,
        };

    /// <summary>Returns the settings of the replica on a node.</summary>
    internal MemberOptions MemberOn(Node node) => MemberAt(node.IsIn);

    /// <summary>Returns the settings of a replica, given whether it is at a location.</summary>
    internal MemberOptions MemberAt(Func<string, bool> isIn) =>
        MemberOptions.Find(Remote is null ? Members : [.. Remote.Members, .. Members], isIn);

    /// <summary>Returns a value that is higher for a node that is preferred as the primary.</summary>
    internal (bool IsPreferred, int Priority) PreferenceOf(Node node) =>
        MemberOn(node).Priority is > 0 and int priority
            ? (Primary is not null && node.IsIn(Primary), priority)
            : default;

    /// <summary>Samples a randomized election timeout.</summary>
    internal SimDuration DrawElectionTimeout(RandomStream random) =>
        ElectionTimeout + new SimDuration(random.NextBelow(ElectionDelayMax.Nanoseconds));

    /// <summary>Returns the nodes that hold data, with the first primary first.</summary>
    internal IReadOnlyList<Node> DataNodes(IEnumerable<Node> nodes) =>
        [
            .. nodes
                .Where(node => !IsWitness(node))
                .OrderByDescending(node =>
                    (
                        PreferenceOf(node).IsPreferred,
                        Math.Min(MemberOn(node).Priority, ElectsByMajority ? int.MaxValue : 1),
                        node.IsAtHome
                    )
                ),
        ];

    /// <summary>Returns whether the replica on a node is a witness.</summary>
    internal bool IsWitness(Node node) => Witnesses.Any(node.IsIn);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        // In the other modes, an isolated primary cannot commit.
        if (StepDownAfter > ElectionTimeout && Mode is ReplicationMode.Async or ReplicationMode.SemiSync)
        {
            yield return (
                "step-down-after",
                "is longer than election-timeout, so an isolated primary can acknowledge writes that "
                    + "its successor does not have"
            );
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (FailBack is not null && Primary is null && Members.Count == 0)
        {
            yield return ("fail-back", "'fail-back' requires 'primary', the location to fail back to");
        }

        if (Lag is not null && Mode != ReplicationMode.Async)
        {
            yield return ("lag", "'lag' requires 'mode: async'");
        }

        if (
            Remote is not null
            && (Regions is not null || SharedStorage || Arbiter.Location == ArbiterLocation.Primaries)
        )
        {
            yield return (
                "remote",
                "'remote' cannot be combined with 'regions', 'shared-storage' or an arbiter on the primaries"
            );
        }

        if (HeartbeatInterval >= ElectionTimeout)
        {
            yield return ("heartbeat-interval", "must be shorter than election-timeout");
        }
    }
}

/// <summary>Options for <c>fail-back:</c>.</summary>
internal sealed record FailBackOptions
{
    [Option(
        "How long a replica at the preferred location must stay caught up before it becomes the primary "
            + "again.",
        Min = "0s"
    )]
    [Decision]
    public SimDuration After { get; init; } = 30.Seconds;
}

/// <summary>The disks that a write waits for before it is visible and acknowledged.</summary>
internal enum ReplicationMode
{
    /// <summary>The primary's own disk.</summary>
    Async,

    /// <summary>The disks of the primary and of a number of backups.</summary>
    SemiSync,

    /// <summary>
    /// The disks of all replicas in the view. With automatic failover, it must contain a majority or be known to the
    /// arbiter.
    /// </summary>
    Sync,

    /// <summary>The disks of a majority of the voters, or of all voters with data if those are fewer.</summary>
    Majority,
}

/// <summary>The data that survives a replica's restart.</summary>
internal enum Persistence
{
    /// <summary>All synced writes.</summary>
    Log,

    /// <summary>No data. Only the replica's epoch and vote survive.</summary>
    None,

    /// <summary>The last snapshot.</summary>
    Snapshots,
}

/// <summary>The replicas that serve reads.</summary>
internal enum ReadSource
{
    /// <summary>The primary.</summary>
    [AlsoWritten("leader")]
    Primary,

    /// <summary>Any replica that receives the read.</summary>
    Any,
}

/// <summary>A deliberate bug in the primary-backup store, used to show that a checker detects it.</summary>
internal enum PlantedBug
{
    /// <summary>
    /// The view may shrink below a majority, and the primary never steps down. An isolated primary then
    /// acknowledges writes that its successor does not have.
    /// </summary>
    KeepAcknowledgingOnMinority,

    /// <summary>
    /// A backup compares its log with the primary's by position only, so it keeps records of an earlier primary that
    /// the current one does not have.
    /// </summary>
    KeepDivergedTail,
}
