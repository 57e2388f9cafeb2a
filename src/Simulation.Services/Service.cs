using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Services;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Services.Dependencies;
using Simulation.Services.Handlers;
using Simulation.Services.Options;
using Simulation.Services.Policies;
using Simulation.Services.Rpc;
using Simulation.Services.Scaling;

namespace Simulation.Services;

/// <summary>
/// A stateless service whose replicas process requests and call other components. Without <c>calls</c>, every
/// request succeeds and reads return no value.
/// </summary>
internal static class Service
{
    /// <summary>The event emitted when a circuit breaker opens, so that calls fail immediately.</summary>
    public const string CircuitOpened = PolicyPipeline.CircuitOpened;

    /// <summary>The event emitted when a circuit breaker closes.</summary>
    public const string CircuitClosed = PolicyPipeline.CircuitClosed;

    /// <summary>
    /// The event emitted when a caller ejects a failing replica. Its detail names the replica.
    /// </summary>
    public const string ReplicaEjected = DependencyFactory.ReplicaEjected;

    /// <summary>
    /// The event emitted when a replica runs out of memory and its node's processes are killed.
    /// </summary>
    public const string OutOfMemory = "out-of-memory";

    /// <summary>
    /// The event emitted when an autoscaler changes the replica count. Its detail has the old and new counts.
    /// </summary>
    public const string Scaled = Autoscaler.ScaledEvent;

    /// <summary>The event emitted when an autoscaler replaces an unresponsive replica.</summary>
    public const string Replaced = Autoscaler.ReplacedEvent;

    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new ServiceDefinition();
}

/// <summary>Defines <c>kind: service</c>.</summary>
internal class ServiceDefinition : ModelDefinition<ServiceOptions>
{
    public override string Name => "service";

    public override string Summary =>
        "A stateless service whose replicas have workers and a queue, and call other components.";

    public override IReadOnlyList<string> Events =>
        [
            Service.CircuitClosed,
            Service.CircuitOpened,
            ColdServers.StartedEvent,
            Service.OutOfMemory,
            Service.ReplicaEjected,
            Service.Replaced,
            Service.Scaled,
        ];

    public override bool HoldsData => false;

    public override string? Part => ComponentPart.Front;

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics =>
        [
            .. StationMeters.Declared("replica"),
            ComponentMetric
                .Samples(
                    "latency",
                    MetricUnit.Duration,
                    "The response time. It has the label only with 'endpoints'.",
                    EndpointMeters.Label
                )
                .RestingOn("arrivals")
                .WaitingIn("present"),
            ComponentMetric.Samples(
                "batch-size",
                MetricUnit.Count,
                "The number of requests per batch. Requires 'batch'.",
                "replica"
            ),
            ComponentMetric.WorkCount("calls", "Calls to other components."),
            ComponentMetric.WorkCount("attempts", "Call attempts, including retries."),
            ComponentMetric
                .Count("ejections", MetricUnit.Count, "Times that a failing replica was ejected.")
                .AsMechanism("it ejected a failing replica from its load balancer"),
            ComponentMetric.Samples(
                "cpu-wait",
                MetricUnit.Duration,
                "The extra processing time of a request caused by contention for the node's cores."
            ),
            ComponentMetric.WorkCount(
                "out-of-memory",
                "Requests that were rejected or crashed the replica for lack of memory."
            ),
            ComponentMetric
                .WorkCount(
                    "cancelled",
                    "Requests that were cancelled or passed their deadline. Requires 'deadline: "
                        + "propagate' or 'rpc'."
                )
                .AsMechanism("it dropped a request that was cancelled or past its deadline"),
            ComponentMetric.Level(
                "replicas",
                MetricUnit.Count,
                "The desired number of replicas. Requires 'autoscale'."
            ),
            .. EndpointMeters.Metrics,
            .. PoolMeters.Metrics,
            .. PolicyMeters.Metrics,
            .. RpcMeters.Metrics,
        ];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Max("max queue length", "queue").Charted("longest queue of a replica"),
            Headline.Total("rejected requests", "rejected"),
            Headline.Total("shed requests", "shed"),
            Headline.P99("p99 response time", "latency"),
            Headline.Quotient("attempts per call", "attempts", "calls").Leading(above: 1.05),
            Headline.Max("max replicas", "replicas").Leading().Charted("desired replicas"),
            Headline.EventCount("scaling events", Service.Scaled).Listed(),
            Headline.EventCount("circuit breaker trips", Service.CircuitOpened),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables =>
        [EndpointMeters.BuildTable, PoolMeters.BuildTable];

    public override IReadOnlyList<string> Dependencies(ServiceOptions options) => options.Dependencies;

    public override IReadOnlyList<string> CallsPerRequest(ServiceOptions options) => options.Calls;

    public override bool UsesClient(ServiceOptions options, string dependency) => true;

    public override Isolation RequiredIsolation(ServiceOptions options) =>
        ServiceEndpoints.NeedsPipeline(options) ? Isolation.ThreadPool : Isolation.None;

    public override IReadOnlyList<PlacementNeed> Placements(ServiceOptions options) => [PlacementOf(options)];

    public override int DefaultNodeCount(WrittenOptions written) =>
        written.Count("autoscale.max") ?? written.Count("replicas") ?? 1;

    internal override ComponentSizing Sizing(ServiceOptions options) =>
        options.Autoscale is { } autoscale
            ? new(IsScalable: true) { Minimum = autoscale.Max, IsFixed = true }
            : new(IsScalable: true) { CountKey = options.Replicas is null ? null : "replicas" };

    public override string? CheckDependency(
        ServiceOptions options,
        string dependency,
        object dependencyOptions
    ) => dependencyOptions is ServiceOptions called ? FindConflict(options, dependency, called) : null;

