using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Events;

/// <summary>
/// The <c>event-store</c> component: a replicated event log and the event-sourced applications that use it.
/// Each stream holds the events of one aggregate, whose state is rebuilt by replaying them.
/// </summary>
internal static class EventStore
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new EventStoreDefinition();
}

/// <summary>Defines <c>kind: event-store</c>.</summary>
internal sealed class EventStoreDefinition : ModelDefinition<EventStoreOptions>
{
    public override string Name => "event-store";

    public override string Summary =>
        "Event sourcing: applications load a stream of events, handle a command and append the "
        + "resulting events.";

    public override IReadOnlyList<string> Events =>
        [
            RaftStore.LeaderElected,
            RaftStore.LeaderSteppedDown,
            RaftStore.DamageFound,
            RaftStore.DamageRepaired,
        ];

    public override RecoveryMarks RecoveryEvents => RaftStore.Recovery;

    public override IReadOnlyList<string> Roles =>
        [RaftStore.LeaderRole, RaftStore.ReplicaRole, "application"];

    public override IReadOnlyList<ClientLanguage> PossibleApis => [ClientLanguage.Transactions];

    public override bool IsSingleKeyOnly => true;

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics => EventMeters.All;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("concurrency conflicts", "conflicts").Leading().Charted(),
            Headline.Total("commands out of retries", "given-up"),
            Headline.Total("commands failed on a newer schema", "too-new"),
            Headline.P99("p99 stream load time", "load-time"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables => [EventReport.Of];

    public override ClientLanguage ExposedApi(EventStoreOptions options) => ClientLanguage.Transactions;

    public override CallKinds AcceptedCalls(EventStoreOptions options) => CallKinds.ReadsAndWrites;

    public override bool Supports(
        EventStoreOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => CommandClient.Supports(function);

    public override string Guarantee(EventStoreOptions options) =>
        options switch
        {
            { Expect: ExpectRule.Any } => "read-committed",
            { Reads: EventReads.Any } => "serializable",
            _ => "strict-serializable",
        };

    public override string? FaultScope(EventStoreOptions options) => "event log";

    public override (IReadOnlyList<string> Places, int? Count) Replicas(EventStoreOptions options) =>
        (options.RunsOn, options.Replicas);

    public override IReadOnlyList<PlacementNeed> Placements(EventStoreOptions options) =>
        [
            new(options.Placement, options.RunsOn, options.Replicas, "replicas")
            {
                Counts = [new("replicas", options.Replicas)],
            },
        ];

    public override int DefaultNodeCount(WrittenOptions written) =>
        written.Count("replicas") ?? ComponentKind.CopiesUsual;

    public override Component Deploy(ComponentDeployment deployment, EventStoreOptions options)
    {
        World world = deployment.World;
        Node[] nodes = world.Topology.ServersIn(options.RunsOn);
        Node[] replicaNodes = ReplicaPlacement.Choose(nodes, options.Replicas, options.Placement);
        PlacedReplicas.Record(world, deployment.Name, "event log", ReplicaGroup.WithMajority(replicaNodes));
        var layout = new EventLayout(
            options,
            new EventMeters(world.Metrics, deployment.Name),
            deployment.Truth
        );
        for (int index = 0; index < replicaNodes.Length; index++)
        {
            int place = index;
            Node home = replicaNodes[place];
            options.Disk.ApplyTo(home.Device, deployment.Name);
            var truth = new EventTruth(world, deployment.Truth, home);
            layout.Replicas.Add(
                world.Deploy(home, $"{deployment.Name}.log@{home.Name}", () =>
                    new EventReplica(place, layout, truth)
                )
            );
        }

        ProcessRef[] applications =
        [
            .. nodes.Select(
                (node, place) =>
                    world.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
                        new CommandHandler(place, layout)
                    )
            ),
        ];
        int[] places = [.. replicaNodes.Select(node => node.Index)];
        deployment.Truth.HomesOf = _ => places;
        Dictionary<IdempotencyKey, int> eventIds = [];
        return new Component(
            deployment.Name,
            $"events on {string.Join(" ", replicaNodes.Select(node => node.Name))}",
            applications,
            deployment.Truth
        )
        {
            Applications = applications,
            Holders = layout.Replicas,
            ChangeLogs = [layout.Replicas],
            WatchLogEnd = callback => layout.Meters.Appended += callback,
            RequiresWholeTransactions = true,
            ServesHttp = true,
            ClientFactory = context => new CommandClient(applications, eventIds, context),
        };
    }
}
