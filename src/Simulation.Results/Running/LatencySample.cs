using System.Globalization;

namespace Simulation.Results.Running;

/// <summary>The requests behind a latency percentile, which covers only the successful ones.</summary>
/// <param name="Succeeded">The number of successful requests.</param>
/// <param name="Requests">The number of all requests.</param>
internal readonly record struct LatencySample(long Succeeded, long Requests)
{
    /// <summary>The smallest number of successes that can show that a p99 is below a limit.</summary>
    public const int SuccessesForP99 = 100;

    /// <summary>The smallest number of successes that describes the latency of a workload.</summary>
    public const int SuccessesMin = 20;

    /// <summary>Whether most requests failed.</summary>
    public bool IsMinority => Succeeded * 2 < Requests;

    /// <summary>Whether the successes are numerous enough to describe the latency of the workload.</summary>
    public bool IsRepresentative => Succeeded >= SuccessesMin && !IsMinority;

    /// <summary>The counts as text, such as <c>2 of 997 requests succeeded</c>.</summary>
    public string Text =>
        string.Create(CultureInfo.InvariantCulture, $"{Succeeded:N0} of {Requests:N0} requests succeeded");
}
