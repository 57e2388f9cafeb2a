using System.Globalization;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Queues.State;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Queues;
using Simulation.Messaging.Queues.Brokers;
using Simulation.Messaging.Queues.Clients;

namespace Simulation.Messaging;

/// <summary>Deploys the brokers of a queue.</summary>
internal static class MessageQueue
{
    /// <summary>The link between brokers. Erlang abandons a dial after <c>net_setuptime</c>.</summary>
    private static readonly PeerLink ErlangDistribution = new(
        FollowerLinks.HeartbeatTimeout,
        Redial: 7.Seconds
    );

    /// <summary>Deploys a queue: one broker with a replica on each chosen node.</summary>
    public static Component Deploy(
        ComponentDeployment deployment,
        MessageBrokerOptions options,
        Node[] candidates
    )
    {
        World world = deployment.World;
        bool isReplicated = options.Mode == BrokerMode.QuorumQueue;
        int wanted = isReplicated ? options.Replicas ?? ComponentKind.CopiesUsual : 1;
        Node[] nodes = ReplicaPlacement.Choose(candidates, wanted, options.Placement);
        int copies = nodes.Length;
        var layout = new QueueLayout(world, deployment.Name, options.ToQueue())
        {
            DisconnectedTimeout = options.DisconnectedTimeout ?? 60.Seconds,
            DeadLetters = options.DeadLetter is { } other ? QueueLayout.Find(world, other) : null,
        };
        Invariant.That((options.DeadLetter is null) == (layout.DeadLetters is null));
        for (int index = 0; index < copies; index++)
        {
            int place = index;
            var truth = new QueueTruth(world, deployment.Truth, nodes[place]);
            layout.Brokers.Add(
                world.Deploy(nodes[place], $"{deployment.Name}@{nodes[place].Name}", () =>
                    isReplicated ? new QueueReplica(place, layout, truth) : new ClassicQueue(layout, truth)
                )
            );
        }

        layout.Install();
        if (isReplicated)
        {
            ServerLinks.Register(world, PeerLinks.Among(ErlangDistribution, layout.Brokers));
        }

        PlacedReplicas.Record(world, deployment.Name, "queue", ReplicaGroup.WithMajority(nodes));
        int[] homes = [.. nodes.Select(node => node.Index)];
        deployment.Truth.HomesOf = _ => homes;
        return new Component(
            deployment.Name,
            isReplicated
                ? string.Create(CultureInfo.InvariantCulture, $"quorum queue with {copies} replicas")
                : $"classic queue on {nodes[0].Name}",
            layout.Brokers,
            deployment.Truth
        )
        {
            Backlog = () => BacklogOf(world, layout),
            DeliversOnce = true,
            ClientOf = (workload, client) => new QueueProducer(workload, client, layout),
            ClientFactory = context => new QueueClient(layout, context),
        };
    }

    /// <summary>
    /// Returns the writes that are in the queue or in the memory of a consumer. Returns null if there is no leader.
    /// </summary>
    private static IEnumerable<int>? BacklogOf(World world, QueueLayout layout)
    {
        QueueState[] leaders =
        [
            .. layout
                .Brokers.Select(broker => (broker.CurrentProcess as IQueueBroker)?.LeaderState)
                .OfType<QueueState>(),
        ];
        IEnumerable<HeldMessage> received = world
            .Processes.Select(process => process.CurrentProcess)
            .OfType<QueueConsumer>()
            .Where(consumer => consumer.Queue == layout)
            .SelectMany(consumer => consumer.Unprocessed);
        return leaders.Length == 0
            ? null
            : leaders
                .SelectMany(state => state.Messages.Concat(state.DeadLetters.Select(dead => dead.Message)))
                .Concat(received)
                .Select(held => held.Message.Write);
    }
}
