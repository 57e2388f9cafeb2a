using Simulation.Kernel.Time;

namespace Simulation.Stores.MultiLeader;

/// <summary>
/// A hybrid logical clock. It stays close to physical time and never falls behind an observed timestamp, so
/// an effect is stamped later than its cause even with clock skew.
/// </summary>
/// <remarks>
/// Source: Kulkarni, Demirbas, Madappa, Avva, Leone, "Logical Physical Clocks", OPODIS 2014, figure 5.
/// </remarks>
/// <param name="node">The index of the node that owns the clock.</param>
internal sealed class HybridClock(int node)
{
    private long _physicalTime;
    private int _logicalCount;

    /// <summary>Returns the timestamp for a local event or an outgoing message.</summary>
    /// <param name="now">The node's local time.</param>
    public HybridStamp Stamp(SimTime now)
    {
        if (now.Nanoseconds > _physicalTime)
        {
            _physicalTime = now.Nanoseconds;
            _logicalCount = 0;
        }
        else
        {
            _logicalCount++;
        }

        return new HybridStamp(_physicalTime, _logicalCount, node);
    }

    /// <summary>Advances the clock past a timestamp that was received or recovered from disk.</summary>
    /// <param name="seen">The observed timestamp.</param>
    /// <param name="now">The node's local time.</param>
    public void Observe(HybridStamp seen, SimTime now)
    {
        long time = Math.Max(_physicalTime, Math.Max(seen.Nanoseconds, now.Nanoseconds));
        int own = time == _physicalTime ? _logicalCount : -1;
        int other = time == seen.Nanoseconds ? seen.Count : -1;
        _logicalCount = Math.Max(own, other) + 1;
        _physicalTime = time;
    }
}
