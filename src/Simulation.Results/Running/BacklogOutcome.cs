using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The course of a gauge of unfinished work, such as consumer lag.</summary>
/// <param name="Component">The component that does the work.</param>
/// <param name="Metric">The gauge's name.</param>
/// <param name="Step">The time that each level covers.</param>
/// <param name="Levels">The gauge's mean in each step from the start of the run, summed over its labels.</param>
internal sealed record BacklogOutcome(
    string Component,
    string Metric,
    SimDuration Step,
    IReadOnlyList<double> Levels
)
{
    /// <summary>The gauge's name in expectations.</summary>
    public string Name => $"{Component}.{Metric}";
}
