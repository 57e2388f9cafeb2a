using System.Globalization;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Faults;

/// <summary>How a rollout or a drain has ended.</summary>
/// <param name="IsCompleted">Whether the cluster has the requested state.</param>
/// <param name="Text">The text for the effect summary.</param>
/// <param name="Shortfall">Null if the action took place and reached a definite end, such as a rollback.</param>
internal sealed record ActionOutcome(bool IsCompleted, string Text, FaultShortfall? Shortfall = null);

/// <summary>Finds and formats the outcomes of drains and rollouts for a fault's effect summary.</summary>
internal static class Outcomes
{
    private const int ShownMax = 3;

    /// <summary>Returns a cluster's events from <paramref name="start"/> to <paramref name="end"/> by name.</summary>
    public static ILookup<string, Happening> Events(
        World world,
        ClusterControl cluster,
        SimTime start,
        SimTime end
    ) =>
        world
            .Happenings.All.Where(one =>
                one.Time >= start && one.Time <= end && cluster.EventSources.Contains(one.Process)
            )
            .ToLookup(one => one.Name, StringComparer.Ordinal);

    /// <summary>Returns the time of the first event with a detail, such as <c>71.2s</c>, or null.</summary>
    public static string? TimeOf(IEnumerable<Happening> events, string detail) =>
        events.Where(one => one.Detail == detail).Select(one => Format(one.Time)).FirstOrDefault();

    public static string Format(SimTime time) =>
        string.Create(CultureInfo.InvariantCulture, $"{time.Nanoseconds / 1e9:0.0}s");

    /// <summary>Lists the first outcomes, starting with those that did not complete, and counts the rest.</summary>
    public static string Join(IEnumerable<ActionOutcome> outcomes)
    {
        ActionOutcome[] sorted = [.. outcomes.OrderBy(one => one.IsCompleted)];
        IEnumerable<string> rest = sorted
            .Skip(ShownMax)
            .CountBy(one => one.IsCompleted ? "completed" : "not completed", StringComparer.Ordinal)
            .Select(count => string.Create(CultureInfo.InvariantCulture, $"{count.Value} more {count.Key}"));
        return string.Join(", ", sorted.Take(ShownMax).Select(one => one.Text).Concat(rest));
    }
}
