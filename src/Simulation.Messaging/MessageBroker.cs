using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.Producers;
using Simulation.Messaging.Queues;
using Simulation.Messaging.Queues.Brokers;
using Simulation.Messaging.Queues.Clients;

namespace Simulation.Messaging;

/// <summary>
/// The <c>message-broker</c> component: a Kafka topic or a RabbitMQ queue with its brokers.
/// </summary>
internal static class MessageBroker
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new MessageBrokerDefinition();
}

/// <summary>Defines <c>kind: message-broker</c>.</summary>
internal sealed class MessageBrokerDefinition : ModelDefinition<MessageBrokerOptions>
{
    private static readonly string[] LogEvents =
    [
        "controller-elected",
        "controller-stepped-down",
        PartitionRoles.InSyncExpanded,
        PartitionRoles.InSyncShrunk,
    ];

    public override string Name => "message-broker";

    public override string Summary =>
        "A Kafka-style partitioned log or a RabbitMQ-style queue between producers and consumers.";

    public override IReadOnlyList<string> Events =>
        [
            .. LogEvents,
            PartitionRoles.LeaderElected,
            Channels.AlarmRaised,
            Channels.AlarmCleared,
            RaftStore.LeaderSteppedDown,
            RaftStore.SnapshotTaken,
            RaftStore.SnapshotInstalled,
            RaftStore.DamageFound,
            RaftStore.DamageRepaired,
        ];

    public override RecoveryMarks RecoveryEvents => new() { Decided = [PartitionRoles.LeaderElected] };

    public override IReadOnlyList<string> Roles => ["leader", "replica", "controller"];

    public override IReadOnlyList<ClientLanguage> PossibleApis => [ClientLanguage.Messages];

    internal override bool NeedsCaller => true;

    internal override IReadOnlyList<GapCondition> Gaps => [FencedLeaderGap.Condition];

