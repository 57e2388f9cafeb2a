using Simulation.Components.Placement;
using Simulation.Kernel.Time;

namespace Simulation.Components;

/// <summary>The parts of a valid scenario that a component can check its options against.</summary>
/// <param name="Components">The options of each component, by name.</param>
/// <param name="Faults">The options of each fault.</param>
/// <param name="Servers">The servers of the topology.</param>
public sealed record ScenarioOutline(
    IReadOnlyDictionary<string, object> Components,
    IReadOnlyList<object> Faults,
    IReadOnlyList<NodeSite> Servers
)
{
    /// <summary>The duration of the run.</summary>
    internal SimDuration Duration { get; init; }

    /// <summary>Whether a component runs a program, such as an application.</summary>
    internal bool HasPrograms { get; init; }

    /// <summary>The names of the workloads.</summary>
    internal IReadOnlyList<string> Workloads { get; init; } = [];

    /// <summary>Returns the locations in a component's <c>runs-on</c>, or none if it has no such key.</summary>
    internal Func<string, IReadOnlyList<string>> PlacesOf { get; init; } = _ => [];
}
