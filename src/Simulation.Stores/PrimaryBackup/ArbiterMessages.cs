using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>A guarantee that every acknowledged write is on the primary and on some of a set of backups.</summary>
/// <param name="Backups">The indexes of the backups, in ascending order.</param>
/// <param name="Acks">The number of them that have each write.</param>
internal sealed record InSyncSet(IReadOnlyList<int> Backups, int Acks)
{
    /// <summary>The set of a primary that acknowledges writes alone.</summary>
    public static InSyncSet None { get; } = new([], 0);
}

/// <summary>What an arbiter stores about a group's primary.</summary>
/// <param name="Epoch">The primary's epoch, or 0 if no primary has reported.</param>
/// <param name="Number">The number of changes to <paramref name="InSync"/> in that epoch.</param>
/// <param name="Primary">The primary's index, or -1 if it is unknown.</param>
/// <param name="InSync">The backups that have the acknowledged writes.</param>
/// <param name="Committed">The end of the committed log when the primary reported.</param>
/// <param name="Offset">The bytes logged up to there.</param>
/// <param name="IsFailover">Whether the primary replaced one that had failed.</param>
internal sealed record PrimaryRecord(
    long Epoch,
    long Number,
    int Primary,
    InSyncSet InSync,
    LogPosition Committed,
    long Offset,
    bool IsFailover
)
{
    /// <summary>A value that is higher for a later record.</summary>
    public (long, long, long) Order => (Epoch, Number, Committed.End);
}

/// <summary>A primary's renewal of its lease, or its reply to a probe.</summary>
/// <param name="Group">The group's index at the arbiter.</param>
/// <param name="Record">The record to store.</param>
/// <param name="SentAt">The primary's local time, which the reply echoes.</param>
/// <param name="Silence">The time since the primary last heard the recipient.</param>
internal sealed record Renewal(int Group, PrimaryRecord Record, SimTime SentAt, SimDuration Silence);

/// <summary>The acknowledgement of a <see cref="Renewal"/> whose in-sync set is on disk.</summary>
internal sealed record RenewalAck(
    int Member,
    IReadOnlyList<int> Seats,
    long Epoch,
    long Number,
    SimTime SentAt
);

/// <summary>The reply to a <see cref="Renewal"/> from a primary whose epoch has ended.</summary>
/// <param name="Epoch">The epoch of that primary.</param>
/// <param name="SuccessorEpoch">The epoch of a later primary, or 0 if the candidate for it never reported.</param>
internal sealed record RenewalRefused(long Epoch, long SuccessorEpoch);

/// <summary>Asks a member of the arbiter for its <see cref="Opinion"/> of a group.</summary>
internal sealed record OpinionRequest(int Group);

/// <summary>A candidate's request for the primary role.</summary>
/// <param name="Group">The group's index at the arbiter.</param>
/// <param name="Epoch">The proposed epoch.</param>
/// <param name="Candidate">The candidate's index.</param>
/// <param name="ReplacedEpoch">The epoch of the primary that the candidate replaces.</param>
/// <param name="IsReleased">Whether that primary has given up its role, so that its lease need not expire.</param>
internal sealed record Claim(int Group, long Epoch, int Candidate, long ReplacedEpoch, bool IsReleased);

/// <summary>
/// What a member of the arbiter knows about a group. It sends this unasked while the primary is down.
/// </summary>
/// <param name="Group">The group's index at the arbiter.</param>
/// <param name="Member">The member's index.</param>
/// <param name="Seats">The votes that the member casts.</param>
/// <param name="Promised">The highest epoch that it has granted or seen.</param>
/// <param name="Record">Its record of the primary.</param>
/// <param name="Silence">The time since it last heard the primary.</param>
/// <param name="IsDown">Whether that is too long.</param>
/// <param name="SinceFailover">The time since the last failover, or null if it knows of none.</param>
internal sealed record Opinion(
    int Group,
    int Member,
    IReadOnlyList<int> Seats,
    long Promised,
    PrimaryRecord Record,
    SimDuration Silence,
    bool IsDown,
    SimDuration? SinceFailover
)
{
    /// <summary>Whether an aborted failover keeps the member from starting another.</summary>
    public bool AwaitsNextAttempt { get; init; }
}

/// <summary>The reply to a <see cref="Claim"/> that a member has granted and synced. A refusal gets no reply.</summary>
internal sealed record Grant(Opinion Opinion);
