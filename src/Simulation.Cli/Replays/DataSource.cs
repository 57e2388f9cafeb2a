namespace Simulation.Cli.Replays;

/// <summary>Where a part of a replay comes from.</summary>
/// <param name="Name">The value in JSON.</param>
/// <param name="Label">The text that follows a heading in the terminal.</param>
internal sealed record DataSource(string Name, string Label)
{
    /// <summary>The files of the stored run.</summary>
    public static DataSource Stored { get; } = new("stored", "");

    /// <summary>A simulation of the requested run.</summary>
    public static DataSource Repeat { get; } = new("repeat", "");

    /// <summary>A simulation whose fingerprint is not that of the stored run.</summary>
    public static DataSource DifferentRun { get; } = new("different-run", " (from a different run)");

    /// <summary>A simulation that cannot be compared, because the stored fingerprint is unreadable.</summary>
    public static DataSource Unverified { get; } = new("unverified", " (from an unverified repeat)");

    /// <summary>Nothing, because the data is not stored and the run cannot be simulated.</summary>
    public static DataSource None { get; } = new("none", " (not stored)");
}
