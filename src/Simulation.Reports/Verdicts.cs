using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports;

/// <summary>Combines the verdicts of runs into an exit code.</summary>
public static class Verdicts
{
    /// <summary>
    /// Returns the exit code for a set of runs. Non-determinism takes precedence over a failure, and a
    /// failure over an unknown verdict. Warnings are ignored. Runs that differ only in their seed share one verdict.
    /// </summary>
    public static ExitCode Exit(IReadOnlyList<RunResult> runs)
    {
        if (runs.Any(run => run.Offences.Count > 0))
        {
            return ExitCode.NotDeterministic;
        }

        Judgement[] verdicts =
        [
            .. ChecksOf(SeedVerdicts.Combine(runs))
                .SelectMany(checks => checks)
                .Where(one => !one.IsWarning)
                .Select(one => one.Judgement),
        ];
        return verdicts.Contains(Judgement.Failed) ? ExitCode.Failed
            : verdicts.Contains(Judgement.Unknown) || runs.Count == 0 ? ExitCode.Unknown
            : ExitCode.Held;
    }

    /// <summary>
    /// Returns everything that decides the exit code, for each run in order. These are its expectations, followed by
    /// its other checks that did not pass. Every output format lists these, so that none disagrees with the exit code.
    /// </summary>
    internal static IEnumerable<IReadOnlyList<ExpectationOutcome>> ChecksOf(IReadOnlyList<RunResult> runs)
    {
        bool isEmpty = NothingMeasured(runs);
        foreach (RunResult run in runs)
        {
            List<ExpectationOutcome> checks =
            [
                .. run.Expectations,
                .. EvidenceRule.Obstacles(run),
                .. from model in run.Models
                where model is { IsWarning: false, Judgement: Judgement.Unknown } || run.FailsCheck(model)
                select model.Check into check
                where !run.Expectations.Any(expectation => Covers(expectation, check))
                select check,
            ];
            if (isEmpty && checks.TrueForAll(one => one.IsWarning || one.Judgement == Judgement.Held))
            {
                const string Because =
                    "No operation was sent. Add a workload, or raise its rate or the duration.";
                checks.Add(
                    new("the run measures something", "", 0, false, Judgement.Unknown, "", Because, At: null)
                );
            }

            yield return checks;
        }
    }

    /// <summary>Describes an exit code.</summary>
    public static string Meaning(ExitCode exit) =>
        exit switch
        {
            ExitCode.Held => "all expectations passed.",
            ExitCode.Failed => "an expectation failed.",
            ExitCode.Unknown => "some results are unknown, which does not count as a pass.",
            ExitCode.NotDeterministic =>
                "not deterministic: code bypassed the simulation or gave different results.",
            ExitCode.WrongCommand => "invalid command line.",
            ExitCode.WrongInput => "invalid scenario or history.",
            ExitCode.NoSuchFile => "no such file or run.",
            ExitCode.LabBug => "internal error in simlab.",
            ExitCode.CannotWrite => "cannot write results.",
            ExitCode.Interrupted => "interrupted.",
        };

    /// <summary>
    /// Describes an exit code, without claiming that expectations passed or failed if there are none.
    /// </summary>
    public static string Meaning(ExitCode exit, bool hasExpectations) =>
        (exit, hasExpectations) switch
        {
            (ExitCode.Held, false) => "the scenario has no expectations.",
            (ExitCode.Failed, false) => "a consistency check failed.",
            _ => Meaning(exit),
        };

    /// <summary>Returns whether any run has an expectation or a required model.</summary>
    internal static bool RequireAnything(IEnumerable<RunResult> runs) =>
        runs.Any(run => run.Expectations.Count > 0 || run.Models.Any(model => !model.IsWarning));

    /// <summary>Describes the exit code of some runs, and mentions expectations that only produced a warning.</summary>
    internal static string DescribeExitCode(ExitCode exit, IReadOnlyList<RunResult> runs)
    {
        List<ExpectationOutcome> expectations = [.. runs.SelectMany(run => run.Expectations)];
        return exit == ExitCode.Held && expectations.Exists(one => one.Judgement != Judgement.Held)
            ? "passed with warnings."
            : Meaning(
                exit,
                exit == ExitCode.Failed
                    ? expectations.Exists(one => one is { IsWarning: false, Judgement: Judgement.Failed })
                    : RequireAnything(runs)
            );
    }

    /// <summary>Returns whether an expectation already reports the verdict on a model.</summary>
    private static bool Covers(ExpectationOutcome expectation, ExpectationOutcome model) =>
        !expectation.IsWarning
        && expectation.Judgement == model.Judgement
        && expectation.Claim is { Model: not null } claim
        && claim.Workload == model.Claim.Workload
        && (
            claim.Model == model.Claim.Model
            || (expectation.LacksEvidence && model.LacksEvidence)
            || expectation.HeldOnlyInModel
        );

    /// <summary>
    /// Returns whether the workloads sent no operations, or there are no workloads and no expectation passed.
    /// </summary>
    private static bool NothingMeasured(IReadOnlyList<RunResult> runs) =>
        runs.All(run =>
            run.Workloads.All(workload => workload.History.Operations.Count == 0)
            && (run.Workloads.Count > 0 || run.Expectations.All(one => one.Judgement != Judgement.Held))
        );
}
