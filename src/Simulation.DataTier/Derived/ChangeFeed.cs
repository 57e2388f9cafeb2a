using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Derived;

/// <summary>
/// Tails the change log of every shard and checkpoints its positions to disk. After a crash it resumes from
/// the last checkpoint and redelivers later changes. If the log no longer retains that position, it reads a
/// snapshot of all keys.
/// </summary>
/// <remarks>
/// Source: Das et al., "All Aboard the Databus!", SoCC 2012; Kleppmann, "Designing Data-Intensive
/// Applications", 2017, chapter 11.
/// </remarks>
internal sealed class ChangeFeed : IEventFeed
{
    /// <summary>The number of times within <c>store-timeout</c> that the feed checks for a lost poll.</summary>
    private const int ChecksPerTimeout = 4;

    /// <summary>
    /// The poll interval while searching for the leader. It is short because no readable copy advances
    /// meanwhile.
    /// </summary>
    private static readonly SimDuration LeaderPollInterval = 10.Milliseconds;

    private readonly DerivedLayout _layout;
    private readonly CallContext _callContext;
    private readonly Disk _disk;
    private readonly DiskCell<IReadOnlyList<(long Position, ChangeTimeline? Timeline)>> _checkpoint;
    private readonly ProcessTimer _pollTimer;
    private readonly ProcessRef _self;
    private readonly List<ShardCursor> _cursors = [];
    private readonly Action<IReadOnlyList<SourceEvent>> _deliver;
    private SimTime _checkpointedAt;
    private bool _isPolling;
    private bool _isRewinding;
    private bool _isPollingLeader;
    private bool _isStopped;
    private int _lastCallId;
    private int _checkCount;

    /// <summary>Creates a feed that resumes from the checkpoint on disk.</summary>
    /// <param name="layout">The derived store.</param>
    /// <param name="callContext">Sends messages and creates timers.</param>
    /// <param name="self">The owning process.</param>
    /// <param name="disk">The disk that holds the checkpoint.</param>
    /// <param name="deliver">Receives each non-empty batch of events.</param>
    public ChangeFeed(
        DerivedLayout layout,
        CallContext callContext,
        ProcessRef self,
        Disk disk,
        Action<IReadOnlyList<SourceEvent>> deliver
    )
    {
        _layout = layout;
        _callContext = callContext;
        _disk = disk;
        _deliver = deliver;
        _pollTimer = callContext.CreateTimer("poll", OnPollDue);
        _checkpoint = disk.OpenCell<IReadOnlyList<(long, ChangeTimeline?)>>(
            "positions",
            new (long, ChangeTimeline?)[layout.Source.ChangeLogs.Count]
        );
        _self = self;
        AddNewShards();
        LostMessages.Subscribe(self, OnLost);
    }

    /// <summary>The position in the first shard's log. All earlier changes are in the sink.</summary>
    public long Position => _cursors[0].Position;

    /// <summary>
    /// Whether the feed reports its backlog. Only the feed of the copy that serves reads does.
    /// </summary>
    public bool ReportsBacklog { get; set; } = true;

    /// <summary>
    /// Whether the feed polls the leader, which never lags, instead of the nearest replica.
    /// </summary>
    public bool PollsLeader { get; set; }

    /// <summary>
    /// Called when the sink has caught up with a replica. The argument is true if that replica is the leader.
    /// </summary>
    public Action<bool>? OnCaughtUp { get; init; }

    /// <inheritdoc/>
    public void Start() => Poll();

    /// <summary>Stops delivering events.</summary>
    public void Stop()
    {
        _isStopped = true;
        _isPolling = false;
        _pollTimer.Cancel();
    }

    /// <summary>Restarts from the first change once the in-flight batch is delivered.</summary>
    public void Rewind() => _isRewinding = true;

    /// <inheritdoc/>
    public void OnMessage(ProcessRef source, object message)
    {
        if (message is not ChangesReply reply || !_isPolling || reply.Call != _lastCallId)
        {
            return;
        }

        // A reply from any other replica belongs to an earlier incarnation that used the same call numbers.
        _cursors.Find(shard => ReferenceEquals(shard.Replica, source))?.Reply = TruncateToReadable(reply);
        if (_cursors.All(shard => shard.Reply is not null))
        {
            ProcessReplies();
        }
    }

