using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// The periods in which a partition received no records. They are retained so that replays see the same log.
/// </summary>
internal sealed class QuietTimes
{
    private readonly List<(SimTime Start, SimTime End)> _intervals = [];
    private int _activeFaultCount;

    /// <summary>Starts a quiet period. Each call must be matched by a call to <see cref="End"/>.</summary>
    public void Begin(SimTime now)
    {
        if (_activeFaultCount++ == 0)
        {
            _intervals.Add((now, SimTime.MaxValue));
        }
    }

    /// <summary>Ends the quiet period once all overlapping ones have ended.</summary>
    public void End(SimTime now)
    {
        if (--_activeFaultCount == 0)
        {
            _intervals[^1] = (_intervals[^1].Start, now);
        }
    }

    /// <summary>Returns whether a time in nanoseconds is in a quiet period.</summary>
    public bool Contains(long time)
    {
        foreach ((SimTime start, SimTime end) in _intervals)
        {
            if (time >= start.Nanoseconds && time < end.Nanoseconds)
            {
                return true;
            }
        }

        return false;
    }
}
