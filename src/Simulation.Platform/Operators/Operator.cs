using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Services.Options;

namespace Simulation.Platform.Operators;

/// <summary>
/// A Kubernetes operator. Users declare custom resources, and a built-in or user-supplied reconciler brings
/// the cluster to that state.
/// </summary>
internal static class Operator
{
    /// <summary>The catalogue entry for the <c>operator</c> component.</summary>
    public static ComponentKind Kind { get; } = new OperatorDefinition();
}

/// <summary>Defines <c>kind: operator</c>.</summary>
internal sealed class OperatorDefinition : ModelDefinition<OperatorOptions>
{
    public override string Name => "operator";

    public override string Summary =>
        "A Kubernetes operator that manages groups of pods with volumes, such as databases.";

    public override IReadOnlyList<string> Events => [OperatorHost.ElectedEvent];

    public override IReadOnlyList<string> Roles => [OperatorHost.Role];

    public override bool HoldsData => false;

    public override IReadOnlyList<ComponentMetric> Metrics =>
        [
            ComponentMetric.Level(
                "acting",
                MetricUnit.Count,
                "Active operator instances. There should never be more than one."
            ),
            .. GroupChecker.DeclaredMetrics,
            .. ControllerMeters.DeclaredMetrics,
            .. OperatorMeters.DeclaredMetrics,
            .. EndState.Metrics,
        ];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("volumes lost", "volumes-lost").AsAnomaly(),
            Headline.Max("differences from a fault-free run", "differences").AsAnomaly(),
            Headline.Max("max active instances", "acting").Charted("active instances"),
            Headline.Max("max members down", "members-down").Leading().Charted("members down"),
            Headline.Max("max objects out of spec", "astray").Charted("objects out of spec"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [OperatorReport.BuildTable];

    public override bool Supports(
        OperatorOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => false;

    public override IReadOnlyList<PlacementNeed> Placements(OperatorOptions options) =>
        [new(options.Placement, options.RunsOn, options.Replicas, "replicas")];

    public override int DefaultNodeCount(WrittenOptions written) => written.Count("replicas") ?? 1;

    public override IReadOnlyList<string> Dependencies(OperatorOptions options) =>
        options.Cluster.Length == 0 ? [options.Runs] : [options.Runs, options.Cluster];

    public override string? CheckDependency(
        OperatorOptions options,
        string dependency,
        object dependencyOptions
    )
    {
        bool isFit =
            dependency == options.Runs
                ? dependencyOptions is ServiceOptions && dependency.Contains('.')
                : dependencyOptions is ClusterOptions;
        if (!isFit)
        {
            return $"'runs' must name a deployment of a cluster, such as shop.db, but '{options.Runs}' is not one";
        }

        return
            dependencyOptions is ClusterOptions cluster
            && cluster.Deployments.Any(one => one.Key == options.Deployment && one.Value.Replicas > 0)
            ? $"'{options.Runs}' has its own pods, so the operator's pods would get no traffic: set "
                + "'replicas: 0' on it"
            : null;
    }

    public override string? CheckConflict(OperatorOptions options, OperatorOptions other) =>
        options.Cluster == other.Cluster && options.Resource == other.Resource
            ? $"two operators manage '{options.Resource}' in '{options.Cluster}' and would undo each other's changes"
            : null;

    public override Component Deploy(ComponentDeployment deployment, OperatorOptions options)
    {
        World world = deployment.World;
        ClusterControl cluster = ClusterControl.Find(world, options.Cluster)!;
        var checker = new GroupChecker(world, deployment.Name, options);
        cluster.Observers.Add(checker.OnCommitted);
        Node[] nodes = world.Topology.ServersIn(options.RunsOn);
        Node[] replicaNodes = ReplicaPlacement.ChooseInstances(nodes, options.Replicas, options.Placement);
        PlacedReplicas.Record(
            world,
            deployment.Name,
            PlacedReplicas.SingleGroup,
            new ReplicaGroup(replicaNodes)
        );
        List<ProcessRef> processes = [];
        var control = new OperatorControl(world, deployment.Name);
        for (int number = 0; number < options.Replicas; number++)
        {
            int index = number;
            Node node = replicaNodes[index];
            string suffix =
                index < nodes.Length ? "" : FormattableString.Invariant($".{index / nodes.Length + 1}");
            processes.Add(
                world.Deploy(node, $"{deployment.Name}@{node.Name}{suffix}", () =>
                    new OperatorHost(index, deployment.Name, cluster.Servers, options, control)
                )
            );
        }

        Queue<GroupChange>[] changes = GroupUser.ChangesOf(options);
        string userName = deployment.Name + ".users";
        world.Deploy(
            world.Topology.AddNode(userName, new Place("", userName, ""), isClient: true),
            userName,
            () => new GroupUser(cluster.Servers, changes)
        );
        return new Component(
            deployment.Name,
            $"manages {options.Resource} objects in {cluster.Name}",
            processes,
            deployment.Truth
        )
        {
            Holders = [],
            EndState = checker.CaptureEndState,
        };
    }
}
