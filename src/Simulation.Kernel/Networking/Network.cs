using System.Runtime.CompilerServices;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Networking;

/// <summary>Carries messages between processes: the rules in force decide first, then the link.</summary>
public sealed class Network
{
    private readonly World _world;
    private readonly Counter _sent;
    private readonly Counter _dropped;
    private readonly Counter _duplicated;
    private readonly Counter _sentBytes;
    private PacketRule[] _rules = [];
    private long _connectionCount;
    private LostMessage? _repeated;

    internal Network(World world)
    {
        _world = world;
        _sent = world.Metrics.Counter("network.sent");
        _dropped = world.Metrics.Counter("network.dropped");
        _duplicated = world.Metrics.Counter("network.duplicated");
        _sentBytes = world.Metrics.Counter("network.sent-bytes");
        Delivered = world.Metrics.Counter("network.delivered");
    }

    /// <summary>The rules in force, in the order in which they are asked.</summary>
    public IReadOnlyList<PacketRule> Rules => _rules;

    /// <summary>Messages by node and bytes by link, with their time; null unless somebody wanted
    /// that.</summary>
    public MessageCounts? Counts { get; private set; }

    internal Counter Delivered { get; }

    /// <summary>Counts messages by node, and bytes by link, with their time from now on.</summary>
    public void CountByTime() => Counts ??= new MessageCounts(_world.Loop);

    /// <summary>Puts a rule into force, behind those that are.</summary>
    public void AddRule(PacketRule rule) => _rules = [.. _rules, rule];

    /// <summary>Takes a rule out of force.</summary>
    public void RemoveRule(PacketRule rule) =>
        _rules = [.. _rules.Where(other => !ReferenceEquals(other, rule))];

    /// <summary>Sends a message: it arrives later, twice, or never.</summary>
    public void Send(ProcessRef source, ProcessRef target, object message, long sizeBytes)
    {
        CountSent(source, target, message, sizeBytes);
        if (source.SharesHostWith(target))
        {
            target.DeliverAfter(SimDuration.Zero, message, source);
            return;
        }

        SimDuration extra = SimDuration.Zero;
        if (_rules.Length > 0 && !PassesRules(new Packet(source, target, message, sizeBytes), out extra))
        {
            return;
        }

        Transmit(source, target, message, sizeBytes, extra);
    }

    /// <summary>Sends a message that a rule held: the rules are not asked again.</summary>
    public void Release(in Packet packet)
    {
        if (packet.SlotLife != packet.Target.SlotLife)
        {
            Lose(packet, "target has ended");
        }
        else if (packet.Connection is not { } connection)
        {
            Transmit(packet.Source, packet.Target, packet.Message, packet.SizeBytes, SimDuration.Zero);
        }
        else if (Cross(packet) is { } delay)
        {
            connection.Arrive(packet, delay);
        }
    }

    /// <summary>Sends a message again that was lost.</summary>
    internal void Repeat(LostMessage lost)
    {
        _repeated = lost;
        Send(lost.Packet.Source, lost.Packet.Target, lost.Packet.Message, lost.Packet.SizeBytes);
        _repeated = null;
    }

    /// <summary>Turns a message back: its sender learns of it as soon as word can come back.</summary>
    public void Refuse(in Packet packet)
    {
        Lose(packet, "refused");
        SimDuration there =
            _world.Topology.LinkBetween(packet.Source, packet.Target).Delay(_world.Loop.Now, 0)
            ?? SimDuration.Zero;
        if (packet.Connection is { } connection)
        {
            connection.BeRefused(there);
            return;
        }

        Transmit(packet.Target, packet.Source, new Refusal(packet.Target, packet.Message), 0, there);
    }

    /// <summary>
    /// A message has come to a node whose process does not run. A dead machine says nothing; one that lives refuses, as
    /// a port does on which nobody listens.
    /// </summary>
    internal void TurnAway(ProcessRef source, ProcessRef target, object message)
    {
        Drop(source, target, message, target.Node.IsSilent ? "target is down" : "nobody listens");
        if (target.Node.IsSilent || message is Refusal)
        {
            return;
        }

        var refusal = new Refusal(target, message);
        SimDuration extra = SimDuration.Zero;
        if (_rules.Length == 0 || PassesRules(new Packet(target, source, refusal, SizeBytes: 0), out extra))
        {
            Transmit(target, source, refusal, 0, extra);
        }
    }

