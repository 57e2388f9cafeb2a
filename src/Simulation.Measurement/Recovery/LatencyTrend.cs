using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Measurement.Recovery;

/// <summary>Detects an overload from the latency that clients see, before any of their requests times out.</summary>
internal static class LatencyTrend
{
    private const int Parts = 4;

    /// <summary>A queue that grows by fewer requests may be a fluctuation.</summary>
    private const int GrowthMin = 5;

    /// <summary>Returns whether a period's last quarter is its slowest, by more than a stable queue varies.</summary>
    public static bool IsRising(RequestTable table, SimTime start, SimTime end)
    {
        SimDuration part = (end - start).Scale(1, Parts);
        (double[] seconds, long[] counts) = (new double[Parts], new long[Parts]);
        foreach (TimedRequest request in table.InvokedIn(start, end).Where(one => one.IsAnswered))
        {
            long index = Math.Min(
                (request.Invoked - start).Nanoseconds / Math.Max(1, part.Nanoseconds),
                Parts - 1
            );
            seconds[index] += request.Latency.TotalSeconds;
            counts[index]++;
        }

        double[] means =
        [
            .. seconds.Zip(counts).Where(one => one.Second > 0).Select(one => one.First / one.Second),
        ];
        if (counts[^1] == 0 || means[^1] < means.Max())
        {
            return false;
        }

        // By Little's law, the requests in flight are the latency times the rate. An overloaded queue grows with the
        // number of requests, a saturated one with its square root, and a stable one not at all.
        double growth = (means[^1] - means.Min()) * counts[^1] / part.TotalSeconds;
        return growth >= Math.Max(GrowthMin, Math.Sqrt(counts.Sum()) / 4);
    }
}
