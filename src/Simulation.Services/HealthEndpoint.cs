using Simulation.Components.Calls;
using Simulation.Components.Services;
using Simulation.Kernel.Nodes;
using Simulation.Services.Options;
using Simulation.Services.Routing;
using Simulation.Services.Workers;

namespace Simulation.Services;

/// <summary>Answers the health checks that a replica's callers and routers send.</summary>
internal sealed class HealthEndpoint(
    ServiceReplica replica,
    ServiceOptions options,
    IRequestWorkers workers,
    CallContext callContext
)
{
    /// <summary>
    /// Handles a check. An HTTP check needs a worker if the workers block, as a kubelet's probe does, and a full queue
    /// rejects it like any other request.
    /// </summary>
    public void Handle(ProcessRef caller, HealthProbe probe)
    {
        void Answer(bool isHealthy) => callContext.Send(caller, new HealthAnswer(probe.Number, isHealthy));

        if (replica.IsStarting)
        {
            return;
        }

        if (!probe.IsHttp || options.WhileWaiting != WaitingWorkers.Held || replica.TryProbe() is not null)
        {
            Answer(!replica.IsDraining);
        }
        else if (options.Queue.WhenFull == WhenFull.Reject && workers.QueuedCount >= options.Queue.Limit)
        {
            Answer(isHealthy: false);
        }
        else
        {
            workers.QueueProbe(() => Answer(!replica.IsDraining));
        }
    }
}
