using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The client-side statistics of the operations invoked in one second of a run.</summary>
public sealed record SecondOutcome(
    int Second,
    int Succeeded,
    int Refused,
    int Lost,
    SimDuration? LatencyP50,
    SimDuration? LatencyP99,
    IReadOnlyList<RegionAvailability> Regions
);
