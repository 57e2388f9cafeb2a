namespace Simulation.Reports.Terminal;

/// <summary>The inputs of a terminal report that are not stored in result files.</summary>
/// <param name="Elapsed">The wall-clock duration of the runs, or null to omit it.</param>
/// <param name="Folder">The location of the results, or null if none were written.</param>
/// <param name="Planned">The number of planned runs, which exceeds the completed ones after an
/// interruption.</param>
/// <param name="Width">The terminal's width, or null for no limit. Wider tables are split.</param>
/// <param name="HasBar">Whether to draw a progress bar.</param>
/// <param name="Exit">The command's exit code.</param>
internal sealed record TerminalFacts(
    TimeSpan? Elapsed,
    string? Folder,
    int Planned,
    int? Width,
    bool HasBar,
    ExitCode Exit
)
{
    /// <summary>The command that searches for passing settings, or null if there is none to suggest.</summary>
    internal string? VaryCommand { get; init; }
}
