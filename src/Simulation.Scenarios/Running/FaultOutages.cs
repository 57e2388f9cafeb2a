using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>Matches the outages of nodes with the faults that caused them.</summary>
internal static class FaultOutages
{
    /// <summary>Returns all outages so far, ordered by their start.</summary>
    public static IReadOnlyList<NodeOutage> Of(World world, IReadOnlyList<ScheduledFault> faults)
    {
        List<NodeOutage> outages = [];
        foreach (Node node in world.Topology.Nodes.Where(node => node.Outages.Count > 0))
        {
            ScheduledFault[] aimed = [.. faults.Where(fault => IsAimedAt(fault, node))];
            ScheduledFault? fatal = faults
                .Where(fault => fault.PermanentlyLostNodes.Contains(node))
                .MinBy(fault => fault.Activations[^1].Start);
            foreach ((SimTime start, SimTime? end) in node.Outages)
            {
                bool isPermanent = end is null && fatal is not null;
                ScheduledFault? cause = isPermanent
                    ? fatal
                    : aimed.MaxBy(fault => InForceSince(fault, start));
                bool isCaused = isPermanent || (cause is not null && InForceSince(cause, start) is not null);
                outages.Add(
                    new NodeOutage(node.Index, start, end, isCaused ? cause!.Plan.Id : null, isPermanent)
                    {
                        DestroysData = isPermanent || (isCaused && cause!.Plan.Kind == Wipe.Kind),
                    }
                );
            }
        }

        return [.. outages.OrderBy(outage => outage.Start)];
    }

    /// <summary>A repeated fault names only its last target, so it may have stopped any node.</summary>
    private static bool IsAimedAt(ScheduledFault fault, Node node) =>
        (fault.Plan.Kind.Class is FaultClass.Node or FaultClass.Place || fault.Plan.Kind == LeaderKill.Kind)
        && (
            fault.Activations.Count > 1 || fault.Target.Split(' ').Contains(node.Name, StringComparer.Ordinal)
        );

    /// <summary>Returns the start of the fault's activation at an instant, or null if it was not in force.</summary>
    private static SimTime? InForceSince(ScheduledFault fault, SimTime time) =>
        fault
            .Activations.Where(active => active.Start <= time && time < (active.End ?? SimTime.MaxValue))
            .Max(active => (SimTime?)active.Start);
}
