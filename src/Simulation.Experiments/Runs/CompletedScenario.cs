using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;

namespace Simulation.Experiments.Runs;

/// <summary>The settings of <c>simlab run</c>.</summary>
internal sealed record RunSettings
{
    /// <summary>The results folder, or null to write nothing.</summary>
    public required string? ResultsRoot { get; init; }

    /// <summary>The files that each run stores.</summary>
    public StorageChoice Storage { get; init; }

    /// <summary>Whether to stop a scenario after its first run that does not pass.</summary>
    public bool IsFailFast { get; init; }

    /// <summary>The faults to test by repeating a run without them.</summary>
    public BlameScope Blame { get; init; }

    /// <summary>Whether the caller reads only the expectations, and no causes, topology or other metrics.</summary>
    public bool IsVerdictOnly { get; init; }
}

/// <summary>The outcome of one scenario's runs, which may be incomplete.</summary>
/// <param name="Report">The report, or null if no run finished.</param>
/// <param name="Folder">The results folder, or null if none was written.</param>
/// <param name="Exit">The exit code for this scenario.</param>
/// <param name="Planned">The number of planned runs.</param>
/// <param name="Elapsed">The wall-clock duration.</param>
internal sealed record CompletedScenario(
    Report? Report,
    string? Folder,
    ExitCode Exit,
    int Planned,
    TimeSpan Elapsed
)
{
    /// <summary>
    /// The error that occurred while running or writing, or null. Interrupts and limits are not errors.
    /// </summary>
    public Exception? Failure { get; init; }

    /// <summary>What the user should know about the results folder, one message each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Returns the additional inputs of the terminal report.</summary>
    public TerminalFacts ToTerminalFacts(ExitCode exit)
    {
        string? page = Folder is null ? null : Path.Combine(Folder, "report.html");
        return new TerminalFacts(Elapsed, page, Planned, Width: null, HasBar: false, exit);
    }
}
