namespace Simulation.Server.Lab;

/// <summary>What to do with the scenario of a <see cref="RerunRequest"/>.</summary>
internal enum RerunAction
{
    Run,

    /// <summary>Return its text and settings without running it.</summary>
    Describe,

    /// <summary>Search for the changes with which it passes, as <c>simlab vary</c> does.</summary>
    Vary,
}

/// <summary>A what-if: one run with changed settings and more faults.</summary>
/// <param name="Scenario">The run's scenario as it was written, unless <see cref="IsResolved"/> is set.</param>
/// <param name="Faults">The faults to append, each as a YAML map.</param>
internal sealed record RerunRequest(string Scenario, IReadOnlyList<string> Faults)
{
    public RerunAction Action { get; init; }

    /// <summary>The YAML text of each path's new value. Null removes the key.</summary>
    public IReadOnlyList<KeyValuePair<string, string?>> Changes { get; init; } = [];

    /// <summary>The title of the new scenario, or null to list the changes and faults there.</summary>
    public string? Title { get; init; }

    /// <summary>Whether a run leaves out the settings, whose choices take time to test.</summary>
    public bool OmitsSettings { get; init; }

    /// <summary>Whether the run has only its resolved scenario, in which nothing but the seed may change.</summary>
    public bool IsResolved { get; init; }

    /// <summary>Whether the run is from the gallery, whose expectations describe the harm to each design.</summary>
    public bool IsExample { get; init; }

    /// <summary>The name of the exercise whose rules apply, or null if the run is no exercise.</summary>
    public string? Exercise { get; init; }
}
