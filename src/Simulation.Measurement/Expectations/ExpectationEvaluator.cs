using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Expectations;

/// <summary>
/// Evaluates expectations against a run's measurements. A missing measurement gives the verdict unknown.
/// </summary>
internal static class ExpectationEvaluator
{
    /// <summary>Evaluates one expectation.</summary>
    /// <param name="expectation">The parsed expectation.</param>
    /// <param name="measurements">The run's measurements.</param>
    /// <param name="window">The time window to evaluate. Consistency verdicts always cover the whole run.</param>
    public static Evaluation Evaluate(Expectation expectation, IMeasurements measurements, Window window) =>
        expectation switch
        {
            Expectation.Compare compare => EvaluateComparison(compare, measurements, window),
            Expectation.IsModel assertion => EvaluateModels(
                assertion.Workload,
                [assertion.Model],
                measurements
            ),
            Expectation.IsNotModel assertion => EvaluateNotModel(assertion, measurements),
            Expectation.Satisfies assertion => EvaluateModels(
                assertion.Workload,
                assertion.Models,
                measurements
            ),
            Expectation.ConvergedWithin assertion => EvaluateConverged(
                assertion.Limit,
                measurements.ConvergedAfter(window)
            ),
            Expectation.Never assertion => EvaluateNever(
                assertion.EventName,
                measurements.HappeningCount(assertion.EventName, window)
            ),
            Expectation.AlertFired assertion => EvaluateAlertFired(
                assertion,
                measurements.FirstFired(assertion.Alert, window),
                window
            ),
            Expectation.AlertQuiet assertion => EvaluateAlertQuiet(
                assertion,
                measurements.FirstFired(assertion.Alert, window)
            ),
            Expectation.RunStopped => EvaluateStopped(measurements.StoppedBecause),
        };

    private static Evaluation EvaluateComparison(
        Expectation.Compare assertion,
        IMeasurements measurements,
        Window window
    )
    {
        MetricReading? measurement = measurements.Measure(
            assertion.Metric.Metric,
            assertion.Metric.Filters,
            window
        );
        string label = Describe(assertion.Metric);
        if (measurement is MetricReading.Endless endless)
        {
            return EvaluateEndless(assertion, endless, label, window);
        }

        MetricReading? denominator = assertion.Divisor is { } by
            ? measurements.Measure(by.Metric, by.Filters, window)
            : null;
        string? reason = UnknownReason(measurement)
            ?? UnknownReason(denominator)
            ?? (denominator as MetricReading.AtLeast)?.Because;
        if (reason is not null)
        {
            return new Evaluation(Judgement.Unknown, "", reason);
        }

        Quantity? value = QuantityOf(assertion.Metric, measurement, assertion.Unit, window);
        if (assertion.Divisor is { } divisor)
        {
            Quantity? whole = QuantityOf(divisor, denominator, assertion.Unit, window);
            value = value is null || whole is null ? null : value.DividedBy(whole, assertion.Limit.Unit);
            label += " / " + Describe(divisor);
        }
        if (value is null)
        {
            return new Evaluation(
                Judgement.Unknown,
                "",
                $"No data for {label} between {window.Start} and {window.End}."
            );
        }
        int order = value.Against(assertion.Limit);
        ObservedValue was = value.ToObserved();
        if (measurement is MetricReading.AtLeast least && !IsDecidedByLowerBound(assertion.Operator, order))
        {
            return Evaluation.Of(Judgement.Unknown, was with { IsLowerBound = true }, least.Because);
        }

        was = was with
        {
            IsLowerBound = measurement is MetricReading.AtLeast { Known: MetricReading.Length },
        };
        string because =
            $"{label} was {was}{DescribeSource(measurement)} between {window.Start} and {window.End}.";
        return Holds(assertion.Operator, order)
            ? Evaluation.Of(Judgement.Held, was, "")
            : Evaluation.Of(Judgement.Failed, was, because);
    }

    /// <summary>Returns the value of a comparison's left side. A lower bound does not count as a value.</summary>
    internal static MetricValue ValueOf(Expectation.Compare metric, IMeasurements measurements, Window window)
    {
        MetricValue Of(MetricCall call) =>
            measurements.Measure(call.Metric, call.Filters, window) switch
            {
                MetricReading.Endless => MetricValue.Missing("It had not ended when the run finished.") with
                {
                    AtLeast = double.PositiveInfinity,
                },
                MetricReading.Untold unknown => MetricValue.Missing(unknown.Because),
                MetricReading.AtLeast least => MetricValue.Missing(least.Because) with
                {
                    AtLeast = QuantityOf(call, least, metric.Unit, window) is { } bound
                        ? bound.ToDouble()
                        : null,
                },
                var known => QuantityOf(call, known, metric.Unit, window) is { } value
                    ? new MetricValue(value.ToDouble())
                    : MetricValue.Missing(
                        $"No data for {Describe(call)} between {window.Start} and {window.End}."
                    ),
            };
        return metric.Divisor is { } divisor ? Of(metric.Metric).DividedBy(Of(divisor)) : Of(metric.Metric);
    }

