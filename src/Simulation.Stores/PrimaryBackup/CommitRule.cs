using Simulation.Components.Stores.Levels;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Computes the log position up to which a primary may acknowledge writes.</summary>
internal static class CommitRule
{
    /// <summary>Returns the number of committed records.</summary>
    /// <param name="options">The options that select the replication mode.</param>
    /// <param name="ownEnd">The end of the primary's synced log.</param>
    /// <param name="backups">The progress of each backup.</param>
    /// <remarks>
    /// In sync mode, the view must contain a majority, so that every electable candidate has all acknowledged
    /// writes, unless no candidate is ever elected. A witness counts towards it because it votes only for members of
    /// the view.
    /// </remarks>
    public static long CommitPosition(
        PrimaryBackupOptions options,
        long ownEnd,
        IReadOnlyList<BackupProgress> backups
    ) =>
        options.Mode switch
        {
            ReplicationMode.Async => ownEnd,
            ReplicationMode.SemiSync => SemiSyncPosition(
                options.SyncBackups,
                options.AckAcross is null ? ownEnd : RemoteSyncedEnd(ownEnd, backups),
                backups
            ),
            ReplicationMode.Sync => SyncPosition(options, ownEnd, backups),
            ReplicationMode.Majority => MajorityPosition(ownEnd, backups),
        };

    /// <summary>Returns the number of records that meet a write level: a count, a majority or all.</summary>
    public static long PositionOf(OperationLevel level, long ownEnd, IReadOnlyList<BackupProgress> backups)
    {
        if (level.Kind == LevelKind.Majority)
        {
            return MajorityPosition(ownEnd, backups);
        }

        int needed = level.Kind == LevelKind.All ? backups.Count(backup => backup.CanAck) : level.Count - 1;
        return needed == 0 ? ownEnd : Math.Min(ownEnd, SyncedBy(needed, backups, votersOnly: false));
    }

    /// <summary>Returns whether the primary and the other members of its view are a majority.</summary>
    private static bool IsViewMajority(IReadOnlyList<BackupProgress> backups)
    {
        int viewCount = 1;
        int voterCount = 1;
        foreach (BackupProgress backup in backups)
        {
            viewCount += backup is { IsInView: true, Votes: true } ? 1 : 0;
            voterCount += backup.Votes ? 1 : 0;
        }

        return VotingRules.IsMajority(viewCount, voterCount);
    }

    /// <summary>Returns the end of the log that a majority of the voters, or all with data, have synced.</summary>
    /// <remarks>Source: MongoDB Manual, "Write Concern", "Calculating Majority for Write Concern".</remarks>
    private static long MajorityPosition(long ownEnd, IReadOnlyList<BackupProgress> backups)
    {
        int needed = Math.Min(
            (backups.Count(backup => backup.Votes) + 1) / 2,
            backups.Count(backup => backup is { Votes: true, CanAck: true })
        );
        return needed == 0 ? ownEnd : Math.Min(ownEnd, SyncedBy(needed, backups, votersOnly: true));
    }

    /// <summary>Limits a log position to what a remote backup has synced, unless all have left the view.</summary>
    private static long RemoteSyncedEnd(long ownEnd, IReadOnlyList<BackupProgress> backups)
    {
        long end = -1;
        foreach (BackupProgress backup in backups)
        {
            end = backup is { IsRemote: true, IsInView: true } ? Math.Max(end, backup.SyncedEnd) : end;
        }

        return end < 0 ? ownEnd : Math.Min(ownEnd, end);
    }

    private static long SemiSyncPosition(int count, long ownEnd, IReadOnlyList<BackupProgress> backups)
    {
        int inViewCount = backups.Count(backup => backup is { IsWitness: false, IsInView: true });
        return inViewCount == 0
            ? ownEnd
            : Math.Min(ownEnd, SyncedBy(Math.Min(count, inViewCount), backups, votersOnly: false));
    }

    /// <summary>Returns the end of the log that a number of acknowledging backups have synced.</summary>
    private static long SyncedBy(int count, IReadOnlyList<BackupProgress> backups, bool votersOnly)
    {
        long end = 0;
        foreach (BackupProgress candidate in backups)
        {
            int holders = 0;
            foreach (BackupProgress backup in backups)
            {
                bool counts = backup.CanAck && (backup.Votes || !votersOnly);
                holders += counts && backup.SyncedEnd >= candidate.SyncedEnd ? 1 : 0;
            }

            end = holders >= count ? Math.Max(end, candidate.SyncedEnd) : end;
        }

        return end;
    }

    private static long SyncPosition(
        PrimaryBackupOptions options,
        long ownEnd,
        IReadOnlyList<BackupProgress> backups
    )
    {
        long end = ownEnd;
        foreach (BackupProgress backup in backups)
        {
            if (backup.IsInView)
            {
                end = backup.IsWitness ? end : Math.Min(end, backup.SyncedEnd);
            }
        }

        return
            !options.VotesOnViews
            || IsViewMajority(backups)
            || options.Planted == PlantedBug.KeepAcknowledgingOnMinority
            ? end
            : 0;
    }
}
