using System.Globalization;
using Simulation.Components.Queues.State;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>
/// A broker with a replica of a quorum queue. It forwards its clients' requests to the leader and relays the
/// leader's deliveries and responses.
/// </summary>
/// <remarks>Source: RabbitMQ 4.3 documentation, "Quorum Queues".</remarks>
/// <param name="place">The broker's index.</param>
/// <param name="layout">The shared configuration.</param>
/// <param name="truth">Reports this replica's state to the ground truth.</param>
internal sealed class QueueReplica(int place, QueueLayout layout, QueueTruth truth)
    : ReplicatedProcess(place, layout.Brokers.Count, layout.Brokers, RaftTiming),
        IQueueBroker
{
    private static readonly SimDuration TickInterval = 1.Seconds;

    /// <summary>How often the leader checks for acknowledgement timeouts.</summary>
    private static readonly SimDuration AckInterval = 60.Seconds;

    /// <summary>The minimum delay before an election once the leader's process is known to have stopped.</summary>
    /// <remarks>Source: the short election time-out of Ra, RabbitMQ's Raft library.</remarks>
    private static readonly SimDuration ElectionDelayMin = 100.Milliseconds;

    /// <summary>The maximum random extra delay, which avoids split votes.</summary>
    private static readonly SimDuration ElectionJitter = 500.Milliseconds;

    private readonly List<Connection> _closedConnections = [];
    private readonly ReplicaEffects _effects = new(place, layout, truth);
    private QueueState _state = null!;
    private Channels _channels = null!;
    private PendingRequests _requests = null!;
    private LeaderLink _leaderLink = null!;
    private FollowerLinks _followers = null!;
    private DeadLetterPublisher? _deadLetters;
    private ProcessTimer _tickTimer = null!;
    private ProcessTimer _connectionEndTimer = null!;
    private ProcessTimer _reconnectTimer = null!;
    private ProcessTimer _electionTimer = null!;
    private ProcessTimer _registrationTimer = null!;
    private ExpiryTimer _expiryTimer = null!;
    private Connection? _currentConnection;
    private ProcessRef? _failedLeader;
    private SimTime _ackCheckAt;
    private bool _isFull;

    /// <summary>The broker's index.</summary>
    public int Number => ReplicaIndex;

    /// <inheritdoc/>
    public SimTime Time => Monotonic;

    /// <inheritdoc/>
    public ProcessRef Ref => Address;

    /// <inheritdoc/>
    public QueueState? LeaderState => IsLeading ? _state : null;

    /// <inheritdoc/>
    public bool IsFull => IsLeading ? _state.IsFull : _isFull;

    /// <summary>The client requests that are not yet known to be applied.</summary>
    public IEnumerable<QueueEntry> OpenRequests => _requests.PendingEntries;

    /// <summary>
    /// A silent machine is noticed at the failure detector's next poll, within 5 s (RabbitMQ's
    /// <c>raft.adaptive_failure_detector.poll_interval</c>). Followers then wait another 5 to 6 s, in case
    /// the poll after that finds it alive.
    /// </summary>
    private static RaftOptions RaftTiming { get; } =
        new()
        {
            ElectionTimeoutMin = 5.Seconds,
            ElectionTimeoutMax = 11.Seconds,
            HeartbeatInterval = 1.Seconds,
            // Ra's leader steps down only when it sees a higher term. Source: handle_leader in ra_server.erl.
            CheckQuorum = false,
            // TCP retransmits the entries that a partition dropped, long before an election timeout.
            HeartbeatsUntilResend = 2,
        };

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(IsLeading ? "leader" : "replica")} with {_state.ReadyCount} ready and {_state.UnackedCount} unsettled, "
                + $"{_channels.Count} clients"
        );

    /// <summary>Creates the greeting for the leader, with this broker's identity and delivery tags.</summary>
    public Hello CreateHello() => new(ReplicaIndex, Address.Incarnation, [.. _channels.LastTags]);

    /// <summary>Proposes a command that originates from the leader itself.</summary>
    public void ProposeCommand(QueueCommand command) => Propose(new QueueEntry(Now, command));

    /// <inheritdoc/>
    public void ReportEvent(string eventName) => Announce(eventName);

    /// <inheritdoc/>
    public Connection ConnectTo(ProcessRef target) => Connect(target);

    /// <inheritdoc/>
    public void Submit(QueueCommand command, Channel? channel = null, long number = 0)
    {
        QueueEntry entry = _requests.Add(command, channel, number);
        if (IsLeading)
        {
            Propose(entry with { At = Now });
        }
        else
        {
            _leaderLink.Send(entry);
        }
    }

    /// <inheritdoc/>
    public void Register(Channel channel) => Submit(new QueueCommand.Skip(), channel);

    /// <inheritdoc/>
    public void Abandon(Channel channel) => _requests.Abandon(channel);

    /// <inheritdoc/>
    protected override void Restore(ISized? state)
    {
        _state ??= new QueueState(layout.Rules, _effects);
        _state.Restore((QueueImage?)state ?? QueueImage.Empty);
        truth.Report(_state);
    }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => _state.ToImage();

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        _tickTimer = CreateTimer("tick", Tick);
        _connectionEndTimer = CreateTimer("connection-end", EndConnections);
        _reconnectTimer = CreateTimer("leader-link", () => _leaderLink.Retry());
        _electionTimer = CreateTimer("stand", StandIfLeaderFailed);
        _registrationTimer = CreateTimer("register", () => _channels.ForwardRegistered());
        _expiryTimer = new ExpiryTimer(this, CreateTimer, ExpireMessages);
        _channels = new Channels(this, layout.Meters);
        _requests = new PendingRequests(ReplicaIndex, Address.Incarnation, _registrationTimer);
        _leaderLink = new LeaderLink(this, _reconnectTimer);
        _followers = new FollowerLinks(this, _state, layout.Brokers.Count, layout.DisconnectedTimeout);
        _deadLetters = layout.DeadLetters is { } target
            ? new DeadLetterPublisher(this, layout.Name, target)
            : null;
        _effects.Begin(_state, _channels, _followers, _deadLetters);
        _requests.Add(new QueueCommand.Begin(), null, 0);
        _tickTimer.Set(TickInterval);
        if (ReplicaIndex == 0 && Address.Incarnation == 1)
        {
            // Declaring a queue triggers an election immediately.
            Send(Address, new TakeOver());
        }
    }

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) => Channels.DiscardIfAbandoned(connection);

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        _currentConnection = connection;
        base.OnMessage(connection, message);
        _currentConnection = null;
    }

    /// <summary>Defers the reset to a timer, so that it is handled in the same way as a message.</summary>
    protected override void OnReset(Connection connection)
    {
        _closedConnections.Add(connection);
        _connectionEndTimer.Set(SimDuration.Zero);
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        Invariant.That(_currentConnection is not null);
        if (_leaderLink.Owns(_currentConnection))
        {
            OnLeaderMessage(message);
        }
        else if (_deadLetters?.Owns(_currentConnection) == true)
        {
            if (
                message is Confirmed confirmed
                && _deadLetters.OnConfirm(confirmed) is { } confirmedId
                && IsLeading
            )
            {
                ProposeCommand(new QueueCommand.ConfirmDeadLetter(confirmedId));
            }
        }
        else if (message is Hello or QueueEntry)
        {
            OnFollowerMessage(_currentConnection, message);
        }
        else if (_followers.TryRecordActivity(_currentConnection))
        {
            Invariant.That(message is Heartbeat);
            _currentConnection.Send(message);
        }
        else
        {
            Invariant.That(_channels.TryHandle(_currentConnection, message));
        }
    }

    private void EndConnections()
    {
        _closedConnections.ForEach(HandleClosed);
        _closedConnections.Clear();
    }

    private void ExpireMessages()
    {
        if (IsLeading)
        {
            ProposeCommand(new QueueCommand.ExpireMessages());
        }
    }

    private void StandIfLeaderFailed()
    {
        if (Leader is not null && ReferenceEquals(Leader, _failedLeader))
        {
            Send(Address, new TakeOver());
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        _state.Apply((QueueEntry)command);
        layout.Meters.Record(_state);
    }

    /// <inheritdoc/>
    protected override void OnLeaderReady()
    {
        _effects.IsLeading = true;
        _followers.Begin(Monotonic);
        _ackCheckAt = Monotonic + AckInterval;
        if (_state.Subscribers.Any(one => one.Id.Broker == ReplicaIndex && one.IsSuspected))
        {
            ProposeCommand(new QueueCommand.Trust(ReplicaIndex));
        }

        foreach (QueueEntry entry in _requests.PendingEntries.ToArray())
        {
            Propose(entry with { At = Now });
        }

        if (_state.ProgressOf(ReplicaIndex).Incarnation == Address.Incarnation)
        {
            _effects.RedeliverLocally();
        }
    }

    /// <inheritdoc/>
    protected override void OnRoleChanged(bool isLeader)
    {
        if (isLeader)
        {
            layout.Meters.RecordElection();
        }
        else
        {
            _effects.IsLeading = false;
            _followers.End();
            _deadLetters?.Reset();
        }
    }

    /// <inheritdoc/>
    protected override void OnApplied()
    {
        BrokerProgress done = _state.ProgressOf(ReplicaIndex);
        if (done.Incarnation == Address.Incarnation)
        {
            _requests.Complete(done.Last);
        }

        if (IsLeading)
        {
            _followers.ReportProgress();
            if (layout.Rules.RetainsDeadLetters)
            {
                _deadLetters?.Send(_state.DeadLetters);
            }
        }

        _expiryTimer.Update(IsLeading ? _state.NextExpiry : null);
        _leaderLink.Follow(Leader);
    }

    private void OnLeaderMessage(object message)
    {
        _leaderLink.RecordActivity();
        switch (message)
        {
            case Progressed progressed:
                _isFull = progressed.IsFull;
                _requests.Complete(progressed.Number);
                break;
            case Assigned assigned:
                _channels.Deliver(assigned.Subscriber, assigned.Tag, assigned.Message);
                break;
            case Revoked revoked:
                _channels.Cancel(revoked.Subscriber);
                break;
            case Counted counted:
                _channels.SendCount(counted.Subscriber, counted.Count);
                break;
            case NotLeading:
                _leaderLink.Disconnect();
                break;
            default:
                Invariant.That(message is Heartbeat);
                break;
        }
    }

    private void OnFollowerMessage(Connection connection, object message)
    {
        if (!IsLeading)
        {
            connection.Send(new NotLeading());
        }
        else if (message is Hello hello)
        {
            _followers.OnHello(connection, hello);
        }
        else
        {
            _followers.TryRecordActivity(connection);
            Propose((QueueEntry)message with { At = Now });
        }
    }

    private void HandleClosed(Connection connection)
    {
        if (_leaderLink.Owns(connection))
        {
            _leaderLink.Disconnect();
            if (connection.Cause is ResetCause.Closed or ResetCause.Refused && !_electionTimer.IsSet)
            {
                // The leader's machine is up and its process has stopped, so there is no need to wait for a
                // timeout. Further refusals do not postpone the election.
                _failedLeader = connection.Remote;
                _electionTimer.Set(
                    ElectionDelayMin + new SimDuration(Random.NextBelow(ElectionJitter.Nanoseconds))
                );
            }
        }
        else if (_deadLetters?.TryHandleReset(connection) != true && !_channels.TryHandleClose(connection))
        {
            _followers.OnDisconnected(connection);
        }
    }

    private void Tick()
    {
        SimTime now = Monotonic;
        _tickTimer.Set(TickInterval);
        _channels.SetMemoryAlarm(_state.HeldCount > layout.Rules.MemoryLimitMessages);
        _channels.SendHeartbeats(now);
        _leaderLink.SendHeartbeat(now);
        _deadLetters?.SendHeartbeat(now);
        if (!IsLeading)
        {
            return;
        }

        _followers.DetectFailures(now);
        if (now >= _ackCheckAt && layout.Rules.AckTimeout is { } timeout)
        {
            _ackCheckAt = now + AckInterval;
            if (_state.Subscribers.Any(one => one.OldestDeliveryAt + timeout <= Now))
            {
                ProposeCommand(new QueueCommand.Expire());
            }
        }
    }
}
