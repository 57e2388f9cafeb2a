using System.Globalization;
using Simulation.Scenarios.Running;

namespace Simulation.Results.Running;

/// <summary>Why a measured verdict does not count.</summary>
internal enum Objection
{
    None,

    /// <summary>There was nothing to measure or check.</summary>
    NoData,

    /// <summary>The run has an unmet precondition, such as a fault that did not take place.</summary>
    Precondition,

    /// <summary>Nothing was observed that could have violated the claim.</summary>
    Untested,

    /// <summary>The observations leave out much of what the claim is about. Another seed may have them.</summary>
    Incomplete,

    /// <summary>The value hides failures that the run has.</summary>
    Misleading,

    /// <summary>The real product may differ from its model.</summary>
    Gap,
}

/// <summary>The verdict on a claim.</summary>
/// <param name="Because">The reason and the remedy for an objection, in full sentences.</param>
internal sealed record Ruling(Judgement Judgement, Objection Objection = Objection.None, string Because = "");

/// <summary>The observations that a command requires for a pass.</summary>
/// <param name="Count">The smallest <see cref="Evidence.Count"/>.</param>
/// <param name="NeedsMostCalls">Whether a latency requires that at least half of the calls succeeded.</param>
internal readonly record struct SampleMinimum(int Count, bool NeedsMostCalls = false);

/// <summary>Turns a claim, its measurement and the doubts of a run into a verdict, for every command.</summary>
internal static class ClaimJudge
{
    private const string Meanings =
        "To limit the requests, add the filter 'of=requests', as in 'availability(of=requests)'. "
        + "To limit single calls, add 'of=calls'.";

    /// <summary>
    /// Returns the verdict. A pass can become unknown, and so can a failure that the real product might not have.
    /// </summary>
    /// <param name="measured">The result of comparing the measured value with the claim's bound.</param>
    public static Ruling Decide(
        Claim claim,
        Judgement measured,
        Evidence evidence,
        IEnumerable<MetricDoubt> doubts,
        SampleMinimum minimum = default
    )
    {
        MetricDoubt[] all = [.. doubts];
        if (measured != Judgement.Unknown && FindDistortion(claim, evidence, all) is { } distortion)
        {
            return new(Judgement.Unknown, Objection.Misleading, distortion.Because);
        }

        if (
            measured == Judgement.Failed
            && Array.Find(all, one => one.IsModelGap && one.Excuses(claim, evidence)) is { } gap
        )
        {
            return new(Judgement.Unknown, Objection.Gap, gap.Because);
        }

        if (measured != Judgement.Held)
        {
            return new(measured);
        }

        MetricDoubt[] bearing = Array.FindAll(all, doubt => doubt.BearsOn(claim, evidence));
        return Object(Objection.Gap, Array.Find(bearing, doubt => doubt.IsModelGap)?.Because)
            ?? Object(Objection.Untested, evidence.WhyNone ?? bearing.FirstOrDefault()?.Because)
            ?? Object(Objection.Misleading, claim.LimitsHarm ? WhyMisleading(claim, evidence) : null)
            ?? Object(Objection.Incomplete, claim.LimitsHarm ? WhyIncomplete(evidence) : null)
            ?? Object(Objection.Incomplete, WhyTooFew(evidence, minimum))
            ?? new(Judgement.Held);
    }

    /// <summary>Returns a check of a run with the verdict of <see cref="Decide"/>.</summary>
    /// <param name="claim">The claim, if the outcome does not have one.</param>
    public static ExpectationOutcome Apply(ExpectationOutcome check, RunResult run, Claim? claim = null) =>
        Decide(
            claim ?? check.Claim,
            check.Judgement,
            check.Evidence,
            // A gap cannot excuse a failure that was complete before the run met it.
            run.MetricDoubts.Where(doubt =>
                doubt.IsDistortion
                || (
                    doubt.IsModelGap
                    && !(
                        check
                            is {
                                Judgement: Judgement.Failed,
                                IsAtFirstOfMany: false,
                                Claim.Subjects: not Subjects.Service
                            }
                        && check.At < doubt.Start
                    )
                )
            )
        )
            is { Objection: not Objection.None } ruling
            ? (ruling.Objection == Objection.Untested ? check.WithValue(null) : check) with
            {
                Objection = ruling.Objection,
                Because =
                    ruling.Objection == Objection.Gap
                    && (check.WindowStart is not null || check.Claim.Model is not null)
                        ? $"{ruling.Because.TrimEnd('.')}, or add 'severity: warn' to accept the gap."
                        : ruling.Because,
            }
            : check;

