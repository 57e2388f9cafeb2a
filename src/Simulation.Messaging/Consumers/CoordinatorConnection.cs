using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Groups;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>
/// A member's dedicated connection to its coordinator. If that stops answering, the member looks for another.
/// </summary>
/// <remarks>Source: Kafka's <c>AbstractCoordinator</c> and <c>NetworkClient</c>.</remarks>
/// <param name="groupConfig">The group's configuration.</param>
/// <param name="brokers">The other broker connections and the cluster metadata.</param>
/// <param name="finder">Looks for the coordinator while there is no connection.</param>
/// <param name="connect">Opens a connection to a broker.</param>
/// <param name="clock">The node's clock.</param>
internal sealed class CoordinatorConnection(
    GroupConfig groupConfig,
    BrokerConnections brokers,
    CoordinatorFinder finder,
    Func<int, Connection> connect,
    NodeClock clock,
    TimerFactory createTimer
)
{
    /// <summary>The time by which a join may outlast the rebalance timeout.</summary>
    private static readonly SimDuration JoinMargin = 5.Seconds;

    /// <summary>The requests without a response, oldest first. The broker answers them in order.</summary>
    private readonly Queue<GroupRequest> _unanswered = new();
    private Connection? _connection;
    private SimTime _lastResponseAt;

    /// <summary>The time since which the oldest unanswered request has been the next to be answered.</summary>
    private SimTime _waitingSince;

    /// <summary>Fires when the member gives up its coordinator.</summary>
    private ProcessTimer Timer => field ??= createTimer("coordinator-limit", WatchDeadlines);

    public bool IsOpen => _connection is not null;

    /// <summary>Whether the coordinator has admitted the member, which then sends heartbeats.</summary>
    public bool IsMember { get; set; }

    private bool IsAwaitingJoin => _unanswered.TryPeek(out GroupRequest? oldest) && oldest is JoinGroup;

    private SimTime SessionDeadline =>
        IsMember && !IsAwaitingJoin ? _lastResponseAt + groupConfig.SessionTimeout : SimTime.MaxValue;

    private SimTime RequestDeadline
    {
        get
        {
            SimDuration join = IsAwaitingJoin ? groupConfig.PollIntervalMax + JoinMargin : SimDuration.Zero;
            SimDuration limit = join > brokers.RequestTimeout ? join : brokers.RequestTimeout;
            return _unanswered.Count > 0 ? _waitingSince + limit : SimTime.MaxValue;
        }
    }

    public bool Is(Connection connection) => ReferenceEquals(connection, _connection);

    public void Open(int broker)
    {
        finder.Stop();
        _connection = connect(broker);
        _lastResponseAt = clock.Monotonic;
    }

    /// <summary>Closes the connection if there is one, and looks for the coordinator.</summary>
    public void Close()
    {
        _connection?.Close();
        _connection = null;
        _unanswered.Clear();
        Timer.Cancel();
        finder.Start();
    }

    /// <summary>Closes the connection after a reset or a request timeout, which also refresh the metadata.</summary>
    public void Fail()
    {
        Close();
        brokers.RefreshMetadata();
    }

    /// <summary>Sends a request. Without a coordinator, the caller must repeat it after <see cref="Open"/>.</summary>
    public void Send(GroupRequest request)
    {
        if (_connection is null)
        {
            finder.Start();
            return;
        }

        _waitingSince = _unanswered.Count == 0 ? clock.Monotonic : _waitingSince;
        _unanswered.Enqueue(request);
        _connection.Send(request);
        WatchDeadlines();
    }

    public void OnResponse()
    {
        _lastResponseAt = _waitingSince = clock.Monotonic;
        _unanswered.Dequeue();
        WatchDeadlines();
    }

    /// <summary>
    /// Gives up the coordinator if a deadline has passed. The caller repeats this at every heartbeat, so the timer is
    /// needed only for a deadline before the next one.
    /// </summary>
    public void WatchDeadlines()
    {
        SimTime now = clock.Monotonic;
        (SimTime request, SimTime session) = (RequestDeadline, SessionDeadline);
        SimTime next = request < session ? request : session;
        if (_connection is null || next > now + groupConfig.HeartbeatInterval)
        {
            Timer.Cancel();
        }
        else if (next > now)
        {
            Timer.Set(next - now);
        }
        else if (request < session)
        {
            Fail();
        }
        else
        {
            Close();
        }
    }
}
