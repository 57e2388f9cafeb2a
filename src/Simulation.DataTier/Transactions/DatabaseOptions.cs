using Simulation.Components.Placement;
using Simulation.Components.Sharding;
using Simulation.Components.Sharding.Indexing;
using Simulation.Components.Stores;
using Simulation.Components.Stores.PrimaryBackup;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Transactions;

/// <summary>How serializable transactions are kept apart.</summary>
public enum ConcurrencyControl
{
    /// <summary>By locks that are held to the end: strict two-phase locking.</summary>
    Locking,

    /// <summary>By a check at the end that what was read still stands: backward validation.</summary>
    Optimistic,
}

/// <summary>How a transaction over several shards commits.</summary>
public enum CommitProtocol
{
    /// <summary>All shards prepare, then the coordinator decides.</summary>
    TwoPhase,

    /// <summary>
    /// All shards are written with locks that point to a primary one; who commits that has committed all.
    /// </summary>
    Percolator,

    /// <summary>
    /// Each shard's vote goes into its own replicated log, and the transaction commits once all have voted for it:
    /// nobody has to decide, so that nobody who is gone is waited for.
    /// </summary>
    PaxosCommit,
}

/// <summary>Where the decision of a two-phase commit is kept.</summary>
public enum DecisionLog
{
    /// <summary>In the replicated log of the transaction's first shard: it outlives its coordinator.</summary>
    Raft,

    /// <summary>On the coordinator's own disk: while its node is down, prepared shards are blocked.</summary>
    Disk,
}

/// <summary>What is done when a transaction wants a lock that another one holds.</summary>
public enum DeadlockRule
{
    /// <summary>An older one aborts younger holders; a younger one waits.</summary>
    WoundWait,

    /// <summary>An older one waits for younger holders; a younger one aborts itself.</summary>
    WaitDie,

    /// <summary>All wait; who has waited for a while and finds itself in a circle aborts itself.</summary>
    Detect,
}

/// <summary>How strict serializability is kept.</summary>
public enum StrictProtocol
{
    /// <summary>By locks alone.</summary>
    Locks,

    /// <summary>
    /// By locks, commit wait and stamps of clocks of known uncertainty; what only reads takes no locks.
    /// </summary>
    Spanner,
}

