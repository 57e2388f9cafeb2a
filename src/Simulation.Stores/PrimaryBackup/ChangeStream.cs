using Simulation.Components.Stores;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Serves a primary's change log. After a failover, a consumer resumes where the log that it read diverges from the new
/// primary's. It keeps the changes that were rolled back, and misses no later one.
/// </summary>
internal static class ChangeStream
{
    public static ChangesReply Read(
        ChangesRequest request,
        GroupMember self,
        PrimaryRole role,
        IChangeSource source
    )
    {
        (ReplicaJournal journal, ChangeLog log) = (self.Journal, source.Changes!);
        var read = (Timeline?)request.Timeline;
        long end =
            log.Retention.WaitsForMajority && self.Options.ElectsByMajority
                ? log.CountBefore(role.UpdateMajorityEnd())
                : log.EndPosition;
        if (!role.IsServing || read?.Epoch > self.Epoch || end < log.FirstPosition)
        {
            return request.Decline();
        }

        long common = read is null ? 0 : journal.History.CommonPrefix(journal.End, read.Epochs, read.End);
        long from = common < read?.End ? Math.Min(request.From, log.CountBefore(common)) : request.From;
        ChangesReply reply = log.Read(request with { From = from }, source, end);
        return reply with
        {
            Changes =
            [
                .. reply.Changes.Select(change =>
                    change with
                    {
                        Epoch = journal.History.EpochOf(change.Record),
                    }
                ),
            ],
            Timeline = new Timeline(self.Epoch, journal.History.ToArray(), journal.End),
        };
    }

    /// <summary>The epoch of the primary that replied, and the epochs and the end of its log.</summary>
    private sealed record Timeline(long Epoch, EpochStart[] Epochs, long End) : ChangeTimeline;
}
