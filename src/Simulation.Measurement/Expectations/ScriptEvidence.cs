using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Measurement.Expectations;

/// <summary>Weighs the evidence behind the verdict on a script's metric, which never passes by default.</summary>
internal static class ScriptEvidence
{
    /// <summary>Returns the outcome with a check's first failure. A pass without evidence becomes unknown.</summary>
    public static ExpectationOutcome AddTo(
        ExpectationOutcome outcome,
        Expectation.Compare claim,
        ScriptRecord script,
        Window window
    )
    {
        outcome = (claim.Divisor is null ? script.Find(claim.Metric.Metric) : null) switch
        {
            { IsCheck: true } check => WithFirstFailure(outcome, check, window),
            { Unit: MetricUnit.Count } count when claim is { IsUpperBound: true, Unit: MetricUnit.Count } =>
                WithExcess(outcome, claim, count, window),
            _ => outcome,
        };

        if (outcome.Judgement == Judgement.Failed)
        {
            return outcome;
        }

        ScriptSeries[] used =
        [
            .. claim.Calls.Select(call => script.Find(call.Metric)).OfType<ScriptSeries>(),
        ];
        string? incomplete =
            outcome.Judgement == Judgement.Held && HoldsWithMoreSamples(claim)
                ? null
                : used.Select(one => one.WhyIncomplete).FirstOrDefault(reason => reason is not null);

        // Another trial cannot show what an unfinished function would have found in this one.
        return incomplete is null
            ? outcome
            : (outcome.Evidence.WhyNone is null ? outcome : outcome.WithValue(null)) with
            {
                Judgement = Judgement.Unknown,
                Because = incomplete,
            };
    }

    /// <summary>Returns whether no further sample could violate a comparison that holds.</summary>
    private static bool HoldsWithMoreSamples(Expectation.Compare claim) =>
        claim.Divisor is null
        && claim.Operator switch
        {
            Comparison.Less or Comparison.NotEqual when claim.Unit == MetricUnit.Ratio => claim
                .Limit
                .Numerator == claim.Limit.Denominator,
            Comparison.Less or Comparison.LessOrEqual => claim.Metric.Aggregate == Aggregate.Min,
            Comparison.Greater or Comparison.GreaterOrEqual => claim.Unit
                is MetricUnit.Count
                    or MetricUnit.Rate
                || claim.Metric.Aggregate == Aggregate.Max,
            _ => false,
        };

    /// <summary>Treats the call that takes a count over its limit as a failed check.</summary>
    private static ExpectationOutcome WithExcess(
        ExpectationOutcome outcome,
        Expectation.Compare claim,
        ScriptSeries count,
        Window window
    )
    {
        decimal limit = claim.Limit.Numerator / claim.Limit.Denominator;
        return count
            .In(count.Samples, window)
            .Where((_, index) => claim.Operator == Comparison.Less ? index + 1 >= limit : index + 1 > limit)
            .Select(time => outcome with { FailedCheck = (count.Name, new SimTime(time)) })
            .FirstOrDefault(outcome);
    }

    private static ExpectationOutcome WithFirstFailure(
        ExpectationOutcome outcome,
        ScriptSeries check,
        Window window
    )
    {
        if (check.FirstFailureIn(window) is not { } at)
        {
            return outcome;
        }

        // Rounding must not hide one failure among millions.
        const decimal NearlyAll = 0.999999m;
        outcome = outcome.Observed is { Unit: MetricUnit.Ratio, Value: > NearlyAll } ratio
            ? outcome.WithValue(ratio with { Value = NearlyAll })
            : outcome;
        outcome = outcome with { FailedCheck = (check.Name, at) };
        if (outcome.Judgement != Judgement.Failed)
        {
            return outcome;
        }

        (long held, long all) = (MetricReading.Share)ScriptMeasurement.Of(check, window);
        string first =
            at == check.FirstFailureIn(new Window(SimTime.Zero, window.End))
                ? check.FirstFailure!
                : $"at {WriteAudit.Rounded(at)}.";
        return outcome with
        {
            Because =
                all == 1
                    ? $"The check failed {first}"
                    : string.Create(
                        CultureInfo.InvariantCulture,
                        $"{all - held:N0} of {all:N0} checks failed, the first {first}"
                    ),
            At = at < check.LoadEnd ? at : null,
            // The cause can be much earlier than the check that notices it.
            IsAtFirstOfMany = true,
        };
    }
}