    /// <summary>Returns whether a comparison holds for the order of a value and its limit.</summary>
    internal static bool Holds(Comparison comparison, int order) =>
        comparison switch
        {
            Comparison.Less => order < 0,
            Comparison.LessOrEqual => order <= 0,
            Comparison.Greater => order > 0,
            Comparison.GreaterOrEqual => order >= 0,
            Comparison.Equal => order == 0,
            Comparison.NotEqual => order != 0,
        };

    private static string? UnknownReason(MetricReading? measurement) =>
        (measurement as MetricReading.Untold)?.Because;

    /// <summary>Returns whether a lower bound decides the comparison, whatever the true value is.</summary>
    private static bool IsDecidedByLowerBound(Comparison comparison, int order) =>
        order > 0 || (order == 0 && comparison is (Comparison.Less or Comparison.GreaterOrEqual));

    /// <summary>Evaluates a duration that had not ended when the run finished.</summary>
    private static Evaluation EvaluateEndless(
        Expectation.Compare assertion,
        MetricReading.Endless endless,
        string label,
        Window window
    )
    {
        Quantity? bound =
            endless.Observed is { } length && assertion.Divisor is null
                ? QuantityOf(assertion.Metric, new MetricReading.Length(length), assertion.Unit, window)
                : null;
        bool isRunTooShort =
            bound is not null && !IsDecidedByLowerBound(assertion.Operator, bound.Against(assertion.Limit));
        if (isRunTooShort && !endless.IsExpectedToLast)
        {
            return CutOffAt(bound!.ToObserved());
        }

        string finish = window.HasFixedEnd ? "" : $" at {window.End}";
        string caveat = isRunTooShort ? " The run ended before the limit, so a longer run may meet it." : "";
        return Holds(assertion.Operator, order: 1)
            ? new Evaluation(Judgement.Held, "never", "")
            : new Evaluation(
                Judgement.Failed,
                "never",
                $"{label} had not ended when the run finished{finish}.{caveat}"
            );
    }

    private static Evaluation CutOffAt(ObservedValue length) =>
        Evaluation.Of(
            Judgement.Unknown,
            length with
            {
                IsLowerBound = true,
            },
            "The run ended before the limit. Raise 'duration'."
        );

    private static Quantity? QuantityOf(
        MetricCall call,
        MetricReading? measurement,
        MetricUnit unit,
        Window window
    ) => measurement is null ? null : MeasuredValue.Of(measurement, call.Aggregate, unit, window);

    private static Evaluation EvaluateModels(
        string workload,
        IReadOnlyList<string> models,
        IMeasurements measurements
    )
    {
        Evaluation? undecided = null;
        foreach (string model in models)
        {
            ModelOutcome? outcome = measurements.VerdictOf(workload, model);
            switch (outcome?.Judgement)
            {
                case Judgement.Held:
                    break;
                case Judgement.Failed:
                    string was = outcome.Anomaly.Length > 0 ? outcome.Anomaly : $"not {model}";
                    return new Evaluation(Judgement.Failed, was, outcome.Because);
                default:
                    undecided ??= new Evaluation(
                        Judgement.Unknown,
                        "",
                        outcome?.Because ?? $"The history of {workload} was not checked against {model}."
                    );
                    break;
            }
        }
        return undecided ?? new Evaluation(Judgement.Held, "", "");
    }

    /// <summary>Evaluates <c>is not MODEL</c>, which holds only if the checker found an anomaly.</summary>
    private static Evaluation EvaluateNotModel(Expectation.IsNotModel assertion, IMeasurements measurements)
    {
        Evaluation kept = EvaluateModels(assertion.Workload, [assertion.Model], measurements);

        // A history that tests nothing does not have the expected violation either.
        bool isUntested =
            measurements.VerdictOf(assertion.Workload, assertion.Model) is { Check.LacksEvidence: true };
        return (isUntested ? Judgement.Held : kept.Judgement) switch
        {
            Judgement.Failed => new Evaluation(Judgement.Held, kept.Was, ""),
            Judgement.Held => new Evaluation(
                Judgement.Failed,
                assertion.Model,
                $"The history of {assertion.Workload} satisfies {assertion.Model}: the run has no violation."
            ),
            _ => kept,
        };
    }

