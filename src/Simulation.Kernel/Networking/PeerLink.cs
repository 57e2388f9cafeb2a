using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>How a product keeps up a TCP connection between two of its servers.</summary>
/// <param name="GiveUp">The silence after which it closes the connection and dials again.</param>
/// <param name="Redial">The time after which it abandons a dial and starts another.</param>
internal sealed record PeerLink(SimDuration GiveUp, SimDuration Redial)
{
    /// <summary>The limit up to which each abandoned dial doubles the time of the next.</summary>
    public SimDuration RedialMax { get; init; } = Redial;

    /// <summary>The longest time without traffic. The silence starts with the first segment after a cut.</summary>
    public SimDuration IdleMax { get; init; }

    /// <summary>
    /// Returns the first retransmission or dial that is not before a time. Both count from the start of the silence.
    /// </summary>
    public SimDuration AttemptAtOrAfter(SimDuration elapsed)
    {
        if (elapsed <= GiveUp)
        {
            return SimDuration.Min(TcpSchedule.RepeatAtOrAfter(elapsed, isDial: false), GiveUp);
        }

        (SimDuration start, SimDuration length) = (GiveUp, Redial);
        while (start + length < elapsed)
        {
            (start, length) = (start + length, SimDuration.Min(length * 2, RedialMax));
        }

        return start + SimDuration.Min(TcpSchedule.RepeatAtOrAfter(elapsed - start, isDial: true), length);
    }
}
