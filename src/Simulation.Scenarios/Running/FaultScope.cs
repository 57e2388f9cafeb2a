using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Finds the components that a fault can affect, so that its summary leaves out unrelated ones.</summary>
internal sealed class FaultScope(World world, ScenarioCell cell, IEnumerable<Workload> workloads)
{
    /// <summary>
    /// Returns a test for the processes of the components that run on, or have clients on, the nodes that a fault
    /// hit, and of all components that are connected to those.
    /// </summary>
    public Func<ProcessRef, bool> Of(ScheduledFault fault)
    {
        HashSet<ProcessRef> hit =
        [
            .. fault.Hits.SelectMany(NodesOf).Distinct().SelectMany(node => node.Processes),
        ];
        HashSet<string?> owners =
        [
            .. hit.Select(process => process.Owner?.Root),
            .. from pair in cell.Workloads.Zip(workloads)
            where pair.Second.Clients.Any(hit.Contains)
            from callee in pair.First.Callees
            select RootOf(callee),
        ];
        HashSet<string?> reached =
        [
            null,
            .. ComponentGraph
                .ConnectedTo(
                    cell.Components,
                    cell.Components.Select(one => one.Name).Where(name => owners.Contains(RootOf(name)))
                )
                .Select(RootOf),
        ];
        return process => reached.Contains(process.Owner?.Root);
    }

    private string RootOf(string name) => ComponentGraph.RootOf(cell.Components, name);

    private IEnumerable<Node> NodesOf(Kernel.Faults.FaultActivation hit) =>
        hit switch
        {
            { Component: { } name } => world
                .Processes.Where(process => process.Owner?.Root == RootOf(name))
                .Select(process => process.Node),
            { Nodes.Count: > 0 } => hit.Nodes,
            { Sides.Count: > 1 } => world.Topology.Nodes.Where(node =>
                hit.Sides.Any(side => side.Any(node.IsIn))
            ),
            _ => world.Topology.Nodes,
        };
}
