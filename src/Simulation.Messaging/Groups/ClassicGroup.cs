using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Groups;

/// <summary>
/// A consumer group that uses the classic protocol. All members join, the first computes the assignment, and
/// all fetch it. A rebalance starts when a member joins, leaves or times out.
/// </summary>
/// <remarks>Source: KIP-62, KIP-134, KIP-345 and KIP-429; Kafka, <c>GroupMetadataManager</c>.</remarks>
internal sealed class ClassicGroup
{
    /// <summary>Kafka's <c>group.initial.rebalance.delay.ms</c>.</summary>
    private static readonly SimDuration InitialRebalanceDelay = 3.Seconds;

    private readonly SortedDictionary<long, Member> _members = [];

    /// <summary>The session deadlines of the members that are not waiting for a join response.</summary>
    private readonly SortedSet<(SimTime At, long Member)> _deadlines = [];

    /// <summary>The members that have not requested their assignment in this generation.</summary>
    private readonly SortedSet<long> _unsyncedMembers = [];
    private Phase _phase;
    private SimTime _syncDeadline;
    private long _leader;
    private bool _hasStaticMembers;
    private SimTime _joinDeadline;
    private SimTime _rebalanceDeadline;
    private bool _waitsForMore;
    private bool _hasNewcomer;

    /// <summary>The generation ID, which increases with each rebalance.</summary>
    public int Generation { get; private set; }

    public bool IsStable => _phase == Phase.Stable;

    /// <summary>The next session, join or sync deadline.</summary>
    public SimTime NextDeadline
    {
        get
        {
            SimTime due =
                _phase == Phase.Joining ? _joinDeadline
                : _unsyncedMembers.Count > 0 ? _syncDeadline
                : SimTime.MaxValue;
            return _deadlines.Count > 0 && _deadlines.Min.At < due ? _deadlines.Min.At : due;
        }
    }

    /// <summary>The longest session timeout of any member.</summary>
    public SimDuration SessionTimeout => _members.Values.Max(member => member.SessionTimeout);

    /// <summary>The longest rebalance timeout of any member.</summary>
    public SimDuration RebalanceTimeout => _members.Values.Max(member => member.RebalanceTimeout);

    /// <summary>The current assignment, as the coordinator logs it.</summary>
    public IReadOnlyList<MemberPartitions> CurrentAssignment =>
        [.. _members.Values.Select(member => new MemberPartitions(member.Id, member.Partitions))];

    /// <summary>Restores the state that a previous coordinator logged.</summary>
    public void Restore(
        int generation,
        IReadOnlyList<MemberPartitions> members,
        SimDuration session,
        SimDuration rebalanceMax,
        SimTime now
    )
    {
        Generation = generation;
        _phase = members.Count == 0 ? Phase.Empty : Phase.Stable;
        _members.Clear();
        _deadlines.Clear();
        _unsyncedMembers.Clear();
        _leader = members.Count == 0 ? 0 : members[0].Member;
        foreach (MemberPartitions one in members)
        {
            var member = new Member(one.Member)
            {
                Partitions = one.Partitions,
                SessionTimeout = session,
                RebalanceTimeout = rebalanceMax,
            };
            _members.Add(one.Member, member);
            RenewSession(member, now);
        }
    }

    /// <summary>
    /// Lets a static member take the place of its previous incarnation. If the group is stable, responds without a
    /// rebalance and returns true. Otherwise the member must still join.
    /// </summary>
    public bool TryReplaceInstance(JoinGroup join, Action<object> answer, SimTime now)
    {
        if (_members.Values.FirstOrDefault(one => join.IsSameInstance(one.Id)) is not { } previous)
        {
            return false;
        }

        // A delayed request of a previous incarnation must not replace the current one.
        if (previous.Id > join.Member)
        {
            answer(new JoinedGroup(GroupError.UnknownMember, Generation, null));
            return true;
        }

        Remove(previous.Id);
        var member = new Member(join.Member)
        {
            Partitions = previous.Partitions,
            SessionTimeout = join.Session,
            RebalanceTimeout = join.RebalanceMax,
        };
        _members.Add(member.Id, member);
        RenewSession(member, now);
        if (_phase == Phase.Stable)
        {
            IReadOnlyList<MemberPartitions>? all = join.IsSameInstance(_leader) ? CurrentAssignment : null;
            answer(new JoinedGroup(GroupError.None, Generation, all) { SkipsAssignment = true });
        }

        return _phase == Phase.Stable;
    }