    /// <summary>Returns the gap that would keep a claim about a whole run from passing, or null.</summary>
    public static MetricDoubt? FindGap(Claim claim, IEnumerable<MetricDoubt> doubts) =>
        doubts.FirstOrDefault(doubt => doubt.IsModelGap && doubt.BearsOn(claim, Evidence.WholeRun));

    /// <summary>Returns the directions in which some gaps can move a metric.</summary>
    public static RealValue FindRealValue(Claim metric, Evidence evidence, IEnumerable<MetricDoubt> gaps)
    {
        bool CanCross(Bounds bounds) =>
            gaps.Any(gap => gap.BearsOn(metric with { Bounds = bounds }, evidence));
        return (CanCross(Bounds.Upper) ? RealValue.MayBeHigher : RealValue.Same)
            | (CanCross(Bounds.Lower) ? RealValue.MayBeLower : RealValue.Same);
    }

    /// <summary>Returns the doubt that keeps a claim from both passing and failing, or null.</summary>
    public static MetricDoubt? FindDistortion(
        Claim claim,
        Evidence evidence,
        IEnumerable<MetricDoubt> doubts
    ) => doubts.FirstOrDefault(doubt => doubt.IsDistortion && doubt.BearsOn(claim, evidence));

    private static Ruling? Object(Objection objection, string? because) =>
        because is null ? null : new(Judgement.Unknown, objection, because);

    private static string? WhyMisleading(Claim claim, Evidence evidence)
    {
        bool violatesBound =
            claim.Better == Better.Higher
                ? evidence.ValueOfRequests < claim.Limit
                : evidence.ValueOfRequests > claim.Limit;
        return evidence switch
        {
            { Requests: { Failed: > 0 } requests } when violatesBound && claim.Divisor is null =>
                $"The bound holds for the script's calls, but not for its requests: {Format(requests.Failed)} of "
                    + $"{Format(requests.All)} failed because of a failed call. {Meanings}",
            { IsOutageExpected: false, Requests: { Refused: > 0 } requests }
                when requests.Failed + requests.Refused == requests.All =>
                $"The bound holds for the script's calls, but none of its {Format(requests.All)} requests succeeded. "
                    + Meanings,
            _ => evidence.WhyCutShort,
        };
    }

    private static string? WhyIncomplete(Evidence evidence)
    {
        LatencySample? requests = evidence is { Latencies: not null, Requests: { } runs }
            ? new(runs.All - runs.Failed, runs.All)
            : evidence.Latencies;
        return requests is { IsMinority: true } few && !evidence.IsOutageExpected
            ? $"Only {few.Text}, and latency covers only those. Limit the check to another window, or expect the "
                + $"outage, as in 'availability{(evidence.Requests is null ? "" : "(of=requests)")} < 50%'."
            : (evidence.IsOutageExpected ? null : evidence.WhyUnfinished) ?? evidence.WhyFaultUnseen;
    }

    private static string? WhyTooFew(Evidence evidence, SampleMinimum minimum) =>
        evidence.Count < minimum.Count
        || (minimum.NeedsMostCalls && evidence.Latencies is { IsMinority: true })
            ? $"Only {evidence.Latencies?.Text ?? $"{evidence.Count} requests were measured"}."
            : null;

    private static string Format(long count) => count.ToString("N0", CultureInfo.InvariantCulture);
}
