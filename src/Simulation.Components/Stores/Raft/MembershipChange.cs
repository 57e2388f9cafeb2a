using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>The status of a requested membership change.</summary>
internal enum MembershipStatus
{
    /// <summary>The change is committed.</summary>
    Done,

    /// <summary>The change is in progress or is waiting for another one.</summary>
    UnderWay,

    /// <summary>The new replica did not catch up in time. The request can be repeated.</summary>
    TooSlow,

    /// <summary>The last voter cannot be removed.</summary>
    Refused,
}

/// <summary>
/// Changes the membership one replica at a time, so that the old and new majorities overlap. A new replica first
/// catches up as a learner, in rounds that each end at the last index of the round's start. It becomes a voter once
/// a round takes less than an election timeout.
/// </summary>
/// <remarks>
/// Source: Ongaro 2014 (thesis), sections 4.1 to 4.2.2. A leader must first commit an entry of the current term:
/// Ongaro, "Bug in single-server membership changes", raft-dev, 10 July 2015.
/// </remarks>
internal sealed class MembershipChange(RaftState state, Followers followers)
{
    private const int MaxCatchUpRounds = 10;
    private const int MaxIdleTimeouts = 10;

    private readonly int _maxHeartbeats = int.CreateSaturating(
        (Int128)MaxIdleTimeouts
            * state.Options.ElectionTimeoutMax.Nanoseconds
            / state.Options.HeartbeatInterval.Nanoseconds
    );
    private int _failedLearner = HardState.None;
    private int _catchUpRounds;
    private long _roundEndIndex;
    private SimTime _roundStartedAt;
    private int _heartbeatCount;

    /// <summary>Clears the state for a new leader.</summary>
    public void Reset() => _failedLearner = HardState.None;

    /// <summary>Whether the latest change is committed.</summary>
    public bool IsCommitted => state.Log.Members.LatestIndex <= state.CommitIndex;

    /// <summary>Whether the leader's own removal is committed, so that it must step down.</summary>
    public bool IsLeaderRemoved => IsCommitted && !state.IsMember;

    /// <summary>Requests that a replica is added or removed. The request is idempotent.</summary>
    /// <param name="termStart">The index of the first entry of the leader's term.</param>
    /// <returns>The status of the change.</returns>
    public MembershipStatus Request(MemberWish change, long termStart)
    {
        bool isComplete = IsCommitted || state.Options.Planted == PlantedRaftBug.OverlapMembershipChanges;
        if (state.Members.IsVoter(change.Place) == change.IsJoining)
        {
            return isComplete ? MembershipStatus.Done : MembershipStatus.UnderWay;
        }

        if (_failedLearner == change.Place)
        {
            _failedLearner = HardState.None;
            return MembershipStatus.TooSlow;
        }

        if (!change.IsJoining && state.Members.Count == 1)
        {
            return MembershipStatus.Refused;
        }

        bool isFree = isComplete && state.CommitIndex >= termStart && followers.Learner == HardState.None;
        if (isFree && change.IsJoining)
        {
            followers.SetLearner(change.Place);
            _catchUpRounds = 0;
            _heartbeatCount = 0;
            BeginRound();
        }
        else if (isFree)
        {
            state.Log.Append(new LogEntry(state.Term, state.Members.Without(change.Place)));
            _heartbeatCount = 0;
            followers.SetRemoved(change.Place == state.Self ? HardState.None : change.Place);
        }

        return MembershipStatus.UnderWay;
    }

    /// <summary>
    /// Handles a follower's reply. Returns true if it was promoted to voter, which appends an entry.
    /// </summary>
    public bool OnReply(int place)
    {
        if (
            place == followers.Removed
            && followers[place].Match >= state.Log.Members.LatestIndex
            && IsCommitted
        )
        {
            followers.SetRemoved(HardState.None);
        }

        if (place != followers.Learner)
        {
            return false;
        }

        _heartbeatCount = 0;
        if (followers[place].Match < _roundEndIndex)
        {
            return false;
        }

        if (state.Now >= _roundStartedAt && state.Now - _roundStartedAt < state.Options.ElectionTimeoutMin)
        {
            followers.SetLearner(HardState.None);
            state.Log.Append(new LogEntry(state.Term, state.Members.With(place)));
            return true;
        }

        BeginRound();
        return false;
    }

    /// <summary>
    /// Counts a heartbeat interval, and gives up on a learner or removed replica that stays unresponsive.
    /// </summary>
    public void OnHeartbeat()
    {
        if (++_heartbeatCount <= _maxHeartbeats)
        {
            return;
        }

        _heartbeatCount = 0;
        if (followers.Learner != HardState.None)
        {
            GiveUp();
        }

        if (followers.Removed != HardState.None)
        {
            followers.SetRemoved(HardState.None);
        }
    }

    private void BeginRound()
    {
        if (++_catchUpRounds > MaxCatchUpRounds)
        {
            GiveUp();
            return;
        }

        _roundEndIndex = state.Log.LastIndex;
        _roundStartedAt = state.Now;
    }

    private void GiveUp()
    {
        _failedLearner = followers.Learner;
        followers.SetLearner(HardState.None);
    }
}

/// <summary>A request to add or remove one voter of a Raft group.</summary>
/// <param name="Place">The replica's index in the group.</param>
/// <param name="IsJoining">True to add the replica, and false to remove it.</param>
internal readonly record struct MemberWish(int Place, bool IsJoining);
