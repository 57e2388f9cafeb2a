using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;

namespace Simulation.Components;

/// <summary>Lets faults select a component with <c>service</c>.</summary>
internal static class FaultTargets
{
    /// <summary>Registers the processes of the component that was deployed last.</summary>
    /// <param name="firstProcess">The number of processes that the world had before the component.</param>
    public static void Register(World world, Component component, int firstProcess) =>
        new ComponentProcesses(
            [
                .. world
                    .Processes.Skip(firstProcess)
                    .Where(process => !process.Node.IsClient)
                    .Except(component.Applications),
            ],
            process => (component.IsService || process.IsOccupied) && component.ShouldBeRunning(process)
        )
        {
            Applications = component.Applications,
            Routers = component.HasRouters ? component.Replicas : [],
            IsReplicaPerProcess = component.IsService,
            AddsServiceTime = component.AddsServiceTime,
        }.Install(world, component.Name);

    /// <summary>Returns the processes of each running replica, or null if the component has no processes.</summary>
    public static IReadOnlyList<ProcessRef[]>? ReplicasOf(World world, string component) =>
        ComponentProcesses.Of(world, component) is { All.Count: > 0 } processes
            ? processes.ReplicasAmong(processes.All)
            : null;
}
