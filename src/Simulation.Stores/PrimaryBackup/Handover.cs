using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Passes the primary role to a backup, on request, before a graceful stop or to fail back. The primary rejects writes
/// while the successor receives the last records, so no writes are lost.
/// </summary>
/// <param name="self">The primary.</param>
/// <remarks>
/// Source: Ongaro's thesis, "Consensus: Bridging Theory and Practice", 2014, section 3.10, leadership transfer.
/// </remarks>
internal sealed class Handover(GroupMember self)
{
    private readonly PrimaryBackupOptions _options = self.Options;
    private readonly (bool, int) _preference = self.Options.PreferenceOf(self.Context.Address.Node);

    private SimTime Now => self.Now;

    /// <summary>Starts a handover and returns true if one is due and a suitable backup has caught up.</summary>
    public bool TryStart(PrimaryTerm term)
    {
        if (term.Successor is not null)
        {
            // If the successor does not take over in time, resume serving here.
            term.Successor = Now >= term.HandOverDeadline && !term.IsReleased ? null : term.Successor;
            return false;
        }

        term.Request = Now >= term.Request?.Deadline ? null : term.Request;
        term.IsFailingBack = term.Request is null;
        term.Successor = term.Request is { } request
            ? FindRequested(term, request.Places)
            : FindPreferred(term);
        if (term.Successor is null)
        {
            return false;
        }

        term.Request = null;
        term.HandOverDeadline = Now + _options.HandoverTimeout;
        return true;
    }

    /// <summary>Instructs the successor to take over once it has the whole log and all writes are applied.</summary>
    public void HandOverIfReady(PrimaryTerm term)
    {
        if (
            term.Successor is { } successor
            && successor.SyncedEnd >= self.Journal.End
            && self.Journal.AppliedCount >= self.Journal.End
            && term.Regions?.TryRelease(successor) != false
        )
        {
            term.IsReleased = _options.HasArbiter;
            self.Context.Send(successor.Address, new HandOver(self.Epoch, term.IsFailingBack));
        }
    }

    /// <summary>Returns whether every backup that responds has the whole log.</summary>
    public bool IsFlushed(PrimaryTerm term) =>
        term.Backups.All(backup =>
            backup.IsWitness || !IsResponsive(backup) || backup.SyncedEnd >= self.Journal.End
        );

    /// <summary>Returns whether a backup that responds could take over once it has caught up.</summary>
    public bool HasPossibleSuccessor(PrimaryTerm term) =>
        term.Backups.Any(backup => IsElectable(backup) && IsResponsive(backup) && !backup.IsInOtherRegion);

    private static bool IsElectable(BackupProgress backup) =>
        backup is { IsWitness: false, Priority: > 0, IsStopping: false };

    /// <summary>Returns the best successor at any of some places, or in the first tier if there are none.</summary>
    private BackupProgress? FindRequested(PrimaryTerm term, IReadOnlyList<string> places) =>
        CaughtUpBackups(term)
            .Where(backup =>
                IsResponsive(backup)
                && (places.Count == 0 ? !backup.IsInOtherRegion : places.Any(backup.Address.Node.IsIn))
            )
            .MaxBy(backup => (backup.Priority, backup.LastContactAt, backup.SyncedEnd));

    private bool IsResponsive(BackupProgress backup) =>
        Now - backup.LastContactAt < _options.HeartbeatInterval + 1.Seconds;

    /// <summary>
    /// Returns a preferred backup that has kept up for long enough, or at all if a fail-back was requested.
    /// </summary>
    private BackupProgress? FindPreferred(PrimaryTerm term)
    {
        if (self.Group.OrderReplacing(term.Epoch) is not null)
        {
            // A request to fail back is meant for the successor.
            return null;
        }

        if (!term.IsPromoted || _preference == self.Group.BestPreference)
        {
            self.Group.IsFailBackRequested = false;
            return null;
        }

        BackupProgress? successor = CaughtUpBackups(term)
            .Where(backup => _options.PreferenceOf(backup.Address.Node).CompareTo(_preference) > 0)
            .MaxBy(backup => _options.PreferenceOf(backup.Address.Node));
        term.PreferredSince = successor is null ? null : term.PreferredSince ?? Now;
        bool isTime = _options.FailBack is { } failBack && Now - term.PreferredSince >= failBack.After;
        if (successor is null || !(isTime || self.Group.IsFailBackRequested))
        {
            return null;
        }

        self.Group.IsFailBackRequested = false;
        term.PreferredSince = null;
        return successor;
    }

    private IEnumerable<BackupProgress> CaughtUpBackups(PrimaryTerm term) =>
        term.Backups.Where(backup =>
            IsElectable(backup)
            && backup.CatchUp is null
            && Now - backup.LastContactAt < _options.ElectionTimeout
            && term.ShippableTo(backup, self.Journal).End - backup.SyncedEnd <= ReplicationBatch.RecordsMax
        );
}
