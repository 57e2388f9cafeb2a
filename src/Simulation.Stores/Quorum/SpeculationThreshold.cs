using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>The 99th percentile of a coordinator's recent reads, after which it asks a further replica.</summary>
/// <remarks>Source: <c>updateSpeculationThreshold</c> in Cassandra's ColumnFamilyStore.</remarks>
internal sealed class SpeculationThreshold
{
    private const int SamplesMax = 1_000;
    private static readonly SimDuration UpdateInterval = 5.Seconds;

    /// <summary>The margin keeps a network with constant latencies from making every read speculate.</summary>
    private static readonly SimDuration Margin = 1.Milliseconds;

    private readonly Queue<SimDuration> _latencies = new();
    private SimTime _updateAt;

    /// <summary>The threshold, or null before the first read has ended.</summary>
    public SimDuration? Value { get; private set; }

    public void Add(SimDuration latency, SimTime now)
    {
        _latencies.Enqueue(latency);
        if (_latencies.Count > SamplesMax)
        {
            _latencies.Dequeue();
        }

        // The first reads say little about the tail, so their estimate is renewed whenever their number has doubled.
        if (now >= _updateAt || int.IsPow2(_latencies.Count))
        {
            _updateAt = now + UpdateInterval;
            Value = _latencies.Order().ElementAt(_latencies.Count * 99 / 100) + Margin;
        }
    }
}
