using Simulation.Kernel.Metrics;

namespace Simulation.Measurement.Facts;

/// <summary>A metric of one component.</summary>
/// <param name="Component">The component's name.</param>
/// <param name="Metric">The metric's definition.</param>
/// <param name="All">The definitions of all of the component's metrics.</param>
internal sealed record OwnedMetric(
    string Component,
    ComponentMetric Metric,
    IReadOnlyList<ComponentMetric> All
);
