using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Rpc;

/// <summary>A channel's name resolver.</summary>
/// <param name="replicas">All possible replicas.</param>
/// <param name="route">Provides the current replicas.</param>
/// <param name="resolver">How the caller learns of changes.</param>
/// <param name="clock">The caller's clock.</param>
/// <remarks>
/// Source: gRPC core, GRPC_ARG_DNS_MIN_TIME_BETWEEN_RESOLUTIONS_MS. Name servers shuffle their answers, as
/// CoreDNS does for the pods of a service.
/// </remarks>
internal sealed class RpcNameResolver(
    ProcessRef[] replicas,
    Route route,
    RpcResolver resolver,
    NodeClock clock
)
{
    private static readonly SimDuration MinResolutionInterval = 30.Seconds;

    private int _routeVersion = -1;
    private SimTime _nextResolutionAt = SimTime.Zero;
    private bool _isResolutionRequested;

    /// <summary>Whether the addresses should be resolved again.</summary>
    public bool ShouldResolve =>
        resolver == RpcResolver.Xds
            ? route.Version != _routeVersion
            : _isResolutionRequested && clock.Monotonic >= _nextResolutionAt;

    /// <summary>Whether the replicas have changed since the last resolution.</summary>
    public bool IsOutdated => route.Version != _routeVersion;

    /// <summary>
    /// Requests re-resolution after a connection has ended. True if it is allowed now. Otherwise it is
    /// deferred.
    /// </summary>
    public bool TryRequestResolution
    {
        get
        {
            _isResolutionRequested = true;
            return ShouldResolve;
        }
    }

    /// <summary>Returns the replica with the given index.</summary>
    public ProcessRef ReplicaAt(int index) => replicas[index];

    /// <summary>Allows immediate re-resolution after a name server has answered.</summary>
    public void OnDnsAnswer()
    {
        _isResolutionRequested = true;
        _nextResolutionAt = SimTime.Zero;
    }

    /// <summary>Resolves the addresses and returns the replica indexes in random order.</summary>
    public IReadOnlyList<int> Resolve(RandomStream random)
    {
        _isResolutionRequested = false;
        _nextResolutionAt = clock.Monotonic + MinResolutionInterval;
        _routeVersion = route.Version;
        IReadOnlyList<ProcessRef> named = route.DiscoveredReplicas ?? replicas;
        int[] indexes =
        [
            .. named.Select(replica => Array.IndexOf(replicas, replica)).Where(index => index >= 0),
        ];
        for (int left = indexes.Length; left > 1; left--)
        {
            int drawn = random.NextBelow(left);
            (indexes[left - 1], indexes[drawn]) = (indexes[drawn], indexes[left - 1]);
        }

        if (!route.IsFresh)
        {
            route.Resolve();
        }

        return indexes;
    }
}
