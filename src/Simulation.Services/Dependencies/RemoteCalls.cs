using Simulation.Components;
using Simulation.Components.Services.Balancing;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Services.Dependencies;

/// <summary>Reports the calls that the default balancer sends to another region without need.</summary>
/// <param name="caller">The calling replica.</param>
/// <param name="callee">The name of the called component.</param>
/// <param name="balancer">The caller's load balancer.</param>
/// <param name="hasBalanceKey">Whether the caller accepts <c>balance</c>, which a gateway does not.</param>
internal sealed class RemoteCalls(ProcessRef caller, string callee, LoadBalancer balancer, bool hasBalanceKey)
{
    private readonly ProcessRef[] _localReplicas =
    [
        .. Enumerable
            .Range(0, balancer.Count)
            .Select(balancer.ReplicaAt)
            .Where(one => one.Node.Place.Region == caller.Node.Place.Region),
    ];
    private ModelAssumption? _assumption;

    /// <summary>Counts a pick in another region while the caller's own region has a healthy replica.</summary>
    public void OnPicked(ProcessRef replica)
    {
        if (replica.Node.Place.Region == caller.Node.Place.Region || !Array.Exists(_localReplicas, IsHealthy))
        {
            return;
        }

        _assumption ??= RunNotes
            .Of(caller.World)
            .Assume(
                "balance.by",
                $"Calls from '{caller.GroupName}' to '{callee}' left a region that had a healthy replica, "
                    + "because they take turns among all replicas. To keep them local, "
                    + (hasBalanceKey ? "set" : "replace the gateway by a service with")
                    + " 'balance.by: nearest'."
            );
        _assumption.Count++;
    }

    private bool IsHealthy(ProcessRef replica) =>
        replica.IsListening && balancer.IsAvailable(balancer.IndexOf(replica));
}
