using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The client-side statistics of one time window.</summary>
/// <param name="Name"><c>whole run</c> or a fault's id.</param>
/// <param name="Start">The start of the window.</param>
/// <param name="End">The end of the window.</param>
/// <param name="Succeeded">The number of operations invoked in the window that succeeded.</param>
/// <param name="Refused">The number that definitely did not take effect.</param>
/// <param name="Lost">The number whose outcome is indeterminate.</param>
/// <param name="LatencyP50">The median latency of successful operations, or null if there were none.</param>
/// <param name="LatencyP99">The 99th percentile latency of successful operations, or null if there were
/// none.</param>
/// <param name="Reads">The number of successful reads.</param>
/// <param name="StaleReads">The number of successful reads that were stale.</param>
/// <param name="Regions">The availability for each client region.</param>
public sealed record WindowOutcome(
    string Name,
    SimTime Start,
    SimTime End,
    int Succeeded,
    int Refused,
    int Lost,
    SimDuration? LatencyP50,
    SimDuration? LatencyP99,
    int Reads,
    int StaleReads,
    IReadOnlyList<RegionAvailability> Regions
)
{
    /// <summary>
    /// The number of clients that could not send for some time because their own node was down or paused. The
    /// requests that they would have sent are missing from all statistics.
    /// </summary>
    public int SilentClients { get; init; }

    /// <summary>The total number of clients.</summary>
    public int Clients { get; init; }

    /// <summary>
    /// For each of <see cref="Regions"/>, the number of operations that succeeded before the window ended. Empty for a
    /// window that pools several runs.
    /// </summary>
    internal IReadOnlyList<int> ServedByRegion { get; init; } = [];

    /// <summary>The periods whose operations count. The window of a repeated fault leaves out its pauses.</summary>
    internal IReadOnlyList<(SimTime Start, SimTime End)> Periods
    {
        get => field ?? [(Start, End)];
        init;
    }
}

/// <summary>The numbers of successful and invoked operations of one region's clients.</summary>
public sealed record RegionAvailability(string Region, int Succeeded, int Invoked);
