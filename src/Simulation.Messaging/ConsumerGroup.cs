using System.Globalization;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Messaging.Consumers;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Queues.Clients;

namespace Simulation.Messaging;

/// <summary>
/// The <c>consumers</c> component: a consumer group that reads and processes messages from a broker.
/// </summary>
internal static class ConsumerGroup
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new ConsumerGroupDefinition();
}

/// <summary>Defines <c>kind: consumers</c>.</summary>
internal sealed class ConsumerGroupDefinition : ModelDefinition<ConsumersOptions>
{
    public override string Name => "consumers";

    public override string Summary =>
        "A consumer group that reads messages from a broker, processes them and commits offsets "
        + "or acknowledges them.";

    public override bool HoldsData => false;

    public override IReadOnlyList<ComponentMetric> Metrics => ConsumerMeters.Metrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("messages never processed", "missed_writes").AsAnomaly(),
            Headline.Total("duplicates", "duplicates").AsAnomaly(),
            Headline.Max("max consumer lag", "lag").Leading().Charted("consumer lag"),
            Headline.P99("p99 end-to-end latency", "end-to-end").Leading().Charted(),
            Headline.Total("redeliveries", "redeliveries").Leading(),
            Headline.Total("messages processed", "done"),
            Headline.Total("skipped messages", "skipped"),
            Headline.Total("dead letters", "dead-letters").Leading(),
            Headline.Total("rebalances", "rebalances"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables => [ConsumerReport.Of];

    public override bool Supports(
        ConsumersOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => false;

    public override IReadOnlyList<string> Dependencies(ConsumersOptions options) =>
        [.. options.Targets, options.Of];

    public override ClientLanguage RequiredApi(ConsumersOptions options, string dependency) =>
        options.Of == dependency ? ClientLanguage.Messages : ClientLanguage.Keys;

    public override bool UsesClient(ConsumersOptions options, string dependency) => options.Of != dependency;

    public override IReadOnlyList<PlacementNeed> Placements(ConsumersOptions options) =>
        [new(options.Placement, options.RunsOn, options.Members, "members")];

    public override int DefaultNodeCount(WrittenOptions written) => written.Count("members") ?? 1;

    internal override ComponentSizing Sizing(ConsumersOptions options) =>
        new(IsScalable: true) { CountKey = "members" };

    public override string? CheckDependency(
        ConsumersOptions options,
        string dependency,
        object dependencyOptions
    ) =>
        options.Of == dependency && dependencyOptions is MessageBrokerOptions broker
            ? options.FindIncompatibility(broker.Mode == BrokerMode.Log)
            : null;

    public override ConnectionProblem? CheckConnection(ConsumersOptions options, CalledComponent target) =>
        ConsumerTargets.FindProblem(options, target);

    public override IReadOnlyList<WriteFlow> WriteFlows(ConsumersOptions options, string name) =>
        options.DeadLetter is { } deadLetters
            ? [WriteFlow.Consume(options.Of, options.Into), WriteFlow.DeadLetters(options.Of, deadLetters)]
            : [WriteFlow.Consume(options.Of, options.Into)];

    internal override IEnumerable<SetupFact> Facts(ConsumersOptions options) =>
        [
            SetupFact.Count(FactTopic.Size, "members", options.Members, "member"),
            SetupFact.Time("work", options.Work, " a message"),
        ];

    public override Component Deploy(ComponentDeployment deployment, ConsumersOptions options)
    {
        World world = deployment.World;
        Node[] nodes = world.Topology.ServersIn(options.RunsOn);
        ConsumerEffects effects = ConsumerTargets.Resolve(deployment, options);
        var meters = new ConsumerMeters(world, deployment.Name);
        GroupConfig? group = PartitionedLog.Find(world, options.Of) is null
            ? null
            : CreateLogGroup(deployment, options, effects, meters, nodes);
        Func<int, Process> create = group is null
            ? QueueConsumers.Find(world, options.Of)!.CreateFactory(options, effects, meters)
            : member => new GroupMember(member, group);
        Node[] memberNodes = ReplicaPlacement.ChooseInstances(nodes, options.Members, options.Placement);
        PlacedReplicas.Record(world, deployment.Name, "consumer group", new ReplicaGroup(memberNodes));
        var members = new List<ProcessRef>();
        for (int member = 0; member < options.Members; member++)
        {
            int number = member;
            int round = member / nodes.Length;
            Node node = memberNodes[member];
            string suffix = round == 0 ? "" : string.Create(CultureInfo.InvariantCulture, $".{round + 1}");
            members.Add(world.Deploy(node, $"{deployment.Name}@{node.Name}{suffix}", () => create(number)));
        }

        return new Component(
            deployment.Name,
            string.Create(
                CultureInfo.InvariantCulture,
                $"{options.Members} member{(options.Members == 1 ? "" : "s")} of {options.Of}"
            ),
            members,
            deployment.Truth
        )
        {
            Backlog = group is null ? null : () => GroupBacklog.Of(group, members),
            SkipCause = () => group?.Tracker.HasSkippedToEnd == true ? DescribeSkip(deployment.Name) : null,
        };
    }

    private static string DescribeSkip(string group) =>
        $"Consumer group {group} had no valid committed offset and skipped to the end of the log, because "
        + "'start' (auto.offset.reset) is latest. Set 'start: earliest' to read the earlier records.";

    private static GroupConfig CreateLogGroup(
        ComponentDeployment deployment,
        ConsumersOptions options,
        ConsumerEffects effects,
        ConsumerMeters meters,
        Node[] nodes
    )
    {
        LogLayout log = PartitionedLog.Find(deployment.World, options.Of)!;
        return new GroupConfig
        {
            Name = deployment.Name,
            Options = options,
            Log = log,
            Effects = effects,
            OutputLog = options.Into is null ? null : PartitionedLog.Find(deployment.World, options.Into),
            Meters = meters,
            Tracker = new GroupTracker(deployment.Name, meters, log, options.Start, nodes),
        };
    }
}
