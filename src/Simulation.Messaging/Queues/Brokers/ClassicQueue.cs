using System.Globalization;
using Simulation.Components.Queues;
using Simulation.Components.Queues.State;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>
/// The single broker of a classic queue. It confirms messages when they are in the page cache, and keeps delivery
/// state only in memory.
/// </summary>
/// <remarks>Source: RabbitMQ 4.3 documentation, "Classic Queues".</remarks>
internal sealed class ClassicQueue(QueueLayout layout, QueueTruth truth)
    : Process,
        IQueueBroker,
        IQueueEffects
{
    private static readonly SimDuration TickInterval = 1.Seconds;

    /// <summary>The maximum delay before syncing changes that need no confirm.</summary>
    private static readonly SimDuration FlushInterval = 200.Milliseconds;

    /// <summary>
    /// The log is compacted when it exceeds twice the number of live messages by this many records.
    /// </summary>
    private const int GarbageMax = 4096;

    private readonly Queue<(long Ticket, Channel Channel, long Number)> _pendingConfirms = new();
    private QueueState _state = null!;
    private Channels _channels = null!;
    private DeadLetterPublisher? _deadLetters;
    private DiskLog<StoredChange> _log = null!;
    private DiskCell<CompactionCheckpoint> _checkpoint = null!;
    private ProcessTimer _tickTimer = null!;
    private ProcessTimer _flushTimer = null!;
    private ExpiryTimer _expiryTimer = null!;
    private long _lastRequestNumber;
    private PageCache<HeldMessage> _pageCache = null!;

    /// <inheritdoc/>
    public SimTime Time => Monotonic;

    /// <inheritdoc/>
    public ProcessRef Ref => Address;

    /// <inheritdoc/>
    public QueueState LeaderState => _state;

    /// <inheritdoc/>
    public bool IsFull =>
        layout.Rules is { RejectsOverflow: true, MaxLength: { } most } && _state.ReadyCount >= most;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{_state.ReadyCount} ready and {_state.UnackedCount} unsettled, {_channels.Count} clients"
        );

    /// <inheritdoc/>
    public void ReportEvent(string eventName) => Announce(eventName);

    /// <inheritdoc/>
    public Connection ConnectTo(ProcessRef target) => Connect(target);

    /// <inheritdoc/>
    public void Submit(QueueCommand command, Channel? channel = null, long number = 0)
    {
        Apply(command);
        if (channel is not null)
        {
            _pendingConfirms.Enqueue((Disk.Sync(), channel, number));
        }
        else if (!_flushTimer.IsSet)
        {
            _flushTimer.Set(FlushInterval);
        }
    }

    /// <inheritdoc/>
    public void Abandon(Channel channel)
    {
        // The client's messages are already in the queue.
    }

    /// <inheritdoc/>
    void IQueueEffects.OnEnqueued(HeldMessage message)
    {
        _log.Append(new StoredChange(message.Id, message));
        truth.Report(_state);
        layout.OnEntered(message.Message);
        _pageCache.Write(message.Id, null, message);
    }

    /// <inheritdoc/>
    void IQueueEffects.OnRemoved(HeldMessage message)
    {
        _log.Append(new StoredChange(message.Id, null));
        _pageCache.Write(message.Id, message, null);
    }

    /// <inheritdoc/>
    void IQueueEffects.Assign(SubscriberId subscriber, long tag, HeldMessage message) =>
        _channels.Deliver(subscriber.Number, tag, message);

    /// <inheritdoc/>
    void IQueueEffects.Revoke(SubscriberId subscriber) =>
        throw new InvariantViolation("a classic queue has no acknowledgement timeout");

    /// <inheritdoc/>
    void IQueueEffects.SendCount(SubscriberId subscriber, long ready, long taken) =>
        _channels.SendCount(subscriber.Number, new QueueCount(ready, taken));

    /// <inheritdoc/>
    void IQueueEffects.DeadLetter(HeldMessage message, DeathReason reason)
    {
        layout.OnDeadLettered(message.Message, reason, isLeading: true);
        _deadLetters?.Send(message, reason);
    }

    /// <inheritdoc/>
    internal override void OnShutDown() => _pageCache.Sync();

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("leader");
        _log = Disk.OpenLog<StoredChange>("messages", size: change => change.Message?.PayloadBytes ?? 0);
        _checkpoint = Disk.OpenCell("marks", new CompactionCheckpoint(0, Applied.Nothing));
        _pageCache = PageCache<HeldMessage>.Of(Disk, Address, layout.OnLostInPowerFailure);
        DesignLimits.AssumePower(Address);
        _tickTimer = CreateTimer("tick", Tick);
        _flushTimer = CreateTimer("flush", Flush);
        _expiryTimer = new ExpiryTimer(this, CreateTimer, () => Submit(new QueueCommand.ExpireMessages()));
        _channels = new Channels(this, layout.Meters);
        _deadLetters = layout.DeadLetters is { } target
            ? new DeadLetterPublisher(this, layout.Name, target)
            : null;
        _state = new QueueState(layout.Rules, this);
        Recover();
        Apply(new QueueCommand.Begin());
        _tickTimer.Set(TickInterval);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        throw new InvariantViolation("queue clients send messages only over connections");

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) => Channels.DiscardIfAbandoned(connection);

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message) =>
        Invariant.That(_deadLetters?.Owns(connection) == true || _channels.TryHandle(connection, message));

    /// <inheritdoc/>
    protected override void OnReset(Connection connection)
    {
        if (_deadLetters?.TryHandleReset(connection) != true)
        {
            _channels.TryHandleClose(connection);
        }
    }

    private void Tick()
    {
        _tickTimer.Set(TickInterval);
        _channels.SetMemoryAlarm(_state.HeldCount > layout.Rules.MemoryLimitMessages);
        _channels.SendHeartbeats(Monotonic);
        _deadLetters?.SendHeartbeat(Monotonic);
    }

    private void Flush()
    {
        Compact();
        Disk.Sync();
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        _pageCache.Undone.Clear();
        while (
            _pendingConfirms.TryPeek(out (long Ticket, Channel Channel, long Number) first)
            && first.Ticket <= ticket
        )
        {
            _pendingConfirms.Dequeue();
            first.Channel.Connection.Send(new Confirmed(first.Number, IsAck: true));
        }
    }

    private void Apply(QueueCommand command)
    {
        _state.Apply(
            new QueueEntry(Now, command)
            {
                Broker = 0,
                Incarnation = Address.Incarnation,
                Number = ++_lastRequestNumber,
            }
        );
        layout.Meters.Record(_state);
        _expiryTimer.Update(_state.NextExpiry);
    }

    /// <summary>
    /// Recovers unacknowledged messages from disk. Delivery state is lost, so all are marked as redelivered.
    /// </summary>
    private void Recover()
    {
        SortedDictionary<long, HeldMessage> messages = [];
        CompactionCheckpoint marks = _checkpoint.Value;
        _log.CutDamaged();
        foreach ((long id, HeldMessage? before) in _pageCache.Undone)
        {
            _log.Append(new StoredChange(id, before));
        }

        for (long position = _log.First; position < _log.End; position++)
        {
            StoredChange change = _log[position];
            if (change.Message is not { } message)
            {
                messages.Remove(change.Id);
                continue;
            }

            messages[change.Id] = message with { IsRedelivered = true };
            if (change.Id > marks.LastId)
            {
                int write = message.Message.Write;
                marks = marks with
                {
                    LastId = change.Id,
                    LastWrite = write == Applied.Nothing ? marks.LastWrite : write,
                };
            }
        }

        _state.Restore(
            QueueImage.Empty with
            {
                // Continue from the previous incarnation's version, so that metrics keep updating.
                Version = layout.Meters.Version,
                Entered = marks.LastId,
                Left = marks.LastId - messages.Count,
                LastWrite = marks.LastWrite,
                Waiting = [.. messages.Values],
            }
        );
        truth.Recover(_state);
    }

    /// <summary>
    /// Compacts the log by appending the live messages again and trimming everything before them.
    /// </summary>
    private void Compact()
    {
        long live = _state.ReadyCount + _state.UnackedCount;
        long end = _log.End;
        if (end - _log.First <= 2 * live + GarbageMax || !Disk.MayCompact)
        {
            return;
        }

        foreach (HeldMessage message in _state.Messages.OrderBy(message => message.Id))
        {
            _log.Append(new StoredChange(message.Id, message));
        }

        _checkpoint.Value = _checkpoint.Value with
        {
            LastId = _state.EnteredCount,
            LastWrite = _state.LastWrite,
        };
        _log.TrimBefore(end);
    }

    /// <summary>A log record that adds a message, or removes it if the message is null.</summary>
    private sealed record StoredChange(long Id, HeldMessage? Message);

    /// <summary>The state that compaction removes from the log.</summary>
    /// <param name="LastId">The ID of the last enqueued message at the time of compaction.</param>
    /// <param name="LastWrite">The history index of that enqueue.</param>
    private sealed record CompactionCheckpoint(long LastId, int LastWrite);
}
