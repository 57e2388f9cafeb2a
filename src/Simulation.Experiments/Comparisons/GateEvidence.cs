using Simulation.Reports.Comparisons;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Comparisons;

/// <summary>Submits the runs of a design to <see cref="ClaimJudge"/> for one rule.</summary>
internal static class GateEvidence
{
    /// <summary>An objection counts in any run, but one to an untested count only if all runs have it.</summary>
    public static string? DescribeObjection(
        ComparedDesign design,
        FailureRule rule,
        ComparedMeasure measure,
        double limit
    )
    {
        Claim claim = measure.Measure.Claim.Bounded(
            isUpper: rule.Forbids(measure.Measure, before: 0, after: 1),
            limit
        );
        SampleMinimum minimum = claim is { Percentile: not null, Divisor: null }
            ? new(LatencySample.SuccessesMin, NeedsMostCalls: true)
            : default;
        Ruling Decide(MeasuredRun run)
        {
            Evidence evidence = Find(run, measure)?.Evidence ?? Evidence.WholeRun;

            // The baseline of a change counts calls, so it is no limit for requests.
            evidence = evidence with
            {
                ValueOfRequests = rule.Bound is null ? null : evidence.ValueOfRequests,
            };
            return ClaimJudge.Decide(claim, Judgement.Held, evidence, run.MetricDoubts, minimum);
        }

        Ruling[] rulings = [.. design.Runs.Select(Decide)];
        bool isUntested = rule.Measure is not null && rulings.All(one => one.Objection != Objection.None);
        return
            Array.Find(
                rulings,
                one => isUntested || one.Objection is not (Objection.None or Objection.Untested)
            )
                is { } ruling
            ? $"that is no evidence for {design.Label}. {ruling.Because}"
            : null;
    }

    /// <summary>Returns the failure of an upper bound that values without an end exceed, or null.</summary>
    public static string? DescribeUnfinished(ComparedDesign design, FailureRule rule, ComparedMeasure measure)
    {
        MetricValue[] found = [.. design.Runs.Select(run => Find(run, measure) ?? default)];
        return
            rule.Bound is { IsUpper: true } bound
            && found.Any(one => one.AtLeast is not null)
            && found.Average(one => one.Value ?? one.AtLeast ?? 0)
                > GateMetrics.LimitOf(bound, measure.Measure)
            ? $"{measure.FullName} exceeds the limit in {design.Label}. "
                + found.First(one => one.AtLeast is not null).WhyMissing
            : null;
    }

    /// <summary>Returns whether some run of a design has only a lower bound of a metric.</summary>
    public static bool IsUnfinished(ComparedDesign design, ComparedMeasure measure) =>
        design.Runs.Any(run => Find(run, measure)?.AtLeast is not null);

    private static MetricValue? Find(MeasuredRun run, ComparedMeasure measure) =>
        run
            .Measurements.Where(one => one.Workload == measure.Workload && one.Measure == measure.Measure)
            .Select(one => (MetricValue?)one.Found)
            .FirstOrDefault();
}
