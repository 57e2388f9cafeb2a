using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The primary's record of one backup's replication progress.</summary>
/// <param name="address">The backup.</param>
/// <param name="next">The first position to ship.</param>
/// <param name="now">The primary's local time, used as the initial time of last contact.</param>
/// <param name="isWitness">Whether the member is a witness.</param>
/// <param name="member">The replica's settings, or null for the defaults.</param>
/// <remarks>
/// Invariants:
/// <list type="bullet">
/// <item><see cref="SyncedEnd"/> and <see cref="LastContactAt"/> never decrease, so a late acknowledgement cannot
/// undo progress.</item>
/// <item><see cref="LastContactAt"/> is a send time on the primary's clock, so a delayed answer cannot make a contact
/// look more recent than it was.</item>
/// </list>
/// </remarks>
internal sealed class BackupProgress(
    ProcessRef address,
    long next,
    SimTime now,
    bool isWitness,
    MemberOptions? member = null
)
{
    private SimTime? _stoppingSince;

    public ProcessRef Address => address;

    /// <summary>The member's index in the group.</summary>
    public int Index { get; init; }

    /// <summary>Whether it is a copy on shared storage, which gets each record without the replication lag.</summary>
    public bool IsStorage { get; init; }

    /// <summary>Whether the group has two tiers and the backup is outside the primary's region.</summary>
    public bool IsInOtherRegion { get; init; }

    /// <summary>Whether it gets only committed records, after the lag between regions.</summary>
    public bool IsDeferred { get; init; }

    /// <summary>The end of the log prefix that the backup has applied.</summary>
    public long AppliedEnd { get; set; }

    /// <summary>Whether a write may wait for it.</summary>
    public bool CanAck { get; } = !isWitness && member?.Acks != false;

    public bool Votes
    {
        get => field && !IsRemoved;
    } = member?.Votes != false;

    /// <summary>Whether a forced promotion has removed it from the voters.</summary>
    public bool IsRemoved { get; set; }

    /// <summary>Whether it has answered this primary.</summary>
    public bool HasAnswered { get; private set; }

    /// <summary>Whether its machine has refused a message since its last acknowledgement of records.</summary>
    public bool IsDisconnected { get; set; }

    public int Priority { get; } = member?.Priority ?? 1;

    /// <summary>Whether it has announced a graceful stop.</summary>
    public bool IsStopping => _stoppingSince is not null;

    /// <summary>Whether the member only votes and holds no data.</summary>
    public bool IsWitness => isWitness;

    /// <summary>Whether it holds data outside the primary's failure domain, if <c>ack-across</c> is set.</summary>
    public bool IsRemote { get; set; }

    /// <summary>The next position to ship.</summary>
    public long NextPosition { get; set; } = next;

    /// <summary>The end of the log prefix that the backup has synced.</summary>
    public long SyncedEnd { get; private set; }

    /// <summary>The primary's local send time of the last message that the backup answered.</summary>
    public SimTime LastContactAt { get; private set; } = now;

    /// <summary>The primary's send time of the last message or heartbeat that the backup answered.</summary>
    public SimTime LastSeenAt
    {
        get => field > LastContactAt ? field : LastContactAt;
        private set;
    } = now;

    /// <summary>
    /// Whether synchronous writes wait for this backup. For a witness, whether it has synced the current
    /// view.
    /// </summary>
    public bool IsInView { get; set; } = !isWitness && member?.Acks != false;

    /// <summary>The last time that the primary rewound the next position, or null if it never did.</summary>
    public SimTime? RewoundAt { get; private set; }

    /// <summary>
    /// The data sent since the backup reconnected, or null if it is up to date or unreachable.
    /// </summary>
    public CatchUp? CatchUp { get; set; }

    /// <summary>Records the answer to a <see cref="MemberHeartbeat"/>.</summary>
    public void RecordHeartbeat(SimTime sentAt) => LastSeenAt = sentAt > LastSeenAt ? sentAt : LastSeenAt;

    /// <summary>Starts measuring a catch-up if the backup responds after a long absence.</summary>
    public void DetectReconnect(SimTime sentAt, SimDuration absence, SimTime now)
    {
        if (!isWitness && sentAt - LastContactAt >= absence)
        {
            CatchUp ??= new CatchUp(now);
        }
    }

    public void RecordContact(SimTime sentAt) =>
        (LastContactAt, HasAnswered) = (sentAt > LastContactAt ? sentAt : LastContactAt, true);

    /// <summary>Records whether the backup is stopping. Only the answer to a later message revokes that.</summary>
    public void RecordStopping(AppendAck ack, SimTime now) =>
        _stoppingSince =
            ack.IsStopping ? now
            : ack.SentAt > _stoppingSince ? null
            : _stoppingSince;

    public void RecordSynced(long end)
    {
        IsDisconnected = false;
        SyncedEnd = Math.Max(SyncedEnd, end);
        NextPosition = Math.Max(NextPosition, end);
    }

    public void Rewind(long next, SimTime now)
    {
        NextPosition = next;
        RewoundAt = now;
    }
}
