using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Placement;

/// <summary>Where a component put one kind of replica at the start of a run. Only reports read this.</summary>
/// <param name="Component">The component's name.</param>
/// <param name="Unit">What one group is, as a singular noun such as <c>shard</c>.</param>
/// <param name="Groups">The groups. They are enumerated only if the topology has several failure domains.</param>
internal sealed record PlacedReplicas(string Component, string Unit, IEnumerable<ReplicaGroup> Groups)
{
    /// <summary>The unit of a component whose data is all in one group.</summary>
    internal const string SingleGroup = "replica group";

    /// <summary>The unit of a hash ring, in which neighbouring keys have the same replicas.</summary>
    internal const string KeyRange = "key range";

    /// <summary>The unit of a topic, whose partitions are each on some of its brokers.</summary>
    internal const string Partition = "partition";

    /// <summary>The unit of a replicated coordinator, through which all requests of a database pass.</summary>
    internal const string Coordinator = "coordinator group";

    private const string PartName = "replica placement";

    /// <summary>Whether a group's index identifies it, as a shard number does. Key ranges have no numbers.</summary>
    public bool IsNumbered => Unit != KeyRange;

    /// <summary>Returns everything that was recorded in a world, in the order of deployment.</summary>
    public static IReadOnlyList<PlacedReplicas> In(World world) =>
        world.Installed<List<PlacedReplicas>>(PartName) ?? [];

    /// <summary>Adds replica groups to the placement table of a run.</summary>
    /// <param name="world">The run's world.</param>
    /// <param name="component">The component's name.</param>
    /// <param name="unit">What one group is, as a singular noun.</param>
    public static void Record(
        World world,
        string component,
        string unit,
        params IEnumerable<ReplicaGroup> groups
    )
    {
        if (world.Installed<List<PlacedReplicas>>(PartName) is not { } recorded)
        {
            world.Install(PartName, recorded = []);
        }

        recorded.Add(new PlacedReplicas(component, unit, groups));
        VotingGroups.Of(world).Add(component, groups.Select(group => group.Voters));
    }
}
