using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Real.Loads;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Real;

/// <summary>
/// Reports the load generator's scheduling lag, and marks verdicts as unknown if it was too large. Otherwise
/// an overloaded test machine would make a real system look slow.
/// </summary>
internal static class Honesty
{
    /// <summary>Latencies are trusted only if they are at least this many times the lag.</summary>
    private const int LatencyToLagRatioMin = 10;

    /// <summary>The metric for the 99th percentile of the lag.</summary>
    private const string LagMetricName = "real.lateness";

    private static readonly SimDuration SuspensionMax = 1.Seconds;

    /// <summary>
    /// Returns the 99th percentile of the delay between an operation's due time and its actual start.
    /// </summary>
    public static SimDuration LatenessOf(RunResult result) =>
        new((long)result.Metrics.Where(metric => metric.Name == LagMetricName).Sum(metric => metric.Value));

    /// <summary>Adds the lag to a result, and marks unreliable verdicts as unknown.</summary>
    /// <param name="result">The checked result.</param>
    /// <param name="systems">The names of the real systems.</param>
    /// <param name="lateness">The scheduling lag of each workload.</param>
    /// <param name="suspended">How long the machine was suspended.</param>
    internal static RunResult AddLag(
        RunResult result,
        ScenarioCell cell,
        IReadOnlyList<string> systems,
        IReadOnlyList<SchedulingLag> lateness,
        SimDuration suspended
    )
    {
        SimDuration p99 = lateness.Select(one => one.Percentile(99) ?? SimDuration.Zero).Max();
        SimDuration median = lateness.Select(one => one.Percentile(50) ?? SimDuration.Zero).Max();
        SimDuration measured = result
            .Workloads.Select(workload => workload.Windows[0].LatencyP99 ?? SimDuration.MaxValue)
            .Min();
        bool isBusy = p99 > measured / LatencyToLagRatioMin;
        string where = string.Concat(cell.Cell.Select(value => $"{value.Key} {value.Value}: "));
        List<string> notes =
        [
            $"The real run used {string.Join(" and ", systems)}.",
            $"{where}The load generator lagged by {Format(median)} (median; p99 {Format(p99)})"
                + (isBusy ? ". This machine is too busy for a verdict on latencies." : "."),
        ];
        if (isBusy)
        {
            result = DistortedLatencies.AddTo(
                result,
                cell,
                $"The load generator lagged by {Format(p99)} (p99)."
            );
        }

        IReadOnlyList<ExpectationOutcome> expectations = result.Expectations;
        if (suspended > SuspensionMax)
        {
            string slept = $"The machine was suspended, or its clock jumped, for {Format(suspended)}.";
            notes.Add(slept);
            expectations = [.. expectations.Select(one => MarkUnknown(one, slept))];
        }

        return result with
        {
            Warnings = [.. RunWarning.All("real-run", notes)],
            Metrics =
            [
                .. result.Metrics,
                new MetricOutcome(LagMetricName, p99.Nanoseconds, "ns", lateness.Count),
            ],
            Expectations = expectations,
        };
    }

    /// <summary>Changes the verdict of an expectation to unknown.</summary>
    internal static ExpectationOutcome MarkUnknown(ExpectationOutcome outcome, string because) =>
        outcome with
        {
            Judgement = Judgement.Unknown,
            Because = because,
        };

    private static string Format(SimDuration duration) =>
        duration < 1.Milliseconds
            ? $"{duration.Nanoseconds / 1_000} us"
            : string.Create(
                System.Globalization.CultureInfo.InvariantCulture,
                $"{duration.TotalMilliseconds:0.#} ms"
            );
}
