using Simulation.Components.Calls;

namespace Simulation.Components.Workloads;

/// <summary>What one client of a workload knows about a component that it calls.</summary>
internal interface IClientTarget
{
    /// <summary>The client's service discovery.</summary>
    Route Route { get; }

    ReplicaSelector Selector { get; }
}
