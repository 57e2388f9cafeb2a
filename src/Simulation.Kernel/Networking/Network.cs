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
    private static readonly Transit NoDelay = new(Flight: SimDuration.Zero);

    /// <summary>The wait beyond which a real sender would hold its data, instead of the link's buffer.</summary>
    private static readonly SimDuration LongBacklog = 100.Milliseconds;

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
        Waiting = new WaitingPackets(world.Loop, this);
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

    /// <summary>The packets that wait inside a sender or a receiver.</summary>
    internal WaitingPackets Waiting { get; }

    /// <summary>Whether any client has retried. Until then, no message needs <see cref="ReceivedRetries"/>.</summary>
    internal bool HasRetries => _lastTryId != 0;

    /// <summary>Returns a new <see cref="ITryRequest.TryId"/>.</summary>
    internal int NextTryId() => ++_lastTryId;

    /// <summary>Starts counting messages per node and bytes per link by time.</summary>
    public void CountByTime() => Counts ??= new MessageCounts(_world.Loop);

    /// <summary>Activates a rule, which is evaluated after the existing rules.</summary>
    public void AddRule(PacketRule rule) => SetRules([.. _rules, rule]);

    /// <summary>Deactivates a rule.</summary>
    public void RemoveRule(PacketRule rule) =>
        SetRules([.. _rules.Where(other => !ReferenceEquals(other, rule))]);

    private void SetRules(PacketRule[] rules)
    {
        _rules = rules;
        _world.ActiveFaults.OnChanged();
    }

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
            CallWithinHost(source, target, message);
            return;
        }

        if (source.HasMessageCost)
        {
            source.Cpu?.OnSent(target, message);
        }

        if (_rules.Length == 0)
        {
            Transmit(source, target, message, sizeBytes, NoDelay);
        }
        else
        {
            TransmitIfPassed(new Packet(source, target, message, sizeBytes));
        }
    }

    private void CallWithinHost(ProcessRef source, ProcessRef target, object message)
    {
        SimDuration delay = SimDuration.Zero;
        foreach (PacketRule rule in _rules)
        {
            delay += rule.DelayWithinHost(source, target, message);
        }

        if (delay == SimDuration.Zero)
        {
            target.DeliverAfter(delay, message, source);
        }
        else
        {
            Waiting.Add(new Packet(source, target, message, SizeBytes: 0), new Transit(AtReceiver: delay));
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void TransmitIfPassed(in Packet packet)
    {
        if (PassesRules(packet, out Transit extra))
        {
            Transmit(packet.Source, packet.Target, packet.Message, packet.SizeBytes, extra);
        }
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
            Transmit(packet.Source, packet.Target, packet.Message, packet.SizeBytes, NoDelay);
        }
        else if (TraverseLink(packet) is { } transit)
        {
            connection.ResumeHeldPacket(packet, transit);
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
        SimDuration outboundDelay = _world
            .Topology.LinkBetween(packet.Source, packet.Target)
            .Carry(_world.Loop.Now, 0)
            ?.Total
            ?? SimDuration.Zero;
        if (packet.Connection is { } connection)
        {
            connection.ScheduleRefusal(outboundDelay);
            return;
        }

        Transmit(
            packet.Target,
            packet.Source,
            new Refusal(packet.Target, packet.Message),
            0,
            new Transit(Flight: outboundDelay)
        );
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

        TransmitIfPassed(new Packet(target, source, new Refusal(target, message), SizeBytes: 0));
    }

    /// <summary>Sends a segment and returns the parts of its delay, or null if it is lost or held by a rule.</summary>
    internal Transit? Carry(in Packet segment)
    {
        CountSent(segment.Source, segment.Target, segment.Message, segment.SizeBytes);
        return ApplyRulesAndLink(segment);
    }

    /// <summary>Delivers a segment that <see cref="Carry(in Packet)"/> has accepted.</summary>
    internal void DeliverSegment(in Packet segment, in Transit transit)
    {
        if (transit.HasWait)
        {
            Waiting.Add(segment, transit);
        }
        else
        {
            _world.Loop.After(
                transit.Flight,
                segment.Connection!.Peer.Receiver,
                segment.Message,
                null,
                segment.SequenceNumber
            );
        }
    }

    /// <summary>Drops or refuses a packet that is about to leave its sender, if its path is now cut.</summary>
    internal bool TryCut(in Packet packet)
    {
        foreach (PacketRule rule in _rules)
        {
            if (!rule.HoldsPackets && rule.Blocks(packet) && !Passes(packet, rule.Decide(packet)))
            {
                return true;
            }
        }

        return false;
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

    /// <summary>Whether any packet rule is in force.</summary>
    internal bool HasRules => _rules.Length > 0;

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
        )?.Total;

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
        in Transit extra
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
        in Transit extra
    )
    {
        if (!extra.HasWait && (!link.HasQueue || message is IOvertakesBacklog))
        {
            // Nearly every message takes this path, which builds no record of its delay.
            target.DeliverAfter(link.DrawFlight() + extra.Flight, message, source);
        }
        else
        {
            CarryWithWaits(link, source, target, message, sizeBytes, extra);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void CarryWithWaits(
        Link link,
        ProcessRef source,
        ProcessRef target,
        object message,
        long sizeBytes,
        in Transit extra
    )
    {
        if (link.Carry(_world.Loop.Now, sizeBytes)?.Plus(extra) is not { } transit)
        {
            Drop(source, target, message, "queue full");
        }
        else if (transit.HasWait)
        {
            var packet = new Packet(source, target, message, sizeBytes);
            Waiting.Add(packet, transit);
            SendHeartbeatAhead(packet, transit);
        }
        else
        {
            target.DeliverAfter(transit.Flight, message, source);
        }
    }

    /// <summary>Sends a packet's heartbeat separately if the packet waits long for bandwidth.</summary>
    private void SendHeartbeatAhead(in Packet packet, in Transit transit)
    {
        if (
            transit.Transmission?.EndsAt - _world.Loop.Now > LongBacklog
            && packet.Message is ICarriesHeartbeat { Heartbeat: IOvertakesBacklog heartbeat }
        )
        {
            Send(packet.Source, packet.Target, heartbeat, WireSize.Of(heartbeat));
        }
    }

    /// <summary>Passes a segment through the rules and then its link.</summary>
    private Transit? ApplyRulesAndLink(in Packet segment)
    {
        Transit extra = default;
        return _rules.Length > 0 && !PassesRules(segment, out extra)
            ? null
            : TraverseLink(segment)?.Plus(extra);
    }

    /// <summary>
    /// Passes a segment through its link. Segments are never duplicated, because the receiver would discard
    /// the copy.
    /// </summary>
    private Transit? TraverseLink(in Packet segment)
    {
        Link link = _world.Topology.LinkBetween(segment.Source, segment.Target);
        link.CountBytes(segment.SizeBytes);
        Counts?.CountBytes(link, segment.SizeBytes);
        if (link.ShouldDrop())
        {
            RecordLoss(segment, "lost on the wire");
            return null;
        }

        Transit? delay = link.Carry(_world.Loop.Now, segment.SizeBytes);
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
        if (
            packet
                is { Connection: null, Message: not (LivenessProbe or IMayBeLost { IsRetransmitted: false }) }
            && IsPooled(packet.Source, packet.Target)
        )
        {
            LostMessage lost =
                _currentRetransmit is { } again && ReferenceEquals(again.Packet.Message, packet.Message)
                    ? again
                    : new LostMessage(this, packet);
            lost.ScheduleRetransmit(_world.Loop);
        }
    }

    private static bool IsPooled(ProcessRef source, ProcessRef target) =>
        source.Channel != Channel.None
        || target.Channel != Channel.None
        || ConnectionPool.Joins(source, target);

    private bool PassesRules(in Packet packet, out Transit extra)
    {
        extra = default;
        foreach (PacketRule rule in _rules)
        {
            PacketFate fate = rule.Decide(packet);
            if (!Passes(packet, fate))
            {
                return false;
            }

            if (fate.Action == PacketFate.Kind.Delay)
            {
                extra = extra.Plus(fate.Delay);
            }
        }

        return true;
    }

    /// <summary>Returns whether a packet travels on after a rule's decision, and handles its loss.</summary>
    private bool Passes(in Packet packet, in PacketFate fate)
    {
        if (fate.Action == PacketFate.Kind.Drop)
        {
            RecordLoss(packet, fate.Reason);
            ScheduleRetransmit(packet);
        }

        return fate.Action is PacketFate.Kind.Pass or PacketFate.Kind.Delay;
    }
}
