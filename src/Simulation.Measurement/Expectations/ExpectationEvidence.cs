using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Measurement.Expectations;

/// <summary>Finds what an expectation or a gate rests on. <see cref="ClaimJudge"/> decides if that suffices.</summary>
internal sealed class ExpectationEvidence(RunMeasurements measurements)
{
    private RunEvidence Run => measurements.Evidence;

    /// <summary>Returns an outcome with its evidence.</summary>
    public ExpectationOutcome AddTo(ExpectationOutcome outcome, Expectation expectation, Window window) =>
        expectation switch
        {
            Expectation.IsModel claim => WithModels(outcome, claim.Workload, [claim.Model]),
            Expectation.Satisfies claim => WithModels(outcome, claim.Workload, claim.Models),
            Expectation.Compare claim => Run.Facts.Script is { } script
                ? ScriptEvidence.AddTo(WithMetric(outcome, claim, window), claim, script, window)
                : WithMetric(outcome, claim, window),
            Expectation.AlertQuiet claim => outcome with { Evidence = OfAlert(claim.Alert, window) },
            Expectation.AlertFired claim => outcome with
            {
                Evidence = OfAlert(claim.Alert, window) with { WhyNone = null },
            },
            _ => outcome with { Evidence = new(window.Start, window.End) },
        };

    /// <summary>Returns the value of a gate's metric, with its evidence.</summary>
    public MetricValue ValueOf(Expectation.Compare claim, Window window) =>
        ExpectationEvaluator.ValueOf(claim, measurements, window) with
        {
            Evidence = Examine(claim, window),
            InRestart = RestartWindow.FindOutage(claim, measurements, window) is var (_, value)
                ? value.ToDouble()
                : null,
        };

    /// <summary>Returns the evidence of a verdict on a model. Only models of reads need requests.</summary>
    public static Evidence OfModel(RunEvidence run, ModelOutcome model) =>
        model is { Judgement: Judgement.Held, RestsOnRequests: true } && run.Facts.Records is [var any, ..]
            ? Evidence.WholeRun with
            {
                WhyFaultUnseen = new UnseenFaults(
                    run,
                    new([("workload", model.Workload)], new(any.Start, any.End))
                ).WhyAllAreUnseen(),
            }
            : Evidence.WholeRun;

    private Evidence OfAlert(string alert, Window window) =>
        new MetricEvidence(Run, new([("alert", alert)], window)).Of(Basis.SloEvents);

    private ExpectationOutcome WithModels(
        ExpectationOutcome outcome,
        string workload,
        IReadOnlyList<string> names
    )
    {
        ModelOutcome?[] verdicts = [.. names.Select(name => measurements.VerdictOf(workload, name))];
        return outcome.Judgement switch
        {
            Judgement.Held => outcome with
            {
                Reads = verdicts.Min(one => one!.Reads),
                Evidence = OfModel(Run, verdicts.MaxBy(one => one!.RestsOnRequests)!),
            },
            Judgement.Unknown
                when verdicts.All(one =>
                    one?.Check is { LacksEvidence: true } or { Judgement: Judgement.Held }
                ) => outcome.WithoutData(outcome.Because),
            _ => outcome,
        };
    }

    private ExpectationOutcome WithMetric(
        ExpectationOutcome outcome,
        Expectation.Compare claim,
        Window window
    )
    {
        if (outcome.Judgement == Judgement.Failed)
        {
            return outcome;
        }

        Evidence evidence = Examine(claim, window);
        outcome = outcome with { Evidence = evidence };
        if (outcome.Judgement == Judgement.Held)
        {
            return outcome with { Reads = claim.IsUpperBound ? evidence.Reads : null };
        }

        // A component's metric may have no sample because the action that it times never ended.
        bool lacksOnlyData = claim.Calls.All(call =>
            measurements.Measure(call.Metric, call.Filters, window)
                is not (MetricReading.Untold or MetricReading.AtLeast)
        );
        bool isOfService = MetricCatalog.Find(claim.Metric.Metric)?.Nature!.Subjects == Subjects.Service;
        string because = lacksOnlyData ? $"{outcome.Because} {evidence.WhyNone}".TrimEnd() : outcome.Because;
        return evidence.WhyNone is not null || (isOfService && lacksOnlyData)
            ? outcome.WithoutData(because)
            : outcome with
            {
                Because = because,
            };
    }

    private Evidence Examine(Expectation.Compare claim, Window window)
    {
        MetricCall call = claim.Metric;
        MetricNature? nature = MetricCatalog.Find(call.Metric)?.Nature;
        MetricEvidence examined = new(
            Run,
            nature is null
                ? new([], window) { Workloads = Run.Facts.WorkloadsBehind(call) }
                : new(call.Filters, window)
        );
        bool countsSamples = call.Aggregate is Aggregate.Count or Aggregate.Rate;
        Evidence evidence = nature?.Basis switch
        {
            null when call.Aggregate == Aggregate.Count => examined.Of(Basis.Activity),
            null => examined.OfOwnMetric(call),
            Basis.Latencies when countsSamples => examined.Of(Basis.Throughput),
            Basis basis => examined.Of(basis),
        };

        // A count above zero proves that there was something to count.
        bool hasCounted =
            evidence.WhyNone is not null
            && claim.Unit != MetricUnit.Ratio
            && ExpectationEvaluator.ValueOf(claim, measurements, window).Value > 0;
        return evidence with
        {
            Filters = call.Filters,
            WhyNone = (hasCounted ? null : evidence.WhyNone) ?? WhyScriptIsUntested(claim, window),
            ValueOfRequests = evidence.Requests is { Failed: > 0 } requests
                ? ValueOf(requests, claim, nature, window)
                : null,
        };
    }

    /// <summary>Returns what a fraction or an error budget would be if it counted requests, or else null.</summary>
    private double? ValueOf(
        RequestCounts requests,
        Expectation.Compare claim,
        MetricNature? nature,
        Window window
    ) =>
        nature switch
        {
            { Basis: Basis.Fractions, Better: Better.Higher } => 1 - requests.FailedFraction,
            { Basis: Basis.Fractions } => requests.FailedFraction,
            { Basis: Basis.SloEvents } => SloMeasurement.BudgetOfRequests(
                Run,
                new(claim.Metric.Filters, window),
                requests
            ),
            _ => null,
        };

    private string? WhyScriptIsUntested(Expectation.Compare claim, Window window) =>
        claim
            .Calls.Select(call =>
                Run.Facts.Script?.Find(call.Metric) is { } series
                    ? ScriptMeasurement.WhyUntested(series, window)
                    : null
            )
            .FirstOrDefault(reason => reason is not null);
}
