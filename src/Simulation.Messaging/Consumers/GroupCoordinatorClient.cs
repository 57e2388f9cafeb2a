using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Groups;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Consumers;

/// <summary>
/// A member's client for the group coordinator. It joins the group, fetches the assignment, sends heartbeats
/// and commits offsets, and finds the new coordinator after a failover.
/// </summary>
internal sealed class GroupCoordinatorClient
{
    private readonly GroupConfig _groupConfig;
    private readonly BrokerConnections _brokerConnections;
    private readonly IGroupListener _listener;
    private readonly CoordinatorConnection _connection;
    private readonly ProcessTimer _heartbeatTimer;
    private readonly ProcessTimer _retryTimer;
    private readonly long _memberId;
    private GroupRequest? _pendingRequest;
    private ReadOffsets? _pendingOffsetFetch;
    private CommitOffsets? _pendingCommit;
    private int _generation;
    private bool _hasMetadata;

    /// <summary>The number of partitions in the current assignment, if this member is the group leader.</summary>
    private int? _assignedCount;

    /// <summary>Creates a client that has not yet discovered the coordinator.</summary>
    /// <param name="brokerConnections">The broker connections and cluster metadata.</param>
    /// <param name="connection">A dedicated connection, because coordinator responses can be slow.</param>
    /// <param name="listener">The member.</param>
    /// <param name="self">The member's process.</param>
    public GroupCoordinatorClient(
        GroupConfig groupConfig,
        BrokerConnections brokerConnections,
        CoordinatorConnection connection,
        IGroupListener listener,
        ProcessRef self,
        TimerFactory createTimer
    )
    {
        _groupConfig = groupConfig;
        _brokerConnections = brokerConnections;
        _connection = connection;
        _listener = listener;
        _heartbeatTimer = createTimer("heartbeat", OnHeartbeatDue);
        _retryTimer = createTimer("offsets", RepeatOffsetFetch);
        _memberId = ((long)self.Index << GroupRequest.IncarnationBits) | (uint)self.Incarnation;
    }

    /// <summary>The partitions that the member reports as owned to the coordinator.</summary>
    public IReadOnlyCollection<int> OwnedPartitions { get; set; } = [];

    /// <summary>Whether the member is waiting for its assignment.</summary>
    public bool IsJoining => _pendingRequest is JoinGroup or SyncGroup;

    private bool UsesServerAssignment => _groupConfig.AssignmentStrategy == AssignRule.Server;

    /// <summary>Joins or rejoins the group.</summary>
    public void Join()
    {
        _heartbeatTimer.Set(_groupConfig.HeartbeatInterval);
        SendTracked(
            UsesServerAssignment
                ? CreateServerHeartbeat()
                : new JoinGroup(
                    _groupConfig.Name,
                    _memberId,
                    _groupConfig.SessionTimeout,
                    _groupConfig.PollIntervalMax,
                    [.. OwnedPartitions]
                )
                {
                    IsStatic = _groupConfig.IsStatic && !_connection.IsMember,
                    HasInstanceId = _groupConfig.IsStatic,
                }
        );
    }

    /// <summary>Reports the owned partitions immediately if the group uses server-side assignment.</summary>
    public void ReportOwned()
    {
        if (UsesServerAssignment && _connection.IsMember)
        {
            SendTracked(CreateServerHeartbeat());
        }
    }

    /// <summary>Leaves the group. A static member keeps its partitions until its session expires.</summary>
    public void Leave()
    {
        _connection.IsMember = false;
        _connection.Send(new LeaveGroup(_groupConfig.Name, _memberId) { IsStatic = _groupConfig.IsStatic });
        _pendingRequest = null;
        _pendingOffsetFetch = null;
        _heartbeatTimer.Cancel();
        if (_pendingCommit is { } open)
        {
            // The pending commit will get no response.
            _pendingCommit = null;
            _listener.OnCommitted(open.Number, GroupError.NotCoordinator);
        }
    }

