using Simulation.Results.Running;

namespace Simulation.Scenarios.Setup;

/// <summary>Warns about faults that hit only shards without any of the workloads' keys.</summary>
internal static class MissedKeys
{
    /// <summary>Returns one note for each such fault.</summary>
    public static IEnumerable<string> NotesOn(TopologyOutcome? topology) =>
        from fault in topology?.Faults ?? []
        where fault.Roles is { Workloads: [_, ..] workloads } && workloads.All(HasNoKeyThere)
        select $"No key has a copy on the shards that fault '{fault.Id}' hit, so the results do not show what a "
            + "failed shard costs. Raise 'keys.count', or hit another shard.";

    private static bool HasNoKeyThere(WorkloadRoles workload) =>
        workload.Keys is { Hit: 0 } keys && keys.Examined == keys.Total;
}
