using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Auditing;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Finds the components and nodes that the requests to a component can reach.</summary>
internal sealed class DataPaths(World world, ScenarioCell cell)
{
    private readonly Dictionary<string, HashSet<int>> _nodesOutside = new(StringComparer.Ordinal);

    /// <summary>The deployed components and the flows of writes between them.</summary>
    public FlowGraph Flows { get; } = new();

    /// <summary>Returns the nodes that host neither the target nor any component that it depends on.</summary>
    /// <param name="target">The workload's target.</param>
    /// <param name="written">The components that its writes reach, which also count.</param>
    public IReadOnlySet<int> NodesOutside(string target, IEnumerable<FlowNode> written)
    {
        HashSet<string> path =
        [
            .. ComponentGraph.ReachableFrom(cell.Components, target),
            .. written.Select(node => node.Name),
        ];
        string key = string.Join('\n', path.Order(StringComparer.Ordinal));
        return _nodesOutside.GetValueOrDefault(key)
            ?? (
                _nodesOutside[key] = world
                    .Topology.Nodes.Where(node =>
                        node.Processes.All(process =>
                            process.Owner is not { } owner || !path.Contains(owner.Component)
                        )
                    )
                    .Select(node => node.Index)
                    .ToHashSet()
            );
    }

    /// <summary>Returns the components that store writes, with their changes of leader so far.</summary>
    public IReadOnlyList<StoreRecord> StoreRecords()
    {
        Dictionary<(string Group, int? Partition), int> leaders = [];
        List<(string? Component, LeaderMove Move)> moves = [];
        foreach (LeaderChange change in world.Roles.LeaderChanges.Where(change => change.Leads))
        {
            (string, int?) group = (change.Process.GroupName, change.Partition);
            int leader = change.Process.Node.Index;
            if (leaders.TryGetValue(group, out int former) && former != leader)
            {
                moves.Add((change.Process.Owner?.Component, new LeaderMove(change.Time, former, leader)));
            }

            leaders[group] = leader;
        }

        ILookup<string?, LeaderChange> changes = world.Roles.LeaderChanges.ToLookup(
            change => change.Process.Owner?.Component,
            StringComparer.Ordinal
        );
        return
        [
            .. Flows
                .Nodes.Where(node => node.IsStore)
                .Select(node => new StoreRecord(node.Name, node.Truth, node.Replicas)
                {
                    HasRegisters = node.Deployed.IsDataStore,
                    LeaderMoves = [.. moves.Where(one => one.Component == node.Name).Select(one => one.Move)],
                    LeaderChanges = [.. changes[node.Name]],
                }),
        ];
    }
}
