using Simulation.Components.Queues.State;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>
/// The queue leader's connections to the other brokers. It routes deliveries to their clients and detects
/// unreachable brokers.
/// </summary>
/// <param name="broker">The leader.</param>
/// <param name="count">The number of brokers.</param>
/// <param name="disconnectedTimeout">How long the consumers of an unreachable broker keep their
/// messages.</param>
internal sealed class FollowerLinks(
    QueueReplica broker,
    QueueState state,
    int count,
    SimDuration disconnectedTimeout
)
{
    /// <summary>
    /// Erlang's <c>net_ticktime</c>, after which an unresponsive broker is considered dead.
    /// </summary>
    public static readonly SimDuration HeartbeatTimeout = 60.Seconds;

    /// <summary>The heartbeat interval, which is a quarter of the timeout.</summary>
    public static readonly SimDuration HeartbeatInterval = HeartbeatTimeout / 4;

    /// <summary>How long the leader waits for a broker to connect before suspecting it.</summary>
    private static readonly SimDuration ConnectGracePeriod = 1.Seconds;

    private readonly Link[] _links = [.. Enumerable.Range(0, count).Select(_ => new Link())];

    /// <summary>Resets all links when this broker becomes leader.</summary>
    public void Begin(SimTime now)
    {
        foreach (Link link in _links)
        {
            link.Connection = null;
            link.LostAt = now;
        }
    }

    /// <summary>Closes all links when this broker loses leadership.</summary>
    public void End()
    {
        foreach (Link link in _links)
        {
            link.Connection?.Close();
            link.Connection = null;
        }
    }

    /// <summary>
    /// Accepts a broker's connection, resends the deliveries that its consumers missed and reports its
    /// progress.
    /// </summary>
    public void OnHello(Connection connection, Hello hello)
    {
        Link link = _links[hello.Broker];
        link.Connection = connection;
        link.Incarnation = hello.Incarnation;
        link.LastReceivedAt = broker.Time;
        link.LastReported = null;
        foreach ((long number, long lastTag) in hello.Tags)
        {
            Redeliver(hello, number, lastTag);
        }

        if (state.Subscribers.Any(one => one.Id.Broker == hello.Broker && one.IsSuspected))
        {
            broker.ProposeCommand(new QueueCommand.Trust(hello.Broker));
        }

        ReportProgress();
    }

    /// <summary>Records activity on a connection. Returns false if it is not a broker's.</summary>
    public bool TryRecordActivity(Connection connection)
    {
        if (Find(connection) is not { } link)
        {
            return false;
        }

        link.LastReceivedAt = broker.Time;
        return true;
    }

    /// <summary>Handles a lost connection.</summary>
    public void OnDisconnected(Connection connection)
    {
        if (Find(connection) is { } link)
        {
            link.Connection = null;
            link.LostAt = broker.Time;
        }
    }

    /// <summary>
    /// Sends a message to a broker if it is connected in the incarnation that the queue has registered.
    /// </summary>
    public void Send(int target, object message)
    {
        if (_links[target].Incarnation == state.ProgressOf(target).Incarnation)
        {
            _links[target].Connection?.Send(message);
        }
    }

    /// <summary>
    /// Sends each broker its last applied request number and whether the queue is full, if either changed.
    /// </summary>
    public void ReportProgress()
    {
        for (int target = 0; target < _links.Length; target++)
        {
            Link link = _links[target];
            BrokerProgress progress = state.ProgressOf(target);
            long last = progress.Incarnation == link.Incarnation ? progress.Last : 0;
            if (link.Connection is not null && link.LastReported != (last, state.IsFull))
            {
                link.LastReported = (last, state.IsFull);
                link.Connection.Send(new Progressed(last, state.IsFull));
            }
        }
    }

    /// <summary>
    /// Suspects unreachable brokers, and requeues their consumers' messages after the timeout.
    /// </summary>
    public void DetectFailures(SimTime now)
    {
        for (int target = 0; target < _links.Length; target++)
        {
            Link link = _links[target];
            if (target == broker.Number)
            {
                continue;
            }

            if (link.Connection is not null && now - link.LastReceivedAt > HeartbeatTimeout)
            {
                link.Connection.Close();
                OnDisconnected(link.Connection);
            }

            if (link.Connection is null && now - link.LostAt >= ConnectGracePeriod)
            {
                CheckLostFollower(target, now - link.LostAt);
            }
        }
    }

    private void CheckLostFollower(int target, SimDuration since)
    {
        List<Subscriber> consumers = [.. state.Subscribers.Where(one => one.Id.Broker == target)];
        if (consumers.Exists(one => !one.IsSuspected))
        {
            broker.ProposeCommand(new QueueCommand.Suspect(target));
        }

        if (since >= disconnectedTimeout && consumers.Exists(one => one.Unacked.Count > 0))
        {
            broker.ProposeCommand(new QueueCommand.Release(target));
        }
    }

    private void Redeliver(Hello hello, long number, long lastTag)
    {
        if (
            state.ProgressOf(hello.Broker).Incarnation == hello.Incarnation
            && state.Find(new SubscriberId(hello.Broker, number)) is { } subscriber
        )
        {
            foreach (
                (long tag, UnackedMessage taken) in subscriber.Unacked.Where(taken => taken.Key > lastTag)
            )
            {
                Send(hello.Broker, new Assigned(subscriber.Id.Number, tag, taken.Message));
            }
        }
    }

    private Link? Find(Connection connection) =>
        Array.Find(_links, link => ReferenceEquals(link.Connection, connection));

    private sealed class Link
    {
        public Connection? Connection { get; set; }

        public int Incarnation { get; set; }

        public SimTime LastReceivedAt { get; set; }

        public SimTime LostAt { get; set; }

        public (long Last, bool IsFull)? LastReported { get; set; }
    }
}
