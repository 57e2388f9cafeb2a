using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Placement;
using Simulation.Components.Services;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Clusters.Nodes;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Reconcilers;
using Simulation.Services;

namespace Simulation.Platform.Clusters;

/// <summary>
/// A Kubernetes cluster: API servers backed by a replicated object store, controllers that reconcile actual
/// state with desired state, and a kubelet on each node that runs pods.
/// </summary>
/// <remarks>
/// A process that uses the cluster's API is an <see cref="Reconciling.ApiProcess"/> whose
/// <see cref="Reconciling.ApiClient"/> connects to <see cref="ClusterControl.Servers"/> (see
/// <see cref="ClusterControl.Find"/>). It watches object kinds into an <see cref="ObjectView"/> and
/// queues changed keys on a <see cref="Reconciling.Controller"/>, which calls an
/// <see cref="IReconciler"/>. To add an object kind, derive a record from
/// <see cref="ClusterObject"/>. To roll out a version, update the <see cref="Deployment"/>.
/// <see cref="ClusterControl.VersionOverrides"/> defines how each version behaves.
/// </remarks>
internal static class Cluster
{
    /// <summary>The initial version of every deployment.</summary>
    internal const string FirstVersion = "v1";

    /// <summary>The part name by which faults find the scenario's only cluster.</summary>
    internal const string PartName = "cluster";

    /// <summary>The component kind of a cluster's deployments.</summary>
    internal static ComponentKind PodsKind { get; } = new PodsDefinition();

    /// <summary>The catalogue entry for the <c>cluster</c> component.</summary>
    public static ComponentKind Kind { get; } = new ClusterDefinition();
}

/// <summary>Defines <c>kind: cluster</c>.</summary>
internal sealed class ClusterDefinition : ModelDefinition<ClusterOptions>
{
    public override string Name => "cluster";

    public override string Summary =>
        "A Kubernetes cluster: API servers, etcd, controllers, and nodes that run pods.";

    public override IReadOnlyList<string> Events =>
        [
            ControllerHost.ElectedEvent,
            ControllerHost.NodeLostEvent,
            DeploymentReconciler.CompletedEvent,
            DeploymentReconciler.StuckEvent,
            Drainer.CompletedEvent,
            Drainer.BlockedEvent,
            ContainerProbes.LivenessFailedEvent,
            ContainerProbes.StartupFailedEvent,
            Service.Scaled,
            "store-leader-elected",
            "store-leader-stepped-down",
        ];

    public override RecoveryMarks RecoveryEvents => new() { Noticed = [ControllerHost.NodeLostEvent] };

    public override IReadOnlyList<string> Roles => [ControllerHost.Role, ApiServer.LeaderRole];

    public override bool HoldsData => false;

    internal override bool SyncsOwnState => true;

    public override string? Part => Cluster.PartName;

    public override string? SubcomponentsKey => "deployments";

    public override IReadOnlyList<ComponentMetric> Metrics =>
        [.. ClusterMeters.DeclaredMetrics, .. ClusterChecker.DeclaredMetrics];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("invariant violations", "violations").AsAnomaly(),
            Headline.ShortfallEnd("all pods ready again at", "ready", "wanted").Charted("ready pods"),
            Headline
                .LongestShortfall("longest time with too few pods marked ready", "ready", "wanted")
                .Leading(),
            Headline.LastEvent(
                "rollout",
                DeploymentReconciler.CompletedEvent,
                DeploymentReconciler.StuckEvent
            ),
            Headline.EventCount("scaling events", Service.Scaled).Listed(),
            Headline.Max("max desired pods", "wanted"),
            Headline.Total("evicted pods", "evictions"),
            Headline.LastIncrease("last eviction at", "evictions").Charted("evicted pods"),
            Headline.Total("container restarts", "restarts"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [ClusterReport.BuildTable];

    public override bool Supports(
        ClusterOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => false;

    public override string? FaultScope(ClusterOptions options) => "control plane and kubelets";

    public override IReadOnlyList<PlacementNeed> Placements(ClusterOptions options) =>
        [.. ClusterPlacement.NeedsOf(options)];

    public override IReadOnlyList<ComponentCount> ResourceCounts(ClusterOptions options, int nodes) =>
        [new(CountedResource.PodSlots, "deployments", PodSlots.CountTotal(options, nodes))];

    public override int DefaultNodeCount(WrittenOptions written) => ComponentKind.CopiesUsual;

    public override IReadOnlyList<ComponentPiece> Subcomponents(ClusterOptions options) =>
        [
            .. options.Deployments.Select(one => new ComponentPiece(
                one.Key,
                Cluster.PodsKind,
                one.Value.Service
            )),
        ];

    internal override IEnumerable<SetupFact> Facts(ClusterOptions options) =>
        [
            SetupFact.Instances("node"),
            .. from deployment in options.Deployments
            from fact in FactsOf(deployment.Value)
            select fact.Below($"{SubcomponentsKey}.{deployment.Key}") with
            {
                Part = deployment.Key,
            },
        ];

    private static IEnumerable<SetupFact> FactsOf(DeploymentOptions deployment)
    {
        yield return SetupFact.Count(FactTopic.Size, "replicas", deployment.Replicas, "pod");
        if (deployment.Hpa is { } scale)
        {
            yield return SetupFact.Number(FactTopic.Size, "hpa.max", scale.Max, "autoscaled up to ");
        }

        foreach (SetupFact fact in ServiceFacts.OfReplica(deployment.Service))
        {
            yield return fact.Below("service");
        }

        if (deployment.CpuLimit is { } cores)
        {
            yield return SetupFact.Text(FactTopic.Limit, "cpu-limit", cores.ToString(), "CPU limit of ");
        }
    }

    public override Component Deploy(ComponentDeployment deployment, ClusterOptions options)
    {
        World world = deployment.World;
        Node[] nodes = world.Topology.ServersIn(options.RunsOn);
        ObjectState first = InitialState.Create(options, nodes);
        List<Node> spare = [];
        int nodesMax = options.NodeAutoscaler?.Max ?? 0;
        Node[] templates = ReplicaPlacement.ChooseInstances(
            nodes,
            nodesMax,
            options.Placement,
            isElastic: true
        );
        for (int number = nodes.Length; number < nodesMax; number++)
        {
            Place place = templates[number].Place;
            spare.Add(
                world.Topology.AddNode($"{deployment.Name}-node-{number + 1}", place, isDedicated: true)
            );
            spare[^1].Crash();
        }

        if (options.Nodes.CpuCapacity is { } capacity)
        {
            foreach (Node node in nodes.Concat(spare))
            {
                ContainerCpu.LimitNode(world, node, capacity);
            }
        }

        var control = new ClusterControl(world, deployment.Name, options, nodes, spare);
        List<Node> controlNodes = [];
        foreach ((int place, Place home) in ClusterPlacement.PlaceControlPlane(options, nodes).Index())
        {
            controlNodes.Add(
                world.Topology.AddNode($"{deployment.Name}-control-{place + 1}", home, isDedicated: true)
            );
        }

        ClusterPlacement.RecordPlacement(deployment, controlNodes, nodes, first);
        control.Deploy(controlNodes, first);
        return new Component(
            deployment.Name,
            $"{nodes.Length} nodes, {options.ControlPlane} API server{(options.ControlPlane == 1 ? "" : "s")}",
            control.Servers,
            deployment.Truth
        )
        {
            Holders = [],
        };
    }
}
