using System.Runtime.CompilerServices;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Networking;

/// <summary>
/// Carries messages between processes. Each message passes through the active packet rules and then its link.
/// </summary>
public sealed class Network
{
    private readonly World _world;
    private readonly Counter _sentCounter;
    private readonly Counter _droppedCounter;
    private readonly Counter _duplicatedCounter;
    private readonly Counter _sentBytes;
    private PacketRule[] _rules = [];
    private long _connectionCount;
    private int _lastTryId;
    private LostMessage? _currentRetransmit;

    internal Network(World world)
    {
        _world = world;
        _sentCounter = world.Metrics.Counter("network.sent");
        _droppedCounter = world.Metrics.Counter("network.dropped");
        _duplicatedCounter = world.Metrics.Counter("network.duplicated");
        _sentBytes = world.Metrics.Counter("network.sent-bytes");
        DeliveredCounter = world.Metrics.Counter("network.delivered");
    }

    /// <summary>The active packet rules, in evaluation order.</summary>
    public IReadOnlyList<PacketRule> Rules => _rules;

    /// <summary>The message and byte counts by time, or null unless <see cref="CountByTime"/> was called.</summary>
    public MessageCounts? Counts { get; private set; }

    /// <summary>Called with the source and the target of every message, for reports. May be null.</summary>
    internal Action<ProcessRef, ProcessRef>? MessageSent { get; set; }

    internal Counter DeliveredCounter { get; }

    /// <summary>Whether any client has retried. Until then, no message needs <see cref="ReceivedRetries"/>.</summary>
    internal bool HasRetries => _lastTryId != 0;

    /// <summary>Returns a new <see cref="ITryRequest.TryId"/>.</summary>
    internal int NextTryId() => ++_lastTryId;

    /// <summary>Starts counting messages per node and bytes per link by time.</summary>
    public void CountByTime() => Counts ??= new MessageCounts(_world.Loop);

    /// <summary>Activates a rule, which is evaluated after the existing rules.</summary>
    public void AddRule(PacketRule rule) => _rules = [.. _rules, rule];

    /// <summary>Deactivates a rule.</summary>
    public void RemoveRule(PacketRule rule) =>
        _rules = [.. _rules.Where(other => !ReferenceEquals(other, rule))];

