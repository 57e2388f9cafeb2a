using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;

namespace Simulation.Components;

/// <summary>A deployed component.</summary>
/// <param name="Name">The name in the scenario.</param>
/// <param name="Description">A summary of the deployment, such as <c>raft on n1 n2 n3</c>.</param>
/// <param name="Replicas">The processes that clients can call.</param>
/// <param name="Truth">The ground truth of its data, or of the store behind it.</param>
public sealed record Component(
    string Name,
    string Description,
    IReadOnlyList<ProcessRef> Replicas,
    GroundTruth Truth
)
{
    /// <summary>The processes that hold the data and are checked for convergence. Default: the replicas.</summary>
    public IReadOnlyList<ProcessRef> Holders { get; init; } = Replicas;

    /// <summary>
    /// The change logs that other components can follow, each given as the replicas that answer a
    /// <see cref="ChangesRequest"/>.
    /// </summary>
    internal IReadOnlyList<IReadOnlyList<ProcessRef>> ChangeLogs { get; init; } = [];

    /// <summary>Whether each region numbers the changes by itself, so that a consumer must stay in one.</summary>
    internal bool HasRegionalChangeLogs { get; init; }

    /// <summary>Registers a metrics callback for the end of the only change log. Null if unsupported.</summary>
    internal Action<Action<long>>? WatchLogEnd { get; init; }

    /// <summary>
    /// The ground truth of the data that this component's data is derived from, or null if it is not derived.
    /// </summary>
    public GroundTruth? Origin { get; init; }

    /// <summary>
    /// Returns the <see cref="KvRequest.Operation"/> of each write that the component has yet to relay, or null if
    /// that is unknown. The write audit uses it to distinguish pending work from work that will never be done.
    /// </summary>
    public Func<IEnumerable<int>?>? Backlog { get; init; }

    /// <summary>Reads a real server's writes once, at the end of the run. Null for other components.</summary>
    internal Func<ServerContents>? Inspect { get; init; }

    /// <summary>The processes that only decide on failovers, which the topology does not count as replicas.</summary>
    internal IReadOnlyList<ProcessRef> Arbiters { get; init; } = [];

    /// <summary>The component's sagas, or null if it runs none or their audit is off.</summary>
    internal SagaJournal? Sagas { get; init; }

    /// <summary>Returns a sentence on why the component skipped writes, or null if it knows of none.</summary>
    internal Func<string?>? SkipCause { get; init; }

    /// <summary>Whether its consumers compete, so that each stored write goes to only one of them.</summary>
    internal bool DeliversOnce { get; init; }

    /// <summary>
    /// Returns the component's current state for comparison with a fault-free run. Null if it is not compared.
    /// </summary>
    public Func<EndState>? EndState { get; init; }

    /// <summary>
    /// Creates the client that other components use to call this one. Null if the replicas accept a
    /// <see cref="KvRequest"/> directly.
    /// </summary>
    public Func<ClientContext, IComponentClient>? ClientFactory { get; init; }

    /// <summary>Creates a client through which a process of another component calls this one.</summary>
    /// <param name="context">A new context of the calling process.</param>
    public IComponentClient CreateClient(ClientContext context) =>
        context.Attach(ClientFactory?.Invoke(context) ?? new KeyValueClient(this, context), Name);

    /// <summary>The assignment of keys to other components, or null if this component is not a key router.</summary>
    internal IKeyRoutes? Routes { get; init; }

    /// <summary>Returns the name of the backend to which a gateway sends a key. Null for other components.</summary>
    internal Func<string, string?>? BackendOf { get; init; }

    /// <summary>The components behind a key router. Empty for any other component.</summary>
    internal IReadOnlyList<Component> RoutedStores { get; init; } = [];

    /// <summary>The name of the component that backs this one, or null if this one is not a cache.</summary>
    internal string? CachedStore { get; init; }

    /// <summary>Whether the component is a cache that accepts a fill only with the lease from its lookup.</summary>
    internal bool NeedsLeaseToFill { get; init; }

    /// <summary>Counts a caller's <see cref="CacheAccess.Lookup"/>. Null if this component is not a cache.</summary>
    internal Action<LookupOutcome>? CountLookup { get; init; }

    /// <summary>Whether the replicas accept a <see cref="KvRequest"/> directly.</summary>
    internal bool IsKeyValue => ClientFactory is null;

    /// <summary>Returns the store to which a key router sends a key, and otherwise this component.</summary>
    internal Component StoreFor(string key) =>
        Routes is null ? this : RoutedStores.ElementAtOrDefault(RouteIndexOf(key)) ?? this;

    /// <summary>Returns the index of a key's store in <see cref="RoutedStores"/>, or -1 if it has none.</summary>
    internal int RouteIndexOf(string key)
    {
        string? store = Routes?.StoreOf(key);
        int index = RoutedStores.Count - 1;
        while (index >= 0 && RoutedStores[index].Name != store)
        {
            index--;
        }

        return index;
    }

    /// <summary>Whether a read followed by an update must lock the row, as under read committed.</summary>
    internal bool AllowsLostUpdates { get; init; }

    /// <summary>Whether a key-value workload must send each operation as a transaction.</summary>
    internal bool AcceptsOnlyTransactions { get; init; }

    /// <summary>Whether a transaction that writes a record must also write its index rows.</summary>
    internal bool HasIndexRows { get; init; }

    /// <summary>Whether a failover can roll back committed transactions.</summary>
    internal bool CanRollBackCommits { get; init; }

    /// <summary>The replicas that currently serve requests.</summary>
    internal Endpoints Endpoints { get; init; } = new(Replicas);

    /// <summary>
    /// Returns whether a replica is supposed to be running. An autoscaler starts and stops replicas.
    /// </summary>
    internal Func<ProcessRef, bool> ShouldBeRunning { get; init; } = _ => true;

    /// <summary>Whether services reach it through a database driver, which avoids dead and distant replicas.</summary>
    internal bool IsDataStore { get; init; }

    /// <summary>The component to which this one only directs its clients, as a traffic router does.</summary>
    internal Component? Fronted { get; init; }

    /// <summary>Whether it is an HTTP server, as a service, a gateway or an application is.</summary>
    internal bool ServesHttp { get; init; }

    /// <summary>Returns what the component's usual client does after a refused connection.</summary>
    internal RefusalRule RefusalRuleFor(Route route) =>
        route.PicksPerCall || IsAnycast ? RefusalRule.Fail
        : ServesHttp ? RefusalRule.TryOthers
        : RefusalRule.Wait;

    /// <summary>Whether all its replicas share one anycast address.</summary>
    internal bool IsAnycast { get; init; }

    /// <summary>Whether its default timeouts follow <see cref="KvRequest.CallerTimeout"/>.</summary>
    internal bool FollowsCallerTimeout { get; init; }

    /// <summary>
    /// Whether its keys are spread over several shards, so that reading one key checks only one shard.
    /// </summary>
    internal bool IsSharded { get; init; }

    /// <summary>Whether <see cref="Replicas"/> forward requests to shards, which may be on other nodes.</summary>
    internal bool HasRouters { get; init; }

    /// <summary>Whether one replica may answer a request sent to another, as the tail of a chain does.</summary>
    internal bool RepliesFromAnyReplica { get; init; }

    /// <summary>Whether it is a service or a deployment, in which each process is a replica.</summary>
    internal bool IsService { get; init; }

    /// <summary>Whether its workers apply <see cref="ProcessFaults.AddedServiceTime"/>.</summary>
    internal bool AddsServiceTime { get; init; }

    /// <summary>The processes that survive a failure of the component, such as its callers or its arbiter.</summary>
    internal IReadOnlyList<ProcessRef> Applications { get; init; } = [];

    /// <summary>Whether a workload without <c>clients</c> gets one client for each replica.</summary>
    internal bool NeedsClientPerReplica { get; init; }

    /// <summary>Whether service discovery picks the replica of each call, so that no client stays with one.</summary>
    internal bool BalancesEachCall { get; init; }

    /// <summary>Whether its replicas answer shallow health checks.</summary>
    internal bool AnswersProbes { get; init; }

    /// <summary>Whether the component uses its callers' deadlines and accepts <see cref="Cancel"/>.</summary>
    internal bool SupportsDeadlines { get; init; }

    /// <summary>Whether the replicas accept gRPC calls as well as connectionless requests.</summary>
    internal bool SupportsRpc { get; init; }

    /// <summary>Creates the service discovery for a client.</summary>
    internal Func<RouteClient, Route> RouteOf { get; init; } = _ => Route.ToAny;

    /// <summary>Creates the service discovery for a process of another component.</summary>
    /// <param name="number">The process's index among its peers.</param>
    /// <param name="callContext">Sends messages and creates timers.</param>
    /// <param name="random">The stream from which the route's own random stream is split.</param>
    internal Route RouteFor(ProcessRef caller, int number, CallContext callContext, RandomStream random) =>
        RouteOf(
            new RouteClient(caller, number, callContext, random.Split($"dns/{Name}")) { IsLibrary = true }
        );

    /// <summary>
    /// Creates a workload client with a given index, if the component needs a protocol-specific client. Null to use
    /// the client of the workload's kind.
    /// </summary>
    internal Func<Workload, int, Process>? ClientOf { get; init; }

    /// <summary>Whether clients must send all steps of a transaction in one request.</summary>
    internal bool RequiresWholeTransactions { get; init; }

    /// <summary>Whether a client has a separate session at each replica, unless it roams or is redirected.</summary>
    internal bool HasStickySessions { get; init; }

    /// <summary>Whether clients buffer their writes until they read or commit.</summary>
    internal bool BuffersWrites { get; init; }
}
