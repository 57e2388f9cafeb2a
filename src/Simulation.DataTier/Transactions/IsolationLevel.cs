using Simulation.Components.Products;

namespace Simulation.DataTier.Transactions;

/// <summary>Which version a transaction reads and which read locks it takes.</summary>
internal enum ReadRule
{
    /// <summary>Reads the newest value, even if uncommitted, without a lock.</summary>
    Uncommitted,

    /// <summary>Reads the newest committed value without a lock.</summary>
    Committed,

    /// <summary>
    /// Reads under a shared lock that is held until the next step. A later write of that key fails if it has
    /// been overwritten since.
    /// </summary>
    Cursor,

    /// <summary>
    /// Reads under a shared lock that is held until the end. A range read locks the keys it finds, but not
    /// the gaps.
    /// </summary>
    ItemLocks,

    /// <summary>Like <see cref="ItemLocks"/>, but a range read locks the whole range.</summary>
    RangeLocks,

    /// <summary>Reads the newest value committed before the transaction began, without a lock.</summary>
    Snapshot,

    /// <summary>Reads the newest committed value without a lock, and validates it at commit.</summary>
    Validated,
}

/// <summary>An isolation level and the protocol that implements it.</summary>
/// <param name="Name">The value of <c>isolation:</c>.</param>
/// <param name="Aliases">Other accepted names.</param>
/// <param name="Reads">The read and locking rule.</param>
/// <param name="Source">The publications that describe the protocol.</param>
internal sealed record IsolationLevel(
    string Name,
    IReadOnlyList<string> Aliases,
    ReadRule Reads,
    string Source
)
{
    /// <summary>
    /// All levels, strongest first. The locking levels follow Gray et al. They all hold write locks until the
    /// end, and differ in how long they hold read locks.
    /// </summary>
    public static IReadOnlyList<IsolationLevel> All { get; } =
    [
        new(
            "strict-serializable",
            ["strong-serializable"],
            ReadRule.RangeLocks,
            "Eswaran, Gray, Lorie, Traiger, CACM 1976; Corbett et al., OSDI 2012"
        ),
        new(
            "serializable",
            [],
            ReadRule.RangeLocks,
            "Eswaran, Gray, Lorie, Traiger, CACM 1976; Bernstein and Goodman, TODS 1983 for its snapshots"
        ),
        new(
            "snapshot-isolation",
            ["snapshot"],
            ReadRule.Snapshot,
            "Berenson et al., SIGMOD 1995; Du, Elnikety, Zwaenepoel, SRDS 2013"
        ),
        new("repeatable-read", [], ReadRule.ItemLocks, "Gray, Lorie, Putzolu, Traiger, 1976, degree 2.99"),
        new(
            "cursor-stability",
            [],
            ReadRule.Cursor,
            "Berenson et al., SIGMOD 1995, section 4.1; Adya, MIT 1999, PL-CS"
        ),
        new("read-committed", [], ReadRule.Committed, "Gray et al. 1976, degree 2, on committed versions"),
        new("read-uncommitted", [], ReadRule.Uncommitted, "Gray et al. 1976, degree 1"),
    ];

    /// <summary>The write rule. It applies only with <see cref="ReadRule.Snapshot"/>.</summary>
    public SnapshotWrites Writes { get; private init; }

    public RowLocking Locking { get; private init; }

    public ReadCheck Check { get; private init; }

    /// <summary>Whether a write takes its lock immediately rather than at commit.</summary>
    public bool LocksWrites =>
        Writes != SnapshotWrites.AtCommit || Reads is not (ReadRule.Snapshot or ReadRule.Validated);

    /// <summary>Whether a plain read followed by a write can overwrite a concurrent update.</summary>
    public bool AllowsLostUpdates =>
        Writes == SnapshotWrites.Wait || Reads is ReadRule.Committed or ReadRule.Uncommitted;

    /// <summary>Whether the commit must confirm the transaction's read locks or read set.</summary>
    public bool ChecksReadsAtCommit =>
        Reads is ReadRule.ItemLocks or ReadRule.RangeLocks or ReadRule.Validated;

    /// <summary>Returns this level with a product's mechanism, or unchanged for null.</summary>
    public IsolationLevel RunAs(ProductLevel? own) =>
        own is null
            ? this
            : this with
            {
                Reads = Find(own.ReadsLike)!.Reads,
                Writes = own.Writes,
                Locking = own.Locking,
                Check = own.Check,
            };

    /// <summary>Returns the level with a name or alias, or null if there is none.</summary>
    public static IsolationLevel? Find(string name) => ByName[name].FirstOrDefault();

    private static ILookup<string, IsolationLevel> ByName { get; } =
        All.SelectMany(level => level.Aliases.Prepend(level.Name), (level, name) => (level, name))
            .ToLookup(one => one.name, one => one.level, StringComparer.Ordinal);
}
