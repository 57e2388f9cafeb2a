using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;

namespace Simulation.Services.Rpc;

/// <summary>The process context that gRPC channels need.</summary>
/// <param name="Line">The process's send and timer functions.</param>
/// <param name="Connect">Opens a connection.</param>
/// <param name="Random">The random stream.</param>
/// <param name="Meters">The gRPC metrics.</param>
internal sealed record RpcContext(
    CallContext Line,
    Func<ProcessRef, Connection> Connect,
    RandomStream Random,
    RpcMeters Meters
);

/// <summary>The gRPC metrics of a service.</summary>
internal sealed class RpcMeters(World world, string component)
{
    /// <summary>Requests that were processed after their caller had abandoned them.</summary>
    public CountSeries Wasted { get; } = world.Metrics.Counts(component, "wasted");

    /// <summary>Calls that waited for a free stream.</summary>
    public CountSeries StreamWaits { get; } = world.Metrics.Counts(component, "stream-waits");

    /// <summary>Established connections that were lost.</summary>
    public CountSeries Resets { get; } = world.Metrics.Counts(component, "resets");

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkCount(
            "wasted",
            "Requests that were processed after their caller had abandoned them. Requires 'rpc'."
        ),
        ComponentMetric.WorkCount(
            "stream-waits",
            "Calls that waited because their connection had no free stream. Requires 'rpc'."
        ),
        ComponentMetric.Count(
            "resets",
            MetricUnit.Count,
            "Outgoing connections that were lost, failing their open calls. Requires 'rpc'."
        ),
    ];
}