    /// <summary>Handles a join request. The response is sent when all members have joined.</summary>
    public void Join(JoinGroup join, Action<object> answer, SimTime now)
    {
        bool isNew = !_members.TryGetValue(join.Member, out Member? member);
        if (isNew && join.Owned.Count > 0)
        {
            // The member does not know that it was expelled and its partitions were reassigned.
            answer(new JoinedGroup(GroupError.UnknownMember, Generation, null));
            return;
        }

        if (member is null)
        {
            member = new Member(join.Member);
            _members.Add(join.Member, member);
        }

        _hasStaticMembers = join.HasInstanceId;
        member.SessionTimeout = join.Session;
        member.RebalanceTimeout = join.RebalanceMax;
        member.Partitions = join.Owned;
        member.JoinCallback = answer;
        RenewSession(member, now);
        _hasNewcomer |= isNew && _phase == Phase.Joining;
        if (_phase != Phase.Joining)
        {
            BeginJoin(now);
        }

        CompleteJoinIfReady(now);
    }

    /// <summary>Handles a member's request for its assignment.</summary>
    /// <returns>True if it had the assignment, which must be logged before <see cref="CompleteSync"/>.</returns>
    public bool Sync(SyncGroup sync, Action<object> answer, SimTime now)
    {
        GroupError error = ValidateMember(sync.Member, sync.Generation);
        if (error == GroupError.None && _phase == Phase.Joining)
        {
            error = GroupError.RebalanceInProgress;
        }

        if (error != GroupError.None)
        {
            answer(new SyncedGroup(error, Generation, []));
            return false;
        }

        Member member = _members[sync.Member];
        RenewSession(member, now);
        member.SyncCallback = answer;
        _unsyncedMembers.Remove(member.Id);
        if (_phase == Phase.Syncing && sync.Assigned is { } assigned)
        {
            foreach (MemberPartitions one in assigned)
            {
                _members[one.Member].Partitions = one.Partitions;
            }

            return true;
        }

        if (_phase == Phase.Stable)
        {
            AnswerSync(member, GroupError.None);
        }

        return false;
    }

    /// <summary>
    /// Sends the members their assignment after it was logged. If that failed, they get the error and the group
    /// rebalances. Does nothing if the group has moved on from that generation.
    /// </summary>
    public void CompleteSync(int generation, GroupError error, SimTime now)
    {
        if (_phase != Phase.Syncing || generation != Generation)
        {
            return;
        }

        _phase = Phase.Stable;
        foreach (Member member in _members.Values)
        {
            AnswerSync(member, error);
        }

        if (error != GroupError.None)
        {
            BeginJoin(now);
        }
    }

    /// <summary>Validates a commit. Outside a transaction, it renews the session like a heartbeat.</summary>
    /// <remarks>Source: Kafka's <c>OffsetMetadataManager.commitOffset</c>.</remarks>
    public GroupError OnCommit(CommitOffsets commit, SimTime now)
    {
        GroupError error = ValidateMember(commit.Member, commit.Generation);
        if (error == GroupError.None && commit.Producer == RecordBatch.NoProducerId)
        {
            RenewSession(_members[commit.Member], now);
        }

        return error;
    }

    /// <summary>Handles a heartbeat.</summary>
    public GroupError OnHeartbeat(GroupHeartbeat beat, SimTime now)
    {
        GroupError error = ValidateMember(beat.Member, beat.Generation);
        if (error != GroupError.None)
        {
            return error;
        }

        Member member = _members[beat.Member];
        RenewSession(member, now);
        return _phase == Phase.Joining ? GroupError.RebalanceInProgress : GroupError.None;
    }

    /// <summary>
    /// Checks that a member belongs to the current generation, which it must to commit offsets.
    /// </summary>
    public GroupError ValidateMember(long member, int generation) =>
        !_members.ContainsKey(member) ? GroupError.UnknownMember
        : generation != Generation ? GroupError.IllegalGeneration
        : GroupError.None;

    /// <summary>Removes a member that leaves the group.</summary>
    public void Leave(long member, SimTime now)
    {
        if (_members.Remove(member, out Member? left))
        {
            _deadlines.Remove((left.SessionExpiresAt, member));
            _unsyncedMembers.Remove(member);
            OnMembersRemoved(now);
        }
    }

    /// <summary>Fails pending joins and syncs after this broker stops being the coordinator.</summary>
    public void FailPendingRequests()
    {
        foreach (Member member in _members.Values)
        {
            member.JoinCallback?.Invoke(new JoinedGroup(GroupError.NotCoordinator, Generation, null));
            AnswerSync(member, GroupError.NotCoordinator);
        }
    }

