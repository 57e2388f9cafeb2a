using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>An autoscaler's measurement of one replica.</summary>
/// <param name="State">Whether the usage is valid.</param>
/// <param name="Usage">The average usage, for example in millicores. It may exceed the request, and is read
/// only if the replica is measured.</param>
/// <param name="Request">The positive resource request, in the same unit.</param>
internal readonly record struct ReplicaLoad(ReplicaState State, long Usage, long Request)
{
    private static readonly SimDuration CpuInitializationPeriod = 5.Minutes;
    private static readonly SimDuration InitialReadinessDelay = 30.Seconds;

    /// <summary>
    /// Returns whether a replica with a CPU sample still counts as unready. In its first five minutes, it
    /// does if it is not ready or the sample predates its readiness. Later, it does if it has never been
    /// ready.
    /// </summary>
    /// <param name="now">The current time.</param>
    /// <param name="startedAt">The replica's start time.</param>
    /// <param name="isReady">Whether the replica is ready.</param>
    /// <param name="since">The time of its last readiness change.</param>
    /// <param name="sampledFrom">The start of its latest sample.</param>
    /// <remarks>
    /// Source: Kubernetes, replica_calculator.go, with the defaults of its controller manager.
    /// </remarks>
    public static bool IsStarting(
        SimTime now,
        SimTime startedAt,
        bool isReady,
        SimTime since,
        SimTime sampledFrom
    ) =>
        now < startedAt + CpuInitializationPeriod
            ? !isReady || sampledFrom < since
            : !isReady && since < startedAt + InitialReadinessDelay;
}

/// <summary>An autoscaler's classification of a replica.</summary>
internal enum ReplicaState
{
    /// <summary>The replica is ready and its usage is known.</summary>
    Measured,

    /// <summary>The replica is not ready, or its sample predates its readiness.</summary>
    Unready,

    /// <summary>The replica should be running but has no usage sample.</summary>
    Missing,
}
