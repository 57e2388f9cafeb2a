using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Services.Jobs;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>A client for a component that a process calls, which manages individual attempts.</summary>
internal interface IDependency
{
    /// <summary>The number of replicas.</summary>
    int ReplicaCount { get; }

    /// <summary>Returns the index of the first addressable replica, or -1 if there is none.</summary>
    int FirstAddressable();

    /// <summary>Returns whether a replica can be addressed by its index.</summary>
    bool IsAddressable(int index);

    /// <summary>Sends a request to a replica.</summary>
    Attempt Begin(Call call);

    /// <summary>Handles a routing update. Returns false if it is not for this dependency.</summary>
    bool TryHandle(ProcessRef source, IRoutingUpdate directions);

    /// <summary>
    /// Handles a health reply. Returns false if it is not from one of this dependency's replicas.
    /// </summary>
    bool TryHandle(ProcessRef source, HealthAnswer answer);

    /// <summary>
    /// Handles a reply. Returns the attempt that it ended, which the caller must free, or null.
    /// </summary>
    Attempt? HandleReply(ProcessRef source, KvReply reply);

    /// <summary>Returns an open attempt for a request, or null if there is none.</summary>
    Attempt? AttemptFor(Job job);

    /// <summary>Abandons an unanswered attempt, so that the next one goes to another replica.</summary>
    void Abandon(Attempt attempt);

    /// <summary>Releases an attempt. A late reply is ignored.</summary>
    void Free(Attempt attempt);
}
