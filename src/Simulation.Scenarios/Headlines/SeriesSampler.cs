using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;

namespace Simulation.Scenarios.Headlines;

/// <summary>Evaluates an expression in consecutive windows of a run, for a chart.</summary>
/// <param name="measured">The run after the warm-up.</param>
internal sealed class SeriesSampler(Window measured, ScriptRecord? script = null)
{
    private const int PointsMax = 150;

    /// <summary>The possible steps. Each is a multiple of the 100 ms bucket of counters and gauges.</summary>
    private static readonly int[] StepSeconds = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600];

    /// <summary>The built-in metrics that describe a fault or the end of a run, and have no value over time.</summary>
    private static readonly string[] WholeRunPrefixes =
    [
        "budget_used",
        "convergence",
        "cost",
        "divergent_keys",
        "false_pages",
        "keys_moved",
        "rpo",
        "rto",
        "time_to_",
        "unavailability",
    ];

    /// <summary>The duration that each value covers.</summary>
    public SimDuration Step { get; } = StepFor(measured.End - SimTime.Zero);

    /// <summary>Returns whether an expression has a value in each part of a run.</summary>
    public static bool CanSample(MetricExpression expression) =>
        new[] { expression.Call, expression.Divisor }.All(call =>
            call is null
            || MetricCatalog.Find(call.Metric) is null
            || !WholeRunPrefixes.Any(prefix => call.Metric.StartsWith(prefix, StringComparison.Ordinal))
        );

    /// <summary>Returns whether a script recorded an expression's metric only after the load, as verify does.</summary>
    public bool IsOnlyAfterLoad(MetricExpression expression) =>
        script?.Find(expression.Call.Metric) is { Samples: { Count: > 0 } samples }
        && !samples.In(SimTime.Zero, measured.End).Any();

    /// <summary>Returns one value per step. A total accumulates, and ends at the value that tables show.</summary>
    public IReadOnlyList<double?> Sample(MetricExpression expression, IMeasurements measurements)
    {
        double? ValueIn(Window window) => expression.Evaluate(measurements, window).Value;
        if (!expression.IsTotal)
        {
            return [.. Steps().Select(ValueIn)];
        }

        if (MetricCatalog.Find(expression.Call.Metric) is { IncludesWarmup: true })
        {
            // A lost write belongs both to the window that sent it and to the window that destroyed it, so the
            // steps cannot be added up.
            double? total = ValueIn(measured with { Start = SimTime.Zero });
            return
            [
                .. Steps().Select(step => total > 0 ? ValueIn(step with { Start = SimTime.Zero }) : total),
            ];
        }

        List<double?> totals = [];
        double? sum = null;
        SimTime start = script?.Find(expression.Call.Metric) is { IncludesWarmup: true }
            ? SimTime.Zero
            : measured.Start;
        foreach (Window step in Steps())
        {
            Window part = step.Start < start ? step with { Start = start } : step;
            if (part.Start < part.End && ValueIn(part) is { } value)
            {
                sum = (sum ?? 0) + value;
            }

            totals.Add(sum);
        }

        return totals;
    }

    /// <summary>Returns when a counter last increased, to within 100 ms, or null if it never did.</summary>
    public SimTime? FindLastIncrease(MetricExpression counter, IMeasurements measurements)
    {
        bool IncreasesAfter(SimTime time) =>
            counter.Evaluate(measurements, measured with { Start = time }).Value > 0;
        if (!IncreasesAfter(measured.Start))
        {
            return null;
        }

        long bucket = 100.Milliseconds.Nanoseconds;
        (long low, long high) = (
            measured.Start.Nanoseconds / bucket,
            (measured.End.Nanoseconds + bucket - 1) / bucket
        );
        while (high - low > 1)
        {
            long middle = (low + high) / 2;
            (low, high) = IncreasesAfter(new SimTime(middle * bucket)) ? (middle, high) : (low, middle);
        }

        return new SimTime(low * bucket);
    }

    private static SimDuration StepFor(SimDuration duration)
    {
        long needed = (long)Math.Ceiling(duration.TotalSeconds / PointsMax);
        return duration.TotalSeconds <= 10
            ? 100.Milliseconds
            : 1.Seconds
                * StepSeconds.Select(step => (long)step).FirstOrDefault(step => step >= needed, needed);
    }

    private IEnumerable<Window> Steps()
    {
        for (SimTime start = SimTime.Zero; start < measured.End; start += Step)
        {
            yield return new Window(start, start + Step < measured.End ? start + Step : measured.End);
        }
    }
}
