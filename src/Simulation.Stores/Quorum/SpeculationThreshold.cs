using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>The 99th percentile of a coordinator's recent reads, after which it asks a further replica.</summary>
/// <remarks>
/// Source: <c>updateSpeculationThreshold</c> in Cassandra's ColumnFamilyStore. A run starts in a cluster that has
/// already learned its threshold, so the wait is twice the slowest reply until the first update.
/// </remarks>
internal sealed class SpeculationThreshold
{
    private const int SamplesMax = 1_000;
    private static readonly SimDuration UpdateInterval = 5.Seconds;

    /// <summary>The margin keeps a network with constant latencies from making every read speculate.</summary>
    private static readonly SimDuration Margin = 1.Milliseconds;

    private readonly Queue<SimDuration> _latencies = new();
    private SimDuration _slowestReply;
    private SimDuration? _percentile;
    private SimTime? _updateAt;

    /// <summary>Returns the wait of a read whose farthest replica is <paramref name="roundTrip"/> away.</summary>
    public SimDuration WaitOf(SimDuration roundTrip) =>
        (_percentile ?? (SimDuration.Max(roundTrip, _slowestReply) * 2)) + Margin;

    public void OnReply(SimDuration latency) => _slowestReply = SimDuration.Max(_slowestReply, latency);

    public void OnRead(SimDuration latency, SimTime now)
    {
        _latencies.Enqueue(latency);
        if (_latencies.Count > SamplesMax)
        {
            _latencies.Dequeue();
        }

        _updateAt ??= now + UpdateInterval;
        if (now >= _updateAt)
        {
            _updateAt = now + UpdateInterval;
            _percentile = _latencies.Order().ElementAt(_latencies.Count * 99 / 100);
        }
    }
}
