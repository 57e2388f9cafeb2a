using Simulation.Campaigns;
using Simulation.Reports;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Sweeps;

/// <summary>Converts runs to stored trial results, in the same way for threads and child processes.</summary>
internal static class TrialResults
{
    /// <summary>The signature of a trial whose applications behaved differently in a second process.</summary>
    public const string NotDeterministic = "not deterministic";

    /// <summary>The stored signature of a trial in which no check failed, but one was unknown.</summary>
    public const string NoVerdict = "nobody can tell";

    /// <summary>The stored signature of a trial that passes if other trials test what it did not.</summary>
    public const string NoEvidence = "no evidence in this trial";

    /// <summary>Returns the result of a trial that ran to completion.</summary>
    /// <param name="trial">The trial number.</param>
    /// <param name="run">The run's result.</param>
    /// <param name="isGuided">Whether to include the coverage map for a guided sweep.</param>
    public static TrialResult Of(int trial, RunResult run, bool isGuided) =>
        Masked(Describe(trial, run, isGuided));

    /// <summary>Returns the result of a trial that threw an exception.</summary>
    public static TrialResult Of(int trial, Exception bug) =>
        Masked(
            new(
                trial,
                TrialVerdict.Error,
                "",
                "",
                InternalError.SignatureOf(bug),
                InternalError.Describe(bug),
                0
            )
        );

    /// <summary>Hides the secrets that an error repeats, because a sweep stores its text.</summary>
    public static TrialResult Masked(TrialResult result) =>
        result with
        {
            Signature = Redaction.Mask(result.Signature),
            Because = Redaction.Mask(result.Because),
            Group = result.Group is { } group ? Redaction.Mask(group) : null,
        };

    private static TrialResult Describe(int trial, RunResult run, bool isGuided)
    {
        if (run is { Applications: not null, Offences: [string violation, ..] })
        {
            return new TrialResult(
                trial,
                TrialVerdict.Unknown,
                run.Id,
                "",
                NotDeterministic,
                violation,
                run.EventCount
            );
        }

        FailureSignature? signature = FailureSignature.Of(run);
        TrialVerdict verdict = Verdicts.Exit([run]) switch
        {
            ExitCode.Held => TrialVerdict.Held,
            ExitCode.Failed => TrialVerdict.Failed,
            _ => TrialVerdict.Unknown,
        };
        RunResult assumed = EvidenceRule.WithEvidenceAssumed(run);
        bool needsOnlyEvidence = verdict == TrialVerdict.Unknown && Verdicts.Exit([assumed]) == ExitCode.Held;
        return new TrialResult(
            trial,
            verdict,
            run.Id,
            Figures.Hash(run.Fingerprint),
            verdict == TrialVerdict.Held ? ""
                : needsOnlyEvidence ? NoEvidence
                : signature?.ToString() ?? NoVerdict,
            verdict == TrialVerdict.Held
                ? DescribeWarning(run)
                : DescribeFailure(needsOnlyEvidence ? run : assumed),
            run.EventCount
        )
        {
            Reach = ToTrialReach(run, isGuided),
            Group = verdict == TrialVerdict.Failed ? signature?.GroupIn(run) : null,
            Anomalies = verdict == TrialVerdict.Failed ? signature?.Anomalies : null,
        };
    }

    private static TrialReach ToTrialReach(RunResult run, bool isGuided)
    {
        var coverage = RunCoverage.Of(run);
        var covered = TrialCoverage.Of(run, run.Faults);
        return new TrialReach(
            [.. coverage.Injected],
            [.. coverage.InForce],
            [.. coverage.Happened],
            isGuided ? RunCoverage.Write(coverage.Map) : ""
        )
        {
            Affected = [.. covered.Affected],
            States = [.. covered.States],
            MissedStates = [.. covered.MissedStates],
            StatesAtFaults = RunCoverage.Write(coverage.StatesAtFaults),
            Untested = EvidenceRule.UntestedIn(run) is { Count: > 0 } untested ? untested : null,
        };
    }

    /// <summary>Returns the first warning that an application was not fully tested, or an empty string.</summary>
    private static string DescribeWarning(RunResult run) =>
        run.Applications is null
            ? ""
            : run.Expectations.FirstOrDefault(one => one is { IsOfComponent: true, IsWarning: true })?.Because
                ?? "";

    private static string DescribeFailure(RunResult run) =>
        Verdicts
            .ChecksOf([run])
            .Single()
            .Where(one => one is { Judgement: not Judgement.Held, IsWarning: false })
            .MinBy(one => one.Judgement)
            ?.Because
        ?? "";
}
