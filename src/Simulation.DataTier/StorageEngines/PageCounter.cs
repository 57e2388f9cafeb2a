using Simulation.Components.Stores;
using Simulation.Kernel.Events;
using Simulation.Kernel.Randomness;

namespace Simulation.DataTier.StorageEngines;

/// <summary>The work of one request in the storage engine.</summary>
internal record struct PageCost
{
    /// <summary>The pages that the request accesses.</summary>
    public long Lookups { get; set; }

    /// <summary>The accessed pages that must be read from disk.</summary>
    public long Reads { get; set; }

    /// <summary>The pages that become dirty.</summary>
    public long Writes { get; set; }

    /// <summary>Whether the request reads the whole table sequentially.</summary>
    public bool IsScan { get; set; }
}

/// <summary>Runs requests against the buffer pool of one replica, and counts their page reads and writes.</summary>
/// <param name="options">The table and its indexes.</param>
/// <param name="layout">The shard's pages.</param>
/// <param name="pool">The replica's buffer pool.</param>
/// <param name="random">Chooses rows and the false positives of Bloom filters.</param>
/// <param name="loop">The source of the time.</param>
internal sealed class PageCounter(
    StorageEngineOptions options,
    TableLayout layout,
    BufferPool pool,
    RandomStream random,
    EventLoop loop
)
{
    private const int RecentRowsMax = 4_096;

    /// <summary>The number of matches above which a query scans the table although it has an index.</summary>
    private const int IndexedRowsMax = 10_000;

    /// <summary>The rows that recent operations have fetched, so that a read and its write fetch a row once.</summary>
    private readonly Dictionary<(int Operation, string Key), Row> _recentRows = [];
    private readonly Queue<(int Operation, string Key)> _recentOrder = new();
    private PageCost _cost;

    /// <summary>The sorted runs that may hold a key, which are level 0's files and the other levels.</summary>
    private int _runCount;

    /// <summary>The number of rows that a query of a records workload finds on this shard.</summary>
    public required long QueryRows { get; init; }

    /// <summary>The number of rows in a range read.</summary>
    public required int RangeRows { get; init; }

    /// <summary>Returns the cost of a request, given the number of files in level 0 of an LSM tree.</summary>
    public PageCost Count(in StorageAccess access, int files)
    {
        _cost = default;
        _runCount = files + layout.Lsm?.Levels ?? 1;
        if (Records.IsTerm(access.Key))
        {
            // A global index contains its records, so a query reads no row.
            ReadAdjacent(layout.IndexClass(1), QueryRows * layout.RowBytes);
        }
        else if (access.IsWrite)
        {
            Write(access);
        }
        else if (access.Kind == AccessKind.Query)
        {
            Query(QueryRows, index: 1);
        }
        else if (access.Kind == AccessKind.Range)
        {
            RowGroup group = layout.GroupOf(access.Key) ?? RandomGroup();
            AccessKeyIndex(group);
            ReadAdjacent(group.TableClass, RangeRows * layout.RowBytes);
        }
        else if (layout.QueryOf(access.Key) is { } query)
        {
            Query(query.Rows, query.Index);
        }
        else
        {
            Fetch(access);
        }

        return _cost;
    }

    /// <summary>Keeps the pages of a finished table scan as far as memory is free.</summary>
    public void EndScan()
    {
        foreach ((int table, _) in layout.Groups)
        {
            pool.Load(table, pool.CountOnDisk(table));
        }
    }

    private void Write(in StorageAccess access)
    {
        if (options.IsLsm)
        {
            // Only the old row tells which index entries to delete.
            if (options.Indexes > 0 || access.Kind == AccessKind.Update)
            {
                Fetch(access);
            }

            return;
        }

        Row row = Fetch(access);
        _recentRows[(access.Operation, access.Key)] = row with { CleanPages = 0, IsLeafClean = false };
        Change(row.Group.TableClass, row.CleanPages);

        // Unless PostgreSQL can make a heap-only update, it adds an entry to every index, even the primary key's.
        Change(row.Group.KeyClass!.Value, options.Indexes > 0 && row.IsLeafClean ? 1 : 0);
        for (int index = 1; index <= options.Indexes; index++)
        {
            Change(layout.IndexClass(index), Access(layout.IndexClass(index), 1));
        }
    }

    private void Query(long rows, int index)
    {
        if (index > options.Indexes || rows > IndexedRowsMax)
        {
            _cost.IsScan = true;
            _cost.Lookups = layout.TablePages;
            _cost.Reads = layout.Groups.Sum(group => pool.CountOnDisk(group.TableClass));
            return;
        }

        ReadAdjacent(layout.IndexClass(index), rows * options.IndexEntry.Bytes);
        for (int row = 0; row < rows; row++)
        {
            ReadRow(RandomGroup());
        }
    }

    private Row Fetch(in StorageAccess access)
    {
        if (!_recentRows.TryGetValue((access.Operation, access.Key), out Row row))
        {
            RowGroup group = layout.GroupOf(access.Key) ?? RandomGroup();
            row = new Row(group, AccessKeyIndex(group), ReadRow(group));
            _recentRows.Add((access.Operation, access.Key), row);
            _recentOrder.Enqueue((access.Operation, access.Key));
            if (_recentOrder.Count > RecentRowsMax)
            {
                _recentRows.Remove(_recentOrder.Dequeue());
            }
        }

        return row;
    }

    private RowGroup RandomGroup() => layout.GroupAt(random.NextBelow(layout.TablePages));

    private bool AccessKeyIndex(RowGroup group) => group.KeyClass is { } leaves && Access(leaves, 1) > 0;

    private int ReadRow(RowGroup group)
    {
        long pages = TableLayout.PagesOf(layout.RowBytes);
        for (int run = 1; run < _runCount; run++)
        {
            pages += random.NextBelow(LsmTree.LookupsPerFalsePositive) == 0 ? 1 : 0;
        }

        return Access(group.TableClass, pages);
    }

    /// <summary>Reads a range. Bloom filters cannot exclude a range, so each sorted run adds a page.</summary>
    private void ReadAdjacent(int pageClass, long bytes) =>
        Access(pageClass, TableLayout.PagesOf(bytes) + _runCount - 1);

    /// <summary>Accesses random pages of a class, and returns the number of them that are not dirty.</summary>
    private int Access(int pageClass, long pages)
    {
        int clean = 0;
        for (long page = Math.Min(pages, layout.Classes[pageClass].Pages); page > 0; page--)
        {
            PageState state = pool.Access(pageClass, loop.Now);
            _cost.Lookups++;
            _cost.Reads += state == PageState.OnDisk ? 1 : 0;
            clean += state == PageState.Dirty ? 0 : 1;
        }

        return clean;
    }

    private void Change(int pageClass, int cleanPages)
    {
        _cost.Writes += cleanPages;
        for (int page = 0; page < cleanPages; page++)
        {
            pool.MarkDirty(pageClass, loop.Now);
        }
    }

    private readonly record struct Row(RowGroup Group, bool IsLeafClean, int CleanPages);
}
