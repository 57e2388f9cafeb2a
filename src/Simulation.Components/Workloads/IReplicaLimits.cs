using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Workloads;

/// <summary>One type of request that a workload sends.</summary>
/// <param name="Endpoint">The called endpoint, or null for the first.</param>
/// <param name="Consistency">The requested consistency, or null for the store's settings.</param>
internal sealed record RequestType(bool IsRead, string? Endpoint, RequestConsistency? Consistency);

/// <summary>The options of a component whose replicas each have their own throughput limit.</summary>
internal interface IReplicaLimits
{
    /// <summary>Whether the limit is only the component's default, which the scenario does not state.</summary>
    bool HasDefaultLimit => false;

    /// <summary>Returns whether the client's choice of a replica decides which node does the work.</summary>
    bool IsServedByAnyReplica(RequestType request, Node node);

    /// <summary>Estimates the inverse of the rate of requests that saturates a replica, or 0 without a limit.</summary>
    double BusySecondsOf(RequestType request, Node node);

    /// <summary>Estimates the time that a request takes in an idle replica.</summary>
    double ServiceSecondsOf(RequestType request) => 0;
}
