using System.Globalization;

namespace Simulation.Components.Stores.Levels;

/// <summary>What a read or a write waits for. The local region is that of the replica that coordinates it.</summary>
internal enum LevelKind
{
    /// <summary>A number of replicas, including the primary. A read of one replica returns its local state.</summary>
    Count,

    /// <summary>One replica in the local region.</summary>
    LocalOne,

    /// <summary>A majority of the replicas in the local region.</summary>
    LocalMajority,

    /// <summary>A majority of all replicas. With a primary, a read returns only majority-committed data.</summary>
    Majority,

    /// <summary>A majority of the replicas in each region.</summary>
    EachMajority,

    /// <summary>Every replica.</summary>
    All,

    /// <summary>The read returns the result of a prefix of the writes.</summary>
    ConsistentPrefix,

    /// <summary>The read reflects everything that its session has read or written.</summary>
    Session,

    /// <summary>The read is no older than the store's staleness bound.</summary>
    BoundedStaleness,

    /// <summary>The read reflects every write that was acknowledged before it started.</summary>
    Linearizable,
}

/// <summary>The consistency level of a read or a write.</summary>
/// <param name="Count">The number of replicas for <see cref="LevelKind.Count"/>, and otherwise zero.</param>
internal readonly record struct OperationLevel(LevelKind Kind, int Count = 0)
{
    /// <summary>The generic names, followed by the vendors' names for the same levels.</summary>
    private static readonly (string Name, OperationLevel Level)[] Named =
    [
        ("local-one", new(LevelKind.LocalOne)),
        ("local-majority", new(LevelKind.LocalMajority)),
        ("majority", new(LevelKind.Majority)),
        ("each-majority", new(LevelKind.EachMajority)),
        ("all", new(LevelKind.All)),
        ("consistent-prefix", new(LevelKind.ConsistentPrefix)),
        ("session", new(LevelKind.Session)),
        ("bounded-staleness", new(LevelKind.BoundedStaleness)),
        ("linearizable", new(LevelKind.Linearizable)),
        ("one", One),
        ("local", One),
        ("eventual", One),
        ("serializable", One),
        ("two", new(LevelKind.Count, 2)),
        ("three", new(LevelKind.Count, 3)),
        ("local-quorum", new(LevelKind.LocalMajority)),
        ("quorum", new(LevelKind.Majority)),
        ("each-quorum", new(LevelKind.EachMajority)),
        ("strong", new(LevelKind.Linearizable)),
    ];

    /// <summary>All names of levels.</summary>
    public static IEnumerable<string> Names => Named.Select(one => one.Name);

    /// <summary>A single replica.</summary>
    public static OperationLevel One => new(LevelKind.Count, 1);

    /// <summary>Parses a positive count or a name, ignoring case, hyphens and underscores. Null if invalid.</summary>
    public static OperationLevel? Parse(string? text)
    {
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int count))
        {
            return count > 0 ? new OperationLevel(LevelKind.Count, count) : null;
        }

        int index = text is null ? -1 : Array.FindIndex(Named, one => LettersOf(one.Name) == LettersOf(text));
        return index < 0 ? null : Named[index].Level;
    }

    /// <summary>Returns the count or the generic name.</summary>
    public override string ToString()
    {
        LevelKind kind = Kind;
        return kind == LevelKind.Count
            ? Count.ToString(CultureInfo.InvariantCulture)
            : Array.Find(Named, one => one.Level.Kind == kind).Name;
    }

    private static string LettersOf(string name) =>
        string.Concat(name.Where(letter => letter is not ('-' or '_' or ' '))).ToUpperInvariant();
}
