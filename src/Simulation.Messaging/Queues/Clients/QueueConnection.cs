using Simulation.Components.Calls;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Queues.Brokers;

namespace Simulation.Messaging.Queues.Clients;

/// <summary>A client's connection to a queue broker, which fails over to the next broker.</summary>
/// <remarks>Source: RabbitMQ .NET client guide 7.1, "Automatic Recovery From Network Failures".</remarks>
/// <param name="onSilent">Called when the broker has missed its heartbeats.</param>
internal sealed class QueueConnection(
    ProcessRef client,
    IReadOnlyList<ProcessRef> brokers,
    Func<ProcessRef, Connection> connect,
    TimerFactory createTimer,
    Action onSilent
)
{
    private readonly ProcessRef[] _candidateBrokers = CandidateOrder.SortByProximity(
        client.Node.Place,
        client.Index,
        brokers
    );
    private Connection? _connection;
    private SimTime _lastReceivedAt;
    private int _nextCandidateIndex;

    private ProcessTimer HeartbeatTimer => field ??= createTimer("heartbeat", OnHeartbeatDue);

    private ProcessTimer ReconnectTimer => field ??= createTimer("redial", Connect);

    /// <summary>Whether the connection is established.</summary>
    public bool IsOpen => _connection?.IsOpen == true;

    private SimTime Monotonic => client.Node.Clock.Monotonic;

    /// <summary>Starts connecting to the current broker.</summary>
    public void Connect()
    {
        _connection = connect(_candidateBrokers[_nextCandidateIndex]);
        _lastReceivedAt = Monotonic;
        HeartbeatTimer.Set(Channels.HeartbeatInterval);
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
        HeartbeatTimer.Cancel();
        if (pause is { } delay)
        {
            ReconnectTimer.Set(delay);
        }
        else
        {
            ReconnectTimer.Cancel();
        }
    }

    private void OnHeartbeatDue()
    {
        // The client's RequestedConnectionTimeout equals the heartbeat interval.
        if (!IsOpen || Monotonic - _lastReceivedAt > Channels.HeartbeatTimeout)
        {
            onSilent();
            return;
        }

        Send(new Heartbeat());
        HeartbeatTimer.Set(Channels.HeartbeatInterval);
    }
}
