using Simulation.Components.Stores.Levels;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// The configuration that an operator imposes with a forced promotion. It applies from its epoch on, so the members
/// on the old primary's side keep the previous one. No fault erases it.
/// </summary>
/// <param name="epoch">The epoch of the promoted standby.</param>
/// <param name="order">The operator's command.</param>
/// <param name="removed">The indexes of the members that the operator has removed from the voters.</param>
internal sealed class ForcedConfiguration(long epoch, PromotionOrder order, HashSet<int> removed)
{
    /// <summary>
    /// A forced epoch is the next multiple of this number, so that it outranks later elections on the old primary's
    /// side. MongoDB raises the version of a forced configuration for the same reason.
    /// </summary>
    public const long EpochStep = 1000;

    /// <summary>The primary's epoch and the end of its log when the last voter was restored.</summary>
    private LogPosition _lastChange;

    public long Epoch => epoch;

    public PromotionOrder Order => order;

    /// <summary>
    /// Whether the primary runs without the arbiter, until a majority of it has recorded the primary.
    /// </summary>
    public bool BypassesArbiter { get; set; } = true;

    public bool IsRemoved(int member) => removed.Contains(member);

    /// <summary>Restores the vote of a removed member that follows the primary and has caught up.</summary>
    /// <remarks>
    /// Successive majorities must overlap, so one member is restored at a time, and only after a majority has the log
    /// up to the previous change. Source: Ongaro's thesis, 2014, section 4.1.
    /// </remarks>
    public void RestoreVoter(PrimaryTerm term, GroupMember primary)
    {
        long required = _lastChange.Epoch == term.Epoch ? _lastChange.End : term.StartPosition + 1;
        if (removed.Count == 0 || term.Levels.EndOf(new OperationLevel(LevelKind.Majority)) < required)
        {
            return;
        }

        BackupProgress? returned = term.Backups.FirstOrDefault(backup =>
            IsRemoved(backup.Index)
            && (
                backup.IsWitness ? backup.HasAnswered : backup.SyncedEnd >= required && backup.CatchUp is null
            )
        );
        if (returned is not null)
        {
            removed.Remove(returned.Index);
            _lastChange = primary.Journal.Position;
            term.RestoreVoter(returned);
        }
    }
}
