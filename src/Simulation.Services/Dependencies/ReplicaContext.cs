using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Services.Policies;
using Simulation.Services.Rpc;

namespace Simulation.Services.Dependencies;

/// <summary>The replica context that a service's parts need.</summary>
/// <param name="Self">The replica.</param>
/// <param name="Number">The replica's index.</param>
/// <param name="ServiceName">The service's name.</param>
/// <param name="Line">The replica's send and timer functions.</param>
/// <param name="Random">The replica's random stream.</param>
/// <param name="Announce">Emits an event with a detail.</param>
/// <param name="Connect">Opens a connection.</param>
/// <param name="Rpc">The gRPC context, or null if the replica does not use gRPC.</param>
internal sealed record ReplicaContext(
    World World,
    ProcessRef Self,
    int Number,
    string ServiceName,
    CallContext Line,
    RandomStream Random,
    Action<string, string> Announce,
    Func<ProcessRef, Connection> Connect,
    RpcContext? Rpc = null
)
{
    /// <summary>Creates a Polly pipeline that reports to the replica's metrics and events.</summary>
    public CallPolicy CreatePolicy(PolicyOptions policy, RandomStream jitter) =>
        new(World, policy, jitter, new PolicyMeters(Self, ServiceName), OnPolicyEvent);

    private void OnPolicyEvent(string name)
    {
        Announce(name, "");
        if (name == PolicyPipeline.CircuitOpened)
        {
            MechanismLog
                .Record(Self, "open-circuit", new Explained(Error: ServiceErrors.CircuitOpen))
                ?.Text =
                    "its circuit breaker opened; it covers all replicas of a dependency, also healthy ones";
        }
    }
}
