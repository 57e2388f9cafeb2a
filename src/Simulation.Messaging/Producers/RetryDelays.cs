using Simulation.Components.Calls;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Producers;

/// <summary>Computes producer retry delays.</summary>
internal static class RetryDelays
{
    /// <summary>
    /// Returns the backoff delay after the given number of earlier failures, capped at its maximum, with ±20%
    /// jitter.
    /// </summary>
    public static SimDuration DelayAfter(this in Backoff backoff, int failures, RandomStream random)
    {
        SimDuration pause = backoff.Growth switch
        {
            BackoffGrowth.Constant => backoff.First,
            BackoffGrowth.Linear => backoff.First * (failures + 1),
            _ => backoff.First * (1L << Math.Min(failures, 20)),
        };
        pause = backoff.Max is { } max && pause > max ? max : pause;
        long jitter = pause.Nanoseconds / 5;
        return pause + new SimDuration(random.NextBelow(2 * jitter + 1) - jitter);
    }
}
