namespace Simulation.Messaging.Logs;

/// <summary>Observes the offsets of a topic on behalf of one consumer group.</summary>
internal interface ITopicObserver
{
    /// <summary>Called when a partition's high watermark changes.</summary>
    void OnHighWatermark(int partition, long offset);

    /// <summary>Called when the group's coordinator applies a committed offset.</summary>
    void OnCommitted(int partition, long offset);

    /// <summary>Called when a step of the group's rebalance waits for the coordinator's stalled log.</summary>
    void OnRebalanceStalled();

    /// <summary>Called with the new partition count after partitions are added.</summary>
    void OnPartitionsAdded(int total);
}

/// <summary>
/// Passes a topic's offsets to the metrics of its consumer groups, as an external monitor would see them. Consumer
/// lag therefore keeps growing while consumers are down. Reporting sends no messages.
/// </summary>
/// <param name="initialPartitions">The partition count at the start.</param>
/// <param name="partitionsMax">The partition count after all partitions have been added.</param>
internal sealed class TopicProgress(int initialPartitions, int partitionsMax)
{
    private readonly int[] _leaderEpochs = new int[partitionsMax];
    private readonly List<(string Group, ITopicObserver Observer)> _observers = [];

    /// <summary>The highest partition count that any broker has seen.</summary>
    public int PartitionCount { get; private set; } = initialPartitions;

    /// <summary>Registers the observer of a consumer group.</summary>
    public void Observe(string group, ITopicObserver observer) => _observers.Add((group, observer));

    /// <summary>Reports the high watermark of a leader. Replaced leaders and internal partitions are ignored.</summary>
    public void ReportHighWatermark(int partition, int leaderEpoch, long offset)
    {
        if (partition < _leaderEpochs.Length && leaderEpoch >= _leaderEpochs[partition])
        {
            _leaderEpochs[partition] = leaderEpoch;
            foreach ((_, ITopicObserver observer) in _observers)
            {
                observer.OnHighWatermark(partition, offset);
            }
        }
    }

    /// <summary>Reports a group's committed offset.</summary>
    public void ReportCommit(ReadOnlySpan<char> group, int partition, long offset)
    {
        foreach ((string name, ITopicObserver observer) in _observers)
        {
            if (group.SequenceEqual(name))
            {
                observer.OnCommitted(partition, offset);
            }
        }
    }

    /// <summary>Reports that a group's rebalance waits for the coordinator's stalled log.</summary>
    public void ReportStalledRebalance(string group) =>
        _observers
            .FindAll(entry => entry.Group == group)
            .ForEach(entry => entry.Observer.OnRebalanceStalled());

    /// <summary>Reports the partition count in a broker's metadata.</summary>
    public void ReportPartitions(int count)
    {
        if (count > PartitionCount)
        {
            PartitionCount = count;
            _observers.ForEach(entry => entry.Observer.OnPartitionsAdded(count));
        }
    }
}
