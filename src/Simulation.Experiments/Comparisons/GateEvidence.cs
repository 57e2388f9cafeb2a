using Simulation.Reports.Comparisons;
using Simulation.Results.Running;

namespace Simulation.Experiments.Comparisons;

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
        Claim claim = ClaimOf(measure)
            .Bounded(isUpper: rule.Forbids(measure.Measure, before: 0, after: 1), limit);
        SampleMinimum minimum = measure.Measure.IsPercentile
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
            Array.Find(rulings, one =>
                isUntested || one.Objection is not (Objection.None or Objection.Untested)
            )
                is { } ruling
            ? $"that is no evidence for {design.Label}. {ruling.Because}"
            : null;
    }

    /// <summary>Returns why a value of some runs can neither pass nor fail a rule, or null.</summary>
    public static string? DescribeDistortion(IEnumerable<MeasuredRun> runs, ComparedMeasure measure) =>
        ClaimJudge
            .FindDistortion(ClaimOf(measure), Evidence.WholeRun, runs.SelectMany(run => run.MetricDoubts))
            ?.Because;

    /// <summary>Returns the lower bound of a design's mean, or null unless a run has only a lower bound.</summary>
    public static MetricValue? FindUnfinished(ComparedDesign design, ComparedMeasure measure)
    {
        MetricValue[] found = [.. design.Runs.Select(run => Find(run, measure) ?? default)];
        return Array.Find(found, one => one.AtLeast is not null) is { AtLeast: not null } unfinished
            ? unfinished with
            {
                AtLeast = found.Average(one => one.Value ?? one.AtLeast ?? 0),
            }
            : null;
    }

    /// <summary>Returns the mean if all runs have a value, infinity if most never end, and otherwise null.</summary>
    public static double? MeanOrEndless(ComparedDesign design, ComparedMeasure measure)
    {
        MetricValue[] found = [.. design.Runs.Select(run => Find(run, measure) ?? default)];
        return found.Count(one => one.AtLeast is double.PositiveInfinity) * 2 > found.Length
                ? double.PositiveInfinity
            : found.All(one => one.Value is not null) ? found.Average(one => one.Value)
            : null;
    }

    /// <summary>Describes a limit on failures that the requests within a restart break, or returns null.</summary>
    public static string? DescribeRestart(
        ComparedDesign design,
        FailureRule rule,
        ComparedMeasure measure,
        double limit
    )
    {
        double? mean = design
            .Runs.Select(run => Find(run, measure))
            .Average(one => one?.InRestart ?? one?.Value);
        return
            rule.Bound is { } bound
            && bound.IsUpper != measure.Measure.IsMoreBetter
            && mean is { } value
            && bound.IsBrokenBy(value, limit)
            ? $"it is {measure.Measure.Show(value)} within the restart itself"
            : null;
    }

    private static Claim ClaimOf(ComparedMeasure measure) =>
        measure is { Workload.Length: > 0, Measure.Expression: not null }
            ? GateMetrics.ClaimOf(measure.Measure) with
            {
                Workload = measure.Workload,
            }
            : GateMetrics.ClaimOf(measure.Measure);

    private static MetricValue? Find(MeasuredRun run, ComparedMeasure measure) =>
        run
            .Measurements.Where(one => one.Workload == measure.Workload && one.Measure == measure.Measure)
            .Select(one => (MetricValue?)one.Found)
            .FirstOrDefault();
}