    public override ConnectionProblem? CheckConnection(ServiceOptions options, CalledComponent target) =>
        ServiceConnections.FindProblem(options, target);

    internal override IEnumerable<SetupFact> Facts(ServiceOptions options) => ServiceFacts.Of(options);

    internal override IReadOnlyList<EndpointOutline> EndpointOutlines(ServiceOptions options) =>
        CallSite.OutlinesOf(options);

    /// <summary>
    /// Returns whether the last dependency supports the operation and the others support the reads sent to
    /// them.
    /// </summary>
    public override bool Supports(
        ServiceOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    )
    {
        if (options.Rpc?.Stream is not null && !KvFunctions.IsRead(function))
        {
            return false;
        }

        KvFunction before = KvFunctions.IsRead(function) ? function : KvFunction.Read;
        return options.Calls.SkipLast(1).All(name => dependencySupports(name, before))
            && options.Calls.TakeLast(1).All(name => dependencySupports(name, function));
    }

    private static string? FindConflict(ServiceOptions options, string name, ServiceOptions called)
    {
        if (
            called.Rpc?.Stream is { } stream
            && stream.Duration >= options.CallTimeout
            && (
                options.Endpoints.Count == 0
                || ServiceEndpoints
                    .CallsOf(options)
                    .Any(step => step.Call == name && step.Policy?.Timeout is null)
            )
        )
        {
            return $"'{name}' streams a response for {stream.Duration}, but 'call-timeout' is "
                + $"{options.CallTimeout}";
        }

        if (options.Rpc is null || called.Rpc is null)
        {
            return null;
        }

        return options.CallOrder == CallOrder.FanOut
                ? $"'{name}' is called over gRPC, which picks one replica per call: a fan-out requires "
                    + $"calls without 'rpc'"
            : !options.Balance.IsDefault
                ? $"'balance' has no effect because '{name}' is called over gRPC: use 'rpc: {{pick: ...}}'"
            : null;
    }

    private static PlacementNeed PlacementOf(ServiceOptions options) =>
        options.Autoscale is { } scale
            ? new(options.Placement, options.RunsOn, scale.Max, "autoscale.max")
            : new(options.Placement, options.RunsOn, options.Replicas, "replicas");

    public override Component Deploy(ComponentDeployment deployment, ServiceOptions options)
    {
        World world = deployment.World;
        bool IsCold(Node node) => options.Cold?.RunsOn.Any(node.IsIn) == true;
        Node[] nodes = [.. world.Topology.ServersIn(options.RunsOn).OrderBy(IsCold)];
        var called = new CalledComponents(deployment, options);
        var replicas = new List<ProcessRef>();
        int first = options.Replicas ?? options.Autoscale?.Min ?? nodes.Count(node => !IsCold(node));
        Node[] replicaNodes = PlaceReplicas(deployment, options, nodes, first);
        int count = replicaNodes.Length;
        ReplicaSet? set = null;
        for (int index = 0; index < count; index++)
        {
            int number = index;
            Node node = replicaNodes[index];
            int round = index / nodes.Length;
            string suffix = round == 0 ? "" : $".{round + 1}";
            replicas.Add(
                world.Deploy(node, $"{deployment.Name}@{node.Name}{suffix}", () =>
                    new ServiceReplica(number, deployment.Name, options, called, set)
                )
            );
        }

        if (options.Autoscale is not null || options.Cold is not null)
        {
            // The replicas read this variable when they start, after all are deployed.
            set = new ReplicaSet(world, replicas, first);
            DeployScaler(deployment, options, set);
        }

        string most = count == first ? "" : $" to {count}";
        string each = options.Batch is { } batch
            ? $"batches of up to {batch.Max}"
            : $"{options.Workers} at once each";
        string description = $"{first}{most} replica{(count == 1 ? "" : "s")}, {each}";
        return called.CreateService(description, replicas) with
        {
            Endpoints = set?.Endpoints ?? new Endpoints(replicas),
            BalancesEachCall = set is not null,
            RouteOf = client =>
                set is null
                    ? Route.ToAny
                    : new WatchingRoute(
                        world,
                        set.Endpoints,
                        client,
                        options.Autoscale?.HeardWithin ?? default
                    ),
            ShouldBeRunning = replica => set?.IsDesired(replicas.IndexOf(replica)) != false,
        };
    }

    /// <summary>Returns the node of each replica, including those that an autoscaler may start later.</summary>
    private static Node[] PlaceReplicas(
        ComponentDeployment deployment,
        ServiceOptions options,
        Node[] nodes,
        int first
    )
    {
        int count = options.Autoscale?.Max ?? first;
        Node[] replicaNodes = options.Cold is not null
            ? nodes
            : ReplicaPlacement.ChooseInstances(
                nodes,
                count,
                options.Placement,
                isElastic: options.Autoscale is not null
            );
        PlacedReplicas.Record(
            deployment.World,
            deployment.Name,
            PlacedReplicas.SingleGroup,
            new ReplicaGroup(replicaNodes[..first])
        );
        return replicaNodes;
    }

    /// <summary>
    /// Deploys what starts replicas on a separate node, because it belongs to the cloud provider.
    /// </summary>
    private static void DeployScaler(ComponentDeployment deployment, ServiceOptions options, ReplicaSet set)
    {
        string name = deployment.Name + ".autoscaler";
        Node node = deployment.World.Topology.AddNode(name, new Place("", name, ""), isClient: true);
        deployment.World.Deploy(node, name, () =>
            options.Cold is { } cold
                ? new ColdServers(cold, set)
                : new Autoscaler(deployment.Name, options.Autoscale!, set)
        );
    }
}