    /// <summary>Commits offsets, retrying with each new coordinator until one responds.</summary>
    /// <param name="number">Matches the response to this commit.</param>
    /// <param name="producer">The transactional producer's ID, or <see cref="RecordBatch.NoProducerId"/> outside a
    /// transaction.</param>
    /// <param name="epoch">The producer's epoch.</param>
    public void Commit(
        long number,
        IReadOnlyList<FetchPosition> offsets,
        long producer = RecordBatch.NoProducerId,
        int epoch = 0
    )
    {
        _pendingCommit = new CommitOffsets(_groupConfig.Name, _memberId, _generation, number, offsets)
        {
            Producer = producer,
            ProducerEpoch = epoch,
        };
        _connection.Send(_pendingCommit);
    }

    /// <summary>Fetches the group's committed offsets.</summary>
    public void FetchOffsets(IReadOnlyList<int> partitions)
    {
        // An earlier request may still be unanswered, so include its partitions.
        IEnumerable<int> before = _pendingOffsetFetch?.Partitions.Intersect(OwnedPartitions) ?? [];
        _pendingOffsetFetch = new ReadOffsets(_groupConfig.Name, _memberId, [.. before.Union(partitions)]);
        _connection.Send(_pendingOffsetFetch);
    }

    /// <summary>Handles new metadata. Only the first names the coordinator, because later ones can be stale.</summary>
    public void OnMetadata()
    {
        RejoinIfTopicGrew();
        if (!_hasMetadata)
        {
            _hasMetadata = true;
            OnCoordinatorFound(_brokerConnections.LeaderOf(_groupConfig.Log.OffsetsPartition));
        }
    }

    /// <summary>Connects to the coordinator and resends pending requests, unless the member already has one.</summary>
    /// <param name="broker">The coordinator, or null if the broker that was asked knows of none.</param>
    public void OnCoordinatorFound(int? broker)
    {
        if (_connection.IsOpen)
        {
            return;
        }

        if (broker is null)
        {
            _connection.Close();
            return;
        }

        _connection.Open(broker.Value);
        foreach (
            GroupRequest? open in (GroupRequest?[])[_pendingCommit, _pendingRequest, _pendingOffsetFetch]
        )
        {
            if (open is not null)
            {
                _connection.Send(open);
            }
        }

        SendHeartbeat();
    }

    /// <summary>Handles a connection reset. Returns false if it is not the coordinator connection.</summary>
    public bool TryHandleReset(Connection connection)
    {
        bool isOwn = _connection.Is(connection);
        if (isOwn)
        {
            _connection.Fail();
        }

        return isOwn;
    }

    private void RepeatOffsetFetch()
    {
        if (_pendingOffsetFetch is not null)
        {
            _connection.Send(_pendingOffsetFetch);
        }
    }

    private void OnHeartbeatDue()
    {
        _heartbeatTimer.Set(_groupConfig.HeartbeatInterval);
        _connection.WatchDeadlines();
        SendHeartbeat();
    }

    /// <summary>
    /// Handles a coordinator response. Returns false if the message came on another connection.
    /// </summary>
    public bool TryHandle(Connection connection, object message)
    {
        if (!_connection.Is(connection))
        {
            return false;
        }

        _connection.OnResponse();
        switch (message)
        {
            case JoinedGroup joined when _pendingRequest is JoinGroup:
                OnJoined(joined);
                break;
            case SyncedGroup synced when _pendingRequest is SyncGroup || UsesServerAssignment:
                OnSynced(synced);
                break;
            case OffsetsRead read when _pendingOffsetFetch is not null:
                if (!HandleError(read.Error))
                {
                    // More partitions may have been requested since.
                    bool isAll = read
                        .Offsets.Select(one => one.Partition)
                        .SequenceEqual(_pendingOffsetFetch.Partitions);
                    _pendingOffsetFetch = isAll ? null : _pendingOffsetFetch;
                    _listener.OnOffsets(read.Offsets);
                }

                break;
            case OffsetsCommitted committed when committed.Number == _pendingCommit?.Number:
                OnCommitted(committed, _pendingCommit.Generation);
                break;
            case OffsetsCommitted { Error: GroupError.NotCoordinator }:
                // An earlier commit has failed. By default it times out just after the next one was sent.
                _connection.Close();
                break;
            case HeartbeatResponse { Error: var error }
                when _pendingRequest is null || error == GroupError.NotCoordinator:
                _ = HandleError(error);
                break;
        }

        return true;
    }

