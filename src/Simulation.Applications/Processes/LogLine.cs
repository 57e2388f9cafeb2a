using Simulation.Kernel.Time;

namespace Simulation.Applications.Processes;

/// <summary>A line that an application wrote to its console.</summary>
/// <param name="Time">The true simulated time.</param>
/// <param name="Node">The node's name.</param>
/// <param name="Process">The process's name, such as <c>shop@n1</c>.</param>
/// <param name="Text">The line without its terminator.</param>
/// <param name="IsError">Whether the line went to standard error.</param>
internal sealed record LogLine(SimTime Time, string Node, string Process, string Text, bool IsError)
{
    /// <summary>The component of the process, or null if it has none.</summary>
    public string? Component { get; init; }

    /// <summary>Whether simlab wrote the line, and not the application.</summary>
    public bool IsNote { get; init; }
}
