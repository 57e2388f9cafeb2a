using Simulation.Components;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Groups;

/// <summary>The error codes of the group coordinator.</summary>
internal enum GroupError
{
    None,

    /// <summary>Another broker coordinates the group.</summary>
    NotCoordinator,

    /// <summary>The member is not in the group, for example because its session expired.</summary>
    UnknownMember,

    /// <summary>The group has rebalanced since the request's generation.</summary>
    IllegalGeneration,

    /// <summary>An open transaction has pending offsets. The member must retry.</summary>
    Unstable,

    /// <summary>The group is rebalancing. The member must rejoin.</summary>
    RebalanceInProgress,
}

/// <summary>A request from a member to its coordinator. A restarted member has a new member ID.</summary>
internal closed record GroupRequest(string Group, long Member)
{
    /// <summary>The number of low bits of a member ID that hold the incarnation.</summary>
    public const int IncarnationBits = 20;

    /// <summary>
    /// Whether the member is static (KIP-345) and keeps its assignment while it restarts. A classic member sets this
    /// only when it joins without an assignment.
    /// </summary>
    public bool IsStatic { get; init; }

    /// <summary>Returns whether a member ID belongs to the same instance, in any incarnation.</summary>
    public bool IsSameInstance(long member) => member >> IncarnationBits == Member >> IncarnationBits;
}

/// <summary>Requests to join a group.</summary>
/// <param name="Group">The group's name.</param>
/// <param name="Member">The member ID.</param>
/// <param name="Session">The session timeout.</param>
/// <param name="RebalanceMax">How long the group waits for this member to rejoin.</param>
/// <param name="Owned">The partitions that the member keeps during the rebalance.</param>
internal sealed record JoinGroup(
    string Group,
    long Member,
    SimDuration Session,
    SimDuration RebalanceMax,
    IReadOnlyList<int> Owned
) : GroupRequest(Group, Member), ISized
{
    /// <summary>Whether the group's members are static, even if this one already has an assignment.</summary>
    public bool HasInstanceId { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => Owned.Count * Payload.Number;
}

/// <summary>
/// Requests the member's assignment. The group leader's request carries the assignment of all members.
/// </summary>
internal sealed record SyncGroup(
    string Group,
    long Member,
    int Generation,
    IReadOnlyList<MemberPartitions>? Assigned
) : GroupRequest(Group, Member), ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => MemberPartitions.BytesOf(Assigned);
}

/// <summary>A heartbeat in the classic protocol.</summary>
internal sealed record GroupHeartbeat(string Group, long Member, int Generation)
    : GroupRequest(Group, Member);

/// <summary>
/// A heartbeat with server-side assignment. It lists the owned partitions, and the response has the
/// assignment.
/// </summary>
internal sealed record ConsumerGroupHeartbeat(
    string Group,
    long Member,
    SimDuration Session,
    IReadOnlyList<int> Owned
) : GroupRequest(Group, Member), ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Owned.Count * Payload.Number;
}

/// <summary>Leaves the group gracefully.</summary>
internal sealed record LeaveGroup(string Group, long Member) : GroupRequest(Group, Member);

/// <summary>Commits offsets. Each is the offset of the next record to process.</summary>
internal sealed record CommitOffsets(
    string Group,
    long Member,
    int Generation,
    long Number,
    IReadOnlyList<FetchPosition> Offsets
) : GroupRequest(Group, Member), ISized
{
    /// <summary>
    /// The transactional producer's ID, or <see cref="RecordBatch.NoProducerId"/> outside a transaction.
    /// </summary>
    public long Producer { get; init; } = RecordBatch.NoProducerId;

    public int ProducerEpoch { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => Offsets.Count * Payload.Mark;
}

/// <summary>Requests the group's committed offsets.</summary>
internal sealed record ReadOffsets(string Group, long Member, IReadOnlyList<int> Partitions)
    : GroupRequest(Group, Member),
        ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Partitions.Count * Payload.Number;
}

/// <summary>The partitions of a member.</summary>
internal sealed record MemberPartitions(long Member, IReadOnlyList<int> Partitions)
{
    public static long BytesOf(IReadOnlyList<MemberPartitions>? all) =>
        all is null ? 0 : Payload.Sum(all, one => Payload.Mark + one.Partitions.Count * Payload.Number);
}

/// <summary>The response to a join request.</summary>
/// <param name="Error">The error code.</param>
/// <param name="Generation">The new generation ID.</param>
/// <param name="Members">For the group leader, all members and their owned partitions. Null for other
/// members.</param>
internal sealed record JoinedGroup(GroupError Error, int Generation, IReadOnlyList<MemberPartitions>? Members)
    : ISized,
        IControlMessage
{
    /// <summary>Whether a static leader has returned and <see cref="Members"/> is the assignment (KIP-814).</summary>
    public bool SkipsAssignment { get; init; }

    /// <inheritdoc/>
    public long PayloadBytes => MemberPartitions.BytesOf(Members);
}

/// <summary>The response that carries a member's assignment.</summary>
internal sealed record SyncedGroup(GroupError Error, int Generation, IReadOnlyList<int> Partitions)
    : ISized,
        IControlMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => Partitions.Count * Payload.Number;
}

/// <summary>The response to a heartbeat or leave request.</summary>
internal sealed record HeartbeatResponse(GroupError Error) : IControlMessage;

/// <summary>The response to an offset commit.</summary>
internal sealed record OffsetsCommitted(GroupError Error, long Number) : IControlMessage;

/// <summary>The group's committed offsets. An offset is -1 if none was committed.</summary>
internal sealed record OffsetsRead(GroupError Error, IReadOnlyList<FetchPosition> Offsets)
    : ISized,
        IControlMessage
{
    /// <inheritdoc/>
    public long PayloadBytes => Offsets.Count * Payload.Mark;
}
