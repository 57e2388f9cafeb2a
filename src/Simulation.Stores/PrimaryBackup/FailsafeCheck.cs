using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Lets a primary without a lease continue while every standby answers it promptly.</summary>
/// <remarks>
/// A recent acknowledgement counts as an answer. Only the other standbys get a call, which does not wait for their
/// disks. Source: call_failsafe_member and _handle_dcs_error in Patroni's ha.py.
/// </remarks>
internal sealed class FailsafeCheck(GroupMember self, PrimaryTerm term)
{
    private static readonly SimDuration CallTimeout = 2.Seconds;

    /// <summary>The time of the first call since each silent standby's last prompt answer.</summary>
    private readonly SimTime?[] _calledAt = new SimTime?[self.Group.Replicas.Count];

    /// <summary>The send time of the last call that each standby answered promptly.</summary>
    private readonly SimTime?[] _answeredAt = new SimTime?[self.Group.Replicas.Count];

    private bool _hasFailed;

    private SimTime Now => self.Now;

    /// <summary>Returns whether the last round succeeded, and all standbys heard the primary within a time.</summary>
    public bool Holds(SimDuration within) =>
        !_hasFailed
        && term.Backups.All(backup =>
            backup.SyncedEnd > 0
            && (Now - backup.LastContactAt <= within || Now - _answeredAt[backup.Index] <= within)
        );

    /// <summary>Calls the standbys that have acknowledged nothing recently, if a renewal is overdue.</summary>
    public void CallSilentStandbys(bool isRenewalOverdue)
    {
        foreach (BackupProgress backup in term.Backups.Where(backup => !backup.IsWitness))
        {
            if (isRenewalOverdue && Now - backup.LastContactAt > CallTimeout)
            {
                _calledAt[backup.Index] ??= Now;
                self.Context.Send(backup.Address, new FailsafeCall(term.Epoch, Now));
            }
            else
            {
                _calledAt[backup.Index] = null;
            }
        }
    }

    public void OnReply(FailsafeReply reply)
    {
        if (reply.Call.Epoch == term.Epoch && Now - reply.Call.SentAt <= CallTimeout)
        {
            (_calledAt[reply.Index], _answeredAt[reply.Index]) = (null, reply.Call.SentAt);
        }
    }

    /// <summary>Ends a round of renewals, which fails if a call has timed out.</summary>
    public void EndRound() => _hasFailed = Array.Exists(_calledAt, time => Now - time > CallTimeout);
}

/// <summary>Asks a standby to confirm a primary that cannot renew its lease.</summary>
/// <param name="Epoch">The primary's epoch.</param>
/// <param name="SentAt">The primary's local time.</param>
internal sealed record FailsafeCall(long Epoch, SimTime SentAt) : IControlMessage;

/// <summary>A standby's confirmation that it follows the caller.</summary>
internal sealed record FailsafeReply(int Index, FailsafeCall Call) : IControlMessage;
