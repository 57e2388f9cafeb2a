using System.Net.Sockets;
using Simulation.Applications.Amqp.Routing;
using Simulation.Applications.Amqp.Wire;
using Simulation.Applications.Processes;
using Simulation.Applications.Servers;
using Simulation.Applications.Servers.Native;
using Simulation.Applications.Sockets;
using Simulation.Applications.Threading;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp;

/// <summary>One incarnation of a broker. It is a process of the kernel, so every fault applies to it.</summary>
internal sealed class BrokerProcess(ApplicationHost host, RabbitMqOptions options, MessageLedger ledger)
    : Process,
        IBrokerNode,
        IThreadOwner,
        IHandsOver
{
    /// <summary>The event emitted when a broker starts without messages that it held, confirmed or not.</summary>
    public const string MessagesLost = "messages-lost";

    /// <summary>The maximum delay before syncing changes that need no confirm, as in the queue model.</summary>
    private static readonly SimDuration FlushInterval = 200.Milliseconds;

    /// <summary>The time that clients get to read the notice of a shutdown before their sockets close.</summary>
    private static readonly SimDuration StopDuration = 1.Seconds;

    /// <summary>RabbitMQ's other ports, on which the broker listens only to name the missing feature.</summary>
    private static readonly (int Port, string Feature)[] OtherPorts =
    [
        (5671, "AMQP over TLS"),
        (5552, "the stream protocol"),
        (15672, "the management API"),
    ];

    private readonly List<TcpSocket> _listeners = [];
    private readonly List<BrokerLink> _links = [];
    private ProcessScheduler _sockets = null!;
    private BrokerStore _store = null!;
    private Broker _broker = null!;
    private ProcessTimer _inputTimer = null!;
    private ProcessTimer _deadlineTimer = null!;
    private ProcessTimer _flushTimer = null!;
    private SimTime? _stoppingSince;
    private long _idCount;

    public bool DelaysStop => !(World.Loop.Now - _stoppingSince >= StopDuration);

    SimTime IBrokerNode.Now => Now;

    SimTime IBrokerNode.Monotonic => Monotonic;

    public long UnixSeconds => (long)((host.StartDate - DateTime.UnixEpoch).TotalSeconds + Now.TotalSeconds);

    public long NextId() => ((long)Address.Incarnation << 40) + ++_idCount;

    public void Store(long id, object? value) => _store.Write(id, value);

    public void AfterSync(Action action) => _store.AfterSync(action);

    public void Log(string line) => host.AddLine(Address, line, isError: false);

    public override string Describe() =>
        $"{_links.Count} connections, {_broker.Queues.Count()} queues, "
        + $"{_broker.Queues.Sum(queue => queue.ReadyCount)} ready messages";

    // The process has sockets, but no application threads.
    void IThreadOwner.OnThreadEntered() { }

    void IThreadOwner.OnUnhandledException(Exception exception) => World.Loop.Fail(exception);

    internal override void OnShutDown() => _store.PageCache.Sync();

    internal override void OnKilled()
    {
        StopListening();
        _links.ForEach(link => link.Abort());
        _sockets.End();
    }

    protected override void OnStart()
    {
        _sockets = new ProcessScheduler(host.Scheduler, Address, this, seed: 0);
        _inputTimer = CreateTimer("input", () => Serve(Receive));
        _deadlineTimer = CreateTimer("deadline", () =>
            Serve(() => _links.ForEach(link => link.Session.CheckTimers()))
        );
        _store = new BrokerStore(Disk, Address);
        _flushTimer = CreateTimer("flush", () => Serve(_store.Flush));
        CreateDrainTimer(HandleDrain);
        foreach (int port in OtherPorts.Select(other => other.Port).Prepend(RabbitMqOptions.Port))
        {
            _listeners.Add(ServerRelay.Listen(host.Network, _sockets, port, OnSocketChanged));
        }

        _broker = new Broker(this, ledger);
        Serve(Recover);
    }

    protected override void OnMessage(ProcessRef source, object message) { }

    protected override void OnMessage(Connection connection, object message) =>
        (connection.Owner as TcpStream)?.OnData((TcpData)message);

    protected override void OnConnected(Connection connection) =>
        (connection.Owner as TcpStream)?.OnConnected();

    protected override void OnReset(Connection connection) =>
        (connection.Owner as TcpStream)?.OnDisconnected();

    protected override void OnSynced(long ticket) => Serve(_store.RunSynced);

    private void OnSocketChanged()
    {
        if (!_inputTimer.IsSet)
        {
            _inputTimer.Set(options.ServiceTime * Address.Node.Slowness);
        }
    }

    private void Recover()
    {
        if (_broker.Recover(_store.Values, World.Loop.Now) is > 0 and var lost)
        {
            Announce(MessagesLost, $"{lost}");
            Log($"started without {lost} of its messages, which were transient or not on the disk");
        }

        _store.Flush();
    }

    private void Receive()
    {
        foreach (TcpSocket listener in _listeners)
        {
            while (listener.Accept(out TcpSocket? socket) == SocketError.Success)
            {
                if (
                    Array.Find(OtherPorts, other => other.Port == listener.Local!.Port).Feature is { } feature
                )
                {
                    throw new UnsupportedFeatureException(feature);
                }

                socket!.Observer = OnSocketChanged;
                _links.Add(new BrokerLink(socket, _broker, options));
            }
        }

        _links.ForEach(link => link.Receive());
    }

    /// <summary>Handles an event, sends the resulting output and sets the timers.</summary>
    private void Serve(Action handle)
    {
        try
        {
            handle();
            _broker.Expire();
            if (_store.IsUrgent)
            {
                _store.Flush();
            }

            for (bool hasChanged = true; hasChanged; _links.RemoveAll(link => link.IsClosed))
            {
                hasChanged = _links.Aggregate(false, (any, link) => link.Send() || any);
            }
        }
        catch (UnsupportedFeatureException feature)
        {
            // An application could catch an AMQP error and pass, so the whole run ends as unknown.
            throw new ServerException(
                $"An application used {feature.Message} on {Address.GroupName}, which simlab does not simulate. "
                    + "See 'simlab explain amqp-broker'."
            );
        }

        if (
            Broker.Sooner(_broker.Queues.Min(queue => queue.DueIn), _links.Min(link => link.Session.DueIn)) is
            { } delay
        )
        {
            _deadlineTimer.Set(delay > 1.Microseconds ? delay : 1.Microseconds);
        }

        if (_store.IsDirty && !_flushTimer.IsSet)
        {
            _flushTimer.Set(FlushInterval);
        }
    }

    private void HandleDrain()
    {
        if (Address.Node.IsDraining && _stoppingSince is null)
        {
            _stoppingSince = World.Loop.Now;
            Serve(ShutDown);
        }
        else if (!Address.Node.IsDraining && _stoppingSince is not null)
        {
            // The stop has been cancelled.
            Exit(restartAfter: SimDuration.Zero);
        }
    }

    private void ShutDown()
    {
        var reason = new AmqpException(
            ReplyCode.ConnectionForced,
            "broker forced connection closure with reason 'shutdown'"
        );
        StopListening();
        _links.ForEach(link => link.Session.Fail(reason, Method.None));
        foreach (BrokerQueue queue in _broker.Queues)
        {
            queue.StoreDeliveryFlags();
        }

        _store.Flush();
    }

    private void StopListening()
    {
        _listeners.ForEach(listener => listener.Close(isAbortive: true));
        _listeners.Clear();
    }
}
