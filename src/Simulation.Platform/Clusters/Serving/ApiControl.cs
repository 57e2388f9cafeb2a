using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Serving;

/// <summary>The fault state of a cluster's API servers.</summary>
internal sealed class ApiControl
{
    /// <summary>The delay of each API server's watch cache behind the store, by server index.</summary>
    public required SimDuration[] WatchLagByServer { get; init; }
}
