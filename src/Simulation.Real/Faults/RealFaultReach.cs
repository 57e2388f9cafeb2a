using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Real.Loads;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Faults;

/// <summary>Decides whether a scripted fault reaches anything that a real run can act on.</summary>
/// <param name="cell">The scenario.</param>
/// <param name="members">The nodes of real servers and consumers.</param>
/// <param name="links">The links that pass through a proxy or through simlab's own network.</param>
/// <param name="serverLinks">All links between real servers.</param>
internal sealed class RealFaultReach(
    ScenarioCell cell,
    IReadOnlyList<Node> members,
    IReadOnlyList<(Node One, Node Other)> links,
    IReadOnlyList<(Node One, Node Other)> serverLinks
)
{
    /// <summary>Returns why a fault does not take place in the real run, or null if it does.</summary>
    public FaultShortfall? FindShortfall(ScheduledFault fault)
    {
        // The script has no workloads, so it cannot check faults on clients.
        if (fault.Activations.Count > 0 && fault.Plan.Kind.Class == FaultClass.Client)
        {
            return ClientFaults.Kinds.Contains(fault.Plan.Kind) || ChangesLoad(fault)
                ? null
                : new(
                    "the workload lacks the arrival rate or the key that it changes",
                    "set the workload's 'rate', or correct 'key'"
                );
        }

        FaultShortfall? scripted = fault.FindShortfall(cell.End);
        if (scripted is not null)
        {
            return scripted;
        }

        if (RealFaults.NeedsOwnProcess(fault.Plan.Kind))
        {
            return StopsOnlyClients(fault)
                ? new("it selected no real server or consumer", "select a node under 'real'")
                : null;
        }

        FaultedPaths[] selected = [.. fault.Hits.Select(hit => hit.Paths).OfType<FaultedPaths>()];
        bool IsSelected((Node One, Node Other) link) =>
            selected.Any(paths =>
                paths.Includes(link.One, link.Other) || paths.Includes(link.Other, link.One)
            );

        const string Advice = "use started nodes and 'network: own'";
        if (serverLinks.Except(links).FirstOrDefault(IsSelected) is ({ } one, { } other))
        {
            return new($"simlab does not control the real link between {one.Name} and {other.Name}", Advice);
        }

        return links.Any(IsSelected)
            ? null
            : new("simlab controls none of the real links that it selected", Advice);
    }

    private bool ChangesLoad(ScheduledFault fault) =>
        cell.Workloads.Any(workload =>
            LoadChange
                .Of(fault.Plan, fault.Activations, WorkloadPlanner.Plan(cell, workload), cell.Seed)
                .Any()
        );

    /// <summary>Returns whether a fault stops no member.</summary>
    private bool StopsOnlyClients(ScheduledFault fault) =>
        fault.Plan.Options is not OutageTarget
        && !fault.Hits.SelectMany(hit => hit.Nodes).Intersect(members).Any();
}
