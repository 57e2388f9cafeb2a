using System.Globalization;
using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The output of the user's applications in one run. It is not part of the fingerprint.</summary>
/// <param name="Log">The most recent console lines of all nodes, merged in simulated time.</param>
/// <param name="DroppedLines">The number of earlier lines that were not kept.</param>
/// <param name="UnsupportedApis">The APIs that an application called and that simlab does not simulate.</param>
/// <param name="UnknownHosts">The host names that an application failed to resolve.</param>
internal sealed record ApplicationOutput(
    IReadOnlyList<ApplicationLogLine> Log,
    long DroppedLines,
    IReadOnlyList<string> UnsupportedApis,
    IReadOnlyList<string> UnknownHosts
)
{
    /// <summary>The date and time in UTC at which the run started, in ISO 8601.</summary>
    public string StartDate { get; init; } = "";

    /// <summary>A sentence for each port that two nodes with a shared localhost tried to use at once.</summary>
    public IReadOnlyList<string> PortConflicts { get; init; } = [];

    /// <summary>The places in the code at which the seed switched threads.</summary>
    public IReadOnlyList<(string Component, string Place)> SwitchedPlaces { get; init; } = [];

    /// <summary>The name and version of each real server, such as <c>db: PostgreSQL 18.1</c>.</summary>
    public IReadOnlyList<string> Servers { get; init; } = [];

    /// <summary>
    /// The number of transfers in each second on a component's connections from applications, or its own.
    /// </summary>
    public IReadOnlyList<(string Component, int Second, int Count)> Transfers { get; init; } = [];

    /// <summary>The routes of the applications that were asked to list them and that have started.</summary>
    public IReadOnlyList<ListedRoutes> Routes { get; init; } = [];

    /// <summary>Returns the lines up to and including a time, or all lines if it is null.</summary>
    public IEnumerable<ApplicationLogLine> LogUntil(SimTime? end) =>
        Log.TakeWhile(line => end is null || line.Time <= end);

    /// <summary>Returns one sentence for each unsupported API, unknown host and likely mistake in the set-up.</summary>
    public IEnumerable<string> Warnings() =>
        UnsupportedApis
            .Select(api => $"simlab does not simulate {api}, so the application got an exception.")
            .Concat(
                UnknownHosts.Select(host =>
                    $"The host name '{host}' did not resolve, because no node has it."
                )
            )
            .Concat(PortConflicts)
            .Concat(
                Log.Any(line => line.Text.Contains("NotTimeValid", StringComparison.Ordinal))
                    ?
                    [
                        $"A certificate had expired or was not yet valid. The run's 'start-date' is {StartDate}.",
                    ]
                    : []
            );
}

/// <summary>The routes that a running application has mapped, and whether each needs a login or a parameter.</summary>
internal sealed record ListedRoutes(
    string Component,
    IReadOnlyList<(string Method, string Template, bool NeedsInput)> Routes
);

/// <summary>A line that an application wrote to its console.</summary>
/// <param name="Time">The true simulated time.</param>
/// <param name="Process">The component and node, such as <c>shop@n1</c>.</param>
/// <param name="Text">The line, without its line ending.</param>
internal sealed record ApplicationLogLine(SimTime Time, string Process, string Text)
{
    /// <summary>The component of the process, or null if it has none.</summary>
    public string? Component { get; init; }

    /// <summary>Returns whether a line is a frame or a separator of a stack trace.</summary>
    public static bool IsStackFrame(string text) =>
        text.TrimStart().StartsWith("--- End of ", StringComparison.Ordinal)
        || (text.StartsWith(' ') && text.TrimStart().StartsWith("at ", StringComparison.Ordinal));

    /// <summary>Returns the line with its time in seconds and its process.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Time.Nanoseconds / 1e9, 8:0.000}s {Process}  {Text}");
}
