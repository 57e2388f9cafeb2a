using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>Probes draining and unconnected replicas to detect when they are back.</summary>
/// <param name="callContext">The caller's send and timer functions.</param>
/// <param name="balancer">The caller's load balancer.</param>
/// <remarks>
/// Source: gRPC, "Connection Backoff Protocol". The first attempt is made after one second.
/// </remarks>
internal sealed class Reconnection(CallContext callContext, LoadBalancer balancer)
{
    private static readonly SimDuration ProbeInterval = 1.Seconds;

    private ProcessTimer? _timer;

    /// <summary>Starts probing after a replica was removed.</summary>
    public void Begin()
    {
        _timer ??= callContext.CreateTimer("reconnect", Probe);
        if (!_timer.IsSet)
        {
            _timer.Set(ProbeInterval);
        }
    }

    /// <summary>Restores a replica if its reply shows that it is healthy.</summary>
    public void OnHealthReply(int index, HealthAnswer answer)
    {
        if (answer.IsHealthy)
        {
            balancer.Include(index);
        }
    }

    /// <summary>Probes all removed replicas, and repeats while there are any.</summary>
    private void Probe()
    {
        bool isAnyGone = false;
        for (int index = 0; index < balancer.Count; index++)
        {
            if (balancer.IsExcluded(index))
            {
                isAnyGone = true;
                callContext.Send(balancer.ReplicaAt(index), new HealthProbe(0));
            }
        }

        if (isAnyGone)
        {
            _timer!.Set(ProbeInterval);
        }
    }
}
