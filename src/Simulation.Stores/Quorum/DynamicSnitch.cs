using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Ranks the replicas of a read by their observed latency, once the nearest are clearly slower.</summary>
/// <remarks>Source: Cassandra's DynamicEndpointSnitch, with the defaults of version 5.0.</remarks>
/// <param name="roundTrips">The usual round trip to each replica, which a running cluster has measured.</param>
internal sealed class DynamicSnitch(SimDuration[] roundTrips)
{
    /// <summary>One plus <c>dynamic_snitch_badness_threshold</c>.</summary>
    private const int BadnessFactor = 2;

    /// <summary>The snitch counts whole milliseconds.</summary>
    private static readonly SimDuration Resolution = 1.Milliseconds;

    /// <summary>After <c>dynamic_snitch_reset_interval</c>, a replica that was slow gets another chance.</summary>
    private static readonly SimDuration ResetInterval = 10.Minutes;

    private readonly SimDuration[] _latencies = [.. roundTrips];
    private SimTime _resetAt = SimTime.Zero + ResetInterval;

    public void Add(int replica, SimDuration latency, SimTime now)
    {
        if (now >= _resetAt)
        {
            roundTrips.CopyTo(_latencies, 0);
            _resetAt = now + ResetInterval;
        }

        _latencies[replica] = ((_latencies[replica] * 7) + latency) / 8;
    }

    /// <summary>Returns the replicas in the order in which to ask them.</summary>
    public int[] Rank(int[] byProximity)
    {
        SimDuration[] scores = Array.ConvertAll(byProximity, replica =>
            SimDuration.Max(_latencies[replica], Resolution)
        );
        bool isBad = scores.Zip(scores.Order()).Any(pair => pair.First > pair.Second * BadnessFactor);
        return isBad
            ? [.. byProximity.Zip(scores).OrderBy(pair => pair.Second).Select(pair => pair.First)]
            : byProximity;
    }
}
