using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>
/// Sends a leader's log entries, snapshots and heartbeats to its followers, within each follower's in-flight limit.
/// Followers at the same index share one message instance.
/// </summary>
internal sealed class LogReplicator(
    RaftState state,
    ReadRounds reads,
    Followers followers,
    Func<SimTime?> safeTime
)
{
    private RaftMessage.AppendEntries? _lastSent;

    /// <summary>The last index that may be sent. Later entries wait for the next batch.</summary>
    private long _releasedIndex;

    /// <summary>Whether any entries are waiting for the next batch.</summary>
    public bool HasUnreleasedEntries => _releasedIndex < state.Log.LastIndex;

    /// <summary>Releases all entries and sends each follower those it lacks, up to its in-flight limit.</summary>
    public void SendEntries()
    {
        _releasedIndex = state.Log.LastIndex;
        foreach (int target in followers.Targets)
        {
            SendEntries(target);
        }
    }

    /// <summary>
    /// Sends a follower the released entries that it lacks, up to its in-flight limit. Returns whether anything was
    /// sent.
    /// </summary>
    public bool SendEntries(int target)
    {
        Progress follower = followers[target];
        bool isSent = false;
        while (
            follower.CanSend
            && (follower.Next <= _releasedIndex || follower.CurrentMode == Progress.Mode.Probing)
        )
        {
            if (follower.Next <= state.Log.Base.Index)
            {
                SendSnapshot(target, follower);
                return true;
            }

            RaftMessage.AppendEntries append = CreateAppend(follower.Next, state.Options.BatchEntriesMax);
            follower.OnSent(append.LastIndex);
            state.Outbox.SendWithoutSync(target, append);
            isSent = true;
        }

        return isSent;
    }

    /// <summary>
    /// Sends the current round to every follower, with entries if possible and otherwise as a heartbeat.
    /// </summary>
    public void SendRound()
    {
        _releasedIndex = state.Log.LastIndex;
        foreach (int target in followers.Targets)
        {
            if (!SendEntries(target))
            {
                state.Outbox.SendWithoutSync(target, CreateHeartbeat(followers[target].Match));
            }
        }
    }

    /// <summary>Sends a heartbeat to each follower that has newly committed entries.</summary>
    public void AnnounceCommit()
    {
        foreach (int target in followers.Targets)
        {
            Progress follower = followers[target];
            long committed = Math.Min(follower.Match, state.CommitIndex);
            if (committed > follower.AnnouncedCommit)
            {
                follower.AnnouncedCommit = committed;
                state.Outbox.SendWithoutSync(target, CreateHeartbeat(follower.Match));
            }
        }
    }

    private void SendSnapshot(int target, Progress follower)
    {
        RaftSnapshot snapshot = state.Snapshot;
        Invariant.That(snapshot.Last.Index >= state.Log.Base.Index);
        follower.OnSnapshotSent(snapshot.Last.Index);
        state.Outbox.SendWithoutSync(
            target,
            new RaftMessage.InstallSnapshot(state.Term, snapshot, reads.CurrentRound)
        );
    }

    /// <summary>Returns an empty AppendEntries at a position that the follower is known to have.</summary>
    private RaftMessage.AppendEntries CreateHeartbeat(long match) =>
        CreateAppend(match >= state.Log.Base.Index ? match + 1 : 1, 0);

    private RaftMessage.AppendEntries CreateAppend(long from, int countMax)
    {
        int count = (int)Math.Min(countMax, _releasedIndex - from + 1);
        if (
            _lastSent is { } last
            && last.Previous.Index == from - 1
            && last.Entries.Length == count
            && last.Round == reads.CurrentRound
            && last.Commit == state.CommitIndex
            && last.Term == state.Term
        )
        {
            return last;
        }

        LogPosition previous = from == 1 ? default : new LogPosition(from - 1, state.Log.TermAt(from - 1));
        ReadOnlyMemory<LogEntry> entries =
            _lastSent is { } shared
            && shared.Term == state.Term
            && shared.Previous == previous
            && shared.Entries.Length == count
                ? shared.Entries
                : state.Log.Slice(from, count);
        _lastSent = new RaftMessage.AppendEntries(
            state.Term,
            previous,
            entries,
            state.CommitIndex,
            reads.CurrentRound
        )
        {
            SafeTime = safeTime(),
            IsUrgent = state.Options.ReadsPassWrites && reads.IsRoundOpen,
        };
        return _lastSent;
    }
}
