using Simulation.Components.Scripts;
using Simulation.Components.Workloads;
using Simulation.Language.Yaml;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Evidence;

/// <summary>Finds the workloads and the script code that did not run as written.</summary>
internal static class WorkPreconditions
{
    /// <summary>Returns values of <see cref="RunResult.UnmetPreconditions"/>.</summary>
    public static IEnumerable<ExpectationOutcome> UnmetIn(ScenarioCell cell, RunFacts facts) =>
        [
            .. from doubt in cell.Script?.Doubts ?? []
            select Unmet(doubt.Claim, doubt.File, doubt.Line, doubt.Because),
            .. from workload in cell.Workloads
            where
                facts.Script?.UnstartedWorkloads.Contains(workload.Name, StringComparer.Ordinal) == true
                && !IsTurnedOff(workload)
            select Unstarted(cell, workload),
            .. from job in IncompleteJobsIn(facts)
            where !VerifiesOutcome(cell)
            select Unmet(
                $"workload {job.Name} finishes",
                cell.File,
                LineOf(cell, job.Name),
                $"{job.Problem} To get a verdict, {job.Remedy}, or check the outcome in verify()."
            ),
            .. facts.Script is { WhyUnverified: { } reason } script && !VerifiesOutcome(cell)
                ?
                [
                    Unmet("verify() finishes", "", 0, reason) with
                    {
                        Claim = script.HasVerifyRefused ? Claim.OfProgram : new(),
                    },
                ]
                : (ExpectationOutcome[])[],
        ];

    /// <summary>
    /// Returns why a run of a changed copy of a cell cannot pass, or null. Only the original cell knows which checks no
    /// design can reach. A job that the copy's fault or duration cuts short does not count.
    /// </summary>
    public static string? WhyCopyCannotPass(ScenarioCell original, RunResult copy) =>
        original.Script?.Doubts is [var doubt, ..]
            ? doubt.Because
            : copy
                .UnmetPreconditions.FirstOrDefault(one =>
                    one.Claim.Workload is not null || one.Claim == Claim.OfProgram
                )
                ?.Because;

    /// <summary>Returns why even a command that evaluates no checks cannot rely on a cell's script, or null.</summary>
    public static string? WhyScriptMisbehaves(ScenarioCell cell) =>
        cell.Script?.Doubts.FirstOrDefault(one => one.ChangesBehavior)?.Because;

    /// <summary>Returns the warnings about other idle workloads, and about jobs that did not end.</summary>
    public static IEnumerable<string> NotesOn(ScenarioCell cell, RunFacts facts) =>
        [
            // A run without any operation is unknown, with its own explanation.
            .. from record in facts.Records
            where
                record.History.Operations.Count == 0
                && facts.Records.Any(other => other.History.Operations.Count > 0)
            let workload = cell.Workloads.First(one => one.Name == record.History.Name)
            where workload.Run is null && !IsTurnedOff(workload)
            select $"Workload {workload.Name} sent no operation. To test it, {RemedyFor(cell, workload)}.",
            .. from job in IncompleteJobsIn(facts) where VerifiesOutcome(cell) select job.Problem,
        ];

    private static ExpectationOutcome Unstarted(ScenarioCell cell, WorkloadOptions workload)
    {
        (string name, string pace) = (workload.Name, workload.Rate is null ? "think" : "rate");
        string because =
            $"Workload {name} never started {workload.Run}(). To get a verdict, {RemedyFor(cell, workload)}."
            + (workload.RunsOnce ? "" : $" To run it once at 'starts', remove '{pace}'.");
        return Unmet($"workload {name} runs", cell.File, LineOf(cell, name), because) with
        {
            Claim = new() { Workload = name },
        };
    }

    private static IEnumerable<(string Name, string Problem, string Remedy)> IncompleteJobsIn(
        RunFacts facts
    ) =>
        [
            .. from job in facts.Script?.FailedJobs ?? []
            select (job.Name, $"Workload {job.Name} ended with an error: {job.Error}.", "handle the error"),
            .. from job in facts.Script?.UnfinishedJobs ?? []
            select (job, $"Workload {job} had not finished when the run ended.", "extend 'duration'"),
        ];

    /// <summary>A job may be meant to stop halfway if a check verifies what it left behind.</summary>
    private static bool VerifiesOutcome(ScenarioCell cell) =>
        cell.ScriptChecks.Any(check => check.ReachedFrom.Contains(ScriptPlan.Verify, StringComparer.Ordinal));

    private static int LineOf(ScenarioCell cell, string workload)
    {
        int index = cell.Workloads.TakeWhile(one => one.Name != workload).Count();
        return (cell.Written?["workload"] as YamlList)?.Items.ElementAtOrDefault(index)?.Span.Line ?? 0;
    }

    /// <summary>A design can leave a workload out with <c>rate: 0/s</c>.</summary>
    private static bool IsTurnedOff(WorkloadOptions workload) =>
        workload is { Rate.Events: 0, Stages.Count: 0 };

    private static string RemedyFor(ScenarioCell cell, WorkloadOptions workload) =>
        workload.Starts >= cell.Options.Duration ? "start it before the run ends"
        : workload.RunsOnce ? "keep its client's region up"
        : workload.Rate is null ? "shorten 'think', which also comes before the first operation"
        : "raise its rate or let it last longer";

    private static ExpectationOutcome Unmet(string claim, string file, int line, string because) =>
        new(claim, file, line, IsWarning: false, Judgement.Unknown, "", because, At: null);
}
