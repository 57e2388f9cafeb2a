using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Recovery;

/// <summary>Detects an overload from the latency that clients see, before any of their requests times out.</summary>
internal static class LatencyTrend
{
    private const int Parts = 4;

    /// <summary>A queue that grows by fewer requests may be a fluctuation.</summary>
    private const int GrowthMin = 5;

    /// <summary>Returns whether the mean latency at least doubled in a period, at a steady pace.</summary>
    public static bool IsRising(RequestTable table, SimTime start, SimTime end)
    {
        SimDuration part = (end - start).Scale(1, Parts);
        (double[] seconds, long[] counts) = (new double[Parts], new long[Parts]);
        foreach (TimedRequest request in table.InvokedIn(start, end).Where(one => one.IsAnswered))
        {
            long index = (request.Invoked - start).Nanoseconds / Math.Max(1, part.Nanoseconds);
            seconds[Math.Min(index, Parts - 1)] += request.Latency.TotalSeconds;
            counts[Math.Min(index, Parts - 1)]++;
        }

        if (counts.Contains(0))
        {
            return false;
        }

        double[] means = [.. seconds.Zip(counts, (sum, count) => sum / count)];
        double rise = means[^1] - means[0];

        // An overloaded queue grows linearly. A queue that settles at a higher level grows less and less.
        bool isSteady = means
            .Zip(means.Skip(1))
            .All(pair => pair.Second - pair.First > rise / (Parts - 1) / 2);

        // By Little's law, the requests in flight are the latency times the rate.
        double growth = rise * counts[^1] / part.TotalSeconds;
        return isSteady && rise >= means[0] && growth >= GrowthMin;
    }
}
