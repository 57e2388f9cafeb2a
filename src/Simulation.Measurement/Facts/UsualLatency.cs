using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Facts;

/// <summary>Distinguishes a request that was merely in flight at an instant from one that was overdue.</summary>
internal sealed class UsualLatency(History requests)
{
    private const int SampleSize = 100;

    private readonly Dictionary<SimTime, SimDuration> _limits = [];

    /// <summary>Returns twice the longest latency of the last requests that had been answered by an instant.</summary>
    public SimDuration LimitAt(SimTime time)
    {
        if (!_limits.TryGetValue(time, out SimDuration limit))
        {
            int count = requests.CountBefore(time);
            limit = _limits[time] = Enumerable
                .Range(1, count)
                .Select(back => requests.Operations[count - back])
                .Where(one => one.IsAnswered && one.Completed <= time)
                .Take(SampleSize)
                .Select(one => (one.Completed!.Value - one.Invoked) * 2)
                .DefaultIfEmpty()
                .Max();
        }

        return limit;
    }
}
