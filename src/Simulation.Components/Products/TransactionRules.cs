using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>A product's isolation levels and transaction timeouts.</summary>
/// <param name="Levels">The levels. The first is the default.</param>
internal sealed record TransactionRules(IReadOnlyList<ProductLevel> Levels)
{
    /// <summary>A timeout that is turned off. It outlasts any run, and its multiples do not overflow.</summary>
    public static SimDuration Never { get; } = (3650 * 24 * 60).Minutes;

    /// <summary>The default of <c>lock-timeout</c>.</summary>
    public SimDuration LockTimeout { get; init; } = Never;

    /// <summary>The default of <c>lease</c>, which limits the time between two statements.</summary>
    public SimDuration IdleTimeout { get; init; } = Never;

    /// <summary>When TCP keepalives end the connection of a failed machine, or zero if that is unknown.</summary>
    public SimDuration KeepAliveTimeout { get; init; }

    /// <summary>How long a transaction may stay open on a shard, even if it is busy.</summary>
    public SimDuration Lifetime { get; init; } = Never;

    /// <summary>Whether <c>deadlock: detect</c> also finds the cycles that span shards.</summary>
    public bool DetectsGlobalDeadlocks { get; init; }

    /// <summary>The values of <c>isolation</c> that a message suggests, joined by "or".</summary>
    public string Choices => string.Join(" or ", Levels.Select(level => level.Name));

    /// <summary>Returns the level that a value of <c>isolation</c> selects, or null if the product lacks it.</summary>
    public ProductLevel? Find(string name) =>
        Levels.FirstOrDefault(level =>
            level.Name == name || level.Aliases.Contains(name, StringComparer.Ordinal)
        );
}

/// <summary>The mechanism behind one of a product's isolation levels.</summary>
/// <param name="Name">The value of <c>isolation</c>.</param>
/// <param name="ReadsLike">The generic level that has the same plain reads.</param>
/// <param name="Summary">The description in <c>simlab explain</c>.</param>
internal sealed record ProductLevel(string Name, string ReadsLike, string Summary)
{
    /// <summary>The other values of <c>isolation</c> that select the level.</summary>
    public IReadOnlyList<string> Aliases { get; init; } = [];

    public SnapshotWrites Writes { get; init; }

    public RowLocking Locking { get; init; }

    public ReadCheck Check { get; init; }

    /// <summary>The setting without which the real product behaves differently, in full sentences, or null.</summary>
    public string? Requirement { get; init; }

    /// <summary>Whether <see cref="Requirement"/> matters only for transactions that span shards.</summary>
    public bool IsRequirementForShards { get; init; }

    /// <summary>The length of a snapshot's uncertainty interval, or null if the snapshot never moves.</summary>
    public SimDuration? MaxClockOffset { get; init; }
}

/// <summary>How a transaction that reads a snapshot handles a write conflict.</summary>
internal enum SnapshotWrites
{
    /// <summary>Takes no lock until the commit. The first committer wins.</summary>
    AtCommit,

    /// <summary>Waits for the lock and updates the newest version. The first plain read takes the snapshot.</summary>
    Wait,

    /// <summary>Waits for the lock, and fails if the row is newer than the snapshot.</summary>
    WaitThenFail,

    /// <summary>Fails if the row is locked or newer than the snapshot. A locking read counts as a write.</summary>
    Fail,
}

/// <summary>What a lock belongs to, which decides what happens if the row is absent.</summary>
internal enum RowLocking
{
    /// <summary>A key, whether or not it has a row.</summary>
    Keys,

    /// <summary>A row that the statement can see, as in PostgreSQL.</summary>
    VisibleRows,

    /// <summary>An index record, which an uncommitted insert also has, as in InnoDB.</summary>
    Records,

    /// <summary>Like <see cref="Records"/>, but an absent key gets a shared lock, which blocks its insertion.</summary>
    RecordsAndAbsentKeys,
}

/// <summary>How the reads of a snapshot are checked against concurrent writes.</summary>
internal enum ReadCheck
{
    None,

    /// <summary>The rows that were read for update must be unchanged at commit.</summary>
    ReadsForUpdate,

    /// <summary>All reads of a transaction that writes must be unchanged at commit.</summary>
    AllReads,

    /// <summary>Serializable snapshot isolation, which forbids two consecutive anti-dependencies.</summary>
    AntiDependencies,
}
