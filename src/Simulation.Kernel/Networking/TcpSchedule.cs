using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>The times at which Linux repeats a lost segment or a connection attempt.</summary>
/// <remarks>
/// Data is repeated 0.208, 0.416, 0.832 s and so on after its first transmission, and a dial after 1, 2, 3, 4, 5, 7,
/// 11, 19, 35 and 67 s. Sources: RFC 6298, section 7 of RFC 8985, and the defaults of tcp_retries2, tcp_syn_retries and
/// tcp_syn_linear_timeouts.
/// </remarks>
internal static class TcpSchedule
{
    private const int LinearDials = 4;
    private static readonly SimDuration TimeoutMin = 208.Milliseconds;
    private static readonly SimDuration TimeoutMax = 120.Seconds;

    /// <summary>Returns the number of repeats after which the sender gives up.</summary>
    public static int RepeatsMax(bool isDial) => isDial ? LinearDials + 6 : 16;

    /// <summary>Returns the wait for the next repeat.</summary>
    /// <param name="repeats">The number of repeats so far.</param>
    /// <param name="isDial">Whether the connection is still being established.</param>
    /// <param name="roundTrip">The measured round-trip time, below which no timeout falls.</param>
    public static SimDuration WaitAfter(int repeats, bool isDial, SimDuration roundTrip = default)
    {
        // The first repeat of data is a tail loss probe, which does not double the timeout.
        int doublings = Math.Clamp(repeats - (isDial ? LinearDials : 1), 0, RepeatsMax(isDial));
        SimDuration first = isDial ? 1.Seconds : SimDuration.Max(roundTrip, TimeoutMin);
        return SimDuration.Min(first * (1L << doublings), TimeoutMax);
    }

    /// <summary>Returns the first repeat that is not before a time. Both count from the first transmission.</summary>
    public static SimDuration RepeatAtOrAfter(SimDuration elapsed, bool isDial)
    {
        SimDuration time = WaitAfter(0, isDial);
        for (int repeats = 1; time < elapsed; repeats++)
        {
            time += WaitAfter(repeats, isDial);
        }

        return time;
    }
}