    /// <summary>Handles expired session, join and sync deadlines.</summary>
    public void CheckDeadlines(SimTime now)
    {
        long[] expired =
        [
            .. _members
                .Values.Where(member => !member.IsAwaitingJoin && member.SessionExpiresAt <= now)
                .Select(member => member.Id),
            .. _unsyncedMembers.Where(_ => _syncDeadline <= now),
        ];
        Array.ForEach(expired, Remove);
        if (expired.Length > 0)
        {
            OnMembersRemoved(now);
        }

        if (_phase != Phase.Joining || now < _joinDeadline)
        {
            return;
        }

        if (_waitsForMore && _hasNewcomer && now < _rebalanceDeadline)
        {
            _hasNewcomer = false;
            _joinDeadline =
                now + InitialRebalanceDelay < _rebalanceDeadline
                    ? now + InitialRebalanceDelay
                    : _rebalanceDeadline;
            return;
        }

        _waitsForMore = false;
        if (!_hasStaticMembers)
        {
            foreach (Member late in _members.Values.Where(member => !member.IsAwaitingJoin).ToArray())
            {
                Remove(late.Id);
            }

            CompleteJoinIfReady(now);
        }
        else if (_members.Values.Any(member => member.IsAwaitingJoin))
        {
            // A late static member gets partitions too. It is removed if it also misses the sync deadline.
            CompleteJoin(now);
        }
        else
        {
            _joinDeadline = now + RebalanceTimeout;
        }
    }

    private void Remove(long id)
    {
        if (_members.Remove(id, out Member? member))
        {
            _deadlines.Remove((member.SessionExpiresAt, id));
            _unsyncedMembers.Remove(id);
            AnswerSync(member, GroupError.UnknownMember);
        }
    }

    /// <summary>Rebalances after members were removed.</summary>
    private void OnMembersRemoved(SimTime now)
    {
        if (_members.Count == 0)
        {
            _phase = Phase.Empty;
            Generation++;
        }
        else if (_phase != Phase.Joining)
        {
            BeginJoin(now);
        }
        else
        {
            CompleteJoinIfReady(now);
        }
    }

    private void BeginJoin(SimTime now)
    {
        SimDuration longest = _members.Values.Max(member => member.RebalanceTimeout);
        _rebalanceDeadline = now + longest;
        _waitsForMore = _phase == Phase.Empty;
        _hasNewcomer = false;
        _joinDeadline =
            _waitsForMore && InitialRebalanceDelay < longest
                ? now + InitialRebalanceDelay
                : _rebalanceDeadline;
        _phase = Phase.Joining;
        _unsyncedMembers.Clear();
        foreach (Member member in _members.Values)
        {
            AnswerSync(member, GroupError.RebalanceInProgress);
        }
    }

    private void CompleteJoinIfReady(SimTime now)
    {
        if (_phase != Phase.Joining || _waitsForMore || _deadlines.Count > 0)
        {
            return;
        }

        if (_members.Count == 0)
        {
            _phase = Phase.Empty;
            return;
        }

        CompleteJoin(now);
    }

    /// <summary>Starts the next generation. The first member that has joined computes the assignment.</summary>
    private void CompleteJoin(SimTime now)
    {
        Generation++;
        _phase = Phase.Syncing;
        _syncDeadline = now + RebalanceTimeout;
        _unsyncedMembers.UnionWith(_members.Keys);
        IReadOnlyList<MemberPartitions> all = CurrentAssignment;
        _leader = _members.Values.First(member => member.IsAwaitingJoin).Id;
        foreach (Member member in _members.Values)
        {
            Action<object>? answer = member.JoinCallback;
            member.JoinCallback = null;
            RenewSession(member, now);
            answer?.Invoke(new JoinedGroup(GroupError.None, Generation, member.Id == _leader ? all : null));
        }
    }

    private void AnswerSync(Member member, GroupError error)
    {
        member.SyncCallback?.Invoke(
            new SyncedGroup(error, Generation, error == GroupError.None ? member.Partitions : [])
        );
        member.SyncCallback = null;
    }

    private void RenewSession(Member member, SimTime now)
    {
        _deadlines.Remove((member.SessionExpiresAt, member.Id));
        member.SessionExpiresAt = now + member.SessionTimeout;
        if (!member.IsAwaitingJoin)
        {
            _deadlines.Add((member.SessionExpiresAt, member.Id));
        }
    }

    private enum Phase
    {
        Empty,
        Joining,
        Syncing,
        Stable,
    }

    private sealed class Member(long id)
    {
        public long Id => id;

        public SimDuration SessionTimeout { get; set; }

        public SimDuration RebalanceTimeout { get; set; }

        public SimTime SessionExpiresAt { get; set; }

        public IReadOnlyList<int> Partitions { get; set; } = [];

        public Action<object>? JoinCallback { get; set; }

        public Action<object>? SyncCallback { get; set; }

        /// <summary>
        /// Whether the member is waiting for a join response, and so need not send heartbeats.
        /// </summary>
        public bool IsAwaitingJoin => JoinCallback is not null;
    }
}
