using System.Globalization;
using Simulation.Components.Faults;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Counts the operations of a scenario's open-loop workloads, and checks that they fit in memory.</summary>
internal sealed class OperationTotals(ScenarioCell cell)
{
    /// <summary>The memory that a completed operation keeps, measured with a single service.</summary>
    private const double BytesPerCompletedOp = 32;

    /// <summary>The memory of an operation in flight, measured with an overloaded service.</summary>
    private const double BytesPerInFlightOp = 1_000;

    private const double Gibibyte = 1 << 30;
    private const double WarningBytes = 8 * Gibibyte;
    private const double SecondsPerHour = 3_600;

    private readonly ILookup<string, PlannedFault> _spikesByWorkload = cell
        .Faults.Where(fault => fault is { Options: LoadSpikeOptions, Upon: null })
        .ToLookup(fault => ((LoadSpikeOptions)fault.Options).Workload, StringComparer.Ordinal);

    /// <summary>Reports an error or a warning if there are too many operations. Returns false on an error.</summary>
    public bool Check(YamlMap root, ProblemList problems)
    {
        double duration = ToSeconds(cell.Options.Duration);
        double[] counts = CountsUntil(duration);

        // Stop conditions are evaluated once a second. Only the load before the earliest possible stop is certain.
        double earliestEnd = cell
            .Stops.Select(stop => Math.Max(1, ToSeconds(stop.Condition.For)))
            .Append(duration)
            .Min();
        double[] certain = earliestEnd < duration ? CountsUntil(earliestEnd) : counts;
        ScenarioLimits limit = ScenarioLimits.Operations;
        if (certain.Sum() > limit.Most * Math.Max(1, earliestEnd / SecondsPerHour))
        {
            problems.IsPastLimit = true;
            problems.Error(
                ProblemCode.OutOfRange,
                SpanOfLargest(root, certain),
                $"about {FormatWholeNumber(certain.Sum())} operations "
                    + $"do not fit in memory: at most {limit.Most} {limit.What}",
                limit.Instead
            );
            return false;
        }

        double bytes = cell
            .Workloads.Zip(counts, (workload, count) => EstimateBytes(workload, count, duration))
            .Sum();
        if (bytes > WarningBytes)
        {
            problems.Warning(
                ProblemCode.OutOfRange,
                SpanOfLargest(root, counts),
                $"about {FormatWholeNumber(counts.Sum())} operations may need "
                    + $"{FormatWholeNumber(bytes / Gibibyte)} GiB of memory or more"
                    + (earliestEnd < duration ? ", unless a stop condition ends the run early" : ""),
                limit.Instead
            );
        }

        return true;
    }

    /// <summary>Returns the expected number of operations that are sent before a time.</summary>
    public double CountUntil(SimTime end) => CountsUntil(ToSeconds(end - SimTime.Zero)).Sum();

    /// <summary>Returns the memory for a workload whose operations all stay in flight until they time out.</summary>
    private static double EstimateBytes(WorkloadOptions workload, double count, double duration) =>
        count
        * (BytesPerCompletedOp + (BytesPerInFlightOp * Math.Min(1, ToSeconds(workload.Timeout) / duration)));

    private double[] CountsUntil(double end) =>
        [.. cell.Workloads.Select(workload => EstimateCount(workload, end))];

    private double EstimateCount(WorkloadOptions workload, double runEnd)
    {
        if (workload.Only.Count > 0)
        {
            return workload.Only.Count;
        }

        double start = ToSeconds(workload.Starts);
        double end = Math.Min(runEnd, workload.Lasts is { } lasts ? start + ToSeconds(lasts) : runEnd);
        double left = end > start ? PacedSeconds(_spikesByWorkload[workload.Name], start, end) : 0;
        double rate = workload.Rate?.PerSecond ?? 0;
        double count = 0;
        foreach (LoadStage stage in workload.Stages)
        {
            double used = Math.Min(ToSeconds(stage.For), left);
            double reached = rate + ((stage.To.PerSecond - rate) * used / ToSeconds(stage.For));
            count += (rate + reached) / 2 * used;
            (rate, left) = (reached, left - used);
        }

        return count + (rate * left);
    }

    /// <summary>
    /// Returns how many seconds of a workload's arrivals fall into an interval. A load spike plays the arrivals
    /// faster by its factor, and the factors of overlapping spikes multiply.
    /// </summary>
    private static double PacedSeconds(IEnumerable<PlannedFault> spikes, double start, double end)
    {
        if (!spikes.Any())
        {
            return end - start;
        }

        // Logarithms keep the product of many factors finite.
        const double LogPaceMax = 40;
        double seconds = 0;
        double logPace = 0;
        double now = start;
        foreach (
            (double time, double step) in spikes
                .SelectMany(spike => PaceSteps(spike, end))
                .Append((end, 0))
                .Order()
        )
        {
            double next = Math.Clamp(time, start, end);
            seconds += (next - now) * PortableMath.Exp(Math.Min(logPace, LogPaceMax));
            (now, logPace) = (next, logPace + step);
        }

        return seconds;
    }

    private static IEnumerable<(double Time, double LogFactor)> PaceSteps(PlannedFault spike, double end)
    {
        double logFactor = PortableMath.Log(((LoadSpikeOptions)spike.Options).Factor);
        double first = ToSeconds(spike.At - SimTime.Zero);
        double span = Math.Min(end, ToSeconds(spike.Until - SimTime.Zero)) - first;
        double period = spike.Every is { } every ? ToSeconds(every) : end;
        for (int index = 0; index * period < span; index++)
        {
            double start = first + (index * period);
            yield return (start, logFactor);
            yield return (spike.Length is { } length ? start + ToSeconds(length) : end, -logFactor);
        }
    }

    private static SourceSpan SpanOfLargest(YamlMap root, double[] counts)
    {
        YamlNode workload = ((YamlList)root["workload"]!).Items[Array.IndexOf(counts, counts.Max())];
        return (((YamlMap)workload)["rate"] ?? workload).Span;
    }

    private static double ToSeconds(SimDuration duration) => duration.Nanoseconds / 1e9;

    private static string FormatWholeNumber(double number) =>
        number.ToString("F0", CultureInfo.InvariantCulture);
}
