using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>The parts of a process that its client classes use to make calls.</summary>
/// <param name="Send">Sends a message.</param>
/// <param name="CreateTimer">Creates a timer of the process.</param>
/// <param name="Address">The address of the process.</param>
/// <param name="SharedHosts">The process's host monitor, or null to create one.</param>
internal sealed record CallContext(
    Action<ProcessRef, object> Send,
    TimerFactory CreateTimer,
    ProcessRef Address,
    HostMonitor? SharedHosts = null
)
{
    /// <summary>Sends a request to another component over a pooled TCP connection.</summary>
    /// <param name="target">The called process.</param>
    /// <param name="request">The request.</param>
    /// <param name="timeout">How long the caller waits, which also limits the dial of a new connection.</param>
    public void SendRequest(ProcessRef target, object request, SimDuration timeout)
    {
        (Address.CurrentProcess!.Connections ??= new()).Take(
            Hop?.Invoke(target) ?? target,
            request,
            Address.World.Loop.Now + timeout
        );
        Send(target, request);
    }

    /// <summary>Returns the process to which <see cref="Send"/> delivers a target's messages, or is null.</summary>
    public Func<ProcessRef, ProcessRef>? Hop { get; init; }

    /// <summary>The node's clock.</summary>
    public NodeClock Clock { get; } = Address.Node.Clock;

    /// <summary>The health of the hosts that the process calls, shared by all its clients.</summary>
    public HostMonitor Hosts { get; } = SharedHosts ?? new(Address);

    /// <inheritdoc cref="Process.Monotonic"/>
    public SimTime Monotonic => Clock.Monotonic;
}
