using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Services.Jobs;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Services.Options;
using Simulation.Services.Rpc;

namespace Simulation.Services.Dependencies;

/// <summary>Creates a service replica's clients for its dependencies.</summary>
/// <param name="name">The service's name.</param>
/// <param name="options">The service's options.</param>
/// <param name="address">The replica.</param>
/// <param name="number">The replica's index.</param>
/// <param name="random">The replica's random stream.</param>
/// <param name="onTimedOut">Receives an attempt that ended without a reply, and must free it.</param>
internal sealed class DependencyFactory(
    World world,
    string name,
    ServiceOptions options,
    ProcessRef address,
    int number,
    RandomStream random,
    Action<Attempt> onTimedOut
)
{
    /// <summary>The event of a replica that the health checks eject.</summary>
    public const string ReplicaEjected = "replica-ejected";

    /// <summary>Creates the client for a component.</summary>
    /// <param name="callContext">The replica's send and timer functions.</param>
    /// <param name="attempts">Counts attempts.</param>
    /// <param name="announce">Emits an event when a replica of the component is ejected.</param>
    /// <param name="rpc">The replica's gRPC context, or null if it does not use gRPC.</param>
    /// <param name="rules">The mesh rules for these calls, or null outside a mesh. A sidecar balances gRPC
    /// calls like any others.</param>
    public IDependency Create(
        Component component,
        CallContext callContext,
        CountSeries attempts,
        Action<string, string> announce,
        RpcContext? rpc,
        MeshTarget? rules
    )
    {
        if (rules is null && rpc is not null && component.SupportsRpc)
        {
            return new RpcDependency(
                rpc,
                options.Rpc!,
                [.. component.Replicas],
                options.CallTimeout,
                attempts,
                component.RouteFor(address, number, callContext, random),
                CallIdAllocator.Of(world),
                onTimedOut
            );
        }

        return CreatePlain(component, callContext, attempts, announce, rules);
    }

    private Dependency CreatePlain(
        Component component,
        CallContext callContext,
        CountSeries attempts,
        Action<string, string> announce,
        MeshTarget? rules
    )
    {
        ProcessRef[] nearest = CandidateOrder.SortByProximity(address.Node.Place, number, component.Replicas);
        CountSeries? ejections = rules?.Ejections ?? CountEjections();
        void Eject(int index)
        {
            ejections!.Add();
            announce(ReplicaEjected, nearest[index].Name);
        }

        LoadBalancer balancer = rules?.BalancerFor(nearest, Eject) ?? CreateBalancer(nearest, Eject);
        bool isRpc = options.Rpc is not null && component.SupportsRpc;
        bool propagatesDeadline = options.PropagatesDeadlines || isRpc;
        Route route = rules?.RouteTo(component) ?? component.RouteFor(address, number, callContext, random);
        bool hasOwnRouting =
            rules is not null || options.Balance is { WrittenBy: not null } or { EjectsReplicas: true };
        DependencyRouting routing = CreateRouting(
            component,
            balancer,
            new(callContext, number, nearest, route, hasOwnRouting ? DriverUse.Never : DriverUse.Always),
            route,
            rules
        );
        return new Dependency(
            callContext,
            balancer,
            routing,
            options.CallTimeout,
            options.WrittenAttemptTimeout ?? options.CallTimeout,
            attempts,
            onTimedOut
        )
        {
            PropagatesDeadline = propagatesDeadline,
            RepliesFromAnyReplica = component.RepliesFromAnyReplica,
            CallIds = propagatesDeadline && component.SupportsDeadlines ? CallIdAllocator.Of(world) : null,
            Mesh = rules is null
                ? null
                : new MeshTries(rules, callContext, balancer, attempts, CallIdAllocator.Of(world), isRpc),
            ConnectRetries = rules is null ? options.Balance.Retries : 0,
            SkipsUnconnected =
                (rules?.Options.Balance ?? options.Balance).By == BalancerStrategy.Fastest
                && component.AnswersProbes,
            HealthChecks = options.Balance.Check is { } check
                ? new ActiveChecks(
                    check,
                    callContext,
                    balancer,
                    component.AnswersProbes ? null : CallIdAllocator.Of(world),
                    Eject
                )
                : null,
        };
    }

    /// <summary>
    /// Returns the callee's replicas in the caller's region, if the caller runs in each of the callee's several
    /// regions.
    /// </summary>
    private ProcessRef[]? MirroredReplicasOf(Component callee)
    {
        ProcessRef[] local =
        [
            .. callee.Replicas.Where(one => one.Node.Place.Region == address.Node.Place.Region),
        ];
        if (local.Length == 0 || local.Length == callee.Replicas.Count)
        {
            return null;
        }

        HashSet<string> ownRegions =
        [
            .. world
                .Processes.Where(one => one.GroupName == address.GroupName)
                .Select(one => one.Node.Place.Region),
        ];
        return callee.Replicas.All(one => ownRegions.Contains(one.Node.Place.Region)) ? local : null;
    }

    private CountSeries? CountEjections() =>
        options.Balance.EjectsReplicas ? world.Metrics.Counts(name, "ejections") : null;

    private DependencyRouting CreateRouting(
        Component component,
        LoadBalancer balancer,
        ReplicaSelector selector,
        Route route,
        MeshTarget? rules
    ) =>
        new(balancer, selector, route)
        {
            IsOfStore = component.IsDataStore,
            IsRoundRobin = options.Balance.By == BalancerStrategy.RoundRobin,
            EjectsReplicas = options.Balance.EjectsReplicas,
            Rules = rules,
            LocalReplicas =
                rules is null
                && options.Balance.WrittenBy is null
                && !route.ChoosesRegion
                && !component.IsDataStore
                    ? MirroredReplicasOf(component)
                    : null,
        };

    private LoadBalancer CreateBalancer(ProcessRef[] nearest, Action<int> onEjected)
    {
        OutlierDetector? outliers = options.Balance.Outliers is { } limits
            ? new OutlierDetector(limits, nearest.Length, address.Node.Clock, onEjected)
            : null;
        return new LoadBalancer(
            options.Balance,
            nearest,
            address.Node.Place,
            random.Split("balance"),
            outliers,
            address.Node.Clock
        );
    }
}
