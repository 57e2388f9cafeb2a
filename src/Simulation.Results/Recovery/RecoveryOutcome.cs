using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Recovery;

/// <summary>What a disaster cost the clients of a workload: data, and time.</summary>
public sealed record RecoveryOutcome
{
    /// <summary>Whose clients.</summary>
    public required string Workload { get; init; }

    /// <summary>The fault that is the disaster.</summary>
    public required string Fault { get; init; }

    /// <summary>When it struck.</summary>
    public required SimTime Struck { get; init; }

    /// <summary>The number of acknowledged writes that were lost because of this fault.</summary>
    public required int LostWrites { get; init; }

    /// <summary>
    /// The recovery point: the length of time whose acknowledged writes are not all there; null where no write
    /// was acknowledged, or where not all that are lost are known.
    /// </summary>
    public required SimDuration? Point { get; init; }

    /// <summary>The time from the fault until clients are served again; null for never or unknown.</summary>
    public required SimDuration? Time { get; init; }

    /// <summary>Whether <see cref="Time"/> was measured. It is not if no client was sending requests.</summary>
    public bool IsTimeKnown { get; init; } = true;

    /// <summary>Whether <see cref="LostWrites"/> is exact. Otherwise it is a lower bound.</summary>
    public bool AreAllLossesKnown { get; init; } = true;

    /// <summary>What the recovery time went into, in order; together they are as long.</summary>
    public required IReadOnlyList<RecoveryPhase> Phases { get; init; }
}

/// <summary>A part of a recovery.</summary>
/// <param name="Name"><c>detect</c>, <c>decide</c>, <c>move</c> or <c>warm_up</c>.</param>
/// <param name="Length">How long it took; nothing where no component told of its end.</param>
public sealed record RecoveryPhase(string Name, SimDuration Length);