    private void OnPollDue()
    {
        if (!_isPolling)
        {
            Poll();
        }
        else if (++_checkCount < ChecksPerTimeout && _cursors.Exists(IsInProgress))
        {
            _pollTimer.Set(_layout.Options.StoreTimeout / ChecksPerTimeout);
        }
        else
        {
            ProcessReplies();
        }
    }

    /// <inheritdoc/>
    public void OnDelivered()
    {
        if (!_isStopped)
        {
            Advance();
            ReportCaughtUp();
            Poll();
        }
    }

    /// <summary>
    /// Truncates a reply before the first event with an unknown schema version. Skipping that event would
    /// lose it.
    /// </summary>
    private ChangesReply TruncateToReadable(ChangesReply reply)
    {
        if (_layout.IsUpgraded || !reply.Changes.Any(change => change.IsOfNewVersion))
        {
            return reply;
        }

        _layout.Metrics.UnknownSchemaPolls!.Add();
        Change[] readable = [.. reply.Changes.TakeWhile(change => !change.IsOfNewVersion)];
        return reply with { Changes = readable, Next = reply.Changes[readable.Length].Number };
    }

    private void ReportCaughtUp()
    {
        if (_cursors[0].Reply is { } answer && answer.Next >= answer.End)
        {
            OnCaughtUp?.Invoke(_isPollingLeader);
        }
    }

    private void Advance()
    {
        foreach (ShardCursor shard in _cursors)
        {
            shard.Position = shard.Reply?.Next ?? shard.Position;
            shard.Timeline = shard.Reply?.Timeline ?? shard.Timeline;
        }

        SaveCheckpoint();
    }

    private void AddNewShards()
    {
        while (_cursors.Count < _layout.Source.ChangeLogs.Count)
        {
            (long position, ChangeTimeline? timeline) = _checkpoint.Value.ElementAtOrDefault(_cursors.Count);
            _cursors.Add(
                new ShardCursor(_layout.ChangeLogReplicas(_self, _layout.Source.ChangeLogs[_cursors.Count]))
                {
                    Position = position,
                    Timeline = timeline,
                }
            );
        }
    }

    /// <summary>Keeps each key's changes in order across shards, by withholding those that come too early.</summary>
    private void FollowMoves()
    {
        if (!_cursors.Exists(shard => shard.Reply is { HasMoves: true }))
        {
            return;
        }

        // The changes that one log has discarded may be of keys that any other shard now has.
        bool needsSnapshots =
            _cursors.Exists(shard => shard.Reply is { IsWhole: true })
            && !_cursors.TrueForAll(shard => shard.Reply is { IsWhole: true });
        foreach (ShardCursor shard in _cursors)
        {
            if (needsSnapshots)
            {
                (shard.Position, shard.Reply) = (-1, null);
            }
            else if (shard.Reply is { IsWhole: false } reply && !reply.Changes.All(IsInOrder))
            {
                Change[] ready = [.. reply.Changes.TakeWhile(IsInOrder)];
                shard.Reply = reply with { Changes = ready, Next = reply.Changes[ready.Length].Number };
            }
        }
    }

    private bool IsInOrder(Change change) =>
        change.Origin?.Ends.All(former =>
            _cursors.ElementAtOrDefault(former.Shard)?.HasDelivered(former.End) == true
        ) != false;

    private void Poll()
    {
        AddNewShards();
        if (_isRewinding)
        {
            _isRewinding = false;
            _cursors.ForEach(shard => shard.Position = 0);
        }

        _isPolling = true;
        _isPollingLeader = PollsLeader;
        _lastCallId++;
        _checkCount = 0;
        foreach (ShardCursor shard in _cursors)
        {
            shard.Reply = null;
            shard.Copies.Clear();
            shard.Copies.TryAdd(shard.Replica);
            var request = new ChangesRequest(_lastCallId, shard.Position, _layout.Options.Batch)
            {
                IsLinearizable = PollsLeader,
                Timeline = shard.Timeline,
            };
            _callContext.Send(shard.Replica, request);
        }

        _pollTimer.Set(_layout.Options.StoreTimeout / ChecksPerTimeout);
    }

