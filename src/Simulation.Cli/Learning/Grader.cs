using System.Runtime.ExceptionServices;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Learning;

/// <summary>
/// Grades a learner's file: compares it with its exercise, and then runs it as <c>simlab run</c> does.
/// </summary>
internal sealed class Grader(Shell shell, ILaboratory laboratory, BatchRunner runner)
{
    private static readonly RunSettings Settings = new()
    {
        ResultsRoot = null,
        Blame = BlameScope.None,
        IsVerdictOnly = true,
    };

    /// <summary>Prints the verdict of each goal, or the problems of the file, and returns the exit code.</summary>
    public ExitCode Grade(Answer answer)
    {
        Exercise exercise = answer.Exercise;
        ScenarioSource source = new()
        {
            Path = answer.Path,
            Text = answer.Text,
            ExtensionsRefused = null,
        };
        LoadedScenario scenario = SeedSeries.WithFurtherSeeds(laboratory, source, laboratory.Load(source));

        // A misspelled key also breaks a rule, but the loader knows which key was meant.
        bool hasTypo = scenario.Found.Any(one =>
            one is { Code: ProblemCode.UnknownKey, Severity: ProblemSeverity.Error } && Suggestion.IsNear(one)
        );
        if (!hasTypo && exercise.Rules.Check(answer.Document) is [_, ..] broken)
        {
            shell.Say(ProblemPrinter.Render(broken, _ => answer.Text) + LearningText.ListRules(exercise));
            return ExitCode.WrongInput;
        }

        scenario.PrintProblems(shell);
        return scenario.ProblemCount > 0
            ? ExitCode.WrongInput
            : new ScenarioRuns(runner, Settings).Execute([scenario], completed =>
                Print(answer, completed[0])
            );
    }

    /// <summary>Returns the lines of one goal. They show the first run that fails it, or that is unknown.</summary>
    private static IEnumerable<string> Describe(ExpectationOutcome[] runs, int plannedCount)
    {
        ExpectationOutcome shown = Array.Find(runs, run => run.Judgement == Judgement.Failed)
            ?? Array.Find(runs, run => run.Judgement != Judgement.Held)
            ?? runs[0];
        int heldCount = runs.Count(run => run.Judgement == Judgement.Held);
        string mark =
            shown.Judgement == Judgement.Failed ? "FAIL"
            : heldCount == plannedCount ? "ok"
            : "?";
        string goal = $"{shown.That} {shown.Part}".TrimEnd();
        string value = shown.Was.Length > 0 ? $", was {shown.ShortWas}" : "";
        yield return $"  {mark, -4}  {goal}: holds in {heldCount} of {plannedCount} runs{value}";
        if (shown.Judgement is not (Judgement.Held or Judgement.Failed))
        {
            yield return $"        unknown: {shown.Because}";
        }
    }

    private ExitCode Print(Answer answer, CompletedScenario completed)
    {
        DeterminismLayer.Release();
        if (completed.Failure is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }

        ExitCode exit = shell.IsInterrupted ? ExitCode.Interrupted : completed.Exit;
        IReadOnlyList<RunResult> runs = completed.Report?.JudgedRuns ?? [];
        IEnumerable<string> goals = runs.SelectMany(run => run.Expectations)
            .GroupBy(ExpectationKey.Of)
            .SelectMany(goal => Describe([.. goal], completed.Planned));
        string verdict =
            exit == ExitCode.Held ? LearningText.Solved(answer.Exercise)
            : runs.Count < completed.Planned
                ? $"Not graded: only {runs.Count} of {completed.Planned} runs finished."
            : $"Not yet. To see why: {PrintedCommand.Of(["run", answer.Path])}";
        shell.Print(string.Join('\n', [answer.Exercise.Title, .. goals, verdict]) + "\n");
        return exit;
    }
}