    /// <summary>Sends a segment: how long it takes, or null where it is lost or a rule holds it.</summary>
    internal SimDuration? Carry(in Packet segment)
    {
        CountSent(segment.Source, segment.Target, segment.Message, segment.SizeBytes);
        return Pass(segment);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void CountSent(ProcessRef source, ProcessRef target, object message, long sizeBytes)
    {
        _sent.Add();
        _sentBytes.Add(sizeBytes);
        Counts?.CountSent(source.Node);
        _world.RecordPacket(TraceKind.Sent, source, target, message);
    }

    /// <summary>Whether a message between two processes may be lost or late for other reasons than its
    /// link's queue.</summary>
    internal bool CanStop(ProcessRef source, ProcessRef target) =>
        _rules.Length > 0 || _world.Topology.LinkBetween(source, target).Profile.Loss != Ratio.Zero;

    /// <summary>
    /// Asks about an acknowledgement as about any packet: how long it takes, or null where it does not come through.
    /// </summary>
    internal SimDuration? Acknowledge(Connection connection) =>
        Pass(
            new Packet(connection.Local, connection.Remote, ConnectionSignal.Acknowledgement, SizeBytes: 0)
            {
                Connection = connection,
            }
        );

    internal long NextConnectionNumber() => ++_connectionCount;

    internal void Drop(ProcessRef source, ProcessRef target, object message, string reason)
    {
        _dropped.Add();
        Counts?.CountDropped(source.Node);
        _world.RecordPacket(TraceKind.Dropped, source, target, message, reason);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Transmit(
        ProcessRef source,
        ProcessRef target,
        object message,
        long sizeBytes,
        SimDuration extra
    )
    {
        Link link = _world.Topology.LinkBetween(source, target);
        link.Count(sizeBytes);
        Counts?.CountBytes(link, sizeBytes);
        if (link.Loses())
        {
            Drop(source, target, message, "lost on the wire");
            SendAgain(new Packet(source, target, message, sizeBytes));
            return;
        }

        Carry(link, source, target, message, sizeBytes, extra);
        if (link.Duplicates() && !(source.IsMeshed && target.IsMeshed))
        {
            _duplicated.Add();
            source.DoubledAt = target.DoubledAt = _world.Loop.Now;
            Carry(link, source, target, message, sizeBytes, extra);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Carry(
        Link link,
        ProcessRef source,
        ProcessRef target,
        object message,
        long sizeBytes,
        SimDuration extra
    )
    {
        if (link.Delay(_world.Loop.Now, sizeBytes) is { } delay)
        {
            target.DeliverAfter(delay + extra, message, source);
        }
        else
        {
            Drop(source, target, message, "queue full");
        }
    }

    /// <summary>Asks the rules about a segment, and then its link.</summary>
    private SimDuration? Pass(in Packet segment)
    {
        SimDuration extra = SimDuration.Zero;
        return _rules.Length > 0 && !PassesRules(segment, out extra) ? null : Cross(segment) + extra;
    }

    /// <summary>Lets a segment cross its link. A copy would be dropped on arrival, so none is made.</summary>
    private SimDuration? Cross(in Packet segment)
    {
        Link link = _world.Topology.LinkBetween(segment.Source, segment.Target);
        link.Count(segment.SizeBytes);
        Counts?.CountBytes(link, segment.SizeBytes);
        if (link.Loses())
        {
            Lose(segment, "lost on the wire");
            return null;
        }

        SimDuration? delay = link.Delay(_world.Loop.Now, segment.SizeBytes);
        if (delay is null)
        {
            Lose(segment, "queue full");
        }

        return delay;
    }

    /// <summary>Acknowledgements are not told of: those that come through are not either.</summary>
    private void Lose(in Packet packet, string reason)
    {
        if (!packet.IsAcknowledgement)
        {
            Drop(packet.Source, packet.Target, packet.Message, reason);
        }
    }

    /// <summary>Sees to it that what was lost goes out again, if a connection carries it that does not do so
    /// itself.</summary>
    private void SendAgain(in Packet packet)
    {
        bool isKept = packet.Source.Channel != Channel.None || packet.Target.Channel != Channel.None;
        if (isKept && packet.Connection is null)
        {
            LostMessage lost =
                _repeated is { } again && ReferenceEquals(again.Packet.Message, packet.Message)
                    ? again
                    : new LostMessage(this, packet);
            lost.Wait(_world.Loop);
        }
    }

    private bool PassesRules(in Packet packet, out SimDuration extra)
    {
        extra = SimDuration.Zero;
        foreach (PacketRule rule in _rules)
        {
            PacketFate fate = rule.Decide(packet);
            switch (fate.What)
            {
                case PacketFate.Kind.Pass:
                    continue;
                case PacketFate.Kind.Drop:
                    Lose(packet, fate.Reason);
                    SendAgain(packet);
                    return false;
                case PacketFate.Kind.Delay:
                    extra += fate.Delay;
                    continue;
                default:
                    return false;
            }
        }

        return true;
    }
}
