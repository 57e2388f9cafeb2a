using Simulation.Kernel.Events;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>What happens to a new connection when the connection limit is reached.</summary>
internal enum WhenFull
{
    /// <summary>The connection is refused immediately.</summary>
    Refuse,

    /// <summary>The connection waits until another one closes.</summary>
    Wait,
}

/// <summary>The options of the <c>connection-exhaustion</c> fault.</summary>
internal sealed record ConnectionExhaustionOptions : NodeTarget
{
    [Option(
        "The maximum number of open connections per node. Each pair of processes that exchange "
            + "messages without an explicit connection counts as one.",
        Min = "1",
        Max = "100000"
    )]
    public int Limit { get; init; } = 4;

    [Option(
        "The idle timeout after which a pair of processes without an explicit connection stops "
            + "counting toward the limit.",
        Min = "1ms"
    )]
    public SimDuration Idle { get; init; } = 1.Seconds;

    [Option("Whether a connection over the limit is refused immediately or waits until another one closes.")]
    public WhenFull WhenFull { get; init; } = WhenFull.Refuse;
}

/// <summary>
/// A fault that limits the connections of nodes, like a connection leak or a low file descriptor limit.
/// </summary>
internal sealed class ConnectionExhaustion(ConnectionExhaustionOptions options) : Fault
{
    private PoolRule? _rule;
    private string _target = "";

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ConnectionExhaustionOptions>(
            "connection-exhaustion",
            "Limits the number of connections per node. Connections over the limit are refused or "
                + "have to wait.",
            options => new ConnectionExhaustion(options)
        ) with
        {
            Class = FaultClass.Client,
            Swarm = new(draw => draw.Number("limit", 2, 8).OneOf("when-full", "refuse", "wait").AtOneNode()),
        };