    private static Evaluation EvaluateConverged(SimDuration limit, Convergence convergence) =>
        convergence switch
        {
            Convergence.After after when after.Delay <= limit && after.StuckFor > limit => new Evaluation(
                Judgement.Failed,
                "never",
                $"The replicas agreed after {after.Delay} but diverged again. At the end of the run, one had been "
                    + $"stuck for {after.StuckFor}."
            ),
            Convergence.After after when after.OpenFor > limit => new Evaluation(
                Judgement.Failed,
                "never",
                $"The replicas had differed for {after.OpenFor} when the run ended."
            ),
            Convergence.After after when after.Delay <= limit && IsUndecided(after, limit) => new Evaluation(
                Judgement.Unknown,
                "",
                $"The replicas still differed when the run ended, {after.OpenFor} later. "
                    + "Extend the run, heal the faults earlier, or end the load earlier with 'lasts'."
            ),
            Convergence.After after when after.Delay <= limit => Evaluation.Of(
                Judgement.Held,
                ObservedValue.Of(after.Delay),
                ""
            ),
            Convergence.After after => Evaluation.Of(
                Judgement.Failed,
                ObservedValue.Of(after.Delay),
                $"The replicas took {after.Delay} to converge."
            ),
            Convergence.Never => new Evaluation(
                Judgement.Failed,
                "never",
                "The replicas had not converged by the end of the run."
            ),
            Convergence.Unmeasured unmeasured => new Evaluation(Judgement.Unknown, "", unmeasured.Because),
        };

    /// <summary>
    /// Returns whether a difference at the end of the run may outlast the limit. Under a lasting lag, the last writes
    /// are always in flight. They raise no doubt if earlier writes took about as long and arrived in time.
    /// </summary>
    private static bool IsUndecided(Convergence.After after, SimDuration limit) =>
        after.OpenFor > SimDuration.Zero
        && (after.UsualLag > limit || after.OpenFor > after.UsualLag * 3 / 2);

    private static Evaluation EvaluateNever(string name, int? count) =>
        count switch
        {
            null => new Evaluation(Judgement.Unknown, "", UnknownReasons.EventsNotRecorded),
            0 => new Evaluation(Judgement.Held, "", ""),
            _ => new Evaluation(
                Judgement.Failed,
                count == 1 ? "once" : string.Create(CultureInfo.InvariantCulture, $"{count:N0} times"),
                $"The event {name} occurred."
            ),
        };

    private static Evaluation EvaluateAlertFired(
        Expectation.AlertFired assertion,
        SimTime? fired,
        Window window
    )
    {
        if (fired is not { } at)
        {
            return !window.HasFixedEnd && assertion.Limit > window.Length
                ? CutOffAt(ObservedValue.Of(window.Length))
                : new Evaluation(
                    Judgement.Failed,
                    "never",
                    $"The alert {assertion.Alert} did not fire between {window.Start} and {window.End}."
                );
        }
        SimDuration after = at - window.Start;
        return assertion.Limit is null || after <= assertion.Limit
            ? Evaluation.Of(Judgement.Held, ObservedValue.Of(after), "")
            : Evaluation.Of(
                Judgement.Failed,
                ObservedValue.Of(after),
                $"The alert {assertion.Alert} did not fire until {at}."
            );
    }

    private static Evaluation EvaluateAlertQuiet(Expectation.AlertQuiet assertion, SimTime? fired) =>
        fired is { } at
            ? Evaluation.Of(
                Judgement.Failed,
                ObservedValue.Of(at - SimTime.Zero),
                $"The alert {assertion.Alert} fired at {at}."
            )
            : new Evaluation(Judgement.Held, "", "");

    private static Evaluation EvaluateStopped(string? because) =>
        because is not null
            ? new Evaluation(Judgement.Held, because, "")
            : new Evaluation(Judgement.Failed, "ran to its end", "No condition under 'stop' was met.");

    /// <summary>Returns a metric reference in the syntax of expectations.</summary>
    internal static string Describe(MetricCall call)
    {
        string filters = string.Join(", ", call.Filters.Select(filter => $"{filter.Key}={filter.Value}"));
        string inner = filters.Length == 0 ? call.Metric : $"{call.Metric}{{{filters}}}";
        return call.Aggregate is { } aggregate ? $"{aggregate.Name}({inner})" : inner;
    }

    private static string DescribeSource(MetricReading? measurement) =>
        measurement switch
        {
            MetricReading.Samples samples => string.Create(
                CultureInfo.InvariantCulture,
                $" from {samples.Values.Count:N0} samples"
            ),
            MetricReading.Share share => string.Create(
                CultureInfo.InvariantCulture,
                $" ({share.Part:N0} of {share.Whole:N0})"
            ),
            _ => "",
        };
}

/// <summary>The result of evaluating an expectation.</summary>
/// <param name="Judgement">The verdict.</param>
/// <param name="Was">The measured value, such as <c>6.2s</c>. Empty if there is none.</param>
/// <param name="Because">
/// A sentence that explains a failed or unknown verdict. Empty if the expectation held.
/// </param>
internal sealed record Evaluation(Judgement Judgement, string Was, string Because)
{
    /// <summary>The number in <see cref="Was"/>, or null if that is a word.</summary>
    internal ObservedValue? Observed { get; private init; }

    /// <summary>Returns whether two evaluations have the same verdict and texts.</summary>
    public bool Equals(Evaluation? other) =>
        other is not null && (Judgement, Was, Because) == (other.Judgement, other.Was, other.Because);

    /// <inheritdoc/>
    public override int GetHashCode() => (Judgement, Was, Because).GetHashCode();

    internal static Evaluation Of(Judgement judgement, ObservedValue value, string because) =>
        new(judgement, value.ToString(), because) { Observed = value };
}
