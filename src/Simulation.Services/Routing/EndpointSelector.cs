using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing;

/// <summary>Selects the endpoint to which a name server sends a client.</summary>
/// <param name="options">The router's options.</param>
/// <param name="endpoints">The endpoints in priority order.</param>
/// <param name="world">Provides the link latencies.</param>
/// <param name="random">The random stream for weighted routing.</param>
internal sealed class EndpointSelector(
    TrafficRouterOptions options,
    Endpoint[] endpoints,
    World world,
    RandomStream random
)
{
    private readonly SortedDictionary<(int Client, int Endpoint), long> _latencies = [];
    private SimTime _lastSwitchAt;

    /// <summary>The active endpoint with failover routing.</summary>
    public Endpoint Current { get; private set; } = endpoints[0];

    /// <summary>
    /// Updates the active endpoint and returns true if it changed. Failover is immediate, but failback waits
    /// for the hold-down.
    /// </summary>
    public bool UpdateActive(SimTime now)
    {
        Endpoint wanted = GetCandidates()[0];
        bool isBetter = IndexOf(wanted) < IndexOf(Current);
        if (wanted == Current || (isBetter && Current.IsHealthy && now - _lastSwitchAt < options.HoldDown))
        {
            return false;
        }

        Current = wanted;
        _lastSwitchAt = now;
        return true;
    }

    /// <summary>Returns the endpoint for a client.</summary>
    public Endpoint SelectFor(ProcessRef client, int number) =>
        options.Strategy switch
        {
            RoutingStrategy.Failover => Current,
            RoutingStrategy.Weighted => PickWeighted(number),
            RoutingStrategy.Latency => GetCandidates().MinBy(endpoint => LatencyTo(client, endpoint))!,
            RoutingStrategy.Geo => PickNearest(client),
        };

    /// <summary>Returns the healthy endpoints, or if there is none, all that have a replica.</summary>
    private Endpoint[] GetCandidates()
    {
        Endpoint[] healthy = [.. endpoints.Where(endpoint => endpoint.IsHealthy)];
        return healthy.Length > 0
            ? healthy
            : Array.FindAll(endpoints, endpoint => endpoint.Replicas.Count > 0);
    }

    private Endpoint PickNearest(ProcessRef client) =>
        GetCandidates()
            .MinBy(endpoint => CandidateOrder.Distance(client.Node.Place, endpoint.Replicas[0].Node.Place))!;

    private Endpoint PickWeighted(int client)
    {
        Endpoint[] candidates = GetCandidates();
        long[] weights = [.. candidates.Select(endpoint => endpoint.EffectiveWeight(options.BrownOut))];
        long all = weights.Sum();
        if (all == 0)
        {
            return candidates[0];
        }

        long point = options.Sticky ? StickyPoint(client, all) : random.NextBelow(all);
        int index = 0;
        while (point >= weights[index])
        {
            point -= weights[index];
            index++;
        }

        return candidates[index];
    }

    /// <summary>
    /// Maps a client to a stable point below the total weight, spacing clients by the golden ratio.
    /// </summary>
    private static long StickyPoint(int client, long all) =>
        (long)((UInt128)unchecked((ulong)(client + 1) * 0x9E3779B97F4A7C15UL) * (ulong)all >> 64);

    private long LatencyTo(ProcessRef client, Endpoint endpoint)
    {
        (int, int) key = (client.Node.Index, IndexOf(endpoint));
        if (!_latencies.TryGetValue(key, out long latency))
        {
            latency = world.Topology.TypicalLatency(client, endpoint.Replicas[0]).Nanoseconds;
            _latencies.Add(key, latency);
        }

        return latency;
    }

    private int IndexOf(Endpoint endpoint) => Array.IndexOf(endpoints, endpoint);
}