    private bool IsInProgress(ShardCursor shard) =>
        shard.Reply is null
        && shard.Copies.IsInProgressAt(_callContext.Address, shard.Replica, shard.Replicas);

    private void OnLost(ProcessRef source, ProcessRef target, object message)
    {
        if (
            (message as ChangesRequest)?.Call == _lastCallId
            || (message as ChangesReply)?.Call == _lastCallId
        )
        {
            _cursors.ForEach(shard => shard.Copies.Remove(message is ChangesRequest ? target : source));
        }
    }

    /// <summary>Processes the replies once all shards have responded or the poll has timed out.</summary>
    private void ProcessReplies()
    {
        _isPolling = false;
        _pollTimer.Cancel();
        var events = new List<SourceEvent>();
        long backlog = 0;
        SwitchSilentReplicas();
        FollowMoves();
        foreach (ShardCursor shard in _cursors)
        {
            if (shard.Reply is not { } answer)
            {
                continue;
            }

            backlog += Math.Max(0, answer.End - shard.Position);
            if (answer.IsWhole)
            {
                _layout.Metrics.Snapshots.Add();
            }

            events.AddRange(
                answer
                    .Changes.Where(change => !Records.IsTerm(change.Key))
                    .Select(change => new SourceEvent(
                        change.Order,
                        change.Key,
                        change.Value,
                        change.Operation,
                        Row: null
                    ))
            );
        }

        if (ReportsBacklog)
        {
            _layout.Metrics.RecordPoll(Position, backlog);
        }

        if (events.Count > 0)
        {
            if (_layout.Options.Planted == PlantedDerivedBug.CheckpointFirst)
            {
                Advance();
            }

            _deliver(events);
            return;
        }

        // The replies may have had only index rows.
        if (_cursors.Exists(shard => shard.Reply is { Changes.Count: > 0 }))
        {
            Advance();
        }

        SaveCheckpoint();
        _pollTimer.Set(_isPollingLeader ? LeaderPollInterval : _layout.Options.Poll);
        ReportCaughtUp();
    }

    private void SwitchSilentReplicas()
    {
        foreach (ShardCursor shard in _cursors)
        {
            if (
                shard.Reply is not { } answer
                || (answer.Timeline is null && answer.End < Math.Max(0, shard.Position))
            )
            {
                shard.SwitchReplica();
            }
        }
    }

    private void SaveCheckpoint()
    {
        bool hasAdvanced = _cursors
            .Where((shard, index) => shard.Position != _checkpoint.Value.ElementAtOrDefault(index).Position)
            .Any();
        if (hasAdvanced && _callContext.Monotonic >= _checkpointedAt + _layout.Options.Checkpoint)
        {
            _checkpoint.Value = [.. _cursors.Select(shard => (shard.Position, shard.Timeline))];
            _checkpointedAt = _callContext.Monotonic;
            _disk.Sync();
        }
    }

    /// <summary>The feed's position in one shard's log, and the replica that it polls.</summary>
    private sealed class ShardCursor(ProcessRef[] replicas)
    {
        private int _replicaIndex;

        public ProcessRef Replica => replicas[_replicaIndex];

        public IReadOnlyList<ProcessRef> Replicas => replicas;

        public SentCopies Copies { get; } = new();

        public long Position { get; set; }

        public ChangeTimeline? Timeline { get; set; }

        public ChangesReply? Reply { get; set; }

        /// <summary>Returns whether the sink has the changes before a number, unless a failover lost them.</summary>
        public bool HasDelivered(long end) =>
            Position >= end || (Reply is { Timeline: not null } reply && reply.End <= Position);

        public void SwitchReplica()
        {
            Reply = null;
            _replicaIndex = (_replicaIndex + 1) % replicas.Length;
        }
    }
}
