using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Headlines;

/// <summary>Finds the values of a run on which a bound might not pass, although they satisfy it.</summary>
internal sealed class HeadlineDoubts(ScenarioCell cell, RunResult run)
{
    /// <summary>Marks a workload's metrics over the whole run.</summary>
    public IEnumerable<HeadlineOutcome> Mark(IEnumerable<HeadlineOutcome> values, WorkloadOutcome workload) =>
        values.Select(one => Mark(one, workload));

    /// <summary>Marks a metric with what the gaps in its window can change.</summary>
    public HeadlineOutcome Mark(HeadlineOutcome value, Window? window) =>
        window is { } period
            ? Mark(value, new Simulation.Results.Running.Evidence(period.Start, period.End))
            : value;

    /// <summary>Marks the value of an expectation that did not pass, or whose pass became unknown.</summary>
    public HeadlineOutcome WithVerdict(HeadlineOutcome value, WindowedExpectation expectation) =>
        cell
            .Expectations.Zip(run.Expectations)
            .FirstOrDefault(one => ReferenceEquals(one.First.Expectation, expectation.Expectation))
            .Second switch
        {
            null or { Judgement: Judgement.Held } => value,

            // The restart itself decided, and not the longer window that includes its aftermath.
            { Judgement: Judgement.Failed, Observed: { } number } check
                when expectation.Window?.Fault is not null && check.WindowEnd < expectation.Window?.End =>
                value with
                {
                    HasFailed = true,
                    DecidingValue = (double)number.Value,
                },
            { IsValueInDoubt: true } => value with { HasFailed = true, IsInDoubt = true },
            _ => value with { HasFailed = true },
        };

    private HeadlineOutcome Mark(HeadlineOutcome value, WorkloadOutcome workload)
    {
        WindowOutcome whole = workload.Windows[0];
        LatencySample calls = new(whole.Succeeded, whole.Succeeded + whole.Refused + whole.Lost);
        Simulation.Results.Running.Evidence evidence =
            value.Claim.Subjects == Subjects.Service
                ? workload.ServiceEvidence with
                {
                    Latencies = value.Claim.IsDuration ? calls : null,
                }
                : new(whole.Start, whole.End);
        return Mark(value, evidence);
    }

    private HeadlineOutcome Mark(HeadlineOutcome value, Simulation.Results.Running.Evidence evidence) =>
        value with
        {
            IsInDoubt =
                ClaimJudge.Decide(value.Claim, Judgement.Held, evidence, run.Gaps).Objection
                != Objection.None,
            Real = ClaimJudge.FindRealValue(value.Claim, evidence, run.Gaps),
        };
}
