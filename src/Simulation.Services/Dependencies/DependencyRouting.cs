using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Dependencies;

/// <summary>
/// Chooses the replica for each attempt of a service at one dependency: the leader or shard that the request needs, or
/// else the load balancer's pick.
/// </summary>
/// <param name="balancer">Picks among replicas that can all serve a request.</param>
/// <param name="selector">Tracks leaders, shards and dead hosts.</param>
/// <param name="route">The service discovery of the caller.</param>
internal sealed class DependencyRouting(LoadBalancer balancer, ReplicaSelector selector, Route route)
{
    private int _routeVersion;

    /// <summary>
    /// Whether the caller acts as a database driver, which probes dead hosts and sends them no requests.
    /// </summary>
    public bool IsDriver => IsOfStore && Rules is null;

    /// <summary>Whether the callee is a store, at which each call is a new request.</summary>
    public bool IsOfStore { get; init; }

    /// <summary>
    /// Whether the balancer has the default strategy. A driver then uses only the nearest region that has a healthy
    /// replica.
    /// </summary>
    public bool IsRoundRobin { get; init; }

    /// <inheritdoc cref="BalancerOptions.EjectsReplicas"/>
    public bool EjectsReplicas { get; init; }

    /// <summary>The mesh rules for these calls, or null outside a mesh.</summary>
    public MeshTarget? Rules { get; init; }

    /// <summary>The callee's replicas in the caller's region, or null if calls may go to any region.</summary>
    public ProcessRef[]? LocalReplicas { get; init; }

    public ReplicaSelector Selector => selector;

    /// <summary>Restricts the balancer to the endpoints that the route lists now.</summary>
    public void Refresh()
    {
        if (route.Version != _routeVersion)
        {
            _routeVersion = route.Version;
            balancer.SetDiscovered(route.DiscoveredReplicas!);
        }
    }

    /// <summary>Returns the replica to which an attempt is sent first.</summary>
    public ProcessRef PickFirstReplica(Attempt attempt)
    {
        Refresh();
        ProcessRef? required = selector.RequiredReplica(attempt);
        if (attempt.Call!.ReplicaIndex is { } place)
        {
            return balancer.ReplicaAt(place);
        }

        return IsDriver
            ? selector.PickByToken(attempt) ?? selector.OrPrimary(attempt, required ?? PickAsDriver(attempt))
            : required ?? PickAmongAll(attempt);
    }

    private ProcessRef PickAmongAll(Attempt attempt)
    {
        IReadOnlyList<ProcessRef>? group = route.DrawGroup() ?? LocalGroup(mustBeHealthy: EjectsReplicas);
        if (attempt.Call is { Redispatches: true, RefusedBy: { } refusing })
        {
            // A replica that refuses connections has no open requests, so some strategies would always pick it.
            ProcessRef[] others =
            [
                .. (group ?? balancer.Replicas).Where(one => !ReferenceEquals(one, refusing)),
            ];
            group = balancer.HasHealthyReplica(others) ? others : group;
        }

        return balancer.ReplicaAt(balancer.Pick(attempt.Request!.Key, group));
    }

    /// <summary>Returns the replica for an attempt whose own is shutting down or not connected.</summary>
    public ProcessRef PickHealthy(Attempt attempt)
    {
        Refresh();
        return balancer.ReplicaAt(balancer.Pick(attempt.Request!.Key, LocalGroup(mustBeHealthy: true)));
    }

    /// <summary>Returns the local replicas, or null if service discovery or the caller has removed them all.</summary>
    private ProcessRef[]? LocalGroup(bool mustBeHealthy) =>
        LocalReplicas is { } local
        && (
            mustBeHealthy
                ? balancer.HasHealthyReplica(local)
                : route.DiscoveredReplicas?.Any(local.Contains) != false
        )
            ? local
            : null;

    private ProcessRef PickAsDriver(Attempt attempt)
    {
        ProcessRef picked = balancer.ReplicaAt(
            balancer.Pick(attempt.Request!.Key, ReplicasOfDriver(attempt))
        );
        if (IsRoundRobin)
        {
            return picked;
        }

        // Any other strategy can stay with one replica, which would hide the stale reads that the product allows.
        ProcessRef drawn = selector.SpreadIfWeak(attempt, picked);
        return EjectsReplicas && !balancer.HasHealthyReplica([drawn]) ? picked : drawn;
    }

    /// <summary>Returns the replicas among which a driver balances an attempt.</summary>
    private IReadOnlyList<ProcessRef> ReplicasOfDriver(Attempt attempt)
    {
        IReadOnlyList<ProcessRef> preferred = selector.EligibleReplicas(attempt, IsRoundRobin);
        if (!IsRoundRobin || !EjectsReplicas || balancer.HasHealthyReplica(preferred))
        {
            return preferred;
        }

        // The driver does not know of ejections. An ejected replica gets requests only if no region has a healthy one.
        IEnumerable<ProcessRef[]> regionsNearestFirst = selector
            .EligibleReplicas(attempt, isLocal: false)
            .GroupBy(replica => replica.Node.Place.Region, StringComparer.Ordinal)
            .Select(region => region.ToArray());
        return regionsNearestFirst.FirstOrDefault(balancer.HasHealthyReplica) ?? preferred;
    }

    /// <summary>Returns the replica to try after one that could not serve an attempt.</summary>
    public ProcessRef PickNextReplica(Attempt attempt)
    {
        Refresh();
        return IsDriver ? selector.PickNext(attempt)
            : Rules is not null
                ? balancer.ReplicaAt(
                    Rules.PickForRetry(balancer, attempt.Request!.Key, attempt.TriedReplicas)
                )
            : balancer.ReplicaAt(balancer.NextIndexAfter(attempt.ReplicaIndex));
    }

    /// <summary>
    /// Whether a reply sends an attempt to another replica. For a driver, a refused connection does too.
    /// </summary>
    public bool IsRedirect(Attempt attempt, KvReply reply) =>
        reply.Status == KvStatus.Redirect
        || (IsDriver && reply.Hint?.Cause == RedirectCause.Unreachable && attempt.Call!.ReplicaIndex is null);

    /// <summary>Records that the replica of an attempt answered it.</summary>
    public void OnServed(Attempt attempt, KvReply reply)
    {
        selector.OnServed(attempt, attempt.LastTarget!);
        selector.OnRefused(attempt, reply);
    }

    /// <summary>Records that an attempt ended without a reply.</summary>
    public void OnNoReply(Attempt attempt)
    {
        if (IsDriver)
        {
            selector.OnTimeout(attempt);
        }
        else
        {
            selector.ForgetLeader(attempt);
        }
    }
}
