using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Queues.State;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>Publishes dead-lettered messages to the dead-letter queue as a client of that queue.</summary>
/// <remarks>Source: RabbitMQ 4.3 documentation, "Quorum Queues", "Dead Lettering".</remarks>
/// <param name="broker">The source queue's leader.</param>
/// <param name="queue">The source queue's name.</param>
/// <param name="target">The dead-letter queue.</param>
internal sealed class DeadLetterPublisher(IQueueBroker broker, string queue, QueueLayout target)
{
    /// <summary>RabbitMQ's <c>dead_letter_worker_consumer_prefetch</c>.</summary>
    private const int InFlightMax = 32;

    private readonly CallIdAllocator _callIds = CallIdAllocator.Of(broker.Ref.World);
    private readonly WriteRecorder _writes = WriteLedger
        .Of(broker.Ref.World)
        .RecorderFor(queue, target.Name, "", WriteKind.DeadLetter);

    /// <summary>The message ID and write number of each unconfirmed publish, by publish number.</summary>
    private readonly SortedDictionary<long, (long Id, int Write)> _inFlight = [];
    private readonly HashSet<long> _sentMessageIds = [];
    private ProcessRef[] _candidateBrokers = [];
    private Connection? _connection;
    private SimTime _nextHeartbeatAt;
    private SimTime _notBefore;
    private long _lastPublishNumber;

    /// <summary>Publishes a message without a confirm (at most once).</summary>
    /// <remarks>The source queue has removed the message, so the audit counts the publish as acknowledged.</remarks>
    public void Send(HeldMessage message, DeathReason reason) =>
        _writes.Completed(Publish(new DeadMessage(message, reason), wantsConfirm: false), Outcome.Succeeded);

    /// <summary>
    /// Publishes retained messages with confirms (at least once), oldest first, up to the in-flight limit.
    /// </summary>
    public void Send(IEnumerable<DeadMessage> dead)
    {
        if (broker.Time < _notBefore || _inFlight.Count >= InFlightMax)
        {
            return;
        }

        foreach (DeadMessage message in dead)
        {
            if (_inFlight.Count >= InFlightMax)
            {
                return;
            }

            if (_sentMessageIds.Add(message.Message.Id))
            {
                int write = Publish(message, wantsConfirm: true);
                _inFlight.Add(_lastPublishNumber, (message.Message.Id, write));
            }
        }
    }

    /// <summary>Returns whether a connection is the one to the dead-letter queue.</summary>
    public bool Owns(Connection connection) => ReferenceEquals(connection, _connection);

    /// <summary>Handles a confirm. Returns the message's ID if the dead-letter queue accepted it.</summary>
    public long? OnConfirm(Confirmed confirmed)
    {
        if (!_inFlight.Remove(confirmed.Number, out (long Id, int Write) sent))
        {
            return null;
        }

        _writes.Completed(sent.Write, confirmed.IsAck ? Outcome.Succeeded : Outcome.Refused);
        if (confirmed.IsAck)
        {
            return sent.Id;
        }

        _sentMessageIds.Remove(sent.Id);
        _notBefore = broker.Time + 1.Seconds;
        return null;
    }

    /// <summary>Stops tracking a message that has left the source queue.</summary>
    public void Forget(long id) => _sentMessageIds.Remove(id);

    /// <summary>
    /// Clears all state when leadership is lost. The next leader resends the retained messages.
    /// </summary>
    public void Reset()
    {
        _connection?.Close();
        ClearConnection();
    }

    /// <summary>Handles a lost connection. Returns false if it was not to the dead-letter queue.</summary>
    public bool TryHandleReset(Connection connection)
    {
        if (!Owns(connection))
        {
            return false;
        }

        _candidateBrokers = [.. _candidateBrokers.Skip(1), _candidateBrokers[0]];
        _notBefore = broker.Time + 1.Seconds;
        ClearConnection();
        return true;
    }

    /// <summary>Sends a heartbeat if one is due.</summary>
    public void SendHeartbeat(SimTime now)
    {
        if (_connection is not null && now >= _nextHeartbeatAt)
        {
            _nextHeartbeatAt = now + Channels.HeartbeatInterval;
            _connection.Send(new Heartbeat());
        }
    }

    private void ClearConnection()
    {
        _connection = null;
        _inFlight.Clear();
        _sentMessageIds.Clear();
    }

    /// <summary>Publishes a dead letter, and returns its write number.</summary>
    private int Publish(in DeadMessage dead, bool wantsConfirm)
    {
        if (_candidateBrokers.Length == 0)
        {
            _candidateBrokers = CandidateOrder.SortByProximity(
                broker.Ref.Node.Place,
                broker.Ref.Index,
                target.Brokers
            );
        }

        _connection ??= broker.ConnectTo(_candidateBrokers[0]);
        QueuedMessage message = dead.Message.Message with
        {
            Write = _callIds.Next(),
            Death = new Death(queue, dead.Reason),
        };
        _writes.Sent(message.Write, dead.Message.Message.Write);
        _connection.Send(new Publish(++_lastPublishNumber, message, wantsConfirm));
        return message.Write;
    }
}