    /// <summary>Sends a message, which may be delayed, duplicated or lost.</summary>
    public void Send(ProcessRef source, ProcessRef target, object message, long sizeBytes)
    {
        if (HasRetries && source.CurrentProcess?.Retries is { } retries && message is ITryReply reply)
        {
            message = retries.OnReply(target, reply);
        }

        SendUnchanged(source, target, message, sizeBytes);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SendUnchanged(ProcessRef source, ProcessRef target, object message, long sizeBytes)
    {
        CountSent(source, target, message, sizeBytes);
        if (source.SharesHostWith(target))
        {
            SimDuration delay = SimDuration.Zero;
            foreach (PacketRule rule in _rules)
            {
                delay += rule.DelayWithinHost(source, target, message);
            }

            target.DeliverAfter(delay, message, source);
            return;
        }

        if (source.HasMessageCost)
        {
            source.Cpu?.OnSent(target, message);
        }

        SimDuration extra = SimDuration.Zero;
        if (_rules.Length > 0 && !PassesRules(new Packet(source, target, message, sizeBytes), out extra))
        {
            return;
        }

        Transmit(source, target, message, sizeBytes, extra);
    }

    /// <summary>Sends a packet that a rule held, without evaluating the rules again.</summary>
    public void Release(in Packet packet)
    {
        if (packet.SlotGeneration != packet.Target.SlotGeneration)
        {
            RecordLoss(packet, "target has ended");
        }
        else if (packet.Connection is not { } connection)
        {
            Transmit(packet.Source, packet.Target, packet.Message, packet.SizeBytes, SimDuration.Zero);
        }
        else if (TraverseLink(packet) is { } delay)
        {
            connection.ResumeHeldPacket(packet, delay);
        }
    }

    /// <summary>Retransmits a lost message.</summary>
    internal void Retransmit(LostMessage lost)
    {
        _currentRetransmit = lost;
        SendUnchanged(lost.Packet.Source, lost.Packet.Target, lost.Packet.Message, lost.Packet.SizeBytes);
        _currentRetransmit = null;
    }

    /// <summary>Rejects a packet. Its sender is notified after one round trip.</summary>
    public void Refuse(in Packet packet)
    {
        RecordLoss(packet, "refused");
        SimDuration outboundDelay =
            _world.Topology.LinkBetween(packet.Source, packet.Target).Delay(_world.Loop.Now, 0)
            ?? SimDuration.Zero;
        if (packet.Connection is { } connection)
        {
            connection.ScheduleRefusal(outboundDelay);
            return;
        }

        Transmit(packet.Target, packet.Source, new Refusal(packet.Target, packet.Message), 0, outboundDelay);
    }

    /// <summary>
    /// Handles a message whose target process is not running. If the machine is up, it refuses the message
    /// like a closed port. Otherwise the message is silently dropped.
    /// </summary>
    internal void HandleUndeliverable(ProcessRef source, ProcessRef target, object message)
    {
        Drop(source, target, message, target.Node.IsMachineDown ? "target is down" : "nobody listens");
        if (target.Node.IsMachineDown || message is Refusal)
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

    /// <summary>Sends a segment and returns its delay, or null if it is lost or held by a rule.</summary>
    internal SimDuration? Carry(in Packet segment)
    {
        CountSent(segment.Source, segment.Target, segment.Message, segment.SizeBytes);
        return ApplyRulesAndLink(segment);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void CountSent(ProcessRef source, ProcessRef target, object message, long sizeBytes)
    {
        _sentCounter.Add();
        _sentBytes.Add(sizeBytes);
        Counts?.CountSent(source.Node);
        MessageSent?.Invoke(source, target);
        _world.RecordPacket(TraceKind.Sent, source, target, message);
    }

    /// <summary>
    /// Returns whether a packet rule or a lossy link could drop or hold a message between two processes.
    /// </summary>
    internal bool CanDropOrHold(ProcessRef source, ProcessRef target) =>
        _rules.Length > 0 || _world.Topology.LinkBetween(source, target).Profile.Loss != Ratio.Zero;

    /// <summary>Returns whether no rule blocks the path between two processes in either direction.</summary>
    internal bool Connects(ProcessRef one, ProcessRef other)
    {
        var there = new Packet(one, other, ConnectionSignal.Acknowledgement, SizeBytes: 0);
        var back = new Packet(other, one, ConnectionSignal.Acknowledgement, SizeBytes: 0);
        foreach (PacketRule rule in _rules)
        {
            if (rule.Blocks(there) || rule.Blocks(back))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns whether the first rule that blocks a path refuses its packets.</summary>
    internal bool Refuses(ProcessRef source, ProcessRef target)
    {
        var packet = new Packet(source, target, ConnectionSignal.Acknowledgement, SizeBytes: 0);
        return Array.Find(_rules, rule => rule.Blocks(packet))?.SendsRefusals == true;
    }

    /// <summary>
    /// Passes an acknowledgement through the rules and the link. Returns its delay, or null if it is lost or
    /// held.
    /// </summary>
    internal SimDuration? SendAck(Connection connection) =>
        ApplyRulesAndLink(
            new Packet(connection.Local, connection.Remote, ConnectionSignal.Acknowledgement, SizeBytes: 0)
            {
                Connection = connection,
            }
        );

    internal long NextConnectionNumber() => ++_connectionCount;

    internal void Drop(ProcessRef source, ProcessRef target, object message, string reason)
    {
        _droppedCounter.Add();
        Counts?.CountDropped(source.Node);
        _world.RecordPacket(TraceKind.Dropped, source, target, message, reason);
        source.CurrentProcess?.OnMessageLost(source, target, message);
        target.CurrentProcess?.OnMessageLost(source, target, message);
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
        link.CountBytes(sizeBytes);
        Counts?.CountBytes(link, sizeBytes);
        if (link.ShouldDrop())
        {
            Drop(source, target, message, "lost on the wire");
            ScheduleRetransmit(new Packet(source, target, message, sizeBytes));
            return;
        }

        Carry(link, source, target, message, sizeBytes, extra);
        if (link.ShouldDuplicate() && !(source.IsMeshed && target.IsMeshed))
        {
            _duplicatedCounter.Add();
            source.LastDuplicatedAt = target.LastDuplicatedAt = _world.Loop.Now;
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

    /// <summary>Passes a segment through the rules and then its link.</summary>
    private SimDuration? ApplyRulesAndLink(in Packet segment)
    {
        SimDuration extra = SimDuration.Zero;
        return _rules.Length > 0 && !PassesRules(segment, out extra) ? null : TraverseLink(segment) + extra;
    }

    /// <summary>
    /// Passes a segment through its link. Segments are never duplicated, because the receiver would discard
    /// the copy.
    /// </summary>
    private SimDuration? TraverseLink(in Packet segment)
    {
        Link link = _world.Topology.LinkBetween(segment.Source, segment.Target);
        link.CountBytes(segment.SizeBytes);
        Counts?.CountBytes(link, segment.SizeBytes);
        if (link.ShouldDrop())
        {
            RecordLoss(segment, "lost on the wire");
            return null;
        }

        SimDuration? delay = link.Delay(_world.Loop.Now, segment.SizeBytes);
        if (delay is null)
        {
            RecordLoss(segment, "queue full");
        }

        return delay;
    }

    /// <summary>
    /// Records a dropped packet. Acknowledgements are skipped because they are never counted or traced.
    /// </summary>
    private void RecordLoss(in Packet packet, string reason)
    {
        if (!packet.IsAcknowledgement)
        {
            Drop(packet.Source, packet.Target, packet.Message, reason);
        }
    }

    /// <summary>
    /// Schedules retransmission of a message lost on a pooled connection. Explicit connections retransmit
    /// their own segments.
    /// </summary>
    private void ScheduleRetransmit(in Packet packet)
    {
        bool isReliable = packet.Source.Channel != Channel.None || packet.Target.Channel != Channel.None;
        if (isReliable && packet.Connection is null)
        {
            LostMessage lost =
                _currentRetransmit is { } again && ReferenceEquals(again.Packet.Message, packet.Message)
                    ? again
                    : new LostMessage(this, packet);
            lost.ScheduleRetransmit(_world.Loop);
        }
    }

    private bool PassesRules(in Packet packet, out SimDuration extra)
    {
        extra = SimDuration.Zero;
        foreach (PacketRule rule in _rules)
        {
            PacketFate fate = rule.Decide(packet);
            switch (fate.Action)
            {
                case PacketFate.Kind.Pass:
                    continue;
                case PacketFate.Kind.Drop:
                    RecordLoss(packet, fate.Reason);
                    ScheduleRetransmit(packet);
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
