using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Components.Stores;

/// <summary>Which changes the replicas of a store keep.</summary>
/// <param name="Capacity">The number of recent changes for change data capture, or 0 for none.</param>
/// <param name="FeedsIndex">Whether a change is also kept until an asynchronous index has it.</param>
/// <param name="WaitsForMajority">Whether a primary serves only the changes that a majority has.</param>
internal readonly record struct ChangeRetention(
    int Capacity,
    bool FeedsIndex = false,
    bool WaitsForMajority = false
)
{
    /// <summary>Returns an empty log, or null if no change is kept.</summary>
    public ChangeLog? CreateLog() => Capacity > 0 || FeedsIndex ? new ChangeLog(this) : null;
}

/// <summary>A state machine whose changes can be captured.</summary>
internal interface IChangeSource
{
    /// <summary>The change log, or null if no change is kept.</summary>
    ChangeLog? Changes { get; }

    /// <summary>Each key with its latest value and the operation that wrote it.</summary>
    IEnumerable<(string Key, Value Value, int Operation)> Rows { get; }

    /// <summary>The moves that the shard has taken part in.</summary>
    ShardFences Fences { get; }
}

/// <summary>
/// A shard's recent changes in log order, for change data capture and asynchronous indexes. It is part of the
/// replicated state, so a consumer can resume on any replica.
/// </summary>
internal sealed class ChangeLog(ChangeRetention retention)
{
    /// <summary>The retained changes, after some older ones that are removed in batches.</summary>
    private readonly List<Change> _changes = [];
    private long _indexedEnd;
    private ChangeOrigin? _origin;

    public ChangeRetention Retention => retention;

    /// <summary>The number of the oldest change that can be captured.</summary>
    public long FirstPosition => Math.Max(0, EndPosition - retention.Capacity);

    /// <summary>The number that the next change will have.</summary>
    public long EndPosition { get; private set; }

    /// <summary>The number of the oldest change that an index still needs.</summary>
    public long IndexedEnd => retention.FeedsIndex ? _indexedEnd : EndPosition;

    /// <summary>The <see cref="Change.Record"/> of new changes. Only a log that can roll back sets it.</summary>
    public long CurrentRecord { get; set; }

    /// <summary>What the next owner of a key must follow.</summary>
    public (ChangeOrigin? Origin, long End) Tail => (_origin, EndPosition);

    private long FirstRetained => Math.Min(FirstPosition, IndexedEnd);

    /// <summary>Appends a change. Only an index needs the version.</summary>
    public void Add(
        string key,
        Value value,
        int operation,
        (Value Value, int Operation) before = default,
        long version = 0
    )
    {
        _changes.Add(
            new Change(EndPosition++, key, ExpiringRow.Visible(value), operation)
            {
                Before = ExpiringRow.Visible(before.Value),
                Replaced = before.Operation,
                Version = version,
                Record = CurrentRecord,
                Origin = _origin,
            }
        );
        int obsolete = OffsetOf(FirstRetained);
        if (obsolete > _changes.Count / 2)
        {
            _changes.RemoveRange(0, obsolete);
        }
    }

    /// <summary>Orders later changes after those of an import's source. The import itself is no change.</summary>
    public void Apply(MoveStep step)
    {
        if (step is not { Action: MoveAction.Import, Rows: { Changes: var (source, end) } rows })
        {
            return;
        }

        (int Shard, long End)[] ends = [(rows.Shard, end), .. source?.Ends ?? [], .. _origin?.Ends ?? []];
        _origin = new(
            Math.Max(_origin?.Generation ?? 0, (source?.Generation ?? 0) + 1),
            [.. ends.OrderDescending().DistinctBy(one => one.Shard)]
        );
    }

    /// <summary>Records that the index has all changes before a number.</summary>
    public void MarkIndexed(long end) => _indexedEnd = Math.Clamp(end, _indexedEnd, EndPosition);

    /// <summary>Returns at most <paramref name="limit"/> changes, starting with a retained one.</summary>
    public Change[] ReadFrom(long number, int limit)
    {
        Invariant.That(number >= FirstRetained);
        return [.. _changes.Skip(OffsetOf(number)).Take(limit)];
    }

    /// <summary>Returns a consumer's next changes, or all rows if its position is no longer retained.</summary>
    /// <param name="visibleEnd">The number of the first change that the consumer must not see yet, or null.</param>
    public ChangesReply Read(ChangesRequest request, IChangeSource source, long? visibleEnd = null)
    {
        long end = visibleEnd ?? EndPosition;
        bool isSnapshot = request.From < FirstPosition;
        if (isSnapshot && source.Fences.IsUndecided)
        {
            return request.Decline();
        }

        Change[] changes = isSnapshot
            ? RowsAt(end, source)
            : ReadFrom(request.From, (int)Math.Clamp(end - request.From, 0, request.Limit));
        long next = isSnapshot ? end : request.From + changes.Length;
        Change[] sent = Array.ConvertAll(changes, change => change with { Before = Value.Nil });
        return new ChangesReply(request.Call, sent, next, EndPosition, isSnapshot)
        {
            HasMoves = !ReferenceEquals(source.Fences, ShardFences.None),
        };
    }

    /// <summary>Counts the changes of the log records before a position, or returns 0 if none is retained.</summary>
    public long CountBefore(long record) =>
        _changes.FindLastIndex(change => change.Record < record) is >= 0 and var last
            ? _changes[last].Number + 1
            : 0;

    /// <summary>Returns a snapshot of the log.</summary>
    public ChangeLogImage ToImage() =>
        new(EndPosition, IndexedEnd, ReadFrom(FirstRetained, int.MaxValue)) { Origin = _origin };

    /// <summary>Replaces the log with a snapshot.</summary>
    public void Restore(ChangeLogImage image)
    {
        (EndPosition, _indexedEnd) = (image.End, image.IndexedEnd);
        _origin = image.Origin;
        _changes.Clear();
        _changes.AddRange(image.Changes.Span);
    }

    /// <summary>Returns the rows as they were before a retained change.</summary>
    private Change[] RowsAt(long end, IChangeSource source)
    {
        Change[] later = ReadFrom(end, int.MaxValue);
        ILookup<string, (string Key, Value Value, int Operation)> undone = later.ToLookup(
            change => change.Key,
            change => (change.Key, change.Before, change.Replaced),
            StringComparer.Ordinal
        );
        long record = later is [var next, ..] ? next.Record : long.MaxValue;
        return
        [
            .. from latest in source.Rows
            let row = undone[latest.Key].FirstOrDefault(latest)
            where row == latest || row.Operation != Applied.Nothing
            select new Change(end - 1, row.Key, ExpiringRow.Visible(row.Value), row.Operation)
            {
                Record = record,
                Origin = _origin,
            },
        ];
    }

    private int OffsetOf(long number) => (int)(number - EndPosition) + _changes.Count;
}

/// <summary>A snapshot of a change log.</summary>
/// <param name="End">The number of the next change.</param>
/// <param name="IndexedEnd">See <see cref="ChangeLog.IndexedEnd"/>.</param>
/// <param name="Changes">The retained changes, oldest first.</param>
internal readonly record struct ChangeLogImage(long End, long IndexedEnd, ReadOnlyMemory<Change> Changes)
{
    internal ChangeOrigin? Origin { get; init; }

    /// <summary>The changes that an index still needs.</summary>
    public ReadOnlySpan<Change> Unindexed => Changes.Span[^(int)(End - IndexedEnd)..];
}
