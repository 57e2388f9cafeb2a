using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <summary>
/// A hybrid logical clock in a single number. It stays close to physical time and never falls behind a
/// timestamp that it has seen.
/// </summary>
/// <remarks>
/// Source: Kulkarni et al., "Logical Physical Clocks", OPODIS 2014; as the snapshot clock of Clock-SI, Du,
/// Elnikety, Zwaenepoel, SRDS 2013.
/// </remarks>
internal sealed class HybridLogicalClock
{
    /// <summary>The highest timestamp assigned or seen.</summary>
    public long LatestTimestamp { get; private set; }

    /// <summary>Returns a timestamp higher than all that were assigned or seen.</summary>
    /// <param name="now">The time on the node's clock.</param>
    public long Next(SimTime now)
    {
        LatestTimestamp = Math.Max(LatestTimestamp + 1, now.Nanoseconds);
        return LatestTimestamp;
    }

    /// <summary>Advances the clock to a timestamp seen elsewhere.</summary>
    public void Observe(long timestamp) => LatestTimestamp = Math.Max(LatestTimestamp, timestamp);
}
