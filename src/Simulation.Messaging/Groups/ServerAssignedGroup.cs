using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Groups;

/// <summary>
/// A consumer group with server-side assignment. Heartbeat responses specify for each member which partitions to
/// revoke and, once other members have revoked them, which it gains.
/// </summary>
/// <remarks>Source: KIP-848.</remarks>
internal sealed class ServerAssignedGroup(int partitions)
{
    private readonly SortedDictionary<long, Member> _members = [];
    private int _partitionCount = partitions;

    /// <summary>The group epoch, which increases with each membership change.</summary>
    public int Epoch { get; private set; }

    /// <summary>The assignment last sent to each member, as the coordinator logs it.</summary>
    public IReadOnlyList<MemberPartitions> GrantedAssignment =>
        [.. _members.Select(entry => new MemberPartitions(entry.Key, entry.Value.GrantedPartitions))];

    /// <summary>The earliest session deadline.</summary>
    public SimTime NextDeadline =>
        _members.Count == 0 ? SimTime.MaxValue : _members.Values.Min(member => member.SessionExpiresAt);

    /// <summary>
    /// Restores the state that a previous coordinator logged. Members are assumed to still own their
    /// partitions.
    /// </summary>
    public void Restore(int epoch, IReadOnlyList<MemberPartitions> granted, SimDuration session, SimTime now)
    {
        Epoch = epoch;
        _members.Clear();
        foreach (MemberPartitions one in granted)
        {
            _members.Add(
                one.Member,
                new Member
                {
                    SessionExpiresAt = now + session,
                    TargetPartitions = one.Partitions,
                    GrantedPartitions = one.Partitions,
                    OwnedPartitions = one.Partitions,
                }
            );
        }

        Rebalance();
    }

    /// <summary>
    /// Handles a heartbeat and returns the member's assignment. <c>hasChanged</c> is true if the assignment
    /// must be logged.
    /// </summary>
    public SyncedGroup OnHeartbeat(ConsumerGroupHeartbeat beat, SimTime now, out bool hasChanged)
    {
        bool isNew = !_members.TryGetValue(beat.Member, out Member? member);
        if (beat.Owned.Count > 0 && member?.HasAll(beat.Owned) != true)
        {
            // The session expired, or a previous coordinator never logged the assignment. Other members may
            // own these partitions now.
            hasChanged = false;
            return new SyncedGroup(GroupError.UnknownMember, Epoch, []);
        }

        if (isNew && beat.IsStatic && _members.Keys.Where(beat.IsSameInstance).ToArray() is [long previous])
        {
            if (previous > beat.Member || !_members[previous].HasLeft)
            {
                // Kafka answers UNRELEASED_INSTANCE_ID until the previous incarnation's session expires.
                hasChanged = false;
                return new SyncedGroup(GroupError.None, Epoch, []);
            }

            _members.Remove(previous, out member);
            _members.Add(beat.Member, member!);
        }

        if (member is null)
        {
            member = new Member();
            _members.Add(beat.Member, member);
            Rebalance();
        }

        member.SessionExpiresAt = now + beat.Session;
        member.OwnedPartitions = beat.Owned;
        member.HasLeft = false;
        HashSet<int> elsewhere =
        [
            .. _members
                .Values.Where(other => other != member)
                .SelectMany(other => other.OwnedPartitions.Union(other.GrantedPartitions)),
        ];
        elsewhere.ExceptWith(member.OwnedPartitions);
        int[] granted = [.. member.TargetPartitions.Where(partition => !elsewhere.Contains(partition))];
        hasChanged = isNew || !granted.SequenceEqual(member.GrantedPartitions);
        member.GrantedPartitions = granted;
        return new SyncedGroup(GroupError.None, Epoch, member.GrantedPartitions);
    }

    /// <summary>Checks that a member owns every partition for which it commits an offset.</summary>
    public GroupError ValidateCommit(long member, IEnumerable<FetchPosition> offsets) =>
        _members.TryGetValue(member, out Member? known) && known.HasAll(offsets.Select(one => one.Partition))
            ? GroupError.None
            : GroupError.UnknownMember;

    /// <summary>Removes a member that leaves the group.</summary>
    public void Leave(long member)
    {
        if (_members.Remove(member))
        {
            Rebalance();
        }
    }

    /// <summary>Keeps the assignment of a static member that leaves, until its session expires.</summary>
    public void LeaveTemporarily(long member)
    {
        if (_members.TryGetValue(member, out Member? known))
        {
            known.HasLeft = true;
            known.OwnedPartitions = [];
        }
    }

    /// <summary>Rebalances if the topic has gained partitions.</summary>
    public void SetPartitionCount(int count)
    {
        if (count > _partitionCount)
        {
            _partitionCount = count;
            Rebalance();
        }
    }

    /// <summary>Removes members whose sessions have expired.</summary>
    public void ExpireSessions(SimTime now)
    {
        long[] expired =
        [
            .. _members.Where(entry => entry.Value.SessionExpiresAt <= now).Select(entry => entry.Key),
        ];
        Array.ForEach(expired, member => _members.Remove(member));
        if (expired.Length > 0)
        {
            Rebalance();
        }
    }

    private void Rebalance()
    {
        Epoch++;
        if (_members.Count == 0)
        {
            return;
        }

        IReadOnlyList<MemberPartitions> current =
        [
            .. _members.Select(entry => new MemberPartitions(
                entry.Key,
                entry.Value.TargetPartitions.Count > 0
                    ? entry.Value.TargetPartitions
                    : entry.Value.OwnedPartitions
            )),
        ];
        foreach (MemberPartitions one in Assignments.Sticky(current, _partitionCount))
        {
            _members[one.Member].TargetPartitions = one.Partitions;
        }
    }

    private sealed class Member
    {
        public SimTime SessionExpiresAt { get; set; }

        /// <summary>Whether a static member has left and its next incarnation may take over.</summary>
        public bool HasLeft { get; set; }

        /// <summary>The target assignment.</summary>
        public IReadOnlyList<int> TargetPartitions { get; set; } = [];

        /// <summary>The assignment last sent to the member.</summary>
        public IReadOnlyList<int> GrantedPartitions { get; set; } = [];

        /// <summary>The partitions that the member last reported as owned.</summary>
        public IReadOnlyList<int> OwnedPartitions { get; set; } = [];

        public bool HasAll(IEnumerable<int> partitions) =>
            !partitions.Except(GrantedPartitions.Concat(OwnedPartitions)).Any();
    }
}
