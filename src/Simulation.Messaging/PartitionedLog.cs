using System.Globalization;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Groups;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.LogTransactions;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging;

/// <summary>Deploys the brokers and controllers of a log.</summary>
internal static class PartitionedLog
{
    /// <summary>
    /// Deploys a log with a broker on each of <c>nodes</c> and a controller on each of <c>masters</c>.
    /// </summary>
    public static Component Deploy(
        ComponentDeployment deployment,
        LogOptions options,
        Node[] nodes,
        Node[] masters
    )
    {
        World world = deployment.World;
        ClusterImage first = LogLayout.CreateMetadata(options, nodes);
        var brokers = new List<ProcessRef>();
        var controllers = new List<ProcessRef>();
        var layout = new LogLayout(options, first)
        {
            Component = deployment.Name,
            Brokers = brokers,
            Controllers = controllers,
            Meters = new LogMeters(world, deployment.Name),
            BrokersOf = component => Find(world, component)!.Brokers,
            Services = [broker => new GroupCoordinator(broker), broker => new TransactionCoordinator(broker)],
        };
        LostCommits[] lostCommits = [.. first.Partitions.Select(_ => new LostCommits(deployment.Truth))];
        for (int number = 0; number < nodes.Length; number++)
        {
            brokers.Add(DeployBroker(deployment, layout, nodes, number, lostCommits));
        }

        DeployControllers(deployment, layout, masters, controllers);
        RegisterLinks(world, layout);
        RecordPlacement(deployment, layout, nodes, masters);
        world.Install(PartName(deployment.Name), layout);
        Dictionary<string, int[]> homes = Enumerable
            .Range(0, layout.PartitionCount)
            .ToDictionary(
                layout.KeyOf,
                partition => first.Partitions[partition].Replicas.Select(home => nodes[home].Index).ToArray(),
                StringComparer.Ordinal
            );

        // A write that a cache still buffers has its client's key and no partition yet, so any broker may get it.
        int[] anyBroker = [.. nodes.Select(node => node.Index)];
        deployment.Truth.HomesOf = key => homes.GetValueOrDefault(key, anyBroker);
        deployment.Truth.ShardOf = key => $"partition {layout.PartitionOf(key, null)} of {deployment.Name}";
        return new Component(
            deployment.Name,
            string.Create(
                CultureInfo.InvariantCulture,
                $"log of {options.InitialPartitions} partition{(options.InitialPartitions == 1 ? "" : "s")}, "
                    + $"{options.Replicas} cop{(options.Replicas == 1 ? "y" : "ies")} each, on {nodes.Length} brokers"
            ),
            brokers,
            deployment.Truth
        )
        {
            ClientOf = (workload, client) => new Producer(workload, client, layout),
            ClientFactory = context => new TopicClient(layout, context),
        };
    }

    /// <summary>
    /// Returns the log with the given component name, or null if the component is not a log.
    /// </summary>
    public static LogLayout? Find(World world, string component) =>
        world.Installed<LogLayout>(PartName(component));

    private static string PartName(string component) => "log " + component;

    /// <summary>A partition's quorum is <c>min-in-sync</c>, below which writes with <c>acks: all</c> fail.</summary>
    private static void RecordPlacement(
        ComponentDeployment deployment,
        LogLayout layout,
        Node[] nodes,
        Node[] masters
    )
    {
        IEnumerable<ReplicaGroup> partitions = layout
            .InitialMetadata.Partitions.Take(layout.PartitionCount)
            .Select(state => new ReplicaGroup(
                [.. state.Replicas.Select(broker => nodes[broker])],
                layout.Options.MinInSync
            ));
        PlacedReplicas.Record(deployment.World, deployment.Name, PlacedReplicas.Partition, partitions);
        PlacedReplicas.Record(
            deployment.World,
            deployment.Name,
            "controller group",
            ReplicaGroup.WithMajority(masters)
        );
    }

    private static ProcessRef DeployBroker(
        ComponentDeployment deployment,
        LogLayout layout,
        Node[] nodes,
        int number,
        LostCommits[] lostCommits
    )
    {
        Node node = nodes[number];
        ReplicaTruth?[] truths =
        [
            .. layout.InitialMetadata.Partitions.Select(
                (state, partition) =>
                    state.Replicas.Contains(number)
                        ? new ReplicaTruth(
                            deployment.World,
                            deployment.Truth,
                            node,
                            layout.KeyOf(partition),
                            lostCommits[partition]
                        )
                        : null
            ),
        ];
        return deployment.World.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
            new LogBroker(number, layout, truths)
        );
    }

    private static void DeployControllers(
        ComponentDeployment deployment,
        LogLayout layout,
        Node[] masters,
        List<ProcessRef> controllers
    )
    {
        var meters = new ClusterMeters(
            deployment.World,
            deployment.Name,
            layout.InitialMetadata,
            layout.PartitionCount
        );
        meters.Begin();
        var cluster = new LogCluster(layout.Brokers, meters)
        {
            HeartbeatInterval = layout.Options.Heartbeat,
            SessionTimeout = layout.Options.Session,
            AllowsUncleanElection = layout.Options.IsUnclean,
            TracksEligibleLeaders = layout.Options.HasEligibleLeaders,
            Growth = layout.Options.AddPartitionsAt is { } at
                ? (SimTime.Zero + at, layout.PartitionCount)
                : null,
        };
        var store = new StoreDeployment(
            deployment.World,
            deployment.Name + ".controller",
            masters,
            deployment.Truth
        );
        controllers.AddRange(
            store.DeployReplicas(
                (place, peers) => new Controller(place, peers, cluster, layout.InitialMetadata)
            )
        );
    }

    /// <summary>A broker learns that it was replaced only when its connection to the controllers resumes.</summary>
    private static void RegisterLinks(World world, LogLayout layout)
    {
        // These are controller.quorum.request.timeout.ms, and socket.connection.setup.timeout.ms with its maximum.
        var link = new PeerLink(GiveUp: 2.Seconds, Redial: 10.Seconds)
        {
            RedialMax = 30.Seconds,
            IdleMax = 500.Milliseconds,
        };
        ServerLinks.Register(
            world,
            new(link, () =>
                layout.Brokers.SelectMany(broker =>
                    layout.Controllers.Select(one => new LinkEnds(broker, one))
                )
            )
        );
        ServerLinks.Register(world, PeerLinks.Among(link, layout.Controllers));
    }
}
