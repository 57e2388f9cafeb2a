using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>How a product keeps up a TCP connection between two of its servers.</summary>
/// <param name="GiveUp">The silence after which it closes the connection and dials again.</param>
/// <param name="Redial">The time after which it abandons a dial and starts another.</param>
internal sealed record PeerLink(SimDuration GiveUp, SimDuration Redial)
{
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

        var dialling = new SimDuration((elapsed - GiveUp).Nanoseconds % Redial.Nanoseconds);
        return dialling == SimDuration.Zero
            ? elapsed
            : elapsed
                - dialling
                + SimDuration.Min(TcpSchedule.RepeatAtOrAfter(dialling, isDial: true), Redial);
    }
}