    /// <inheritdoc/>
    public override string Target => _target;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        IReadOnlyList<Node> nodes = options.SelectNodes(context);
        _target = string.Join(" ", nodes.Select(node => node.Name));
        _rule = new PoolRule(options, nodes, context);
        context.World.Network.AddRule(_rule);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        context.World.Network.RemoveRule(_rule!);
        _rule!.ReleaseAll();
    }

    private sealed class PoolRule : PacketRule
    {
        private readonly ConnectionExhaustionOptions _options;
        private readonly FaultContext _context;
        private readonly FaultEffect.Tally _refusedTally;
        private readonly FaultEffect.Tally _waitedTally;
        private readonly Pool?[] _pools;
        private readonly List<Packet> _waitingPackets = [];
        private bool _isRetryScheduled;

        public PoolRule(ConnectionExhaustionOptions options, IReadOnlyList<Node> nodes, FaultContext context)
        {
            _options = options;
            _context = context;
            _refusedTally = context.Effect.Of("connection refused", "connections refused");
            _waitedTally = context.Effect.Of("message kept waiting", "messages kept waiting");
            _pools = new Pool?[context.World.Topology.Nodes.Count];
            foreach (Node node in nodes)
            {
                _pools[node.Index] = new Pool(node, options);
            }
        }

        public override PacketFate Decide(in Packet packet)
        {
            if (packet.Message is Refusal || Admits(packet))
            {
                return PacketFate.Pass;
            }

            if (_options.WhenFull == WhenFull.Refuse)
            {
                _refusedTally.Add();
                _context.World.Network.Refuse(packet);
                return PacketFate.Held;
            }

            _waitedTally.Add();
            _waitingPackets.Add(packet);
            ScheduleRetry();
            return PacketFate.Held;
        }

        /// <summary>Releases all waiting packets.</summary>
        public void ReleaseAll()
        {
            Packet[] waiting = [.. _waitingPackets];
            _waitingPackets.Clear();
            foreach (Packet packet in waiting)
            {
                _context.World.Network.Release(packet);
            }
        }

        /// <summary>Returns whether both nodes already have a connection for the packet or can open one.</summary>
        private bool Admits(in Packet packet)
        {
            Node source = packet.Source.Node;
            Node target = packet.Target.Node;
            if (ReferenceEquals(source, target))
            {
                return true;
            }

            SimTime now = _context.World.Loop.Now;
            Pool? first = PoolOf(source);
            Pool? second = PoolOf(target);
            if (packet.Connection is { } end)
            {
                return !ReferenceEquals(packet.Message, ConnectionSignal.Syn)
                    || (first?.HasCapacityFor(end, now) != false && second?.Admit(end.Peer, now) != false);
            }

            (int, int) pair = (
                Math.Min(packet.Source.Index, packet.Target.Index),
                Math.Max(packet.Source.Index, packet.Target.Index)
            );
            if (first?.HasCapacity(pair, now) == false || second?.HasCapacity(pair, now) == false)
            {
                return false;
            }

            first?.Use(pair, now);
            second?.Use(pair, now);
            return true;
        }

        /// <summary>
        /// Returns the node's pool, or null if it has no limit. Nodes added after injection have none.
        /// </summary>
        private Pool? PoolOf(Node node) => node.Index < _pools.Length ? _pools[node.Index] : null;

        private void ScheduleRetry()
        {
            if (!_isRetryScheduled && _waitingPackets.Count > 0)
            {
                _isRetryScheduled = true;
                _context.World.Loop.After(_options.Idle / 10, new RetryEvent(this));
            }
        }

        /// <summary>Releases the packets that can now get a connection, oldest first.</summary>
        private void ReleaseAdmitted()
        {
            _isRetryScheduled = false;
            List<Packet> admitted = _waitingPackets.FindAll(packet => Admits(packet));
            _waitingPackets.RemoveAll(packet => admitted.Contains(packet));
            foreach (Packet packet in admitted)
            {
                _context.World.Network.Release(packet);
            }

            ScheduleRetry();
        }

        private sealed class RetryEvent(PoolRule rule) : SimEvent
        {
            public override void Fire(object? message, object? sender, long tag) => rule.ReleaseAdmitted();
        }
    }

    /// <summary>
    /// Counts one node's connections: the explicit ones, plus one for each pair of processes that exchange
    /// messages without a connection.
    /// </summary>
    private sealed class Pool(Node node, ConnectionExhaustionOptions options)
    {
        private readonly SortedDictionary<(int, int), SimTime> _lastUsedAt = [];

        /// <summary>The local endpoints whose connection requests were admitted but not yet accepted.</summary>
        private readonly List<Connection> _pendingConnections = [];

        public bool HasCapacity((int, int) pair, SimTime now) =>
            _lastUsedAt.ContainsKey(pair) || HasCapacity(CountConnections(), now);

        public void Use((int, int) pair, SimTime now) => _lastUsedAt[pair] = now;

        /// <summary>Returns whether the endpoint fits within the limit, without counting it twice.</summary>
        public bool HasCapacityFor(Connection end, SimTime now) =>
            HasCapacity(
                CountConnections() - (end.IsListening || _pendingConnections.Contains(end) ? 1 : 0),
                now
            );

        /// <summary>Reserves a connection for a local endpoint. Returns false if the limit is reached.</summary>
        public bool Admit(Connection end, SimTime now)
        {
            if (!HasCapacityFor(end, now))
            {
                return false;
            }

            if (!end.IsListening && !_pendingConnections.Contains(end))
            {
                _pendingConnections.Add(end);
            }

            return true;
        }

        private int CountConnections()
        {
            _pendingConnections.RemoveAll(end => end.WasAccepted || end.Peer.Sender.IsStopped);
            return node.ConnectionCount + _pendingConnections.Count;
        }

        private bool HasCapacity(int connectionCount, SimTime now)
        {
            if (_lastUsedAt.Count + connectionCount < options.Limit)
            {
                return true;
            }

            (int, int)[] closed =
            [
                .. _lastUsedAt.Where(use => now - use.Value > options.Idle).Select(use => use.Key),
            ];
            foreach ((int, int) other in closed)
            {
                _lastUsedAt.Remove(other);
            }

            return _lastUsedAt.Count + connectionCount < options.Limit;
        }
    }
}
