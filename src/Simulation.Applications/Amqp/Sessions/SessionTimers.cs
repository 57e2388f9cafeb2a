using Simulation.Applications.Amqp.Routing;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Sessions;

/// <summary>The heartbeats and timeouts of a connection, with RabbitMQ's default intervals.</summary>
internal sealed class SessionTimers(IBrokerNode node)
{
    private static readonly SimDuration HandshakeTimeout = 10.Seconds;
    private static readonly SimDuration ClosingTimeout = 30.Seconds;
    private static readonly SimDuration ChannelTickInterval = 60.Seconds;

    private SimTime? _handshakeEndsAt = node.Monotonic + HandshakeTimeout;
    private SimTime? _tickAt = node.Monotonic + ChannelTickInterval;
    private SimTime? _sendAt;
    private SimTime? _checkAt;
    private SimDuration _heartbeat;
    private int _checksSinceInput;

    public SimDuration? DueIn =>
        new[] { _handshakeEndsAt, _tickAt, _sendAt, _checkAt }.Min() - node.Monotonic;

    /// <summary>Starts the heartbeats, unless the negotiated timeout is zero.</summary>
    public void StartHeartbeats(SimDuration timeout)
    {
        if (timeout > SimDuration.Zero)
        {
            (_heartbeat, _sendAt, _checkAt) = (
                timeout,
                node.Monotonic + timeout / 2,
                node.Monotonic + timeout
            );
        }
    }

    public void OnReceived() => _checksSinceInput = 0;

    public void OnOpened() => _handshakeEndsAt = null;

    public void OnClosing() => _handshakeEndsAt = node.Monotonic + ClosingTimeout;

    /// <summary>Returns why the connection has timed out, or null. Two whole periods must have had no input.</summary>
    public string? CheckTimeout() =>
        _handshakeEndsAt <= node.Monotonic ? "handshake timeout"
        : Take(ref _checkAt, _heartbeat) && ++_checksSinceInput > 2
            ? $"missed heartbeats from client, timeout: {_heartbeat}"
        : null;

    /// <summary>Returns whether a heartbeat is due, and if so schedules the next one.</summary>
    public bool TakeHeartbeat() => Take(ref _sendAt, _heartbeat / 2);

    /// <summary>Returns whether the check of consumer timeouts is due, and if so schedules the next one.</summary>
    public bool TakeChannelTick() => Take(ref _tickAt, ChannelTickInterval);

    private bool Take(ref SimTime? dueAt, SimDuration interval)
    {
        bool isDue = dueAt <= node.Monotonic;
        dueAt = isDue ? node.Monotonic + interval : dueAt;
        return isDue;
    }
}
