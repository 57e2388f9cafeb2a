using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>
/// The follower side of log replication. It appends entries after a matching position, truncates conflicting ones,
/// and acknowledges only what is durable.
/// </summary>
/// <remarks>
/// Source: Ongaro and Ousterhout 2014, Figure 2 (AppendEntries) and section 5.3; Figure 13 (InstallSnapshot, here
/// in one message).
/// </remarks>
internal sealed class FollowerReplication(RaftState state)
{
    private long _verifiedIndex;
    private long _verifiedTerm;
    private long _pendingAckIndex;
    private long _pendingAckRound;
    private bool _hasPendingAck;

    /// <summary>The highest commit index that came with a read index. It may arrive before its entries.</summary>
    private long _reportedCommit;
    private RaftMessage.LeaderSynced? _leaderSynced;

    /// <summary>The latest <see cref="RaftMessage.AppendEntries.SafeTime"/> whose commit index was reached.</summary>
    public SimTime? SafeTime { get; private set; }

    /// <summary>The snapshot received in this step. The code that applies it must clear this property.</summary>
    public RaftSnapshot? ReceivedSnapshot { get; set; }

    /// <summary>Rejects a message from the leader of an earlier term, replying with the current term.</summary>
    public void Reject(int source, long round)
    {
        var nowhere = new Conflict(0, default);
        state.Outbox.Send(
            source,
            new RaftMessage.AppendEntriesReply(state.Term, 0, round, nowhere, state.Incarnation)
        );
    }

    /// <summary>Handles entries or a heartbeat from the current leader.</summary>
    public void Handle(int source, RaftMessage.AppendEntries append)
    {
        OnLeaderContact(source);
        if (FindConflict(append.Previous) is { } conflict)
        {
            state.Outbox.Send(
                source,
                new RaftMessage.AppendEntriesReply(state.Term, 0, append.Round, conflict, state.Incarnation)
            );
            return;
        }

        AppendEntries(append);
        _verifiedIndex = Math.Max(_verifiedIndex, append.LastIndex);
        state.OnLogMatched(_verifiedIndex);
        state.AdvanceCommit(Math.Min(append.Commit, _verifiedIndex));
        CommitEarly();
        if (append.SafeTime is not null && state.CommitIndex >= append.Commit)
        {
            SafeTime = append.SafeTime;
        }

        if (append.IsUrgent && state.Log.DurableIndex < append.LastIndex)
        {
            // The term alone confirms the leader, and the reply reports only what is durable.
            Reply(source, append.Round);
        }

        Acknowledge(source, append.LastIndex, append.Round);
    }

    /// <summary>Handles a snapshot from the current leader.</summary>
    public void Handle(int source, RaftMessage.InstallSnapshot install)
    {
        OnLeaderContact(source);
        RaftSnapshot snapshot = install.Snapshot;
        if (snapshot.Last.Index > state.CommitIndex)
        {
            state.Log.RestartAfter(snapshot.Last, state.CommitIndex, snapshot.Members);
            state.AdvanceCommit(snapshot.Last.Index);
            ReceivedSnapshot = snapshot;
            _hasPendingAck = false;
        }

        _verifiedIndex = Math.Max(_verifiedIndex, snapshot.Last.Index);
        state.OnLogMatched(_verifiedIndex);
        Acknowledge(source, snapshot.Last.Index, install.Round);
    }

    /// <summary>Records how far the current leader has synced its log.</summary>
    public void Handle(RaftMessage.LeaderSynced synced)
    {
        if (_leaderSynced?.Term != synced.Term || _leaderSynced.Index < synced.Index)
        {
            _leaderSynced = synced;
            CommitEarly();
        }
    }

    /// <summary>Records a commit index that the current leader or an earlier one has reported.</summary>
    public void OnCommitReported(long commit)
    {
        _reportedCommit = Math.Max(_reportedCommit, commit);
        CommitEarly();
    }

    /// <summary>Sends the acknowledgement that was waiting for a disk sync.</summary>
    public void OnLogSynced()
    {
        CommitEarly();
        if (
            _hasPendingAck
            && state.Role == RaftRole.Follower
            && state.Leader >= 0
            && _verifiedTerm == state.Term
        )
        {
            _hasPendingAck = state.Log.DurableIndex < _pendingAckIndex;
            Reply(state.Leader, _pendingAckRound);
        }
    }

    /// <summary>
    /// Records contact with the leader. In a new term, also resets the index up to which the logs are known to
    /// match.
    /// </summary>
    private void OnLeaderContact(int leader)
    {
        state.OnLeaderContact(leader);
        if (_verifiedTerm != state.Term)
        {
            _verifiedTerm = state.Term;
            _verifiedIndex = 0;
            _hasPendingAck = false;
        }
    }

    /// <summary>Commits the matching entries that need not wait for the leader's next AppendEntries.</summary>
    private void CommitEarly()
    {
        if (_verifiedTerm != state.Term)
        {
            return;
        }

        long verified = Math.Min(_verifiedIndex, state.Log.LastIndex);
        state.AdvanceCommit(Math.Min(_reportedCommit, verified));
        if (_leaderSynced?.Term == state.Term)
        {
            // Two of the three voters have synced this entry. As for the leader, it must be from the current term.
            long synced = Math.Min(_leaderSynced.Index, Math.Min(verified, state.Log.DurableIndex));
            if (synced > state.CommitIndex && state.Log.TermAt(synced) == state.Term)
            {
                state.AdvanceCommit(synced);
            }
        }
    }

    private Conflict? FindConflict(LogPosition previous)
    {
        RaftLog log = state.Log;
        if (previous.Index <= log.Base.Index || log.Has(previous))
        {
            return null;
        }

        if (previous.Index > log.LastIndex)
        {
            return new Conflict(previous.Index, new LogPosition(log.LastIndex + 1, 0));
        }

        long first = log.FirstIndexOfTermAt(previous.Index);
        return new Conflict(previous.Index, new LogPosition(first, log.TermAt(previous.Index)));
    }

    private void AppendEntries(RaftMessage.AppendEntries append)
    {
        RaftLog log = state.Log;
        ReadOnlySpan<LogEntry> entries = append.Entries.Span;
        for (int offset = 0; offset < entries.Length; offset++)
        {
            long index = append.Previous.Index + 1 + offset;
            if (index <= log.Base.Index)
            {
                continue;
            }

            if (index <= log.LastIndex)
            {
                if (log.TermAt(index) == entries[offset].Term)
                {
                    continue;
                }

                if (index <= state.CommitIndex)
                {
                    state.RollBackCommit(index);
                }

                log.TruncateFrom(index);
            }

            log.Append(entries[offset]);
        }
    }

    private void Acknowledge(int leader, long upTo, long round)
    {
        if (state.Log.DurableIndex >= upTo)
        {
            Reply(leader, round);
            return;
        }

        _pendingAckIndex = _hasPendingAck ? Math.Max(_pendingAckIndex, upTo) : upTo;
        _pendingAckRound = _hasPendingAck ? Math.Max(_pendingAckRound, round) : round;
        _hasPendingAck = true;
    }

    private void Reply(int leader, long round) =>
        state.Outbox.Send(
            leader,
            new RaftMessage.AppendEntriesReply(
                state.Term,
                Math.Min(_verifiedIndex, state.Log.DurableIndex),
                round,
                null,
                state.Incarnation
            )
        );
}
