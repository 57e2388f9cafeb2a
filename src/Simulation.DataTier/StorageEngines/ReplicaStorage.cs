using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.StorageEngines;

/// <summary>Turns the page counts of one replica's requests into disk work and waits. A restart replaces it.</summary>
internal sealed class ReplicaStorage(
    DatabaseStorage database,
    ProcessRef replica,
    TableLayout layout,
    PageCounter pages,
    RandomStream random
)
{
    private const string Disk = "the disk";
    private const string Compaction = "disk compaction";
    private const string Scan = "a table scan";

    /// <summary>The pages that a scan reads before other requests get their turn at the disk.</summary>
    private const int ReadAheadPages = 128;

    private const int ScanNanosecondsPerRow = 100;

    private static readonly SimDuration PollInterval = 20.Milliseconds;

    /// <summary>The backlog of page writes up to which writers do not wait for the disk.</summary>
    private static readonly SimDuration WriteBacklogMax = 100.Milliseconds;

    private readonly DataDisk _disk = database.DiskOf(replica.Node);
    private readonly StorageMetrics _metrics = database.Metrics;
    private double _uncountedCompactionIos;

    /// <summary>The incarnation of the replica whose memory holds the buffer pool.</summary>
    public int Incarnation { get; } = replica.Incarnation;

    /// <summary>Runs a request. The caller must let each wait pass before it takes the next.</summary>
    public IEnumerable<StorageWait> Run(StorageAccess access) =>
        access.IsWrite && layout.Lsm is { } tree
            ? WriteMemtable(tree).Concat(AccessPages(access))
            : AccessPages(access);

    private IEnumerable<StorageWait> WriteMemtable(LsmTree tree)
    {
        // Each index gets a tombstone for the old entry, and a new entry.
        long bytes = layout.RowBytes + (2 * database.Options.Indexes * database.Options.IndexEntry.Bytes);
        if (_disk.Files >= LsmTree.SlowdownFiles)
        {
            _metrics.DelayedWrites.Add();
            yield return new StorageWait(_disk.DelayWrite(bytes), Compaction);
            _metrics.StalledWrites.Add(_disk.Files >= LsmTree.StopFiles ? 1 : 0);
            while (_disk.Files >= LsmTree.StopFiles)
            {
                yield return new StorageWait(PollInterval, Compaction);
            }
        }

        double debt = bytes * tree.WriteAmplification;
        foreach (DataDisk disk in database.DisksOfGroup(replica))
        {
            disk.AddDebt(debt, (double)bytes / database.Options.Memtable.Bytes);
        }

        _metrics.CompactionBytes.Add((long)debt);
        _uncountedCompactionIos += debt / DataDisk.SequentialBytes;
        _metrics.WriteIos.Add((long)_uncountedCompactionIos);
        _uncountedCompactionIos -= (long)_uncountedCompactionIos;
    }

    private IEnumerable<StorageWait> AccessPages(StorageAccess access)
    {
        PageCost cost = pages.Count(access, _disk.Files);
        _metrics.PoolLookups.Add(cost.Lookups);
        _metrics.PoolHits.Add(cost.Lookups - cost.Reads);
        foreach (StorageWait wait in cost.IsScan ? ScanTable(cost.Reads) : [Submit(cost, access.IsWrite)])
        {
            yield return wait;
            while (cost.Reads > 0 && _disk.IsStalled)
            {
                yield return new StorageWait(PollInterval, Disk);
            }
        }
    }

    /// <summary>Queues random I/O. A request waits for its reads one by one, but not for its page writes.</summary>
    private StorageWait Submit(PageCost cost, bool isWrite)
    {
        _metrics.PagesRead.Add(cost.Reads);
        _metrics.PagesWritten.Add(cost.Writes);
        if (isWrite && database.Options.Indexes > 0 && cost.Reads + cost.Writes is > 0 and var pageCount)
        {
            MechanismLog
                .Record(replica, "index-maintenance", Symptoms.UsualFailures | Symptoms.Metrics, pageCount)
                ?.Text =
                    database.Options.Engine == StorageEngineKind.Lsm
                        ? $"one write cost {Phrases.Some(cost.Reads, "page read")} to find its old index entries; "
                            + "the new entries were only appended, and compacted later"
                        : $"one write cost {Phrases.Some(cost.Reads, "page read")} and "
                            + $"{Phrases.Some(cost.Writes, "page write")} on disk, "
                            + $"for its row and an entry in each secondary index ({database.Options.Indexes})";
        }

        (isWrite ? _metrics.WriteIos : _metrics.ReadIos).Add(cost.Reads + cost.Writes);
        SimDuration wait =
            cost.Reads > 0 ? Read(cost.Reads, TableLayout.PageBytes, latencies: cost.Reads)
            : cost.Writes > 0 ? _disk.Backlog - WriteBacklogMax
            : SimDuration.Zero;
        foreach (DataDisk disk in cost.Writes > 0 ? database.DisksOfGroup(replica) : [])
        {
            // The other replicas read and write the same pages when they replay the log.
            disk.Enqueue(
                cost.Writes + (ReferenceEquals(disk, _disk) ? 0 : cost.Reads),
                TableLayout.PageBytes
            );
        }

        return new StorageWait(wait, Disk);
    }

    private IEnumerable<StorageWait> ScanTable(long pagesOnDisk)
    {
        _metrics.TableScans.Add();
        SimTime filteredAt =
            replica.World.Loop.Now + DataDisk.ToDuration(layout.Rows * ScanNanosecondsPerRow);
        for (long left = pagesOnDisk; left > 0; left -= ReadAheadPages)
        {
            long count = Math.Min(left, ReadAheadPages);
            long operations = 1 + (((count * TableLayout.PageBytes) - 1) / DataDisk.SequentialBytes);
            _metrics.PagesRead.Add(count);
            _metrics.ReadIos.Add(operations);
            yield return new StorageWait(
                Read(operations, DataDisk.SequentialBytes, latencies: 1),
                Scan + " on disk"
            );
        }

        pages.EndScan();
        yield return new StorageWait(filteredAt - replica.World.Loop.Now, Scan);
    }

    /// <summary>Queues reads, and returns the time until the last one is complete.</summary>
    private SimDuration Read(long operations, int bytesEach, long latencies)
    {
        double nanoseconds = _disk.Backlog.Nanoseconds;
        for (long read = 0; read < latencies; read++)
        {
            nanoseconds += replica
                .Node.Device.WithFaults(new SimDuration(database.Disk.ReadLatency.Draw(random)))
                .Nanoseconds;
        }

        _disk.Enqueue(operations, bytesEach);
        return DataDisk.ToDuration(Math.Max(nanoseconds, _disk.Backlog.Nanoseconds));
    }
}
