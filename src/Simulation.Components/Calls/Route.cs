using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;

namespace Simulation.Components.Calls;

/// <summary>
/// One client's service discovery for a component, such as DNS or a shard map. This base class allows any replica.
/// A component whose clients need more routing information derives from it.
/// </summary>
internal class Route
{
    /// <summary>The reason for refusing a call while <see cref="HasNoEndpoints"/> is true.</summary>
    public const string NoEndpoints = "no endpoint is ready";

    /// <summary>The route for components at which any replica accepts any request.</summary>
    public static Route ToAny { get; } = new();

    /// <summary>Whether the routing information is usable. If not, <see cref="Resolve"/> refreshes it.</summary>
    public virtual bool IsFresh => true;

    /// <summary>A name server that calls wait for while the route is not fresh, or null.</summary>
    public virtual ProcessRef? AwaitedServer => null;

    /// <summary>
    /// The replicas that may be called. Null means all, and the list is empty before the first lookup completes.
    /// </summary>
    public virtual IReadOnlyList<ProcessRef>? DiscoveredReplicas => null;

    /// <summary>
    /// Whether no replica is ready, so that a call is refused without being sent, as kube-proxy rejects connections
    /// to a Service without endpoints.
    /// </summary>
    public virtual bool HasNoEndpoints => false;

    /// <summary>Whether the scenario's own routing decides which region a client uses.</summary>
    public virtual bool ChoosesRegion => false;

    /// <summary>A number that changes whenever <see cref="DiscoveredReplicas"/> changes.</summary>
    public virtual int Version => 0;

    /// <summary>Starts a lookup, unless one is in flight.</summary>
    public virtual void Resolve() { }

    /// <summary>Returns the message to send for a request.</summary>
    public virtual object Wrap(object request) => request;

    /// <summary>Returns the request inside a message that <see cref="Wrap"/> created.</summary>
    public virtual object Unwrap(object message) => message;

    /// <summary>
    /// Whether <see cref="Pick"/> chooses the replica of every call, so that the client probes no hosts.
    /// </summary>
    public virtual bool PicksPerCall => false;

    /// <summary>Picks the replica for a call. Returns null if this route does not pick per call.</summary>
    public virtual ProcessRef? Pick() => null;

    /// <summary>Draws the group of replicas for the next call. Returns null if there is no traffic split.</summary>
    public virtual IReadOnlyList<ProcessRef>? DrawGroup() => null;

    /// <summary>Handles a routing update. Returns false if it is not for this route.</summary>
    public virtual bool TryHandle(ProcessRef source, IRoutingUpdate update) => false;

    /// <summary>Names what to call when a lookup has failed, and the client may continue with what it knows.</summary>
    public virtual void WhenLookupFails(Action proceed) { }
}

/// <summary>The client for which a route is created.</summary>
/// <param name="Address">The client's process.</param>
/// <param name="Number">The client's index among its peers.</param>
/// <param name="Line">Sends messages and creates timers.</param>
/// <param name="Random">A random stream that only the route uses.</param>
internal sealed record RouteClient(ProcessRef Address, int Number, CallContext Line, RandomStream Random)
{
    /// <summary>Whether the calls go through <see cref="KvCaller"/>, which does not wrap its requests.</summary>
    internal bool IsLibrary { get; init; }
}

/// <summary>A message that carries routing information for a client.</summary>
internal interface IRoutingUpdate;

/// <summary>The reply to a request that went to the wrong shard and had no effect there.</summary>
internal interface IShardRedirect : IRoutingUpdate
{
    /// <summary>The request's operation.</summary>
    int Operation { get; }

    /// <summary>The server's shard map.</summary>
    IShardDirectory Directory { get; }
}
