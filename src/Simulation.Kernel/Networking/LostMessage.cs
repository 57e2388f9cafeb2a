using Simulation.Kernel.Events;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>
/// Retransmits a message lost on a connection that carries one message at a time, such as a pooled
/// connection. Retransmission stops at the retry limit or when either machine goes down.
/// </summary>
internal sealed class LostMessage : SimEvent
{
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
        bool isDial = _dialEndsAt is not null;
        SimDuration wait = TcpSchedule.WaitAfter(_retryCount, isDial);
        if (_retryCount++ < TcpSchedule.RepeatsMax(isDial) && !(loop.Now + wait >= _dialEndsAt))
        {
            loop.After(wait, this);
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