/// <summary>What a component of kind <c>database</c> takes.</summary>
public sealed partial record DatabaseOptions : IValidatedOptions, IPresetOptions
{
    /// <summary>Where it lives.</summary>
    [Option(
        "The nodes (or all nodes of these regions, zones, clouds) that it lives on; empty: every node.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    /// <summary>How many parts its keys are spread over.</summary>
    [Option(
        "The number of shards. With raft shards and no isolation, a Raft group on three of the nodes (five if "
            + "replication.factor is at least 5) stores the shard map. If that group has no quorum, resharding stops "
            + "and servers keep serving from their own copies. Any other database has a fixed map on every node.",
        Min = "1",
        Max = "1024"
    )]
    public int Shards { get; init; } = 1;

    /// <summary>How many replicas a shard has.</summary>
    [Option("How each shard is replicated.")]
    public ShardReplicationOptions Replication { get; init; } = new();

    /// <summary>The rule that places the replicas of a shard.</summary>
    [Option("How to place the replicas of a shard" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    /// <summary>What transactions are promised.</summary>
    [Option(
        "What transactions are promised: strict-serializable, serializable, snapshot-isolation, "
            + "repeatable-read (by locks; PostgreSQL's REPEATABLE READ is snapshot-isolation), "
            + "cursor-stability, read-committed, read-uncommitted; off: no transactions, but operations on single keys."
    )]
    public string? Isolation
    {
        get;
        init => field = value is "off" or "none" ? null : value;
    }

    /// <summary>How keys are spread over the shards.</summary>
    [Option("How keys are spread over the shards; with isolation and by: hash, modulo their number.")]
    public PartitionOptions Partition { get; init; } = new();

    /// <summary>Who finds the shard of a key.</summary>
    [Option(
        "Without isolation: who finds the shard of a key: proxy, any-node, or client (by a map that it keeps, "
            + "until a server tells it a newer one)."
    )]
    public RoutingRule Routing { get; init; } = RoutingRule.Proxy;

    /// <summary>How many requests a shard begins.</summary>
    [Option(
        "How many requests, or steps of transactions, a shard's replica begins at most; off: any number."
    )]
    public Rate? Capacity { get; init; }

    /// <summary>How long a request takes.</summary>
    [Option("How long a shard's replica works on a request, or a step of a transaction; off: no time.")]
    public Distribution? ServiceTime { get; init; }

    /// <summary>How many requests a shard works on at a time.</summary>
    [Option("How many requests, or steps, a shard's replica works on at a time; off: any number.", Min = "1")]
    public int? Workers { get; init; }

    /// <summary>How many requests may wait.</summary>
    [Option("How many requests, or steps, may wait for a shard's replica.")]
    public ShardQueueOptions Queue { get; init; } = new();

    /// <summary>Whether reads that wait for one key share an execution.</summary>
    [Option("Without isolation: whether reads of one key that wait at a shard are served by one execution.")]
    public bool Coalesce { get; init; }

    /// <summary>The secondary index.</summary>
    [Option("The secondary index on the attribute of records [attribute, rest]; off: none.")]
    public IndexOptions? Index { get; init; }

    /// <summary>What a record takes.</summary>
    [Option("Without isolation: what a key and its value take when they move.", Min = "1B")]
    public ByteSize RecordSize { get; init; } = new(1_024);

    /// <summary>How serializable transactions are kept apart.</summary>
    [Option("With isolation serializable: locking or optimistic.")]
    public ConcurrencyControl Concurrency { get; init; } = ConcurrencyControl.Locking;

    /// <summary>How strict serializability is kept.</summary>
    [Option(
        "With isolation strict-serializable: locks or spanner, whose clients keep their writes until they read or "
            + "commit."
    )]
    public StrictProtocol Protocol { get; init; } = StrictProtocol.Locks;

    /// <summary>What is done about deadlocks.</summary>
    [Option(
        "How lock conflicts are settled: without deadlock (wound-wait or wait-die), or by finding those within a shard "
            + "(detect), as PostgreSQL and MySQL do; lock-timeout ends those over several."
    )]
    public DeadlockRule Deadlock { get; init; } = DeadlockRule.WoundWait;

    /// <summary>When a transaction that waits looks for a deadlock.</summary>
    [Option(
        "With deadlock: detect, how long a transaction waits for a lock before it looks whether it is in a deadlock, "
            + "while all behind it wait too: 1s as PostgreSQL's deadlock_timeout, 0s as InnoDB.",
        Min = "0s"
    )]
    public SimDuration DeadlockTimeout { get; init; } = 1.Seconds;

    /// <summary>How transactions over several shards commit.</summary>
    [Option("How transactions over several shards commit: two-phase, percolator or paxos-commit.")]
    public CommitProtocol Commit { get; init; } = CommitProtocol.TwoPhase;

    /// <summary>Where the decision is kept.</summary>
    [Option("Where a two-phase commit keeps its decision: raft or disk (of the coordinator).")]
    public DecisionLog DecisionLog { get; init; } = DecisionLog.Raft;

    /// <summary>What nodes believe of their clocks.</summary>
    [Option("What the nodes believe of their clocks.")]
    public DatabaseClockOptions Clock { get; init; } = new();

    /// <summary>How long a transaction may wait for a lock.</summary>
    [Option("The longest wait for a lock, after which a transaction aborts.", Min = "1ms")]
    public SimDuration LockTimeout { get; init; } = 2.Seconds;

    /// <summary>How long an open transaction may be silent.</summary>
    [Option("The longest silence of a client, after which its open transaction is undone.", Min = "1ms")]
    public SimDuration Lease { get; init; } = 5.Seconds;

    /// <summary>After how long a message inside the database is repeated.</summary>
    [Option("After how long without an answer a message inside the database is repeated.", Min = "1ms")]
    public SimDuration RepeatAfter { get; init; } = 400.Milliseconds;

    /// <summary>How long a prepared shard waits for a decision before it asks.</summary>
    [Option("How long a prepared shard waits before it asks for the decision.", Min = "1ms")]
    public SimDuration AskAfter { get; init; } = 1.Seconds;

    /// <summary>How many changes are kept for followers.</summary>
    [Option(
        "With isolation: how many of its latest changes each shard keeps for change-data capture; off: none.",
        Min = "1"
    )]
    public int? ChangeLog { get; init; }

    /// <summary>The disks of its nodes.</summary>
    [Option("The disks under its shards.")]
    public DiskOptions Disk { get; init; } = new();

    /// <summary>Settings of the shards' replication.</summary>
    [Option("Settings of the raft groups that replicate the shards.")]
    public RaftOptions Raft { get; init; } = new();

    /// <summary>Settings of shards that a primary replicates.</summary>
    [Option("Without isolation: settings of shards whose protocol is primary-backup.")]
    public PrimaryBackupOptions PrimaryBackup { get; init; } = new();

    /// <summary>Whose failover the shards have.</summary>
    [Option("Without isolation: the published system whose failover each shard has, as a kv-store's.")]
    public string? Failover { get; init; }

    /// <summary>A defect put in on purpose; only for scenarios that test the checkers.</summary>
    [Option(
        "A defect put in on purpose: none, lost-update, dirty-read, local-snapshots, unilateral-abort; "
            + "without isolation: copy-before-freeze, trust-stale-maps, forget-changes."
    )]
    public PlantedDatabaseBug Planted { get; init; } = PlantedDatabaseBug.None;

    /// <summary>The level that is asked for; only of valid options.</summary>
    internal IsolationLevel Level
    {
        get
        {
            IsolationLevel level = IsolationLevel.Find(Isolation!)!;
            return Concurrency == ConcurrencyControl.Optimistic
                ? level with
                {
                    Reads = ReadRule.Validated,
                    Source = "Kung and Robinson, TODS 1981",
                }
                : level;
        }
    }

    /// <summary>Whether clients may ask for all records with an attribute, or in a range of keys.</summary>
    internal bool AnswersQueries =>
        Isolation is null ? Primary is null && Replication.HandsOver : Index is not null;

    /// <summary>Whether its shards can do only so much.</summary>
    internal bool HasStations => Capacity is not null || ServiceTime is not null;

    /// <summary>Whether commits wait for the clocks' uncertainty.</summary>
    internal bool IsSpanner => Protocol == StrictProtocol.Spanner;

    /// <summary>Whether the shards' votes decide, rather than a coordinator.</summary>
    internal bool AreVotesFinal => Commit == CommitProtocol.PaxosCommit;

    /// <summary>Whether a transaction that only reads takes no locks but a snapshot.</summary>
    internal bool ReadsSnapshots =>
        IsSpanner || (Level.Name == "serializable" && Concurrency == ConcurrencyControl.Locking);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string, string) problem in ValidateStandbys())
        {
            yield return problem;
        }

        if (Isolation is null)
        {
            foreach ((string, string) problem in ShardedDatabase.Validate(this))
            {
                yield return problem;
            }

            yield break;
        }

        foreach (string key in OfSingleKeysOnly())
        {
            yield return (
                key,
                $"a database with 'isolation' takes no '{key}': its coordinators find the shards"
            );
        }

        if (IsolationLevel.Find(Isolation) is not { } level)
        {
            yield return (
                "isolation",
                $"'{Isolation}' is not a level that a protocol gives: "
                    + Spelling.Instead(Isolation, IsolationLevel.All.Select(known => known.Name))
            );
            yield break;
        }

        foreach ((string, string) problem in ShardedDatabase.ValidateSpread(this))
        {
            yield return problem;
        }

        foreach ((string, string) problem in IsolationFit.Validate(this, level))
        {
            yield return problem;
        }
    }

    /// <summary>The keys that were given and mean something for operations on single keys only.</summary>
    private IEnumerable<string> OfSingleKeysOnly()
    {
        (string Key, bool IsGiven)[] keys =
        [
            ("primary-backup", PrimaryBackup != new PrimaryBackupOptions()),
            ("failover", Failover is not null),
            ("routing", Routing != RoutingRule.Proxy),
            ("coalesce", Coalesce),
        ];
        return keys.Where(key => key.IsGiven).Select(key => key.Key);
    }
}
