using Simulation.Kernel.Events;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Storage;

/// <summary>
/// A node's disk hardware, which executes the syncs of its processes one at a time. Faults can slow it down,
/// stall it, or make it fail or lose writes.
/// </summary>
public sealed class DiskDevice
{
    private readonly World _world;
    private readonly RandomStream _random;
    private readonly List<DiskRule> _rules = [];
    private readonly Queue<(SimEvent Event, long Tag)> _stalledCompletions = new();
    private SimTime _busyUntil;
    private int _stallCount;
    private int _compactionSuspendCount;

    internal DiskDevice(World world, string node)
    {
        _world = world;
        _random = world.Random.Split("disk/" + node);
        SyncLatency = Distribution.Constant(1_000_000);
    }

    /// <summary>The latency of a sync on an idle, healthy disk, in nanoseconds.</summary>
    public Distribution SyncLatency { get; set; }

    /// <summary>The write throughput, which adds a size-dependent time to each sync. Null for no limit.</summary>
    public Bandwidth? WriteRate { get; set; }

    internal World World => _world;

    /// <summary>Activates a rule, which is evaluated after the existing rules.</summary>
    public void AddRule(DiskRule rule) => _rules.Add(rule);

    /// <summary>Deactivates a rule.</summary>
    public void RemoveRule(DiskRule rule) => _rules.Remove(rule);

    /// <summary>Slows down syncs by a factor, on top of any existing slowdown.</summary>
    /// <param name="factor">The slowdown factor, at least 1.</param>
    public void SlowDown(int factor) => SlowdownFactor *= factor;

    /// <summary>Undoes one <see cref="SlowDown"/> by the same factor.</summary>
    public void SpeedUp(int factor) => SlowdownFactor /= factor;

    /// <summary>
    /// Prevents syncs from completing. Each call must be matched by one call to <see cref="Unstall"/>.
    /// </summary>
    public void Stall() => _stallCount++;

    /// <summary>
    /// Undoes one <see cref="Stall"/>. If none remain, the waiting syncs complete immediately, in order.
    /// </summary>
    public void Unstall()
    {
        Invariant.That(_stallCount > 0);
        _stallCount--;
        while (_stallCount == 0 && _stalledCompletions.TryDequeue(out (SimEvent Event, long Tag) waiting))
        {
            _world.Loop.After(SimDuration.Zero, waiting.Event, tag: waiting.Tag);
        }
    }

    /// <summary>Whether stores may compact their logs now. Stores check this before each compaction.</summary>
    public bool MayCompact => _compactionSuspendCount == 0;

    /// <summary>
    /// Suspends log compaction. Each call must be matched by one call to <see cref="ResumeCompaction"/>.
    /// </summary>
    public void HoldCompaction() => _compactionSuspendCount++;

    /// <summary>Undoes one <see cref="HoldCompaction"/>.</summary>
    public void ResumeCompaction()
    {
        Invariant.That(_compactionSuspendCount > 0);
        _compactionSuspendCount--;
    }

    /// <summary>The product of the active slowdowns.</summary>
    internal long SlowdownFactor { get; private set; } = 1;

    /// <summary>Whether a fault keeps all I/O from completing.</summary>
    internal bool IsStalled => _stallCount > 0;

    /// <summary>The time spent writing at <see cref="WriteRate"/>, including that of the queued syncs.</summary>
    internal WorkTotal Writing { get; private set; }

    /// <summary>The time until the queued syncs complete. It is negative if the disk is idle.</summary>
    internal SimDuration Backlog => _busyUntil - _world.Loop.Now;

    /// <summary>Queues a sync on the device and returns its completion time.</summary>
    /// <param name="bytes">The number of bytes to write. Used only if the disk has a write rate.</param>
    internal SimTime ReserveSync(long bytes)
    {
        SimTime start = _busyUntil > _world.Loop.Now ? _busyUntil : _world.Loop.Now;
        SimDuration written = WriteRate?.TimeFor(bytes) ?? SimDuration.Zero;
        Writing = Writing.Plus(written * SlowdownFactor);
        _busyUntil = start + WithFaults(new SimDuration(SyncLatency.Draw(_random)) + written);
        return _busyUntil;
    }

    /// <summary>Returns the duration of a sync or a page read, given its duration on a healthy disk.</summary>
    internal SimDuration WithFaults(SimDuration healthy)
    {
        SimDuration length = healthy * SlowdownFactor;
        foreach (DiskRule rule in _rules)
        {
            length += rule.Delay();
        }

        return length;
    }

    /// <summary>Returns the outcome of a sync that starts now. The first rule that changes the outcome wins.</summary>
    internal SyncFate DecideSync()
    {
        foreach (DiskRule rule in _rules)
        {
            SyncFate outcome = rule.DecideSync();
            if (outcome != SyncFate.Done)
            {
                return outcome;
            }
        }

        return SyncFate.Done;
    }

    /// <summary>Returns the outcome for one record that a sync has just written.</summary>
    internal RecordFate DecideRecord()
    {
        foreach (DiskRule rule in _rules)
        {
            RecordFate outcome = rule.DecideRecord();
            if (outcome != RecordFate.Written)
            {
                return outcome;
            }
        }

        return RecordFate.Written;
    }

    /// <summary>Whether any rule is active, so that each record's outcome must be evaluated.</summary>
    internal bool HasRules => _rules.Count > 0;

    /// <summary>The rule that tears in-flight writes on power loss, or null if there is none.</summary>
    internal DiskRule? TornWriteRule => _rules.Find(rule => rule.TearsWrites);

    /// <summary>Defers a sync's completion while the disk is stalled. Returns false if it is not stalled.</summary>
    internal bool DeferIfStalled(SimEvent completion, long tag)
    {
        if (_stallCount > 0)
        {
            _stalledCompletions.Enqueue((completion, tag));
        }

        return _stallCount > 0;
    }

    /// <summary>Discards pending syncs after a node crash.</summary>
    internal void Reset()
    {
        _busyUntil = _world.Loop.Now;
        _stalledCompletions.Clear();
    }
}
