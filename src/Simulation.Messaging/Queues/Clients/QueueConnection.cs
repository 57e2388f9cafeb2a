using Simulation.Components.Calls;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Queues.Brokers;

namespace Simulation.Messaging.Queues.Clients;

/// <summary>A client's connection to a queue broker, which fails over to the next broker.</summary>
/// <remarks>Source: RabbitMQ .NET client guide 7.1, "Automatic Recovery From Network Failures".</remarks>
internal sealed class QueueConnection(
    ProcessRef client,
    IReadOnlyList<ProcessRef> brokers,
    Func<ProcessRef, Connection> connect,
    Func<string, ProcessTimer> createTimer
)
{
    private readonly ProcessRef[] _candidateBrokers = CandidateOrder.SortByProximity(
        client.Node.Place,
        client.Index,
        brokers
    );
    private readonly ProcessTimer _reconnectTimer = createTimer("redial");
    private readonly ProcessTimer _heartbeatTimer = createTimer("heartbeat");
    private Connection? _connection;
    private SimTime _lastReceivedAt;
    private int _nextCandidateIndex;

    /// <summary>Whether the connection is established.</summary>
    public bool IsOpen => _connection?.IsOpen == true;

    private SimTime Monotonic => client.Node.Clock.Monotonic;

    /// <summary>Starts connecting to the current broker.</summary>
    public void Connect()
    {
        _connection = connect(_candidateBrokers[_nextCandidateIndex]);
        _lastReceivedAt = Monotonic;
        _heartbeatTimer.Set(Channels.HeartbeatInterval);
    }

    /// <summary>Returns whether a connection is the current one.</summary>
    public bool Owns(Connection connection) => ReferenceEquals(connection, _connection);

    /// <summary>Sends a message. A connection must exist.</summary>
    public void Send(object message) => _connection!.Send(message);

    /// <summary>Records that a message arrived from the broker.</summary>
    public void RecordActivity() => _lastReceivedAt = Monotonic;

    /// <summary>Closes the connection and connects to the next broker after a delay, unless that is null.</summary>
    public void Disconnect(SimDuration? pause)
    {
        _connection?.Close();
        _connection = null;
        _nextCandidateIndex = (_nextCandidateIndex + 1) % _candidateBrokers.Length;
        _heartbeatTimer.Cancel();
        if (pause is { } delay)
        {
            _reconnectTimer.Set(delay);
        }
        else
        {
            _reconnectTimer.Cancel();
        }
    }

    /// <summary>
    /// Handles an expired timer. Returns false if this instance does not own it. If <c>isDead</c> is set, the
    /// broker has timed out and the client must disconnect.
    /// </summary>
    public bool TryExpire(ProcessTimer timer, out bool isDead)
    {
        isDead = false;
        if (ReferenceEquals(timer, _reconnectTimer))
        {
            Connect();
            return true;
        }

        if (!ReferenceEquals(timer, _heartbeatTimer))
        {
            return false;
        }

        // The client's RequestedConnectionTimeout equals the heartbeat interval.
        isDead = !IsOpen || Monotonic - _lastReceivedAt > Channels.HeartbeatTimeout;
        if (!isDead)
        {
            Send(new Heartbeat());
            _heartbeatTimer.Set(Channels.HeartbeatInterval);
        }

        return true;
    }
}
