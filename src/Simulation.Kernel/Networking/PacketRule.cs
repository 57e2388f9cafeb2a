using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>
/// A rule that passes, delays, drops or holds packets, typically on behalf of a fault. Rules are evaluated in
/// activation order. Delays add up, and evaluation stops at the first rule that drops or holds the packet.
/// </summary>
public abstract class PacketRule
{
    /// <summary>Returns the action to take for a packet.</summary>
    public abstract PacketFate Decide(in Packet packet);

    /// <summary>Returns the delay of a message between two parts of one server, which is not a packet.</summary>
    internal virtual SimDuration DelayWithinHost(ProcessRef source, ProcessRef target, object message) =>
        SimDuration.Zero;

    /// <summary>
    /// Returns whether the rule currently stops all traffic from the packet's source to its target, as a partition
    /// does. A caller then stops waiting for a reply on that path. The packet is not sent. False by default.
    /// </summary>
    public virtual bool Blocks(in Packet packet) => false;

    /// <summary>Whether the packets that the rule blocks are delivered later.</summary>
    internal virtual bool HoldsPackets => false;

    /// <summary>Whether a blocked connection hears nothing, for long enough that TCP backs off.</summary>
    internal virtual bool SilencesConnections => !SendsRefusals && !HoldsPackets;

    /// <summary>Whether the sender of a packet that the rule blocks gets a refusal instead of no response.</summary>
    internal virtual bool SendsRefusals => false;
}

/// <summary>The action that a <see cref="PacketRule"/> takes for a packet.</summary>
public readonly record struct PacketFate
{
    private PacketFate(Kind what, Transit delay, string reason)
    {
        Action = what;
        Delay = delay;
        Reason = reason;
    }

    internal enum Kind
    {
        Pass,
        Drop,
        Delay,
        Hold,
    }

    /// <summary>The rule does not affect the packet.</summary>
    public static PacketFate Pass => default;

    /// <summary>The rule takes ownership of the packet and may release it later.</summary>
    public static PacketFate Held { get; } = new(Kind.Hold, default, "");

    internal Kind Action { get; }

    internal Transit Delay { get; }

    internal string Reason { get; }

    /// <summary>Returns an action that drops the packet.</summary>
    public static PacketFate Drop(string reason) => new(Kind.Drop, default, reason);

    /// <summary>Returns an action that adds a delay on top of the link's latency.</summary>
    public static PacketFate DelayBy(SimDuration delay) => Add(new Transit(Flight: delay));

    /// <summary>Returns an action that adds a delay, parts of which may be waits inside a machine.</summary>
    internal static PacketFate Add(Transit delay) => new(Kind.Delay, delay, "");
}