    private void SendHeartbeat()
    {
        if (_connection.IsMember && _pendingRequest is null)
        {
            _connection.Send(
                UsesServerAssignment
                    ? CreateServerHeartbeat()
                    : new GroupHeartbeat(_groupConfig.Name, _memberId, _generation)
            );
        }
    }

    private ConsumerGroupHeartbeat CreateServerHeartbeat() =>
        new(_groupConfig.Name, _memberId, _groupConfig.SessionTimeout, [.. OwnedPartitions])
        {
            IsStatic = _groupConfig.IsStatic,
        };

    private void RejoinIfTopicGrew()
    {
        if (
            _connection.IsMember
            && !IsJoining
            && _assignedCount < _brokerConnections.Metadata!.TopicPartitions
        )
        {
            _assignedCount = null;
            _listener.OnRebalance();
        }
    }

    private void SendTracked(GroupRequest request)
    {
        _pendingRequest = request;
        _connection.Send(request);
    }

    private void OnCommitted(OffsetsCommitted committed, int generation)
    {
        if (committed.Error != GroupError.NotCoordinator)
        {
            _pendingCommit = null;
            _listener.OnCommitted(committed.Number, committed.Error);
        }

        // A commit from the previous generation must not expel a member that is rejoining or has rejoined.
        bool isOutdated =
            committed.Error == GroupError.IllegalGeneration && (IsJoining || generation != _generation);
        if (!isOutdated)
        {
            _ = HandleError(committed.Error);
        }
    }

    private void OnJoined(JoinedGroup joined)
    {
        if (HandleError(joined.Error))
        {
            return;
        }

        _generation = joined.Generation;
        int count = _brokerConnections.Metadata!.TopicPartitions;
        IReadOnlyList<MemberPartitions>? assigned =
            joined is not { Members: { } members, SkipsAssignment: false } ? null
            : _groupConfig.AssignmentStrategy == AssignRule.Range ? Assignments.Range(members, count)
            : Assignments.Cooperative(members, count);
        _assignedCount = assigned is null ? joined.Members?.Sum(member => member.Partitions.Count) : count;
        SendTracked(new SyncGroup(_groupConfig.Name, _memberId, _generation, assigned));
    }

    private void OnSynced(SyncedGroup synced)
    {
        if (HandleError(synced.Error))
        {
            return;
        }

        _pendingRequest = _pendingRequest is SyncGroup or ConsumerGroupHeartbeat ? null : _pendingRequest;
        _connection.IsMember = true;
        _generation = synced.Generation;
        _groupConfig.Tracker.RecordGeneration(_generation);
        if (!UsesServerAssignment || !synced.Partitions.ToHashSet().SetEquals(OwnedPartitions))
        {
            _listener.OnAssigned(synced.Partitions);
        }

        RejoinIfTopicGrew();
    }

    /// <summary>Handles a coordinator error code. Returns true if the request failed.</summary>
    private bool HandleError(GroupError error)
    {
        switch (error)
        {
            case GroupError.None:
                return false;
            case GroupError.NotCoordinator:
                _connection.Close();
                return true;
            case GroupError.Unstable:
                _retryTimer.Set(BrokerConnections.RetryBackoff);
                return true;
            case GroupError.RebalanceInProgress:
                _pendingRequest = null;
                _listener.OnRebalance();
                return true;
            case GroupError.UnknownMember or GroupError.IllegalGeneration:
                _pendingRequest = null;
                _connection.IsMember = false;
                _listener.OnExpelled();
                return true;
            default:
                throw new InvariantViolation("every error has a case");
        }
    }
}
