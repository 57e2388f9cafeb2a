using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Networking;

/// <summary>
/// One endpoint of a TCP-like connection. Messages arrive in order and exactly once, or the connection ends.
/// The received messages are always a prefix of the sent messages.
/// </summary>
/// <remarks>
/// A process opens a connection with <c>Connect</c> and may send immediately. Those messages wait for the
/// handshake. As with TCP, an endpoint that only receives does not notice that the remote node has failed.
/// </remarks>
public sealed class Connection : IEventTarget
{
    private const long ArrivedTag = 0;
    private const long CpuDoneTag = 1;

    /// <summary>Received messages that have not been delivered to the process yet.</summary>
    private readonly Queue<object> _receivedMessages = new();
    private int _slotGeneration;
    private int _machineIncarnation;

    private Connection(ProcessRef local, ProcessRef remote, ConnectionOptions options)
    {
        Local = local;
        Remote = remote;
        Number = local.World.Network.NextConnectionNumber();
        _slotGeneration = local.SlotGeneration;
        Sender = new SegmentSender(this, options);
        Receiver = new SegmentReceiver(this, local.World.Network);
    }

    /// <summary>The process that owns this endpoint.</summary>
    public ProcessRef Local { get; private set; }

    /// <summary>The process at the other end.</summary>
    public ProcessRef Remote { get; private set; }

    /// <summary>
    /// Whether the process has been notified that the connection is open, and not yet that it has ended.
    /// </summary>
    public bool IsOpen { get; private set; }

    /// <summary>The reason why the connection ended, once the process has been notified.</summary>
    public ResetCause Cause { get; private set; }

    /// <summary>The remote endpoint.</summary>
    internal Connection Peer { get; private set; } = null!;

    /// <summary>The endpoint's sequence number, unique in the world.</summary>
    internal long Number { get; }

    /// <summary>Whether this endpoint opened the connection.</summary>
    internal bool IsInitiator => Number < Peer.Number;

    /// <summary>The client library or socket that uses this end, or null if the process uses it directly.</summary>
    internal object? Owner { get; set; }

    /// <summary>
    /// The port that a connection request to this endpoint must find open, or null if the process accepts every
    /// request.
    /// </summary>
    internal IPort? Port { get; set; }

    internal SegmentSender Sender { get; }

    internal SegmentReceiver Receiver { get; }

    /// <summary>Whether the node accepts incoming segments for this endpoint.</summary>
    internal bool IsListening { get; private set; }

    /// <summary>Whether the node has ever accepted this endpoint. Always true for the initiator.</summary>
    internal bool WasAccepted => _machineIncarnation > 0;

    /// <summary>Whether the machine has stayed up since this endpoint was accepted.</summary>
    internal bool IsMachineAlive =>
        !Local.Node.IsMachineDown && Local.Node.MachineIncarnation == _machineIncarnation;

    /// <summary>Sends a message after all earlier ones. The message is dropped if the connection has ended.</summary>
    /// <param name="message">A deeply immutable message. <see cref="WireSize"/> determines its size.</param>
    public void Send(object message) => Send(message, WireSize.Of(message));

    /// <summary>Sends a message with an explicit size.</summary>
    /// <param name="message">A deeply immutable message.</param>
    /// <param name="sizeBytes">The size that counts against the link's bandwidth.</param>
    public void Send(object message, long sizeBytes)
    {
        if (IsListening)
        {
            Sender.Send(message, sizeBytes);
        }
        else
        {
            Local.World.Network.Drop(Local, Remote, message, "connection has ended");
        }
    }

    /// <summary>
    /// Closes the connection. Messages already sent are still delivered, and then the remote process is
    /// notified. This process receives nothing more.
    /// </summary>
    public void Close()
    {
        if (IsListening)
        {
            IsListening = false;
            Sender.Send(ConnectionSignal.Fin, 0);
        }

        Detach(ResetCause.Closed);
    }

    /// <summary>Resets the connection. Messages that have not been sent or were lost are discarded.</summary>
    internal void Abort() => Reset(notifiesPeer: IsListening);

    /// <summary>Resets a killed process's connection, because a close could not pass the gap in its output.</summary>
    internal void OnOutputDiscarded()
    {
        if (IsMachineAlive && !Sender.IsStopped)
        {
            Sender.SetLastArrival(Local.World.Loop.Now);
            Reset(notifiesPeer: true);
        }
    }

    /// <summary>Sends a keep-alive probe and returns the answer. The round trip takes no time.</summary>
    internal ProbeResult Probe()
    {
        Network network = Local.World.Network;
        if (network.SendAck(this) is null || Remote.Node.IsMachineDown || network.SendAck(Peer) is null)
        {
            return ProbeResult.NoReply;
        }

        return Peer.Sender.IsStopped || !Peer.IsMachineAlive ? ProbeResult.Reset : ProbeResult.Acknowledged;
    }

    /// <summary>Starts a connection between two processes and returns the initiator's endpoint.</summary>
    internal static Connection Open(ProcessRef source, ProcessRef target, ConnectionOptions options)
    {
        var initiator = new Connection(source, target, options);
        var acceptor = new Connection(target, source, options);
        initiator.Peer = acceptor;
        acceptor.Peer = initiator;
        initiator.Listen();
        initiator.Sender.Open();
        return initiator;
    }

