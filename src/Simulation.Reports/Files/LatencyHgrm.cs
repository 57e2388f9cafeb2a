using System.Globalization;
using System.Text;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>
/// Formats a run's latencies as a percentile distribution in milliseconds, for HdrHistogram plotters.
/// </summary>
/// <remarks>
/// Source: Tene, HdrHistogram, the output of <c>outputPercentileDistribution</c>. The values here are exact.
/// </remarks>
internal static class LatencyHgrm
{
    private const int TicksPerHalving = 5;

    /// <summary>
    /// Returns the distribution of all successful operations after the warm-up, over all workloads.
    /// </summary>
    public static string Write(RunResult run)
    {
        SimTime start = SimTime.Zero + run.Warmup;
        IReadOnlyList<long> sorted = RequestSelection.SortLatencies([
            .. run.Workloads.Select(workload => workload.Requests.CallTable.In(start, SimTime.MaxValue)),
        ]);
        StringBuilder text = new("       Value     Percentile TotalCount 1/(1-Percentile)\n\n");
        AppendRows(text, sorted);
        AppendFooter(text, sorted);
        return text.ToString();
    }

    private static void AppendRows(StringBuilder text, IReadOnlyList<long> sorted)
    {
        long last = -1;
        double percentile = 0;
        while (sorted.Count > 0)
        {
            long count = Math.Clamp((long)Math.Ceiling(percentile / 100 * sorted.Count), 1, sorted.Count);
            if (count == sorted.Count)
            {
                AppendRow(text, sorted[^1], 1, sorted.Count);
                break;
            }

            if (count != last)
            {
                AppendRow(text, sorted[(int)count - 1], percentile / 100, count);
                last = count;
            }

            // Each halving of the distance to 100% gets the same number of rows, which resolves the tail.
            double left = 50;
            while (left >= 100 - percentile)
            {
                left /= 2;
            }

            percentile += left / TicksPerHalving;
        }
    }

    private static void AppendRow(StringBuilder text, long nanoseconds, double quantile, long count)
    {
        string odds =
            quantile >= 1
                ? ""
                : " " + (1 / (1 - quantile)).ToString("0.00", CultureInfo.InvariantCulture).PadLeft(14);
        text.Append(FormatMilliseconds(nanoseconds).PadLeft(12))
            .Append(' ')
            .Append(quantile.ToString("0.000000000000", CultureInfo.InvariantCulture).PadLeft(14))
            .Append(' ')
            .Append(count.ToString(CultureInfo.InvariantCulture).PadLeft(10))
            .Append(odds)
            .Append('\n');
    }

    private static void AppendFooter(StringBuilder text, IReadOnlyList<long> sorted)
    {
        double mean = sorted.Count == 0 ? 0 : sorted.Average();
        double deviation =
            sorted.Count == 0
                ? 0
                : Math.Sqrt(sorted.Sum(value => (value - mean) * (value - mean)) / sorted.Count);
        long longest = sorted.Count == 0 ? 0 : sorted[^1];
        text.Append(
            CultureInfo.InvariantCulture,
            $"#[Mean    = {FormatCell(mean)}, StdDeviation   = {FormatCell(deviation)}]\n"
        );
        text.Append(
            CultureInfo.InvariantCulture,
            $"#[Max     = {FormatCell(longest)}, Total count    = {sorted.Count, 12}]\n"
        );
        text.Append("#[Buckets = ")
            .Append("1".PadLeft(12))
            .Append(", SubBuckets     = ")
            .Append("1".PadLeft(12))
            .Append("]\n");
    }

    private static string FormatCell(double nanoseconds) => FormatMilliseconds(nanoseconds).PadLeft(12);

    private static string FormatMilliseconds(double nanoseconds) =>
        (nanoseconds / 1e6).ToString("0.000", CultureInfo.InvariantCulture);
}
