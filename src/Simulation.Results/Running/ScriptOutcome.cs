namespace Simulation.Results.Running;

/// <summary>What a run's script did, apart from its metrics.</summary>
/// <param name="Arrivals">The number of times that a workload started its function.</param>
/// <param name="Errors">The number of arrivals that ended with an uncaught CallError.</param>
/// <param name="CommonestError">The most frequent of those errors with its position, or null if there is none.</param>
internal sealed record ScriptOutcome(long Arrivals, long Errors, string? CommonestError)
{
    /// <summary>The start of the name of each metric that a script records.</summary>
    public const string MetricPrefix = "script.";

    /// <summary>Returns whether a metric's name is that of a script's metric.</summary>
    public static bool IsMetric(string name) => name.StartsWith(MetricPrefix, StringComparison.Ordinal);
}
