using Simulation.Kernel.Time;

namespace Simulation.Experiments.Surveys;

/// <summary>The settings that determine the run of a fault. Each is null if the command line omits it.</summary>
/// <param name="Slow">The time that a slow component adds to each request.</param>
/// <param name="Start">The time at which the fault starts.</param>
/// <param name="Window">The duration of the fault.</param>
internal sealed record SurveySettings(SimDuration? Slow, SimDuration? Start, SimDuration? Window)
{
    /// <summary>The settings of a command line that has none.</summary>
    public static SurveySettings Default { get; } = new(null, null, null);

    /// <summary>The duration of the load after the repair.</summary>
    public SimDuration? Recovery { get; init; }

    /// <summary>The time that a slow component adds to each request, with the default applied.</summary>
    public SimDuration AddedTime => Slow ?? 200.Milliseconds;

    /// <summary>Returns the arguments that pass these settings to another command.</summary>
    public IEnumerable<string> Arguments() =>
        new[]
        {
            (Name: "--slow", Value: Slow),
            (Name: "--fault-at", Value: Start),
            (Name: "--fault-for", Value: Window),
            (Name: "--recover-for", Value: Recovery),
        }
            .Where(one => one.Value is not null)
            .SelectMany(one => new[] { one.Name, one.Value.ToString()! });
}
