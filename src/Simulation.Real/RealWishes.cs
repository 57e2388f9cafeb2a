using System.Diagnostics;

namespace Simulation.Real;

/// <summary>The options of a real run.</summary>
internal sealed record RealWishes
{
    /// <summary>
    /// Returns the command for the guard process, which must pass its standard input and output to
    /// <see cref="Guarding.GuardDuty.Watch"/>.
    /// </summary>
    public required Func<ProcessStartInfo> Guard { get; init; }

    /// <summary>The folder for the run's cleanup journal, or null for no journal.</summary>
    public string? Journals { get; init; }

    /// <summary>
    /// The parent folder for the data of started servers, or null for the temporary folder.
    /// </summary>
    public string? ServerFolder { get; init; }

    /// <summary>The remote hosts that were allowed with <c>--allow-remote</c>.</summary>
    public IReadOnlyList<string> AllowedHosts { get; init; } = [];

    /// <summary>Whether unsupported faults are skipped instead of reported as problems.</summary>
    public bool SkipsImpossible { get; init; }

    /// <summary>Receives the completed fraction of the run, from 0 to 1.</summary>
    public Action<double>? Progress { get; init; }

    /// <summary>Cancels the run. Cleanup still takes place.</summary>
    public CancellationToken CalledOff { get; init; }
}
