using Simulation.Kernel.Time;

namespace Simulation.Measurement.Facts;

/// <summary>A resource at which work waited shortly before the load ended.</summary>
/// <param name="Name">Its name in messages, such as <c>the workers of api</c>.</param>
/// <param name="Users">The top-level components that use it.</param>
/// <param name="IsNearlyFullSince">Returns whether its load from a time on may exceed its capacity.</param>
internal sealed record QueueAtEnd(
    string Name,
    IReadOnlyList<string?> Users,
    Func<SimTime, bool> IsNearlyFullSince
);
