using Simulation.Components.Stores;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.StorageEngines;

/// <summary>
/// The volume with a database's pages on one node, which all local shards share. Page reads and writes form one FIFO
/// queue, and compaction uses the time that they leave. The log has its own queue in the node's device, whose faults
/// apply here too.
/// </summary>
internal sealed class DataDisk(Node node, DiskOptions options, EventLoop loop)
{
    /// <summary>The size of one sequential I/O operation.</summary>
    public const int SequentialBytes = 256 << 10;

    private double _queuedNanoseconds;
    private double _busyNanoseconds;
    private double _operationCount;
    private long _jobCount;
    private SimTime _updatedAt = loop.Now;
    private SimTime _nextDelayedWriteAt;

    /// <summary>The bytes that compaction must still write, and the memtables and writes that caused them.</summary>
    private (double Bytes, double Files, double Writes) _debt;

    public bool IsStalled => node.Device.IsStalled;

    /// <summary>The time until the queued page reads and writes have started.</summary>
    public SimDuration Backlog => ToDuration(Update()._queuedNanoseconds * node.Device.SlowdownFactor);

    /// <summary>The bytes that compaction must still write.</summary>
    public double DebtBytes => Update()._debt.Bytes;

    /// <summary>The number of files in level 0 of the LSM tree.</summary>
    public int Files => (int)Math.Clamp(Update()._debt.Files, LsmTree.UsualFiles, 1_000);

    /// <summary>Converts nanoseconds to a duration, which saturates far beyond the end of any run.</summary>
    public static SimDuration ToDuration(double nanoseconds) => new((long)Math.Min(nanoseconds, 1e17));

    /// <summary>Returns the scenario key that limits operations of a size.</summary>
    public string LimitOf(int bytes) => TimeFor(bytes) > TimeFor(0) ? "disk.rate" : "disk.iops";

    /// <summary>Queues a sequential read or write, and returns the time until it ends.</summary>
    public SimDuration Transfer(long bytes)
    {
        Enqueue((double)bytes / SequentialBytes, SequentialBytes);
        return Backlog;
    }

    /// <summary>Queues I/O operations of one size.</summary>
    public void Enqueue(double operations, int bytesEach)
    {
        Update()._queuedNanoseconds += operations * TimeFor(bytesEach);
        _operationCount += operations;
        _jobCount += operations > 0 ? 1 : 0;
    }

    /// <summary>Adds the compaction work of one write.</summary>
    public void AddDebt(double bytes, double files)
    {
        Update()._debt = (_debt.Bytes + bytes, _debt.Files + files, _debt.Writes + 1);
        _jobCount++;
    }

    /// <summary>Returns how long a write must wait for its turn while writes are slowed down.</summary>
    public SimDuration DelayWrite(long bytes)
    {
        _nextDelayedWriteAt =
            (_nextDelayedWriteAt > loop.Now ? _nextDelayedWriteAt : loop.Now)
            + ToDuration(bytes * 1e9 / LsmTree.DelayedBytesPerSecond(Files));
        return _nextDelayedWriteAt - loop.Now;
    }

    /// <summary>Returns the totals. Writes that are not compacted yet count as waiting.</summary>
    public ResourceReading Read()
    {
        // An extra update of the disk itself would round differently, and so change the run.
        DataDisk now = ((DataDisk)MemberwiseClone()).Update();
        double queued =
            now._queuedNanoseconds * _jobCount / (now._busyNanoseconds + now._queuedNanoseconds + 1);
        return new ResourceReading(now._busyNanoseconds, _jobCount, queued + now._debt.Writes)
        {
            Operations = _operationCount,
        };
    }

    private double TimeFor(int bytes) =>
        Math.Max(1e9 / options.Iops, bytes * 1e9 / options.Rate?.BytesPerSecond ?? 0);

    /// <summary>Spends the time since the last call on the queue, and the rest of it on compaction.</summary>
    private DataDisk Update()
    {
        double available = (double)(loop.Now - _updatedAt).Nanoseconds / node.Device.SlowdownFactor;
        _updatedAt = loop.Now;
        if (node.DownSince is not null)
        {
            _queuedNanoseconds = 0;
        }
        else if (available > 0 && !IsStalled)
        {
            double served = Math.Min(available, _queuedNanoseconds);
            double owed = _debt.Bytes / SequentialBytes * TimeFor(SequentialBytes);
            double compacted = Math.Min(available - served, owed);
            double left = owed > 0 ? 1 - (compacted / owed) : 0;
            _queuedNanoseconds -= served;
            _debt = (_debt.Bytes * left, _debt.Files * left, _debt.Writes * left);
            _busyNanoseconds += (served + compacted) * node.Device.SlowdownFactor;
        }

        return this;
    }
}