    /// <summary>
    /// Accepts the connection request at most once, if the target process exists and the initiator has not
    /// given up.
    /// </summary>
    internal bool TryAccept()
    {
        if (Port is not null && !WasAccepted && !Peer.Sender.IsStopped)
        {
            if (Port.TryAccept(this) is not { } owner)
            {
                return false;
            }

            Local = Peer.Remote = owner;
            _slotGeneration = owner.SlotGeneration;
        }

        bool isThere = Local.AcceptsConnections && Local.SlotGeneration == _slotGeneration;
        if (WasAccepted || !isThere || Peer.Sender.IsStopped)
        {
            return false;
        }

        Listen();
        return true;
    }

    /// <summary>Handles the next in-order message or control signal.</summary>
    internal void Receive(object message)
    {
        if (message is ConnectionSignal signal)
        {
            if (signal.ExpectedReply is not null)
            {
                CountDelivered(signal);
                return;
            }

            if (signal.Cause != ResetCause.None)
            {
                IsListening = false;
                Sender.Stop();
            }
        }

        _receivedMessages.Enqueue(message);
    }

    /// <summary>
    /// Delivers the next message as soon as the process can handle it. Must be an event's last action.
    /// </summary>
    internal void DeliverNext() => DeliverNext(ArrivedTag);

    /// <summary>Schedules delivery of the next message as a separate event.</summary>
    internal void ScheduleDelivery() =>
        Local.World.Loop.After(SimDuration.Zero, this, null, null, ArrivedTag);

    /// <summary>Handles a handshake reply. Must be an event's last action.</summary>
    /// <param name="answer">The reply.</param>
    /// <param name="isLast">Whether the reply completes the handshake, so that the process is
    /// notified.</param>
    internal void OnHandshakeReply(ConnectionSignal answer, bool isLast)
    {
        if (isLast && IsListening)
        {
            _receivedMessages.Enqueue(answer);
            DeliverNext();
        }
        else
        {
            CountDelivered(answer);
        }
    }

    /// <summary>Resumes delivery of a packet that a rule held.</summary>
    internal void ResumeHeldPacket(in Packet packet, in Transit transit)
    {
        if (packet.IsAcknowledgement)
        {
            Receiver.ResumeHeldAck(transit.Total);
        }
        else
        {
            Local.World.Network.DeliverSegment(packet, transit);
        }
    }

    /// <summary>Schedules a refusal for a packet that the network rejected, after a round trip.</summary>
    internal void ScheduleRefusal(SimDuration outboundDelay)
    {
        SimDuration returnDelay = Local
            .World.Topology.LinkBetween(Remote, Local)
            .Carry(Local.World.Loop.Now, 0)
            ?.Total
            ?? SimDuration.Zero;
        Local.World.Loop.After(
            outboundDelay + returnDelay,
            Receiver,
            ConnectionSignal.Refused,
            null,
            SegmentReceiver.Unsequenced
        );
    }

    /// <summary>Ends the connection regardless of segments in flight. Must be an event's last action.</summary>
    internal void End(ConnectionSignal signal)
    {
        Receive(signal);
        DeliverNext();
    }

    /// <summary>Resets the connection after too many retransmissions. Must be an event's last action.</summary>
    internal void TimeOut()
    {
        Sender.SendReset(ConnectionSignal.Reset);
        if (IsListening)
        {
            End(ConnectionSignal.TimedOut);
        }
        else
        {
            Sender.Stop();
        }
    }

    /// <summary>Handles the exit of the local process. The peer is notified only if the machine is still up.</summary>
    internal void OnProcessExit()
    {
        if (IsMachineAlive)
        {
            Close();
        }
        else
        {
            IsListening = false;
            Sender.Stop();
            Detach(ResetCause.Forgotten);
        }
    }

    /// <summary>Dequeues the next message for the process, or returns null if there is none.</summary>
    internal object? DequeueMessage()
    {
        if (!_receivedMessages.TryDequeue(out object? message))
        {
            return null;
        }

        CountDelivered(message);
        if (message is ConnectionSignal { Cause: ResetCause.None })
        {
            IsOpen = true;
        }
        else if (message is ConnectionSignal signal)
        {
            Detach(signal.Cause);
        }

        return message;
    }

    /// <summary>Delivers a message that was waiting for the process or its CPU.</summary>
    void IEventTarget.Fire(object? message, object? sender, long tag) => DeliverNext(tag);

    private void Reset(bool notifiesPeer)
    {
        if (notifiesPeer && Peer.WasAccepted)
        {
            Sender.SendReset(ConnectionSignal.Reset);
        }

        IsListening = false;
        Sender.Stop();
        Detach(ResetCause.Closed);
    }

    private void DeliverNext(long tag)
    {
        if (_receivedMessages.Count == 0 || Local.DeferIfPaused(this, null, null, tag))
        {
            return;
        }

        if (tag == ArrivedTag && Local is { HasMessageCost: true, Cpu: null })
        {
            Local.Node.MessageCpu.Charge(this, null, null, CpuDoneTag);
        }
        else
        {
            Local.Handle(this, Remote);
        }
    }

    private void CountDelivered(object message)
    {
        World world = Local.World;
        world.Network.DeliveredCounter.Add();
        world.RecordPacket(TraceKind.Delivered, Remote, Local, message);
    }

    private void Listen()
    {
        _machineIncarnation = Local.Node.MachineIncarnation;
        IsListening = true;
        Local.AddConnection(this);
    }

    /// <summary>Detaches the connection from the process and discards undelivered messages.</summary>
    private void Detach(ResetCause cause)
    {
        _receivedMessages.Clear();
        IsOpen = false;
        Cause = Cause == ResetCause.None ? cause : Cause;
        Local.RemoveConnection(this);
    }
}
