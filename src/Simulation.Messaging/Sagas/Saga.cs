using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Messaging.Events;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// The <c>saga</c> component: a sequence of local transactions with compensations, instead of one distributed
/// transaction.
/// </summary>
internal static class Saga
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new SagaDefinition();
}

/// <summary>Defines <c>kind: saga</c>.</summary>
internal sealed class SagaDefinition : ModelDefinition<SagaOptions>
{
    public override string Name => "saga";

    public override string Summary =>
        "A sequence of local transactions across several stores. If a step fails, the earlier "
        + "steps are compensated.";

    public override IReadOnlyList<string> Events => RaftStore.Announcements;

    public override RecoveryMarks RecoveryEvents => RaftStore.Recovery;

    public override IReadOnlyList<string> Roles => [RaftStore.LeaderRole, RaftStore.ReplicaRole];

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics => SagaMeters.All;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("duplicates", "duplicates").AsAnomaly(),
            Headline.Total("completed sagas", "committed"),
            Headline.Total("compensated sagas", "undone").Leading(),
            Headline.Max("max open sagas", "open").Charted("open sagas"),
            Headline.Total("step retries", "repeats"),
            Headline.Total("deduplicated retries", "keys-hit"),
            Headline.Total("dirty reads", "dirty-reads"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables => [SagaReport.Of];

    internal override IEnumerable<string> AbsentNames(SagaOptions options) =>
        options.By == SagaRule.Orchestration ? [RaftStore.LeadershipTransferred] : [.. Roles, .. Events];

    public override bool Supports(
        SagaOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => function == KvFunction.Write;

    public override IReadOnlyList<string> Dependencies(SagaOptions options) =>
        [
            .. new[] { options.Through }
                .OfType<string>()
                .Concat(options.Steps.Select(step => step.Call))
                .Distinct(),
        ];

    public override ClientLanguage RequiredApi(SagaOptions options, string dependency) =>
        options.By == SagaRule.Orchestration ? ClientLanguage.Keys
        : options.Through == dependency ? ClientLanguage.Messages
        : ClientLanguage.Transactions;

    public override bool UsesClient(SagaOptions options, string dependency) =>
        options.By == SagaRule.Orchestration;

    public override IReadOnlyList<WriteFlow> WriteFlows(SagaOptions options, string name) =>
        [.. FlowsOf(name, options)];

    public override (IReadOnlyList<string> Places, int? Count) Replicas(SagaOptions options) =>
        (options.RunsOn, options.Replicas);

    public override IReadOnlyList<PlacementNeed> Placements(SagaOptions options) =>
        [
            new(options.Placement, options.RunsOn, options.Replicas, "replicas")
            {
                Counts = [new("replicas", options.Replicas)],
            },
        ];

    public override IReadOnlyList<ComponentCount> ResourceCounts(SagaOptions options, int nodes) =>
        [new(CountedResource.Steps, "steps", options.Steps.Count)];

    public override int DefaultNodeCount(WrittenOptions written) =>
        written.Count("replicas") ?? ComponentKind.CopiesUsual;

    public override ConnectionProblem? CheckConnection(SagaOptions options, CalledComponent target)
    {
        if (
            options.By != SagaRule.Orchestration
            || (target.ServesEveryKey(KvFunction.Cas) && target.ServesEveryKey(KvFunction.Read))
        )
        {
            return null;
        }

        if (target.ServesEveryKey(KvFunction.Read) || !target.ServesEveryKey(KvFunction.Write))
        {
            return new(
                "steps",
                $"a step updates its store with a compare-and-set, which '{target.Name}' does not support",
                "call a database, an event-store, a topic, a queue or a kv-store with 'protocol: raft'"
            );
        }

        return options.Steps.Any(step => step.Lock && step.Call == target.Name)
            ? new(
                "steps",
                $"'{target.Name}' accepts only writes, so it cannot hold a step's 'lock'",
                "set 'lock' on a step that calls a database or kv-store"
            )
            : null;
    }

    public override string? CheckDependency(
        SagaOptions options,
        string dependency,
        object dependencyOptions
    ) =>
        (options.By, dependencyOptions) switch
        {
            (SagaRule.Choreography, EventStoreOptions) =>
                $"'{dependency}' is an event store, but a choreographed step must commit its change and "
                    + $"its event in one transaction; use a database",
            (SagaRule.Choreography, MessageBrokerOptions { Mode: not BrokerMode.Log }) =>
                $"'{dependency}' is a queue, but every service must receive every event; use 'mode: log'",
            _ => null,
        };

    private static IEnumerable<WriteFlow> FlowsOf(string name, SagaOptions options) =>
        options.Steps.Select(
            (step, index) =>
                WriteFlow.Relay(name, step.Call) with
                {
                    Step = SagaLayout.StepName(index),
                    IsSagaStep = true,
                }
        );

    internal override IEnumerable<SetupFact> Facts(SagaOptions options)
    {
        yield return SetupFact.Text(FactTopic.Size, "by", KebabCase.Of(options.By.ToString()));
        yield return SetupFact.Count(FactTopic.Size, "steps", options.Steps.Count, "step") with
        {
            Value = null,
        };

        // Each node of a choreography has one consumer for each step.
        yield return SetupFact.Instances("node") with
        {
            Topic = options.By == SagaRule.Choreography ? FactTopic.Limit : FactTopic.Size,
        };
    }

    public override Component Deploy(ComponentDeployment deployment, SagaOptions options)
    {
        World world = deployment.World;
        Node[] replicaNodes = ReplicaPlacement.Choose(
            world.Topology.ServersIn(options.RunsOn),
            options.Replicas,
            options.Placement
        );
        var layout = new SagaLayout(
            world,
            deployment.Name,
            options,
            new SagaMeters(world, deployment.Name, options.Steps),
            [.. options.Steps.Select(step => deployment.Find(step.Call))]
        )
        {
            Client = int.MinValue + deployment.Others.Count,
            PublishingSteps =
            [
                .. Enumerable
                    .Range(0, options.Steps.Count)
                    .Where(step => !deployment.Serves(options.Steps[step].Call, KvFunction.Read)),
            ],
        };
        ReplicaGroup group =
            options.By == SagaRule.Choreography ? new(replicaNodes) : ReplicaGroup.WithMajority(replicaNodes);
        PlacedReplicas.Record(world, deployment.Name, PlacedReplicas.SingleGroup, group);
        Component saga =
            options.By == SagaRule.Choreography
                ? ChoreographedSaga.Deploy(deployment, layout, replicaNodes)
                : DeployOrchestrators(deployment, layout, replicaNodes);
        return saga with { Sagas = layout.Journal };
    }

    private static Component DeployOrchestrators(
        ComponentDeployment deployment,
        SagaLayout layout,
        Node[] replicaNodes
    )
    {
        (World world, SagaOptions options) = (layout.World, layout.Options);

        for (int index = 0; index < replicaNodes.Length; index++)
        {
            int place = index;
            Node home = replicaNodes[place];
            options.Disk.ApplyTo(home.Device, deployment.Name);
            var truth = new SagaTruth(new EventTruth(world, deployment.Truth, home));
            layout.Orchestrators.Add(
                world.Deploy(home, $"{deployment.Name}@{home.Name}", () =>
                    new Orchestrator(place, layout, truth)
                )
            );
        }

        int[] places = [.. replicaNodes.Select(node => node.Index)];
        deployment.Truth.HomesOf = _ => places;
        return new Component(
            deployment.Name,
            $"{string.Join(", ", options.Steps.Select(step => step.Call))} led from "
                + string.Join(" ", replicaNodes.Select(node => node.Name)),
            layout.Orchestrators,
            deployment.Truth
        );
    }
}
