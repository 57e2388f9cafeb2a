using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores.Protocols;

namespace Simulation.Stores.MultiLeader;

/// <summary>A multi-leader store with one Raft group in each region.</summary>
/// <remarks>Source: Elhemali et al., "Amazon DynamoDB", USENIX ATC 2022, for the group within a region.</remarks>
internal static class RegionalStore
{
    /// <summary>Returns the nodes with a replica.</summary>
    public static Node[] Place(RegionalOptions options, IEnumerable<Node> nodes) =>
        [
            .. nodes
                .GroupBy(node => node.Place.Region, StringComparer.Ordinal)
                .SelectMany(region =>
                    ReplicaPlacement.Choose([.. region], options.Replicas, new PlacementOptions())
                ),
        ];

    /// <summary>Returns the reason why the groups do not fit some nodes, or null.</summary>
    public static TopologyProblem? Check(RegionalOptions options, IEnumerable<NodeSite> nodes)
    {
        string[] path = ["multi-leader", "regional"];
        return nodes
                .GroupBy(node => node.Place.Region, StringComparer.Ordinal)
                .FirstOrDefault(region => region.Count() < options.Replicas)
                is { } small
                ? new TopologyProblem(
                    path,
                    $"the store needs {options.Replicas} nodes in each of its regions, but runs on "
                        + $"{small.Count()} in '{small.Key}'",
                    "add nodes there, or leave the region out with 'runs-on'"
                )
            : options.Replicas == 2
                ? GroupTopology.Fragile(path, "a majority of 2 replicas is both", "use 3 replicas")
            : null;
    }

    /// <summary>Returns the settings of a region's group, without its layout.</summary>
    public static RaftOptions RaftOf(RegionalOptions options) =>
        new()
        {
            HeartbeatInterval = 100.Milliseconds,
            ElectionTimeoutMin = options.Lease,
            ElectionTimeoutMax = options.Lease.Scale(3, 2),
            ElectionRetry = options.Lease / 4,
            Reads = options.LeaderReads ? RaftReads.ReadIndex : RaftReads.Local,
            InFlightMax = 128,
            Forward = true,
            HandOverOnStop = true,
        };

    public static IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, RegionalOptions options)
    {
        WeakReads.Install(deployment, (read, _) =>
            read.Consistency?.ReadLevel is { } level ? level.Kind == LevelKind.Count : !options.LeaderReads
        );
        RaftOptions common = deployment.KeyRules.SpreadsWeakReads
            ? RaftOf(options).BehindRouter()
            : RaftOf(options);
        List<RaftGroup> groups = [];
        foreach (
            IGrouping<string, Node> region in deployment.Nodes.GroupBy(
                node => node.Place.Region,
                StringComparer.Ordinal
            )
        )
        {
            ReplicaTruth[] truths =
            [
                .. region.Select(node => new ReplicaTruth(deployment.Truth, deployment.World, node)),
            ];
            RaftOptions raft = common with { Layout = new RaftLayoutOptions { ExtraVoters = truths.Length } };
            groups.Add(
                new RaftGroup(
                    deployment with
                    {
                        Name = $"{deployment.Name}.{region.Key}",
                        Nodes = [.. region],
                        Component = deployment.Component ?? deployment.Name,
                    },
                    (place, group) =>
                        new RegionalReplica(
                            place,
                            group,
                            raft,
                            truths[place],
                            new RegionStream([.. groups.Where(other => other != group)], options.Lag),
                            new ConflictRecorder(deployment)
                        )
                )
            );
        }

        return [.. groups.SelectMany(group => group.Replicas)];
    }
}
