namespace Simulation.Server.Lab;

/// <summary>
/// The back end of the scenario editor, which lets a local browser open, validate and run scenarios.
/// </summary>
internal interface IWorkbench
{
    /// <summary>
    /// Returns the scenarios that the editor offers, with the user's files before the bundled ones.
    /// </summary>
    IReadOnlyList<OfferedScenario> Scenarios();

    /// <summary>Returns the text of an offered scenario, or null if the name is unknown.</summary>
    string? Text(string name);

    /// <summary>The JSON Schema of scenarios, used for completion in the editor.</summary>
    string Schema { get; }

    /// <summary>The keys of the bundled scenarios, with the most used first.</summary>
    IReadOnlyList<string> KeysByUse { get; }

    /// <summary>The folder whose files are offered. Drafts belong to it.</summary>
    string Folder { get; }

    /// <summary>Returns all problems of a scenario, as <c>simlab validate</c> does.</summary>
    Task<IReadOnlyList<ScenarioProblem>> CheckAsync(string text, CancellationToken cancel);

    /// <summary>Returns the topology diagram of one design, or null if the scenario cannot be drawn.</summary>
    /// <param name="text">The scenario text.</param>
    /// <param name="design">The zero-based index of the design. The first one is drawn if it is out of range.</param>
    /// <param name="cancel">Stops the drawing.</param>
    Task<ScenarioDiagram?> DrawAsync(string text, int design, CancellationToken cancel);

    /// <summary>Runs a scenario and stores its report, as <c>simlab run</c> does.</summary>
    /// <param name="text">The scenario text.</param>
    /// <param name="onProgress">Receives progress updates.</param>
    /// <param name="cancel">Stops the run without storing anything.</param>
    Task<FinishedRun> RunAsync(string text, Action<RunProgress> onProgress, CancellationToken cancel);

    /// <summary>Builds the page of <c>simlab compare</c>. The parameters are those of <see cref="RunAsync"/>.</summary>
    Task<FinishedRun> TabulateAsync(string text, Action<RunProgress> onProgress, CancellationToken cancel);

    /// <summary>Runs and stores one trial of a sweep, given the sweep's stored specification.</summary>
    Task<FinishedRun> RunTrialAsync(
        string brief,
        int trial,
        Action<RunProgress> onProgress,
        CancellationToken cancel
    );

    /// <summary>Answers a what-if, and stores nothing.</summary>
    /// <param name="onProgress">Receives the completed percentage.</param>
    /// <param name="cancel">Stops the run.</param>
    Task<Rerun> RerunAsync(RerunRequest request, Action<int> onProgress, CancellationToken cancel);
}

/// <summary>The outcome of repeating a run with more faults.</summary>
/// <param name="Playback">The text of the run's <c>playback.json</c>, or null if it could not run.</param>
/// <param name="Resolved">The scenario that repeats the run. It has references in place of its secrets.</param>
/// <param name="Problems">Why there is no playback, or else warnings about the added faults.</param>
internal sealed record Rerun(string? Playback, string Resolved, IReadOnlyList<string> Problems)
{
    /// <summary>The scenario as its author would write it, or null if it is unknown.</summary>
    public string? Scenario { get; init; }

    /// <summary>The settings that the page offers, as JSON, or null if the run cannot be changed.</summary>
    public string? Settings { get; init; }

    /// <summary>The result of <see cref="RerunAction.Vary"/>, as JSON, or null for another action.</summary>
    public string? Search { get; init; }

    /// <summary>The path of the setting that the first problem is about, or null if it has none.</summary>
    public string? RefusedPath { get; init; }
}

/// <summary>A scenario that the editor offers as a starting point.</summary>
/// <param name="Name">The scenario's name or path.</param>
/// <param name="Title">The scenario's title, or empty if it has none.</param>
/// <param name="IsFile">True for a user's file, false for a bundled scenario.</param>
internal sealed record OfferedScenario(string Name, string Title, bool IsFile);

/// <summary>An error or warning in a scenario.</summary>
/// <param name="Line">The one-based line, or 0 if the problem is not in the submitted text.</param>
/// <param name="Column">The one-based column.</param>
/// <param name="Length">The number of characters to highlight.</param>
/// <param name="IsWarning">Whether the scenario can run despite the problem.</param>
/// <param name="Message">The description, with a suggested fix if there is one.</param>
internal sealed record ScenarioProblem(int Line, int Column, int Length, bool IsWarning, string Message)
{
    /// <summary>Whether the scenario is valid, but changes what its exercise forbids.</summary>
    public bool BreaksRule { get; init; }
}

/// <summary>The topology diagram of one design of a scenario.</summary>
/// <param name="Designs">The names of all designs.</param>
/// <param name="Design">The index of the design that is drawn.</param>
/// <param name="Html">The diagram, with all names escaped.</param>
internal sealed record ScenarioDiagram(IReadOnlyList<string> Designs, int Design, string Html);

/// <summary>The progress of a running scenario.</summary>
/// <param name="Percent">The completed percentage, from 0 to 100.</param>
/// <param name="Words">A description of the current run.</param>
internal sealed record RunProgress(int Percent, string Words);

/// <summary>The outcome of running a scenario.</summary>
/// <param name="Exit">The exit code of the process.</param>
/// <param name="Folder">The report's folder relative to the results folder, with forward slashes, or null if
/// there is no report.</param>
/// <param name="Said">The text output of the process.</param>
internal sealed record FinishedRun(int Exit, string? Folder, string Said)
{
    /// <summary>The HTML page of a table, or null.</summary>
    public string? Table { get; init; }

    /// <inheritdoc cref="Rerun.Search"/>
    public string? Search { get; init; }
}
