namespace Simulation.Components.Queues.State;

/// <summary>
/// Ensures that each broker's requests are applied once and in order, and ignores those of past incarnations.
/// </summary>
internal sealed class RequestOrder
{
    private readonly SortedDictionary<int, BrokerProgress> _progressByBroker = [];

    /// <summary>The progress of every broker, ordered by index.</summary>
    public IReadOnlyList<BrokerProgress> All => [.. _progressByBroker.Values];

    /// <summary>Returns a broker's incarnation and last applied request.</summary>
    public BrokerProgress ProgressOf(int broker) =>
        _progressByBroker.GetValueOrDefault(broker, new BrokerProgress(broker, 0, 0));

    /// <summary>Returns whether an entry is the first from a broker's new incarnation.</summary>
    public bool IsNewIncarnation(QueueEntry entry) =>
        entry.Broker != QueueEntry.NoBroker && entry.Incarnation > ProgressOf(entry.Broker).Incarnation;

    /// <summary>Accepts an entry if it is next in sequence. Returns false if it must be ignored.</summary>
    public bool TryAdvance(QueueEntry entry)
    {
        if (entry.Broker == QueueEntry.NoBroker)
        {
            return true;
        }

        BrokerProgress known = IsNewIncarnation(entry)
            ? new BrokerProgress(entry.Broker, entry.Incarnation, 0)
            : ProgressOf(entry.Broker);
        bool isNext = entry.Incarnation == known.Incarnation && entry.Number == known.Last + 1;
        _progressByBroker[entry.Broker] = isNext ? known with { Last = entry.Number } : known;
        return isNext;
    }

    /// <summary>Restores a snapshot.</summary>
    public void Restore(IReadOnlyList<BrokerProgress> brokers)
    {
        _progressByBroker.Clear();
        foreach (BrokerProgress broker in brokers)
        {
            _progressByBroker.Add(broker.Broker, broker);
        }
    }
}
