using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Messaging.Consumers;
using Simulation.Messaging.Queues.Clients;

namespace Simulation.Messaging.Tests.Queues;

/// <summary>A test world with a queue, producers and consumers in one zone.</summary>
internal sealed class QueueWorld : IDisposable
{
    private readonly HistoryRecorder _recorder = new("test");
    private readonly ProcessNumbers _processes = new();

    public QueueWorld(
        MessageBrokerOptions options,
        int nodes = 3,
        ulong seed = 1,
        MessageBrokerOptions? deadLetterQueue = null
    )
    {
        World = Simulator.Current.CreateWorld(seed);
        for (int index = 1; index <= nodes; index++)
        {
            World.Topology.AddNode($"n{index}", Zone);
        }

        Nodes = [.. World.Topology.Nodes];
        if (deadLetterQueue is not null)
        {
            new DataHistory(DeadLetters, new ProcessNumbers()) { HasMessages = true }.Install(
                World,
                "graves"
            );
            Others = [Deploy("graves", deadLetterQueue)];
        }

        new DataHistory(_recorder, _processes) { HasMessages = true }.Install(World, "orders");
        Queue = Deploy("orders", options);
    }

    public static Place Zone { get; } = new("", "eu", "a");

    public World World { get; }

    public IReadOnlyList<Node> Nodes { get; }

    public IReadOnlyList<Component> Others { get; } = [];

    public Component Queue { get; }

    public GroundTruth Truth { get; } = new();

    public HistoryRecorder DeadLetters { get; } = new("graves");

    public ConsumerMeters Meters => _meters ??= new ConsumerMeters(World, "billing");

    private ConsumerMeters? _meters;

    public History History => _recorder.ToHistory();

    public IReadOnlyList<Operation> Sent =>
        [.. History.Operations.Where(one => one.Function == Functions.Enqueue)];

    /// <summary>The messages that consumers acknowledged, in delivery order.</summary>
    public IReadOnlyList<Operation> Consumed =>
        [
            .. History.Operations.Where(one =>
                one.Function == Functions.Dequeue && one.Outcome == Outcome.Succeeded
            ),
        ];

    public Workload Produce(
        SimDuration gap,
        SimDuration until,
        int clients = 1,
        ProducerOptions? options = null
    ) =>
        Workload.Deploy(
            World,
            new WorkloadPlan
            {
                Name = "load",
                Kind = MessageWorkloads.All[0],
                Clients = [new ClientGroup(Zone, clients)],
                Arrival = new Arrival.Open(Distribution.Constant(gap.Nanoseconds), ClientSpread.RoundRobin),
                KeyCount = 5,
                PickKey = random => random.NextBelow(5),
                Producer = options ?? new ProducerOptions(),
                Stop = SimTime.Zero + until,
                Share = DataShare.Among(1, 5, _processes)[0],
            },
            _recorder,
            Queue
        );

    /// <summary>Deploys consumers, each on its own node.</summary>
    public IReadOnlyList<Node> Consume(int members, ConsumersOptions options, string name = "first")
    {
        var nodes = new List<Node>();
        Func<int, Process> create = QueueConsumers
            .Find(World, options.Of)!
            .CreateFactory(
                options,
                ConsumerTargets.Resolve(new(World, name, new GroundTruth(), []), options),
                Meters
            );
        for (int index = 0; index < members; index++)
        {
            int member = index;
            Node node = World.Topology.AddNode($"{name}-{member}", Zone);
            World.Deploy(node, $"billing@{node.Name}", () => create(member));
            nodes.Add(node);
        }

        return nodes;
    }

    public static ConsumersOptions Work(SimDuration length) =>
        new() { Of = "orders", Work = Distribution.Constant(length.Nanoseconds) };

    public void RunTo(SimDuration time) => World.RunUntil(SimTime.Zero + time);

    /// <summary>The node of the queue's current leader.</summary>
    public Node Leader =>
        Nodes.Single(node => World.Roles.Of(Queue.Replicas.Single(one => one.Node == node)) == "leader");

    /// <summary>Partitions a node from all others until the returned rule is removed.</summary>
    public PacketRule Isolate(Node node)
    {
        var rule = new Isolation(node);
        World.Network.AddRule(rule);
        return rule;
    }

    public void Dispose() => World.Dispose();

    private Component Deploy(string name, MessageBrokerOptions options) =>
        MessageBroker.Kind.Deploy(
            new ComponentDeployment(World, name, name == "orders" ? Truth : new GroundTruth(), Others),
            options
        );

    private sealed class Isolation(Node node) : PacketRule
    {
        public override PacketFate Decide(in Packet packet) =>
            ReferenceEquals(packet.Source.Node, node) == ReferenceEquals(packet.Target.Node, node)
                ? PacketFate.Pass
                : PacketFate.Drop("cut");
    }
}
