using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;

namespace Simulation.Services.Routing;

/// <summary>A location to which a router can send clients, as seen by one name server.</summary>
/// <param name="name">The node, zone, region or cloud.</param>
/// <param name="replicas">The target's replicas at that location. Never empty.</param>
/// <param name="weight">The endpoint's fraction of traffic with weighted routing.</param>
/// <param name="health">The health check options.</param>
/// <param name="isProvisioned">Returns whether a replica is currently provisioned by the autoscaler.</param>
internal sealed class Endpoint(
    string name,
    IReadOnlyList<ProcessRef> replicas,
    Ratio weight,
    HealthCheckOptions health,
    Func<ProcessRef, bool> isProvisioned
)
{
    private readonly HealthTracker[] _health =
    [
        .. replicas.Select(replica => new HealthTracker(
            health.UnhealthyAfter,
            health.HealthyAfter,
            isProvisioned(replica)
        )),
    ];

    public string Name => name;

    public IReadOnlyList<ProcessRef> Replicas => replicas;

    /// <summary>Whether any replica is healthy.</summary>
    public bool IsHealthy => Array.Exists(_health, tracker => tracker.IsHealthy);

    /// <summary>
    /// The replicas to return to clients, which are the healthy ones, or all if none is healthy.
    /// </summary>
    public IReadOnlyList<ProcessRef> AdvertisedReplicas =>
        IsHealthy ? [.. replicas.Where((_, index) => _health[index].IsHealthy)] : replicas;

    /// <summary>Returns whether the next checks from a name server will change the health of a replica.</summary>
    public bool IsChangingFor(ProcessRef server) =>
        replicas
            .Zip(_health, (replica, tracker) =>
                tracker.IsChanging || (tracker.IsHealthy && !server.Reaches(replica))
            )
            .Any(isChanging => isChanging);

    /// <summary>Records a replica's check result. Returns true if the endpoint's health changed.</summary>
    public bool RecordCheck(int replica, bool isGood)
    {
        bool wasHealthy = IsHealthy;
        _health[replica].RecordCheck(isGood);
        return IsHealthy != wasHealthy;
    }

    /// <summary>
    /// Returns the weight in millionths. With brown-out, it is scaled by the recent check success rate.
    /// </summary>
    public long EffectiveWeight(bool isBrownOut)
    {
        if (!isBrownOut)
        {
            return weight.Millionths;
        }

        (long good, long of) = (0, 0);
        foreach (HealthTracker tracker in _health)
        {
            good += tracker.RecentSuccesses.Good;
            of += tracker.RecentSuccesses.Of;
        }

        return weight.Millionths * good / of;
    }
}
