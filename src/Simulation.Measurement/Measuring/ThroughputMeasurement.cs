using System.Globalization;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Adds up the <see cref="WindowThroughput"/> of each workload and each part of a window.</summary>
internal static class ThroughputMeasurement
{
    /// <summary>Returns the number of successes that count toward the throughput of a window.</summary>
    public static MetricReading Measure(RunEvidence run, MetricQuery query) =>
        new MetricReading.Total(Count(run, query).Counted);

    /// <summary>Explains a throughput that is lower than the rate of the successes. Returns null otherwise.</summary>
    public static FailureExample? FindExample(RunEvidence run, MetricQuery query) =>
        Count(run, query) is var (sent, counted) && counted < sent
            ? new(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The system fell behind: {sent:N0} successful requests were sent in that time, "
                        + $"but it finished only {counted:N0}."
                ),
                At: null
            )
            : null;

    private static (long Sent, long Counted) Count(RunEvidence run, MetricQuery query)
    {
        WindowThroughput[] parts = [.. run.Select(query).SelectMany(selection => selection.Throughput)];
        return (parts.Sum(part => part.Sent), parts.Sum(part => part.Counted));
    }
}
