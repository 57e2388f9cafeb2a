using Simulation.Components.Workloads;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Evidence;

/// <summary>Finds the workloads and the script code that did not run as written.</summary>
internal static class WorkPreconditions
{
    /// <summary>Returns values of <see cref="RunResult.UnmetPreconditions"/>.</summary>
    public static IEnumerable<ExpectationOutcome> UnmetIn(ScenarioCell cell, RunFacts facts) =>
        [
            .. from doubt in cell.Script?.Doubts ?? []
            select Unmet(doubt.Claim, doubt.File, doubt.Line, doubt.Because),
            .. from one in cell.Workloads.Index()
            let workload = one.Item
            let because = WhyIdle(cell, facts, workload)
            where because is not null
            select Unmet(
                $"workload {workload.Name} runs",
                cell.File,
                (cell.Written?["workload"] as YamlList)?.Items.ElementAtOrDefault(one.Index)?.Span.Line ?? 0,
                because
            ) with
            {
                Claim = new() { Workload = workload.Name },
            },
        ];

    /// <summary>
    /// Returns why a run of a changed copy of a cell cannot pass, or null. Only the original cell knows which checks no
    /// design can reach.
    /// </summary>
    public static string? WhyCopyCannotPass(ScenarioCell original, RunResult copy) =>
        original.Script?.Doubts is [var doubt, ..]
            ? doubt.Because
            : copy.UnmetPreconditions.FirstOrDefault(one => one.Claim.Workload is not null)?.Because;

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
            .. from job in facts.Script?.UnfinishedJobs ?? []
            select $"Workload {job} had not finished when the run ended. If it should, extend 'duration'.",
        ];

    /// <summary>Returns why a scripted workload did none of its work, or null if it did some.</summary>
    private static string? WhyIdle(ScenarioCell cell, RunFacts facts, WorkloadOptions workload)
    {
        string name = workload.Name;
        if (facts.Script is not { } script || IsTurnedOff(workload))
        {
            return null;
        }

        if (script.UnstartedWorkloads.Contains(name, StringComparer.Ordinal))
        {
            string pace = workload.Rate is null ? "think" : "rate";
            return $"Workload {name} never started {workload.Run}(). To get a verdict, {RemedyFor(cell, workload)}."
                + (workload.RunsOnce ? "" : $" To run it once at 'starts', remove '{pace}'.");
        }

        return
            script.UnfinishedJobs.Contains(name, StringComparer.Ordinal)
            && facts.Records.Any(one => one.History.Name == name && one.History.Operations.Count == 0)
            ? $"Workload {name} had made no call when the run ended. To get a verdict, extend 'duration'."
            : null;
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
