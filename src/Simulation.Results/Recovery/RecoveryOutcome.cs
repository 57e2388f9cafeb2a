using Simulation.Kernel.Time;

namespace Simulation.Results.Recovery;

/// <summary>The data loss (RPO) and downtime (RTO) that a fault caused for one workload.</summary>
public sealed record RecoveryOutcome
{
    /// <summary>
    /// A lower bound of the recovery time if the end of the run cut off an outage, or the overload before one.
    /// <see cref="Time"/> is then null.
    /// </summary>
    internal SimDuration? TimeAtLeast { get; init; }

    /// <summary>Whether the run ended during the outage, with a failover or a restart in progress.</summary>
    internal bool IsInProgress { get; init; }

    /// <summary>Whether clients were served at the end of the run, but ever more slowly.</summary>
    internal bool IsWorsening { get; init; }

    /// <summary>Whether the outage lasted to the end of the run, under a fault that never ends.</summary>
    internal bool IsNever => this is { Time: null, IsTimeKnown: true, TimeAtLeast: null };

    /// <summary>The workload's name.</summary>
    public required string Workload { get; init; }

    /// <summary>The fault's id.</summary>
    public required string Fault { get; init; }

    /// <summary>The time at which the fault was injected.</summary>
    public required SimTime Struck { get; init; }

    /// <summary>The number of acknowledged writes that were lost because of this fault.</summary>
    public required int LostWrites { get; init; }

    /// <summary>The lost writes by kind, or null if the kinds are unknown.</summary>
    internal LossSplit? LossSplit { get; init; }

    /// <summary>
    /// The recovery point, which is the length of the period from which acknowledged writes were lost. Null
    /// if no write was acknowledged or the lost writes are not all known.
    /// </summary>
    public required SimDuration? Point { get; init; }

    /// <summary>
    /// The time from the fault until clients are served again. Null if the run ended first, or if it is unknown.
    /// </summary>
    public required SimDuration? Time { get; init; }

    /// <summary>Whether <see cref="Time"/> was measured. It is not if no client was sending requests.</summary>
    public bool IsTimeKnown { get; init; } = true;

    /// <summary>Whether <see cref="LostWrites"/> is exact. Otherwise it is a lower bound.</summary>
    public bool AreAllLossesKnown { get; init; } = true;

    /// <summary>The phases of the recovery, in order. Their durations add up to the recovery time.</summary>
    public required IReadOnlyList<RecoveryPhase> Phases { get; init; }
}

/// <summary>One phase of a recovery.</summary>
/// <param name="Name"><c>detect</c>, <c>decide</c>, <c>move</c> or <c>warm_up</c>.</param>
/// <param name="Length">The duration, or zero if no component reported the end of the phase.</param>
public sealed record RecoveryPhase(string Name, SimDuration Length);
