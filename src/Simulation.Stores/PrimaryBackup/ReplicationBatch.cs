using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Builds the next message from the primary to another member.</summary>
internal static class ReplicationBatch
{
    /// <summary>The maximum number of records per message.</summary>
    public const int RecordsMax = 256;

    /// <summary>
    /// Returns the next message and advances the member's next position. A witness gets the view. A backup
    /// gets its missing records, an empty heartbeat, or a snapshot if the records have been compacted.
    /// </summary>
    /// <param name="self">The primary.</param>
    /// <param name="term">The primary's term.</param>
    /// <param name="backup">The recipient.</param>
    /// <param name="isHeartbeat">Whether the heartbeat timer sends the message.</param>
    public static object CreateNext(
        GroupMember self,
        PrimaryTerm term,
        BackupProgress backup,
        bool isHeartbeat
    )
    {
        (ReplicaJournal journal, SimTime now) = (self.Journal, self.Now);
        if (backup.IsWitness)
        {
            return new WitnessHeartbeat(term.Epoch, term.ViewNumber, term.ViewMembers, now);
        }

        if (backup.NextPosition < journal.FirstPosition)
        {
            StateSnapshot image = journal.ToSnapshot();
            backup.Rewind(image.Position, now);
            var copy = new FullCopy(term.Epoch, image, now);
            backup.CatchUp?.Add(image.KeyCount, WireSize.Of(copy));
            return copy;
        }

        long after = backup.NextPosition;
        (long end, SimTime? asOf) = term.ShippableTo(backup, journal);
        var records = new LogRecord[Math.Clamp(end - after, 0, RecordsMax)];
        for (int index = 0; index < records.Length; index++)
        {
            records[index] = journal[after + index];
        }

        backup.NextPosition += records.Length;
        long afterEpoch = journal.History.EpochOf(after - 1);
        var ship = new AppendRecords(term.Epoch, after, afterEpoch, records, journal.AppliedCount, now)
        {
            MajorityEnd = self.MajorityEnd,
            IsHeartbeat = isHeartbeat,
            IsToVoter = self.Options.ElectsByMajority,
            HistoryStart = self.FullSync?.HistoryStart ?? 0,
            FormerEpoch = self.FullSync?.FormerEpoch ?? 0,
            CurrentAt =
                self.HasBacklog ? null
                : backup.NextPosition >= journal.AppliedCount ? self.TrueTime
                : backup.NextPosition >= end ? asOf
                : null,
        };
        backup.CatchUp?.Add(records.Length, WireSize.Of(ship));
        return ship;
    }
}
