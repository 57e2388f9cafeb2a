using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>
/// Decides which replicas a vertical autoscaler evicts so that they restart with new requests.
/// </summary>
/// <remarks>Source: Kubernetes, vertical pod autoscaler, updater/priority and updater/restriction.</remarks>
internal static class RequestUpdates
{
    private static readonly SimDuration PodLifetimeThreshold = 720.Minutes;

    /// <summary>
    /// Returns whether a replica needs an update, because its requests are outside the recommended range, or
    /// it has run for 12 hours and they differ by at least 10%.
    /// </summary>
    /// <param name="processor">The CPU request in millicores.</param>
    /// <param name="memory">The memory request in bytes.</param>
    /// <param name="age">The replica's age.</param>
    public static bool NeedsUpdate(
        long processor,
        long memory,
        SimDuration age,
        Recommendation recommended
    ) =>
        IsOutOfRange(processor, recommended.Processor)
        || IsOutOfRange(memory, recommended.Memory)
        || (
            age >= PodLifetimeThreshold
            && RelativeDifference(processor, recommended.Processor)
                + RelativeDifference(memory, recommended.Memory)
                >= 100_000
        );

    /// <summary>
    /// Returns how many replicas may be evicted now. At most half may be down at once, and a single replica
    /// is never evicted.
    /// </summary>
    /// <param name="desired">The desired replica count.</param>
    /// <param name="running">The number of running replicas.</param>
    public static int EvictableCount(int desired, int running)
    {
        int unavailableMax = desired / 2;
        return running < 2 ? 0 : Math.Max(0, running - (desired - unavailableMax));
    }

    private static bool IsOutOfRange(long request, RequestRange range) =>
        request < range.Lower || request > range.Upper;

    /// <summary>
    /// Returns the difference between a request and its target, in millionths of the request.
    /// </summary>
    private static Int128 RelativeDifference(long request, RequestRange range) =>
        (Int128)Math.Abs(request - range.Target) * 1_000_000 / Math.Max(1, request);
}
