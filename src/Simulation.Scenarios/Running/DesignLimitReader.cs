using Simulation.Kernel.Nodes;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Groups the design limits that processes have exceeded by their components.</summary>
internal static class DesignLimitReader
{
    /// <summary>Returns the limits that the processes on some nodes have exceeded.</summary>
    public static ExceededLimit[] ExceededOn(IEnumerable<Node> nodes) =>
        [.. nodes.Distinct().SelectMany(node => node.Processes).SelectMany(Of).Distinct()];

    private static IEnumerable<ExceededLimit> Of(ProcessRef process)
    {
        DesignLimits limits = process.World.DesignLimits;
        string component = ComponentOf(process);
        if (limits.PowerLosses.GetValueOrDefault(process))
        {
            bool hasSurvivor = limits.PowerLosses.Any(other =>
                !other.Value && ComponentOf(other.Key) == component
            );
            yield return new(
                component,
                hasSurvivor ? DesignLimit.PowerOfSomeNodes : DesignLimit.PowerOfAllNodes
            );
        }

        if (limits.WrongClocks.Contains(process))
        {
            yield return new(component, DesignLimit.ClockError);
        }
    }

    private static string ComponentOf(ProcessRef process) => process.Owner?.Component ?? process.GroupName;
}
