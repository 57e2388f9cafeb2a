using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;

namespace Simulation.Services.Routing;

/// <summary>
/// Routes clients to a component's endpoints by DNS or anycast. Name servers run health checks, and clients
/// either cache answers for their TTL or follow route changes.
/// </summary>
/// <remarks>
/// Source: RFC 1034 (time to live), RFC 8767 (stale answers); Amazon Route 53 Developer Guide, "How Amazon
/// Route 53 chooses records when health checking is configured" (all unhealthy is answered as all healthy).
/// </remarks>
internal static class TrafficRouter
{
    /// <summary>The event emitted when a name server finds all replicas of an endpoint unhealthy.</summary>
    public const string EndpointUnhealthy = "endpoint-unhealthy";

    /// <summary>The event emitted when a name server finds an endpoint healthy again.</summary>
    public const string EndpointHealthy = "endpoint-healthy";

    /// <summary>The event emitted when a name server changes its active endpoint.</summary>
    public const string TrafficMoved = "traffic-moved";

    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new TrafficRouterDefinition();
}

/// <summary>Defines <c>kind: traffic-router</c>.</summary>
internal sealed class TrafficRouterDefinition : ModelDefinition<TrafficRouterOptions>
{
    public override string Name => "traffic-router";

    public override string Summary => "Routes clients to a component's healthy endpoints by DNS or anycast.";

    public override IReadOnlyList<string> Events =>
        [TrafficRouter.EndpointHealthy, TrafficRouter.EndpointUnhealthy, TrafficRouter.TrafficMoved];

    public override RecoveryMarks RecoveryEvents =>
        new() { Noticed = [TrafficRouter.EndpointUnhealthy], Moved = [TrafficRouter.TrafficMoved] };

    public override IReadOnlyList<string> Roles => ["name-server"];

    public override bool HoldsData => false;

    internal override ComponentSizing Sizing(TrafficRouterOptions options) => ComponentSizing.WithoutServers;

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics => NameService.Metrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("availability", "availability").Charted(),
            Headline.EventCount("traffic moves", "traffic-moved").Listed(),
            Headline.Max("slowest client to follow a move", "client-moved").Leading(),
            Headline.Total("failed health checks", "failed-checks").Charted(),
        ];

    public override bool Supports(
        TrafficRouterOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => options.Target.DefaultIfEmpty("").All(name => dependencySupports(name, function));

    public override IReadOnlyList<string> Dependencies(TrafficRouterOptions options) => options.Target;

    public override ConnectionProblem? CheckConnection(
        TrafficRouterOptions options,
        CalledComponent target
    ) => TrafficRouterCheck.FindTargetProblem(options, target);

    public override IEnumerable<TextMistake> CheckQueries(
        TrafficRouterOptions options,
        ScenarioOutline outline
    ) => TrafficRouterCheck.FindEmptyEndpoints(options, outline);

    public override Component Deploy(ComponentDeployment deployment, TrafficRouterOptions options)
    {
        World world = deployment.World;
        Component target = Join([.. options.Target.Distinct(StringComparer.Ordinal).Select(deployment.Find)]);
        var service = new NameService(world, deployment.Name, options)
        {
            TargetServesReads = options.Target.All(name => deployment.Serves(name, KvFunction.Read)),
        };
        List<Node> nodes =
        [
            .. world.Topology.Nodes.Where(node => !node.IsClient && options.RunsOn.Any(node.IsIn)),
        ];
        if (nodes.Count == 0)
        {
            var alone = new Place("", deployment.Name, "");
            nodes.Add(world.Topology.AddNode($"{deployment.Name}-0", alone, isDedicated: true));
        }

        service.Servers =
        [
            .. nodes.Select(
                (node, number) =>
                    world.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
                        new NameServer(number, deployment.Name, service, target)
                    )
            ),
        ];
        return new Component(
            deployment.Name,
            $"{options.Strategy.ToString().ToLowerInvariant()} over {string.Join(" ", options.Order)}",
            [.. target.Replicas.Where(replica => options.Order.Any(replica.Node.IsIn))],
            target.Truth
        )
        {
            Holders = target.Holders,
            Fronted = target,
            IsDataStore = target.IsDataStore,
            ServesHttp = target.ServesHttp,
            IsAnycast = options.Mode == RoutingMode.Anycast,
            FollowsCallerTimeout = target.FollowsCallerTimeout,
            RepliesFromAnyReplica = target.RepliesFromAnyReplica,
            SupportsDeadlines = target.SupportsDeadlines,
            SupportsRpc = target.SupportsRpc,
            RouteOf = client => new StubResolver(service, client),
        };
    }

    /// <summary>Returns one component with the replicas of several, whose writes end in the same store.</summary>
    private static Component Join(Component[] targets) =>
        targets is [var only]
            ? only
            : targets[^1] with
            {
                Replicas = [.. targets.SelectMany(one => one.Replicas)],
                ShouldBeRunning = replica =>
                    targets.Any(one => one.Replicas.Contains(replica) && one.ShouldBeRunning(replica)),
                AnswersProbes = targets.All(one => one.AnswersProbes),
                SupportsDeadlines = targets.All(one => one.SupportsDeadlines),
                SupportsRpc = targets.All(one => one.SupportsRpc),
            };
}
