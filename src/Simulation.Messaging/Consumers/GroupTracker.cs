using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>
/// Tracks a group's partition owners, lag and redeliveries for metrics. Simulated processes never read it.
/// </summary>
internal sealed class GroupTracker : IReadTracker, ITopicObserver
{
    private readonly ConsumerMeters _meters;
    private readonly ProcessRef?[] _partitionOwners;
    private readonly OrderedDictionary<ProcessRef, int> _ownedCounts = [];
    private readonly PartitionOffsets[] _offsets;
    private readonly long[] _deliveredEndOffsets;
    private readonly LagGrowth _growth;
    private int _generation;
    private int _partitionCount;

    /// <summary>
    /// Creates a tracker with no partitions assigned. Crashed or paused members do not count as owners.
    /// </summary>
    public GroupTracker(
        string group,
        ConsumerMeters meters,
        LogLayout log,
        StartRule? start,
        IEnumerable<Node> nodes
    )
    {
        int partitions = log.PartitionCount;
        _partitionCount = log.Progress.PartitionCount;
        _meters = meters;
        _growth = meters.Mechanisms.TrackLag(partitions);
        _partitionOwners = new ProcessRef?[partitions];
        _offsets = new PartitionOffsets[partitions];
        long first = start == StartRule.Earliest ? 0 : -1;
        Array.Fill(_offsets, new PartitionOffsets { Position = first, Committed = first });
        log.Progress.Observe(group, this);
        _deliveredEndOffsets = new long[partitions];
        foreach (Node node in nodes.Distinct())
        {
            node.StateChanged += UpdateUnassignedCount;
            node.ProcessFaultChanged += UpdateUnassignedCount;
        }

        UpdateUnassignedCount();
    }

    /// <summary>Whether a member has skipped records because its offset was reset to the end of the log.</summary>
    public bool HasSkippedToEnd { get; private set; }

    /// <inheritdoc/>
    public void RecordSkipToEnd() => HasSkippedToEnd = true;

    /// <inheritdoc/>
    public void OnRebalanceStalled() => _meters.Mechanisms.RecordStalledRebalance();

    /// <summary>Clears the partitions of a member that has just started or crashed.</summary>
    public void ReleaseAll(ProcessRef member)
    {
        for (int partition = 0; partition < _partitionOwners.Length; partition++)
        {
            Release(partition, member);
        }
    }

    /// <summary>Counts a rebalance the first time that any member reports its generation.</summary>
    public void RecordGeneration(int generation)
    {
        if (generation > _generation)
        {
            _generation = generation;
            _meters.Rebalances.Add();
        }
    }

    /// <summary>Records that a member now owns a partition.</summary>
    public void RecordOwner(int partition, ProcessRef member) => SetOwner(partition, member);

    /// <summary>Clears a partition's owner, unless another member has already taken it over.</summary>
    public void Release(int partition, ProcessRef member)
    {
        if (ReferenceEquals(_partitionOwners[partition], member))
        {
            SetOwner(partition, null);
        }
    }

    /// <summary>Returns the next offset that a partition's owner will process, or null if none is running.</summary>
    public long? PositionOf(int partition) =>
        _partitionOwners[partition]?.CurrentProcess is null ? null : _offsets[partition].Position;

    /// <summary>Returns how far an offset is ahead of its partition's position, or 0 if either is unknown.</summary>
    public long DistanceTo(FetchPosition position) =>
        position.Offset < 0 || _offsets[position.Partition].Position < 0
            ? 0
            : position.Offset - _offsets[position.Partition].Position;

    /// <summary>Records the next offset that a partition's owner will process. Ignores an unknown offset.</summary>
    public void RecordPosition(int partition, long offset)
    {
        if (offset >= 0)
        {
            ref PartitionOffsets offsets = ref _offsets[partition];
            offsets.Position = offset;
            offsets.Committed = offsets.Committed < 0 ? offset : offsets.Committed;
            UpdateLag(partition);
        }
    }

    /// <inheritdoc/>
    public void RecordGap(int partition, long start, long end)
    {
        ref PartitionOffsets offsets = ref _offsets[partition];
        offsets.GapStart = offsets.GapEnd == start ? offsets.GapStart : start;
        offsets.GapEnd = end;
        UpdateLag(partition);
    }

    void ITopicObserver.OnHighWatermark(int partition, long offset)
    {
        _offsets[partition].End = offset;
        UpdateLag(partition);
    }

    void ITopicObserver.OnCommitted(int partition, long offset)
    {
        // A new coordinator replays old commits.
        ref PartitionOffsets offsets = ref _offsets[partition];
        offsets.Committed = Math.Max(Math.Min(offsets.Committed, offsets.End), offset);
        UpdateLag(partition);
    }

    void ITopicObserver.OnPartitionsAdded(int total)
    {
        while (_partitionCount < total)
        {
            CountOwned(_partitionCount++, 1);
        }

        UpdateUnassignedCount();
    }

    /// <inheritdoc/>
    public void RecordDelivery(int partition, long offset)
    {
        if (offset < _deliveredEndOffsets[partition])
        {
            _meters.Redeliveries.Add();
        }
        else
        {
            _deliveredEndOffsets[partition] = offset + 1;
        }
    }

    private void SetOwner(int partition, ProcessRef? owner)
    {
        CountOwned(partition, -1);
        _partitionOwners[partition] = owner;
        CountOwned(partition, 1);
        UpdateUnassignedCount();
    }

    private void CountOwned(int partition, int change)
    {
        if (_partitionOwners[partition] is { } owner && partition < _partitionCount)
        {
            _ownedCounts[owner] = _ownedCounts.GetValueOrDefault(owner) + change;
        }
    }

    private void UpdateUnassignedCount()
    {
        int count = _partitionCount - _ownedCounts.Sum(owned => owned.Key.IsUp ? owned.Value : 0);
        _meters.UnassignedPartitions.Set(count);
        ProcessRef? stopped =
            count == 0 ? null : _ownedCounts.FirstOrDefault(owned => !owned.Key.IsUp && owned.Value > 0).Key;
        _meters.Mechanisms.RecordUnassigned(count, _partitionCount, stopped, _generation);
    }

    private void UpdateLag(int partition)
    {
        ref PartitionOffsets offsets = ref _offsets[partition];
        if (offsets.Position >= offsets.GapStart && offsets.Position < offsets.GapEnd)
        {
            offsets.Position = offsets.GapEnd;
        }

        Update(_meters.Lag, ref offsets.Lag, offsets.Position, offsets.End);
        Update(_meters.CommittedLag, ref offsets.CommittedLag, offsets.Committed, offsets.End);
        _growth.Record(partition, _partitionOwners[partition], offsets.End, offsets.Lag);
    }

    private static void Update(LevelSeries total, ref long reported, long offset, long end)
    {
        long lag = offset < 0 ? 0 : Math.Max(0, end - offset);
        if (lag != reported)
        {
            total.Add(lag - reported);
            reported = lag;
        }
    }

    /// <summary>The offsets of one partition, and the lags last reported for it.</summary>
    private struct PartitionOffsets
    {
        /// <summary>The high watermark.</summary>
        public long End;

        /// <summary>The next offset to process, or -1 if the group will start at the end of the log.</summary>
        public long Position;

        /// <summary>The committed offset, or else the offset at which the group started, or -1.</summary>
        public long Committed;

        /// <summary>The start of the last fetched range without visible records.</summary>
        public long GapStart;

        public long GapEnd;
        public long Lag;
        public long CommittedLag;
    }
}
