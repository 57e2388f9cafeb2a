namespace Simulation.Stores.PrimaryBackup;

/// <summary>The registers at another log position than the applied one. It catches up only when it is read.</summary>
/// <param name="state">An empty state that reports to no ground truth.</param>
internal sealed class LogView(ReplicaJournal journal, RegisterState state)
{
    private long _end = -1;
    private int _truncationCount;

    /// <summary>Returns the result of the records before a position, or null if they have been compacted.</summary>
    public RegisterState? At(long end)
    {
        if (_end < journal.FirstPosition || _end > end || _truncationCount != journal.TruncationCount)
        {
            if (end < journal.SnapshotPosition)
            {
                return null;
            }

            state.Restore(journal.Snapshot, []);
            (_end, _truncationCount) = (journal.SnapshotPosition, journal.TruncationCount);
        }

        for (; _end < end; _end++)
        {
            state.Apply(journal[_end], isAcceptance: false);
        }

        return state;
    }
}
