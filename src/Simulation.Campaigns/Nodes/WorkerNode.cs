using Akka.Actor;
using Akka.Configuration;
using Simulation.Campaigns.Network;

namespace Simulation.Campaigns.Nodes;

/// <summary>
/// A worker, which only runs slots and needs no database. It makes only outgoing connections, so it can be
/// behind a firewall or NAT.
/// </summary>
internal sealed class WorkerNode : IClusterNode
{
    /// <summary>
    /// The longest time spent reconnecting after a disconnect. Trials keep running meanwhile.
    /// </summary>
    private static readonly TimeSpan ReconnectTimeoutMax = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(4);

    private readonly string _id;
    private readonly ClusterKey _key;
    private readonly TimeSpan _reconnectTimeout;
    private readonly ActorSystem _system;
    private readonly IActorRef _proxy;
    private readonly Slots _slots;
    private Line _session;
    private volatile bool _isLeaving;
    private volatile bool _isOver;

    private WorkerNode(string id, ClusterKey key, TimeSpan patience, Line line)
    {
        (_id, _key, _session) = (id, key, line);
        _reconnectTimeout = patience < ReconnectTimeoutMax ? patience : ReconnectTimeoutMax;
        _system = ActorSystem.Create(
            ClusterSettings.SystemName,
            ConfigurationFactory.ParseString(ClusterSettings.WorkerConfig)
        );
        _proxy = _system.ActorOf(Props.Create(() => new CampaignProxyActor()));
        _slots = new Slots(_system, _proxy, _proxy);
        _ = RelayAsync();
    }

    /// <inheritdoc/>
    public bool IsOver => _isOver;

    /// <inheritdoc/>
    public bool HasCoordinator => !_isOver;

    /// <summary>Connects to the first coordinator that admits this worker.</summary>
    /// <param name="join">The addresses of coordinators. At least one is required.</param>
    /// <param name="key">The cluster's shared key, or null if the cluster does not use TLS.</param>
    /// <param name="patience">The timeout for joining.</param>
    /// <exception cref="IOException">No coordinator responded in time, or one refused this
    /// worker.</exception>
    public static async Task<WorkerNode> JoinAsync(
        IReadOnlyList<NodeAddress> join,
        ClusterKey key,
        TimeSpan patience
    )
    {
        string id = Guid.NewGuid().ToString("N");
        Line line = await ConnectAsync(join, id, key, patience).ConfigureAwait(false);
        return new WorkerNode(id, key, patience, line);
    }

    /// <inheritdoc/>
    public void AddSlot(Func<string, ITrialRunner?> open) => _slots.Add(open);

    /// <inheritdoc/>
    public Task StopSlotsAsync() => _slots.StopAsync();

    /// <summary>Leaves gracefully, so that the coordinator need not wait for a timeout.</summary>
    public async ValueTask DisposeAsync()
    {
        _isLeaving = true;
        _session.Frames.Write(WorkerMessage.ForWorker(new Leave()).Write());
        _session.Frames.Close();
        await _system
            .Terminate()
            .WaitAsync(LeaveTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _system.Dispose();
    }

    private static async Task<Line> ConnectAsync(
        IReadOnlyList<NodeAddress> join,
        string id,
        ClusterKey key,
        TimeSpan patience
    )
    {
        long begin = Environment.TickCount64;
        while (true)
        {
            TimeSpan left = patience - TimeSpan.FromMilliseconds(Environment.TickCount64 - begin);
            (NodeAddress at, FramedConnection frames) = await CoordinatorConnector
                .ConnectToAnyAsync(join, PeerRole.Worker, key, left)
                .ConfigureAwait(false);
            frames.Write(WorkerMessage.ForWorker(new Hello(id)).Write());
            if (await ReceiveAsync(frames).ConfigureAwait(false) is { Message: Beat beat })
            {
                return new Line(at, frames, beat);
            }

            // The coordinator is starting or stopping, so try again.
            frames.Close();
            await Task.Delay(RetryDelay).ConfigureAwait(false);
        }
    }

    /// <summary>Returns the next message, or null if the connection is closed or times out.</summary>
    private static async Task<WorkerMessage?> ReceiveAsync(FramedConnection frames)
    {
        using var timeout = new CancellationTokenSource(WorkerActor.HeartbeatTimeout);
        try
        {
            byte[]? message = await frames.ReadAsync(timeout.Token).ConfigureAwait(false);
            return message is null ? null : WorkerMessage.Read(message);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Relays messages and reconnects when the connection breaks.</summary>
    private async Task RelayAsync()
    {
        while (!_isLeaving)
        {
            Line line = _session;
            _proxy.Tell(line.Frames);
            while (await ReceiveAsync(line.Frames).ConfigureAwait(false) is { } received)
            {
                if (received.Message is Beat beat)
                {
                    _session = line = line with { Beat = beat };
                    line.Frames.Write(WorkerMessage.ForWorker(new Alive()).Write());
                }
                else
                {
                    _proxy.Tell(received);
                }
            }

            line.Frames.Close();
            if (_isLeaving || await ReconnectAsync(line).ConfigureAwait(false) is not { } next)
            {
                break;
            }

            _session = next;
        }

        _isOver = true;
    }

    /// <summary>
    /// Reconnects to a known coordinator, or returns null if none is left. A restarted coordinator does not
    /// know this worker's slots, so joining it requires a new node.
    /// </summary>
    private async Task<Line?> ReconnectAsync(Line broken)
    {
        IEnumerable<NodeAddress> colleagues = broken.Beat.Colleagues.Select(one => new NodeAddress(
            one.Host,
            one.Port
        ));
        try
        {
            Line line = await ConnectAsync(
                    [.. colleagues.Prepend(broken.At).Distinct()],
                    _id,
                    _key,
                    _reconnectTimeout
                )
                .ConfigureAwait(false);
            if (broken.Beat.Colleagues.Any(one => one.Uid == line.Beat.Uid))
            {
                return line;
            }

            line.Frames.Write(WorkerMessage.ForWorker(new Leave()).Write());
            line.Frames.Close();
        }
        catch (IOException)
        {
            // No coordinator responds.
        }

        return null;
    }

    /// <summary>A connection to a coordinator, with its latest heartbeat.</summary>
    private sealed record Line(NodeAddress At, FramedConnection Frames, Beat Beat);
}
