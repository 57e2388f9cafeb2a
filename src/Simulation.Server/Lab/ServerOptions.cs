using System.Net;
using Simulation.Reports.Comparisons;

namespace Simulation.Server.Lab;

/// <summary>The settings of a <see cref="LabServer"/>.</summary>
internal sealed record ServerOptions
{
    /// <summary>The results folder to serve.</summary>
    public required string Root { get; init; }

    /// <summary>The address to listen on. The default is loopback.</summary>
    public IPAddress Address { get; init; } = IPAddress.Loopback;

    /// <summary>The port to listen on. The default, 0, picks a free port.</summary>
    public int Port { get; init; }

    /// <summary>Replays runs to show node states, or null to disable that feature.</summary>
    public INodeStates? States { get; init; }

    /// <summary>
    /// Opens a recreated event log for the run in a folder, or is null to disable that feature. Calls do not
    /// overlap. It throws <see cref="IOException"/> if the run cannot be repeated.
    /// </summary>
    public Func<string, CancellationToken, Task<Stream>>? RecreateEvents { get; init; }

    /// <summary>Describes the trials of stored sweeps, or null to omit their seeds and commands.</summary>
    public ISweptTrials? Sweeps { get; init; }

    /// <summary>
    /// Validates and runs scenarios from the editor, or null for a read-only server. Ignored unless
    /// <see cref="Address"/> is a loopback address.
    /// </summary>
    public IWorkbench? Workbench { get; init; }

    /// <summary>The exercises, from easy to hard.</summary>
    internal IReadOnlyList<OfferedExercise> Exercises { get; init; } = [];

    /// <summary>The workbench if the server listens on loopback, and null otherwise.</summary>
    internal IWorkbench? OpenWorkbench => IPAddress.IsLoopback(Address) ? Workbench : null;

    /// <summary>Adds to a compared run the settings from its folder, whose files a function reads by name.</summary>
    internal Func<MeasuredRun, Func<string, string?>, MeasuredRun> AddSettings { get; init; } =
        (run, _) => run;

    /// <summary>
    /// Receives a one-line message for each failed request. By default, the messages are discarded.
    /// </summary>
    public Action<string> Complain { get; init; } = _ => { };
}
