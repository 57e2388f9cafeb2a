using Simulation.Components.Queues.State;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>A follower's connection to the leader of its queue.</summary>
/// <param name="retry">The reconnect timer.</param>
internal sealed class LeaderLink(QueueReplica broker, ProcessTimer retry)
{
    /// <summary>The delay before reconnecting to a broker that is not yet the leader.</summary>
    private static readonly SimDuration RetryPause = 100.Milliseconds;

    private ProcessRef? _leader;
    private Connection? _connection;
    private SimTime _lastReceivedAt;
    private SimTime _nextHeartbeatAt;

    /// <summary>Connects to the leader if it is known and has changed.</summary>
    public void Follow(ProcessRef? leader)
    {
        if (leader is null || ReferenceEquals(leader, _leader))
        {
            return;
        }

        _connection?.Close();
        _connection = null;
        _leader = leader;
        Connect();
    }

    /// <summary>Returns whether a connection is the one to the leader.</summary>
    public bool Owns(Connection connection) => ReferenceEquals(connection, _connection);

    /// <summary>
    /// Forwards an entry to the leader. If disconnected, the entry is sent on reconnection.
    /// </summary>
    public void Send(QueueEntry entry) => _connection?.Send(entry);

    /// <summary>Records that a message arrived from the leader.</summary>
    public void RecordActivity() => _lastReceivedAt = broker.Time;

    /// <summary>Closes the connection and schedules a reconnect.</summary>
    public void Disconnect()
    {
        _connection?.Close();
        _connection = null;
        retry.Set(RetryPause);
    }

    /// <summary>Reconnects if there is still no connection.</summary>
    public void Retry()
    {
        if (_connection is null)
        {
            Connect();
        }
    }

    /// <summary>Sends a heartbeat if one is due, or disconnects if the leader has timed out.</summary>
    public void SendHeartbeat(SimTime now)
    {
        if (_connection is null || now < _nextHeartbeatAt)
        {
            return;
        }

        _nextHeartbeatAt = now + FollowerLinks.HeartbeatInterval;
        if (now - _lastReceivedAt > FollowerLinks.HeartbeatTimeout)
        {
            Disconnect();
        }
        else
        {
            _connection.Send(new Heartbeat());
        }
    }

    private void Connect()
    {
        if (_leader is null || ReferenceEquals(_leader, broker.Ref))
        {
            return;
        }

        _lastReceivedAt = broker.Time;
        _connection = broker.ConnectTo(_leader);
        _connection.Send(broker.CreateHello());
        foreach (QueueEntry entry in broker.OpenRequests)
        {
            _connection.Send(entry);
        }
    }
}
