using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Measuring;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Expectations;

/// <summary>Weighs the evidence behind the verdict on an expectation.</summary>
internal sealed class ExpectationEvidence(RunMeasurements measurements)
{
    /// <summary>Returns an outcome with the reads that it rests on. A pass without evidence becomes unknown.</summary>
    public ExpectationOutcome AddTo(ExpectationOutcome outcome, Expectation expectation, Window window)
    {
        outcome = WithRunEvidence(outcome, expectation, window);
        return expectation is Expectation.Compare claim && measurements.Evidence.Facts.Script is { } script
            ? ScriptEvidence.AddTo(outcome, claim, script, window)
            : outcome;
    }

    /// <summary>Returns the value of a gate's metric, with the reason why it could only be zero.</summary>
    public MetricValue ValueOf(Expectation.Compare claim, Window window) =>
        ExpectationEvaluator.ValueOf(claim, measurements, window) is var value && value.Value is 0
            ? value with
            {
                WhyUntested = MetricEvidence.WhyUntested(
                    measurements.Evidence,
                    claim.Metric.Metric,
                    new(claim.Metric.Filters, window)
                ),
            }
            : value;

    private ExpectationOutcome WithRunEvidence(
        ExpectationOutcome outcome,
        Expectation expectation,
        Window window
    ) =>
        expectation switch
        {
            _ when outcome.Judgement == Judgement.Failed => outcome,
            Expectation.IsModel claim => WithModelEvidence(outcome, claim.Workload, [claim.Model]),
            Expectation.Satisfies claim => WithModelEvidence(outcome, claim.Workload, claim.Models),
            Expectation.Compare claim => WithMetricEvidence(outcome, claim, window),
            _ => outcome,
        };

    private ExpectationOutcome WithModelEvidence(
        ExpectationOutcome outcome,
        string workload,
        IReadOnlyList<string> names
    )
    {
        ModelOutcome?[] verdicts = [.. names.Select(name => measurements.VerdictOf(workload, name))];
        ModelOutcome?[] undecided = [.. verdicts.Where(one => one?.Judgement != Judgement.Held)];
        return undecided.Length == 0
            ? outcome with
            {
                Reads = verdicts.Min(one => one?.Reads),
            }
            : outcome with
            {
                LacksEvidence = undecided.All(one => one is { LacksEvidence: true }),
            };
    }

    private ExpectationOutcome WithMetricEvidence(
        ExpectationOutcome outcome,
        Expectation.Compare claim,
        Window window
    )
    {
        (string metric, MetricQuery query) = (claim.Metric.Metric, new(claim.Metric.Filters, window));
        return (outcome.Judgement, MetricEvidence.WhyUntested(measurements.Evidence, metric, query)) switch
        {
            (Judgement.Held, null) when claim.IsUpperBound => outcome with
            {
                Reads = MetricEvidence.ReadsFor(measurements.Evidence, metric, query),
            },
            (Judgement.Held, { } reason)
                when ExpectationEvaluator.ValueOf(claim, measurements, window).Value is 0 => outcome with
            {
                Judgement = Judgement.Unknown,
                Was = "",
                Because = reason,
                LacksEvidence = true,
            },
            (Judgement.Unknown, { } reason) => outcome with
            {
                Because = IsMeasurable(claim, window) ? $"{outcome.Because} {reason}" : outcome.Because,
                LacksEvidence = true,
            },

            // A component's metric may have no sample because the action that it times never ended.
            (Judgement.Unknown, null) when IsOfRequests(metric) && IsMeasurable(claim, window) => outcome with
            {
                LacksEvidence = true,
            },
            _ => outcome,
        };
    }

    private static bool IsOfRequests(string metric) =>
        Claim.OutageMetrics.Concat(Claim.ServiceMetrics).Contains(metric, StringComparer.Ordinal);

    /// <summary>Returns whether only a lack of data can leave a comparison undecided.</summary>
    private bool IsMeasurable(Expectation.Compare claim, Window window) =>
        new[] { claim.Metric, claim.Divisor }.All(call =>
            call is null
            || measurements.Measure(call.Metric, call.Filters, window)
                is not (Measurement.Untold or Measurement.AtLeast)
        );
}
