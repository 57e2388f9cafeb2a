using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>
/// Retransmits a message lost on a connection that carries one message at a time, such as a pooled
/// connection. Retransmission stops at the retry limit or when either machine goes down.
/// </summary>
/// <remarks>
/// Sources: RFC 8985, section 7 (tail loss probe) and RFC 6298 (retransmission timer), with Linux's limits
/// tcp_retries2 and tcp_syn_retries. Measured on Linux, retransmissions occur after 0.21, 0.42, 0.83, 1.67
/// and 3.33 s, or after 1 and 3 s for a new connection.
/// </remarks>
internal sealed class LostMessage : SimEvent
{
    private const int MaxRetries = 15;
    private const int MaxHandshakeRetries = 6;
    private static readonly SimDuration InitialTimeout = 200.Milliseconds;
    private static readonly SimDuration HandshakeTimeout = 1.Seconds;
    private static readonly SimDuration MaxTimeout = 120.Seconds;

    private readonly Network _network;
    private readonly SimTime? _dialEndsAt;
    private readonly (int Source, int Target) _initialIncarnations;
    private int _retryCount;

    /// <summary>Starts tracking a message after its first loss.</summary>
    public LostMessage(Network network, in Packet packet)
    {
        _network = network;
        Packet = packet;
        _dialEndsAt =
            packet.Source.Channel == Channel.NewConnection
                ? SimTime.MaxValue
                : packet.Source.CurrentProcess?.Connections?.DialEndOf(packet.Message);
        _initialIncarnations = MachineIncarnations;
    }

    public Packet Packet { get; }

    private (int Source, int Target) MachineIncarnations =>
        (Packet.Source.Node.MachineIncarnation, Packet.Target.Node.MachineIncarnation);

    /// <summary>Schedules the next retransmission, unless the retry limit is reached or the dial has ended.</summary>
    public void ScheduleRetransmit(EventLoop loop)
    {
        bool isHandshake = _dialEndsAt is not null;

        // The first retransmission is a tail loss probe, which does not double the timeout.
        int doublings = isHandshake ? _retryCount : Math.Max(0, _retryCount - 1);
        SimDuration wait = (isHandshake ? HandshakeTimeout : InitialTimeout) * (1L << doublings);
        if (
            _retryCount++ < (isHandshake ? MaxHandshakeRetries : MaxRetries)
            && !(loop.Now + wait >= _dialEndsAt)
        )
        {
            loop.After(wait < MaxTimeout ? wait : MaxTimeout, this);
        }
    }

    /// <inheritdoc/>
    public override void Fire(object? message, object? sender, long tag)
    {
        if (
            _initialIncarnations == MachineIncarnations
            && Packet.SlotGeneration == Packet.Target.SlotGeneration
        )
        {
            _network.Retransmit(this);
        }
    }
}

/// <summary>The transport that carries a process's messages.</summary>
public enum Channel
{
    /// <summary>Datagrams. Lost messages are not retransmitted.</summary>
    None,

    /// <summary>An established connection. Lost messages are retransmitted.</summary>
    Connection,

    /// <summary>A new connection. Lost messages are retransmitted with the longer handshake timeout.</summary>
    NewConnection,
}
