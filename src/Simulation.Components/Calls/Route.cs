using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;

namespace Simulation.Components.Calls;

/// <summary>
/// What one client knows of whom to ask at a component: where its names lead, which replica has what, and what it was
/// told since. This one may ask any replica; a component whose clients need to know more has a route of its own.
/// </summary>
internal class Route
{
    /// <summary>Any replica takes any request.</summary>
    public static Route ToAny { get; } = new();

    /// <summary>Whether it can be said now whom to ask; else <see cref="Ask"/> finds out.</summary>
    public virtual bool IsFresh => true;

    /// <summary>Those of the component's replicas that may be asked; null for all, and none before anybody has been
    /// named.</summary>
    public virtual IReadOnlyList<ProcessRef>? Named => null;

    /// <summary>Changes whenever others are named than before.</summary>
    public virtual int Version => 0;

    /// <summary>Finds out whom to ask, unless that is under way.</summary>
    public virtual void Ask() { }

    /// <summary>What is sent for a request.</summary>
    public virtual object Wrap(object request) => request;

    /// <summary>The request in what was sent.</summary>
    public virtual object Unwrap(object message) => message;

    /// <summary>
    /// Whether <see cref="Pick"/> chooses the replica of every call, so that the client probes no hosts.
    /// </summary>
    public virtual bool PicksPerCall => false;

    /// <summary>Whom to ask where that is decided anew for each call; null where a caller stays with one it
    /// knows.</summary>
    /// <param name="instead">Who could not help, and is not to be asked again at once; null for nobody.</param>
    public virtual ProcessRef? Pick(ProcessRef? instead = null) => null;

    /// <summary>Draws those of the named to whom the next call may go; null where calls are not split.</summary>
    public virtual IReadOnlyList<ProcessRef>? Draw() => null;

    /// <summary>Somebody who was picked kept silent, or is about to stop.</summary>
    public virtual void Avoid(ProcessRef replica) { }

    /// <summary>Learns from directions; false where they are not for this route.</summary>
    /// <param name="source">Who gives them.</param>
    /// <param name="directions">What is said.</param>
    public virtual bool TryTake(ProcessRef source, IDirections directions) => false;

    /// <summary>Whether a timer is its own.</summary>
    public virtual bool Owns(ProcessTimer timer) => false;

    /// <summary>Its timer ran out; true when the client is to go on with what it knows.</summary>
    public virtual bool OnSilence() => false;
}

/// <summary>Who is to find its way to a component.</summary>
/// <param name="Address">The client's process.</param>
/// <param name="Number">Its number among its like.</param>
/// <param name="Line">How it sends and sets timers.</param>
/// <param name="Random">Where the route's chance comes from, and nothing else's.</param>
internal sealed record RouteClient(ProcessRef Address, int Number, CallLine Line, RandomStream Random);

/// <summary>A message that tells a client where to go.</summary>
internal interface IDirections;

/// <summary>The reply to a request that went to the wrong shard and had no effect there.</summary>
internal interface IShardRedirect : IDirections
{
    /// <summary>The request's operation.</summary>
    int Operation { get; }

    /// <summary>The server's shard map.</summary>
    IShardDirectory Directory { get; }
}
