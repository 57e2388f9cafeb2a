using Simulation.Components.Placement;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Faults;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Variations;

/// <summary>A design with the nodes on which its replicas and leaders were at one time.</summary>
internal sealed class PlacedDesign(PlannedRun run, ReplicaCensus census)
{
    public PlannedRun Run => run;

    /// <summary>The nodes of the topology.</summary>
    public IReadOnlyList<NodeSite> Nodes { get; } =
    [
        .. TopologyBuilder
            .NodesOf(run.Scenario!.Options.Topology)
            .Select(one => new NodeSite(one.Name, one.Place)),
    ];

    /// <summary>The nodes of the topology that host a process.</summary>
    public IEnumerable<NodeSite> UsedNodes => Nodes.Where(one => census.IsUsed(one.Name));

    /// <summary>The nodes that host a process and that the model has added.</summary>
    public IEnumerable<string> AddedNodes =>
        census.UsedNodes.Except(Nodes.Select(one => one.Name), StringComparer.Ordinal);

    /// <summary>Returns the faults that happen to a design, without the actions that its script starts.</summary>
    public static IEnumerable<PlannedFault> FaultsOf(ScenarioCell cell) =>
        cell.Faults.ExceptBy(cell.AutomationIds, one => one.Id, StringComparer.Ordinal);

    /// <summary>The nodes on which a replica of any component leads.</summary>
    public IEnumerable<NodeSite> Leaders =>
        run.Scenario!.Components.SelectMany(one => LeadersOf(one.Name)).Distinct();

    public IEnumerable<NodeSite> ReplicasOf(string component) => NodesOf(census.Of(component));

    public IEnumerable<NodeSite> LeadersOf(string component) =>
        NodesOf(census.Of(component)?.Where(one => one.LeadingRole is not null));

    private IEnumerable<NodeSite> NodesOf(IEnumerable<CensusEntry>? replicas) =>
        Nodes.IntersectBy(
            (replicas ?? []).Select(one => one.Node),
            node => node.Name,
            StringComparer.Ordinal
        );
}