    public override IReadOnlyList<ComponentMetric> Metrics =>
        [.. ClusterMeters.Metrics, .. LogMeters.Metrics, .. QueueMeters.Metrics];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline
                .LongestAboveZero("longest time with offline partitions", "leaderless")
                .Leading()
                .Charted("offline partitions"),
            Headline
                .Mean("mean in-sync replicas, summed over partitions", "in-sync")
                .Charted("in-sync replicas"),
            Headline.Max("max queue depth", "ready").Leading().Charted("ready messages"),
            Headline.Total("truncated records", "truncated"),
            Headline.Total("dead letters", "dead-letters").Leading(),
            Headline.Total("leader elections", "elections"),
        ];

    internal override IEnumerable<string> AbsentNames(MessageBrokerOptions options) =>
        options.Mode switch
        {
            BrokerMode.Log => [Channels.AlarmRaised, Channels.AlarmCleared, RaftStore.LeaderSteppedDown],
            BrokerMode.QuorumQueue => [.. LogEvents, "controller"],
            _ =>
            [
                .. LogEvents,
                "controller",
                "replica",
                RaftStore.LeaderElected,
                RaftStore.LeaderSteppedDown,
            ],
        };

    public override ClientLanguage ExposedApi(MessageBrokerOptions options) => ClientLanguage.Messages;

    public override CallKinds AcceptedCalls(MessageBrokerOptions options) => CallKinds.Writes;

    public override bool Supports(
        MessageBrokerOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => PublishingClient.Publishes(function);

    public override IReadOnlyList<string> Dependencies(MessageBrokerOptions options) =>
        options.DeadLetter is { } other ? [other] : [];

    public override ClientLanguage RequiredApi(MessageBrokerOptions options, string dependency) =>
        ClientLanguage.Messages;

    public override IReadOnlyList<WriteFlow> WriteFlows(MessageBrokerOptions options, string name) =>
        options.DeadLetter is { } other ? [WriteFlow.DeadLetters(name, other)] : [];

    public override (IReadOnlyList<string> Places, int? Count) Replicas(MessageBrokerOptions options) =>
        (options.RunsOn, ReplicaCountOf(options));

    public override NodeNeed? MinimumNodes(MessageBrokerOptions options) =>
        options.Replicas is { } replicas
            ? new NodeNeed(options.RunsOn, replicas, $"{replicas} replicas")
            : null;

    public override IReadOnlyList<PlacementNeed> Placements(MessageBrokerOptions options) =>
        [PlacementOf(options)];

    public override IReadOnlyList<ComponentCount> ResourceCounts(MessageBrokerOptions options, int nodes) =>
        options.Mode == BrokerMode.Log
            ?
            [
                new(
                    CountedResource.PartitionReplicas,
                    "partitions",
                    (long)options.ToLog().Partitions * Math.Min(options.ToLog().Replicas, nodes)
                ),
            ]
            : [];

    public override int DefaultNodeCount(WrittenOptions written) =>
        Math.Max(ComponentKind.CopiesUsual, written.Count("replicas") ?? 1);

    public override string? CheckDependency(
        MessageBrokerOptions options,
        string dependency,
        object dependencyOptions
    ) =>
        dependencyOptions is MessageBrokerOptions { Mode: BrokerMode.Log }
            ? $"'{dependency}' is a log, but the dead-letter target must be a queue"
            : null;

    public override IReadOnlyList<(string Key, string Message)> CheckProducer(
        MessageBrokerOptions options,
        ProducerOptions producer
    ) => options.Mode == BrokerMode.Log ? [] : QueueProducer.UnsupportedOptions(producer);

    internal override StoreAbilities? Abilities(MessageBrokerOptions options) =>
        options.Mode switch
        {
            BrokerMode.Log => StoreAbilities.Handover,
            BrokerMode.QuorumQueue => StoreAbilities.Handover | StoreAbilities.ForcedPromotion,
            _ => StoreAbilities.None,
        };

    internal override IEnumerable<SetupFact> Facts(MessageBrokerOptions options)
    {
        yield return SetupFact.Text(
            FactTopic.Size,
            "mode",
            KebabCase.Of(options.Mode.ToString()),
            after: " mode"
        );
        yield return SetupFact.Instances("node");
        if (options.Mode != BrokerMode.Log)
        {
            yield return SetupFact.Queue("length", options.Length);
            yield break;
        }

        LogOptions log = options.ToLog();
        yield return SetupFact.Count(FactTopic.Size, "partitions", log.InitialPartitions, "partition");
        yield return SetupFact.Count(
            FactTopic.Replication,
            "replicas",
            log.Replicas,
            "copy of a record",
            "copies of a record"
        );
        if (log.Replicas > 1)
        {
            yield return SetupFact.Number(
                FactTopic.Replication,
                "min-in-sync",
                log.MinInSync,
                "at least ",
                " in sync"
            );
        }
    }

    public override Component Deploy(ComponentDeployment deployment, MessageBrokerOptions options)
    {
        Node[] nodes = deployment.World.Topology.ServersIn(options.RunsOn);
        foreach (Node node in nodes)
        {
            options.Disk.ApplyTo(node.Device, deployment.Name);
        }

        return options.Mode == BrokerMode.Log
            ? DeployLog(deployment, options, nodes)
            : MessageQueue.Deploy(deployment, options, nodes);
    }

    private static PlacementNeed PlacementOf(MessageBrokerOptions options) =>
        new(
            options.Placement,
            options.RunsOn,
            ReplicaCountOf(options) ?? options.ToLog().Replicas,
            "replicas"
        )
        {
            Excluded = options.MastersOn,

            // Without dedicated controllers, more replicas than nodes is an error (see NodesNeeded).
            Counts =
            [
                options.MastersOn.Count == 0
                    ? new("masters", options.Masters)
                    : new("replicas", options.Replicas),
            ],
            HasSeveralGroups = options.Mode == BrokerMode.Log,
            Unused = options.Mode == BrokerMode.ClassicQueue ? "a classic queue has no replicas" : null,
        };

    private static int? ReplicaCountOf(MessageBrokerOptions options) =>
        options.Mode switch
        {
            BrokerMode.QuorumQueue => options.Replicas ?? ComponentKind.CopiesUsual,
            BrokerMode.ClassicQueue => 1,
            _ => options.Replicas,
        };

    /// <summary>Deploys a log. Controllers run on the nodes in <c>masters-on</c>, or else on broker nodes.</summary>
    private static Component DeployLog(
        ComponentDeployment deployment,
        MessageBrokerOptions options,
        Node[] nodes
    )
    {
        LogOptions log = options.ToLog();
        Node[] masters =
        [
            .. deployment.World.Topology.Nodes.Where(node =>
                !node.IsClient && options.MastersOn.Any(node.IsIn)
            ),
        ];
        return masters.Length == 0
            ? PartitionedLog.Deploy(
                deployment,
                log,
                nodes,
                ReplicaPlacement.Choose(nodes, log.Controllers, log.Placement)
            )
            : PartitionedLog.Deploy(deployment, log, [.. nodes.Except(masters)], masters);
    }
}
